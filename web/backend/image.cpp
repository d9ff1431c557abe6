#include "web/backend/image.h"

#include <zlib.h>

#include "web/run/packed.h"

namespace web::backend {
namespace {

void put_u32(std::string& out, size_t value) {
  for (int shift = 24; shift >= 0; shift -= 8) out += static_cast<char>(value >> shift);
}

void put_chunk(std::string& out, const std::string& type, const std::string& data) {
  const std::string checked = type + data;
  put_u32(out, data.size());
  out += checked;
  put_u32(out, crc32(0, reinterpret_cast<const Bytef*>(checked.data()),
                     static_cast<uInt>(checked.size())));
}

/// Source: RFC 2083 (PNG 1.0).
std::string png(const Pixels& pixels) {
  std::string header;
  put_u32(header, static_cast<size_t>(pixels.width));
  put_u32(header, static_cast<size_t>(pixels.height));
  header += std::string("\x08\x02\0\0\0", 5);  // true colour
  std::string rows;
  const size_t row = static_cast<size_t>(pixels.width) * 3;
  for (size_t at = 0; at < pixels.rgb.size(); at += row) {
    rows += '\0';  // no filter
    rows.append(reinterpret_cast<const char*>(pixels.rgb.data()) + at, row);
  }
  std::string out = "\x89PNG\r\n\x1A\n";
  put_chunk(out, "IHDR", header);
  put_chunk(out, "IDAT", deflated(rows, true));
  put_chunk(out, "IEND", {});
  return out;
}

}  // namespace

std::string image_bytes(const std::string& file, const Pixels& pixels) {
  if (!file.ends_with(".ppm")) return png(pixels);
  const std::string size = std::to_string(pixels.width) + " " + std::to_string(pixels.height);
  return "P6\n" + size + "\n255\n" + std::string(pixels.rgb.begin(), pixels.rgb.end());
}

}  // namespace web::backend
