#include "sim/scenario/expression.h"

#include <fmt/format.h>

#include <algorithm>
#include <array>

#include "sim/scenario/units.h"
#include "sim/scenario/wording.h"
#include "sim/text/ascii.h"

namespace sim::scenario::expression {
namespace {

using Sort = Value::Kind;

constexpr int kDepthMax = 32;

/// How tightly operators bind.
enum Level : uint8_t { kOr, kAnd, kComparison, kSum, kProduct };
struct Operator {
  std::string_view sign;
  Level level;
};
constexpr Operator kOperators[] = {
    {"or", kOr},         {"and", kAnd},       {"==", kComparison}, {"!=", kComparison},
    {"<=", kComparison}, {">=", kComparison}, {"<", kComparison},  {">", kComparison},
    {"+", kSum},         {"-", kSum},         {"*", kProduct},     {"/", kProduct},
};

Value truth(bool is_so) {
  return {Sort::kTruth, is_so ? 1 : 0};
}

std::string_view name_of(Sort sort) {
  constexpr std::array<std::string_view, 5> kNames = {"nothing", "true or false", "a number",
                                                      "a duration", "text"};
  return kNames[static_cast<size_t>(sort)];
}

/// Computes while it reads, by precedence climbing.
class Reader {
 public:
  Reader(std::string_view text, const Scope& scope) : rest_(text), scope_(scope) { take(); }

  Result<Value, std::string> whole() {
    Value value = chain(kOr, 0);
    if (!next_.empty()) expected("one of or, and, ==, !=, <, <=, >, >=, +, -, *, /");
    if (!mistake_.empty()) return mistake_;
    return value;
  }

 private:
  std::string_view take();
  Value chain(int level, int depth);
  Value operand(int depth);
  Value compare(std::string_view sign, const Value& left, const Value& right);
  Value compute(char sign, const Value& left, const Value& right);

  Value refuse(std::string why) {
    if (mistake_.empty()) mistake_ = std::move(why);
    rest_ = next_ = {};
    return {};
  }
  Value expected(std::string_view what) {
    return refuse(
        fmt::format("expected {}, found {}", what, next_.empty() ? "the end" : in_quotes(next_)));
  }

  std::string_view rest_;
  std::string_view next_;
  const Scope& scope_;
  std::string mistake_;
};

std::string_view Reader::take() {
  const std::string_view taken = next_;
  rest_ = text::trimmed(rest_);
  size_t size = rest_.find_first_of(" \t\n()=!<>+*/'\"");
  if (size == 0 && (rest_[0] == '\'' || rest_[0] == '"')) {
    size = std::min(rest_.find(rest_[0], 1), rest_.size()) + 1;
  } else if (size == 0) {
    size = rest_[0] != ')' && rest_.substr(1).starts_with('=') ? 2 : 1;
  }
  next_ = rest_.substr(0, size);
  rest_.remove_prefix(next_.size());
  return taken;
}

Value Reader::chain(int level, int depth) {
  Value left = operand(depth);
  while (true) {
    const Operator* const found = std::ranges::find(kOperators, next_, &Operator::sign);
    if (found == std::end(kOperators) || found->level < level) return left;
    take();
    const Value right = chain(found->level + 1, depth);
    if (found->level == kOr) {
      left = truth(left.holds() || right.holds());
    } else if (found->level == kAnd) {
      left = truth(left.holds() && right.holds());
    } else if (left.kind == Sort::kUnknown || right.kind == Sort::kUnknown) {
      left = {};
    } else if (found->level == kComparison) {
      left = compare(found->sign, left, right);
    } else {
      left = compute(found->sign[0], left, right);
    }
  }
}

Value Reader::operand(int depth) {
  if (depth > kDepthMax) return refuse(fmt::format("it is nested more than {} deep", kDepthMax));
  const char first = next_.empty() ? ' ' : next_[0];
  const bool is_quoted = first == '\'' || first == '"';
  if (!text::is_alphanumeric(first) && !is_quoted && first != '_' && first != '(') {
    return expected("a name, a number, a duration or a text in quotes");
  }
  const std::string_view word = take();
  if (word == "not") return truth(!chain(kComparison, depth + 1).holds());
  if (word == "true" || word == "false") return truth(word == "true");
  if (word == "(") {
    Value inner = chain(kOr, depth + 1);
    if (next_ != ")") return expected(")");
    take();
    return inner;
  }
  if (is_quoted) {
    if (word.size() < 2 || word.back() != first) return refuse("a quote is not closed");
    return {Sort::kText, 0, std::string(word.substr(1, word.size() - 2))};
  }
  if (text::is_digit(first)) {
    Value value = Value::of_word(word);
    if (value.kind != Sort::kText) return value;
    return refuse(fmt::format("{} is neither a whole number nor a duration", in_quotes(word)));
  }
  const Result<Value, std::string> named = scope_(word);
  return named.ok() ? named.value() : refuse(named.error());
}

Value Reader::compare(std::string_view sign, const Value& left, const Value& right) {
  if (left.kind != right.kind) {
    return refuse(
        fmt::format("{} cannot be compared with {}", name_of(left.kind), name_of(right.kind)));
  }
  const std::vector<std::string_view> choices(left.choices.begin(), left.choices.end());
  if (!choices.empty() && right.choices.empty() && std::ranges::count(choices, right.text) == 0) {
    return refuse(fmt::format("expected one of {}, found {}{}", listed(choices),
                              in_quotes(right.text), did_you_mean(right.text, choices)));
  }
  if (left.number == right.number && left.text == right.text) {
    return truth(sign.size() == 2 && sign != "!=");
  }
  const bool is_less = left.number < right.number || left.text < right.text;
  return truth(sign == "!=" || sign[0] == (is_less ? '<' : '>'));
}

Value Reader::compute(char sign, const Value& left, const Value& right) {
  const auto counts = [](Sort sort) { return sort == Sort::kNumber || sort == Sort::kDuration; };
  // The power of time: 0 in a number, 1 in a duration.
  const int one = left.kind == Sort::kDuration ? 1 : 0;
  const int other = right.kind == Sort::kDuration ? 1 : 0;
  int power = one == other ? one : -1;
  if (sign == '*') power = one + other;
  if (sign == '/') power = one - other;
  if (!counts(left.kind) || !counts(right.kind) || power < 0 || power > 1) {
    return refuse(
        fmt::format("{} {} {} has no meaning", name_of(left.kind), sign, name_of(right.kind)));
  }
  Value out{power == 0 ? Sort::kNumber : Sort::kDuration};
  if (sign == '+' && __builtin_add_overflow(left.number, right.number, &out.number)) return {};
  if (sign == '-' && __builtin_sub_overflow(left.number, right.number, &out.number)) return {};
  if (sign == '*' && __builtin_mul_overflow(left.number, right.number, &out.number)) return {};
  if (sign == '/') {
    if (right.number == 0 || left.number == INT64_MIN) return {};
    out.number = left.number / right.number;
  }
  return out;
}

/// `30 ms`, `1.5 s`, `50 s`, `5 min 50 s`: the symbols of units are those of every language.
std::string rounded(int64_t nanoseconds) {
  constexpr int64_t kSecond = 1'000'000'000;
  constexpr int64_t kLongest = 1'000'000 * kSecond;
  if (nanoseconds < 0 || nanoseconds > kLongest) return format_duration(nanoseconds);
  const int64_t seconds = (nanoseconds + kSecond / 2) / kSecond;
  if (seconds >= 100) {
    if (seconds % 60 == 0) return fmt::format("{} min", seconds / 60);
    return fmt::format("{} min {} s", seconds / 60, seconds % 60);
  }
  int64_t unit = kSecond;
  for (const std::string_view symbol : {"s", "ms", "µs"}) {
    if (nanoseconds >= unit || nanoseconds == 0) {
      const int64_t tenths = (nanoseconds * 10 + unit / 2) / unit;
      if (tenths >= 100 || tenths % 10 == 0) return fmt::format("{} {}", (tenths + 5) / 10, symbol);
      return fmt::format("{}.{} {}", tenths / 10, tenths % 10, symbol);
    }
    unit /= 1000;
  }
  return fmt::format("{} ns", nanoseconds);
}

std::string words_of(const Value& value) {
  if (value.kind == Sort::kTruth) return value.holds() ? "true" : "false";
  if (value.kind == Sort::kDuration) return rounded(value.number);
  return value.kind == Sort::kNumber ? std::to_string(value.number) : value.text;
}

}  // namespace
}  // namespace sim::scenario::expression

namespace sim::scenario {

Value Value::of_word(std::string_view word) {
  if (const auto whole = text::whole_number(word)) return {Kind::kNumber, *whole};
  if (const Measured span = parse_duration(word)) return {Kind::kDuration, span.value()};
  return {Kind::kText, 0, std::string(word)};
}

Value Value::of_knob(const Knob& knob) {
  if (const auto* whole = std::get_if<int64_t>(&knob.value)) return {Kind::kNumber, *whole};
  if (const auto* is_on = std::get_if<bool>(&knob.value)) return expression::truth(*is_on);
  Value value{Kind::kText, 0, knob_text(knob.value)};
  for (const KnobValue& choice : knob.one_of) value.choices.push_back(knob_text(choice));
  return value;
}

bool Value::holds() const {
  return kind == Kind::kDuration || kind == Kind::kText || number != 0;
}

Result<Value, std::string> evaluate(std::string_view expression, const Scope& scope) {
  return expression::Reader(expression, scope).whole();
}

bool condition_holds(std::string_view condition, const Scope& scope) {
  if (condition.empty()) return true;
  const Result<Value, std::string> value = evaluate(condition, scope);
  return value.ok() && value.value().holds();
}

Filled fill_holes(const Saying& saying, const Scope& scope) {
  Filled out;
  std::string_view rest = saying.text;
  for (size_t at = rest.find("${"); at != std::string_view::npos; at = rest.find("${")) {
    const size_t end = rest.find('}', at);
    if (end == std::string_view::npos) {
      if (out.mistake.empty()) out.mistake = "a ${ has no }";
      break;
    }
    const Result<Value, std::string> value = evaluate(rest.substr(at + 2, end - at - 2), scope);
    out.text += rest.substr(0, value.ok() ? at : end + 1);
    if (value.ok()) {
      out.text += expression::words_of(value.value());
      out.is_known = out.is_known && value.value().kind != Value::Kind::kUnknown;
    } else if (out.mistake.empty()) {
      out.mistake = value.error();
    }
    rest.remove_prefix(end + 1);
  }
  out.text += rest;
  return out;
}

std::vector<Saying> choose_version(const std::vector<Saying>& versions, const Scope& scope) {
  std::vector<Saying> chosen;
  for (const Saying& saying : versions) {
    const bool begins_version = saying.language == "en";
    if (begins_version && !chosen.empty()) break;
    if (begins_version ? !condition_holds(saying.condition, scope) : chosen.empty()) continue;
    Filled filled = fill_holes(saying, scope);
    if (filled.is_known) chosen.push_back({saying.language, std::move(filled.text)});
  }
  return chosen;
}

}  // namespace sim::scenario
