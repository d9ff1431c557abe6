#include "sim/json/print.h"

#include <algorithm>
#include <charconv>
#include <cstring>

#include "sim/json/parse.h"
#include "sim/json/scientific.h"
#include "sim/json/texts.h"
#include "sim/text/ascii.h"

namespace sim::json {
namespace {

// Whether none of eight bytes needs a closer look: control characters, quotes, backslashes, <, >, &
// and what is not ASCII.
bool are_plain(uint64_t bytes) {
  constexpr uint64_t kEach = 0x0101010101010101;
  constexpr uint64_t kHigh = 0x80 * kEach;
  // The high bit of each byte below `limit`; borrows only reach bytes behind one that is found.
  const auto below = [](uint64_t word, uint64_t limit) {
    return (word - limit * kEach) & ~word & kHigh;
  };
  const uint64_t angles = (bytes | 2 * kEach) ^ (uint64_t{'>'} * kEach);  // < and > differ in a bit
  return ((bytes & kHigh) | below(bytes, 0x20) | below(bytes ^ (uint64_t{'"'} * kEach), 1) |
          below(bytes ^ (uint64_t{'\\'} * kEach), 1) | below(bytes ^ (uint64_t{'&'} * kEach), 1) |
          below(angles, 1)) == 0;
}

// Without a call for short texts, as most are.
char* copied(char* to, std::string_view text) {
  constexpr size_t kWord = sizeof(uint64_t);
  const char* const from = text.data();
  const size_t size = text.size();
  if (size >= kWord && size <= 4 * kWord) {
    for (size_t i = 0; i < size - kWord; i += kWord) std::memcpy(to + i, from + i, kWord);
    std::memcpy(to + size - kWord, from + size - kWord, kWord);
  } else if (size < kWord) {
    for (size_t i = 0; i < size; ++i) to[i] = from[i];
  } else {
    std::memcpy(to, from, size);
  }
  return to + size;
}

// Writes at the end of a text, in room that was made before.
class Sink {
 public:
  explicit Sink(std::string& out) : out_(out), at_(out.data() + out.size()), end_(at_) {}
  ~Sink() { close(); }
  Sink(const Sink&) = delete;
  Sink& operator=(const Sink&) = delete;

  void put(char c) {
    room(1);
    *at_++ = c;
  }
  void put(std::string_view text) {
    room(text.size());
    at_ = copied(at_, text);
  }
  // Between quotes, and `after` behind them. REQUIRES: it is plain.
  void put_plain(std::string_view text, std::string_view after) {
    room(text.size() + 2 + after.size());
    *at_++ = '"';
    at_ = copied(at_, text);
    *at_++ = '"';
    for (const char c : after) *at_++ = c;
  }
  // What others append. It takes longer.
  template <class Append>
  void put_by(Append append) {
    close();
    append(out_);
    at_ = end_ = out_.data() + out_.size();
  }

 private:
  void room(size_t bytes) {
    if (static_cast<size_t>(end_ - at_) < bytes) grow(bytes);
  }
  void grow(size_t bytes) {
    // Most objects fit. Beyond that the text grows as texts do, by parts of its size.
    constexpr size_t kAtOnce = 1024;
    const auto used = static_cast<size_t>(at_ - out_.data());
    out_.resize(used + bytes + kAtOnce);
    at_ = out_.data() + used;
    end_ = out_.data() + out_.size();
  }
  void close() { out_.resize(static_cast<size_t>(at_ - out_.data())); }

  std::string& out_;
  char* at_;
  char* end_;
};

struct Writer {
  Sink out;
  int indent = 0;  // 0: compact
  bool for_html = true;
  /// parse() makes the same value of it: 1.0 is written as 1, too deep a value is refused, and what
  /// is no UTF-8 reads back as something else.
  bool reads_back = true;

  explicit Writer(std::string& text) : out(text) {}
  Writer(std::string& text, int indent_by) : out(text), indent(indent_by), for_html(false) {}

  void line(int depth) {
    if (indent == 0) return;
    out.put('\n');
    for (int i = 0; i < indent * depth; ++i) out.put(' ');
  }

  void write_text(const Value& value, std::string_view after = {}) {
    const std::string_view text = value.text();
    if (value.is_plain_text()) return out.put_plain(text, after);
    // All that is ASCII is UTF-8.
    reads_back = reads_back && std::all_of(text.begin(), text.end(),
                                           [](char c) { return static_cast<uint8_t>(c) < 0x80; });
    out.put_by([&](std::string& all) {
      append_quoted(all, text, for_html);
      all += after;
    });
  }

  void write(const Value& value, int depth) {
    if (depth >= kDepthMax) reads_back = false;
    switch (value.kind()) {
      case Kind::kAbsent:
      case Kind::kNull:
        return out.put("null");
      case Kind::kBool:
        return out.put(value.truth() ? "true" : "false");
      case Kind::kInteger: {
        char digits[24];
        const auto end = std::to_chars(digits, digits + sizeof digits, value.integer()).ptr;
        return out.put({digits, end});
      }
      case Kind::kFloat:
        reads_back = false;
        return out.put_by([&](std::string& all) { append_float(all, value.number()); });
      case Kind::kString:
        return write_text(value);
      case Kind::kArray:
        return write_array(value, depth);
      case Kind::kObject:
        return write_object(value, depth);
    }
  }

  void write_array(const Value& value, int depth) {
    out.put('[');
    bool first = true;
    for (const Value& item : value.items()) {
      if (!first) out.put(',');
      first = false;
      line(depth + 1);
      write(item, depth + 1);
    }
    if (!first) line(depth);
    out.put(']');
  }

  void write_object(const Value& value, int depth) {
    out.put('{');
    bool first = true;
    for (const Member& member : value.members()) {
      if (!first) out.put(',');
      first = false;
      line(depth + 1);
      write_text(member.key, indent == 0 ? ":" : ": ");
      write(member.value, depth + 1);
    }
    if (!first) line(depth);
    out.put('}');
  }
};

// Whether the three bytes at `at` are U+2028 or U+2029, which JavaScript takes for line ends.
bool is_line_separator(std::string_view text, size_t at) {
  return text.substr(at, 2) == "\xE2\x80" && at + 2 < text.size() &&
         (text[at + 2] == '\xA8' || text[at + 2] == '\xA9');
}

// Whether parse() makes the same value of it.
bool write_compact(std::string& out, const Value& value) {
  Writer writer(out);
  writer.write(value, 0);
  return writer.reads_back;
}

void append_escape(std::string& out, uint8_t byte) {
  out += "\\u00";
  text::append_hex(out, byte);
}

}  // namespace

bool is_plain(std::string_view text) {
  uint64_t word = 0;
  for (; text.size() >= sizeof word; text.remove_prefix(sizeof word)) {
    std::memcpy(&word, text.data(), sizeof word);
    if (!are_plain(word)) return false;
  }
  word = 0x6161616161616161;
  if (!text.empty()) std::memcpy(&word, text.data(), text.size());
  return are_plain(word);
}

void append_quoted(std::string& out, std::string_view text, bool for_html) {
  out += '"';
  if (is_plain(text)) {
    out += text;
    out += '"';
    return;
  }
  size_t plain = 0;  // where what can be copied begins
  for (size_t i = 0; i < text.size(); ++i) {
    const auto byte = static_cast<uint8_t>(text[i]);
    const bool is_html = for_html && (byte == '<' || byte == '>' || byte == '&');
    const bool separates = byte == 0xE2 && is_line_separator(text, i);
    if (byte >= 0x20 && byte != '"' && byte != '\\' && !is_html && !separates) continue;
    out += text.substr(plain, i - plain);
    plain = i + 1;
    if (separates) {
      out += "\\u202";
      out += text[i + 2] == '\xA8' ? '8' : '9';
      i += 2;
      plain = i + 1;
    } else if (byte == '"' || byte == '\\') {
      out += '\\';
      out += text[i];
    } else if (byte == '\b' || byte == '\f' || byte == '\n' || byte == '\r' || byte == '\t') {
      constexpr std::string_view kLetters = "btn?fr";  // by byte, from \b on
      out += '\\';
      out += kLetters[static_cast<size_t>(byte - '\b')];
    } else {
      append_escape(out, byte);
    }
  }
  out += text.substr(plain);
  out += '"';
}

// The shortest digits that give the number again, laid out as Go does.
void append_float(std::string& out, double number) {
  const std::string text = scientific(number);
  std::string_view rest = text;
  if (rest[0] == '-') {
    out += '-';
    rest.remove_prefix(1);
  }
  const size_t mark = rest.find('e');
  int exponent = 0;
  const bool is_negative = rest[mark + 1] == '-';
  std::from_chars(rest.data() + mark + 2, rest.data() + rest.size(), exponent);
  if (is_negative) exponent = -exponent;
  std::string digits(rest.substr(0, 1));
  if (mark > 2) digits += rest.substr(2, mark - 2);
  if (number != 0 && (exponent < -6 || exponent >= 21)) {
    out += digits[0];
    if (digits.size() > 1) out += '.';
    out += std::string_view(digits).substr(1);
    out += is_negative ? "e-" : "e+";
    out += std::to_string(is_negative ? -exponent : exponent);
    return;
  }
  if (exponent < 0) {
    out += "0.";
    out.append(static_cast<size_t>(-exponent - 1), '0');
    out += digits;
    return;
  }
  const auto whole = static_cast<size_t>(exponent) + 1;
  if (digits.size() <= whole) {
    out += digits;
    out.append(whole - digits.size(), '0');
    return;
  }
  out.append(digits, 0, whole);
  out += '.';
  out.append(digits, whole);
}

void append_json(std::string& out, const Value& value) {
  // Views look from outside, and leave nothing in the world.
  const bool is_kept = value.size() > 0 && engine::inside();
  if (!is_kept) {
    write_compact(out, value);
    return;
  }
  Texts& texts = engine::world_local<Texts>();
  const std::string_view known = texts.text_of(value);
  if (!known.empty()) {
    out += known;
    return;
  }
  const size_t before = out.size();
  const bool reads_back = write_compact(out, value);
  const std::string_view text = std::string_view(out).substr(before);
  texts.remember(text, value, {.is_written = true, .is_read = reads_back});
}

void append_pretty(std::string& out, const Value& value, int indent) {
  Writer(out, indent).write(value, 0);
}

}  // namespace sim::json
