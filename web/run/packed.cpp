#include "web/run/packed.h"

#include <zlib.h>

#include "sim/text/base64.h"

namespace web {
namespace {

/// Without zlib's header and checksum: a link is short, and is checked by what it says.
constexpr int kRawWindow = -15;
constexpr int kMemoryLevel = 8;

Bytef* bytes_of(std::string& text) {
  return reinterpret_cast<Bytef*>(text.data());
}
// zlib does not write to its input.
Bytef* bytes_of(std::string_view text) {
  return const_cast<Bytef*>(reinterpret_cast<const Bytef*>(text.data()));
}

// Between base64 and the letters that an address may have (RFC 4648, 5).
void swap_signs(std::string& letters) {
  constexpr std::string_view kFrom = "+/-_";
  constexpr std::string_view kTo = "-_+/";
  for (char& letter : letters) {
    const size_t sign = kFrom.find(letter);
    if (sign != std::string_view::npos) letter = kTo[sign];
  }
}

}  // namespace

std::string deflated(std::string_view text, bool in_zlib_format) {
  z_stream stream{};
  deflateInit2(&stream, in_zlib_format ? Z_BEST_SPEED : Z_BEST_COMPRESSION, Z_DEFLATED,
               in_zlib_format ? -kRawWindow : kRawWindow, kMemoryLevel, Z_DEFAULT_STRATEGY);
  std::string out(deflateBound(&stream, static_cast<uLong>(text.size())), '\0');
  stream.next_in = bytes_of(text);
  stream.avail_in = static_cast<uInt>(text.size());
  stream.next_out = bytes_of(out);
  stream.avail_out = static_cast<uInt>(out.size());
  deflate(&stream, Z_FINISH);
  out.resize(stream.total_out);
  deflateEnd(&stream);
  return out;
}

std::string packed(std::string_view text) {
  std::string letters = sim::text::base64_encode_raw(deflated(text, false));
  swap_signs(letters);
  return letters;
}

std::optional<std::string> unpacked(std::string_view letters, size_t most) {
  std::string text(letters);
  swap_signs(text);
  const std::optional<std::string> bytes = sim::text::base64_decode_any(text);
  if (!bytes) return {};
  z_stream stream{};
  inflateInit2(&stream, kRawWindow);
  std::string out(most + 1, '\0');
  stream.next_in = bytes_of(std::string_view(*bytes));
  stream.avail_in = static_cast<uInt>(bytes->size());
  stream.next_out = bytes_of(out);
  stream.avail_out = static_cast<uInt>(out.size());
  const int end = inflate(&stream, Z_FINISH);
  const size_t size = stream.total_out;
  inflateEnd(&stream);
  if (end != Z_STREAM_END || size > most) return {};
  out.resize(size);
  return out;
}

}  // namespace web
