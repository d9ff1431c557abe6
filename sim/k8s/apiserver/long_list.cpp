#include "sim/k8s/apiserver/long_list.h"

#include <string>
#include <utility>

#include "sim/json/print.h"

namespace sim::k8s {
namespace {

std::string_view key_of_entries(const json::Value& body) {
  return body.contains("items") ? "items" : "rows";
}

// Adds about the length of the value's text, until that is too much.
void add_text_bytes(const json::Value& value, uint64_t& bytes) {
  constexpr uint64_t kPunctuation = 6;
  if (bytes > kAnswerBytesHeld) return;
  bytes += kPunctuation + value.text().size();
  for (const json::Value& item : value.items()) add_text_bytes(item, bytes);
  for (const json::Member member : value.members()) {
    bytes += member.name().size();
    add_text_bytes(member.value, bytes);
  }
}

}  // namespace

bool is_long_list(const json::Value& body) {
  const json::Value& entries = body[key_of_entries(body)];
  uint64_t bytes = 0;
  if (entries.is_array()) add_text_bytes(entries, bytes);
  return bytes > kAnswerBytesHeld;
}

engine::Task<> write_long_list(http::ResponseWriter writer, json::Value body) {
  constexpr size_t kPieceBytes = 64 << 10;
  const std::string_view key = key_of_entries(body);
  std::string text = body.without(key).to_json();
  text.back() = ',';
  text += json::quoted(key) + ":";
  char before = '[';
  for (const json::Value& entry : body[key].items()) {
    text += std::exchange(before, ',');
    json::append_json(text, entry);
    if (text.size() < kPieceBytes) continue;
    std::string piece = std::exchange(text, {});
    const engine::Error failed = co_await writer.write(std::move(piece));
    if (failed) co_return;
  }
  text += "]}\n";
  static_cast<void>(co_await writer.write(std::move(text)));
}

}  // namespace sim::k8s
