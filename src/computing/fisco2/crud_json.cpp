// SPDX-License-Identifier: Apache-2.0
// Copyright the Hanse authors
#include "computing/fisco2/crud_json.hpp"

#include <algorithm>
#include <map>

#include "base/parse_int.hpp"
#include "computing/precompiled/frozen_text.hpp"

namespace hanse::precompiled::fisco2 {
namespace {

template <class Value>
using JsonObject = std::map<std::string, Value>;

std::string_view skip_whitespace(std::string_view text) {
  return text.substr(std::min(text.find_first_not_of(" \t\r\n"), text.size()));
}

// The type that is read determines the nesting, so the input cannot make the reader recurse.
class JsonReader {
 public:
  explicit JsonReader(std::string_view json) : rest_(json), size_(json.size()) {}

  template <class Value>
  Result<JsonObject<Value>> read_document() {
    JsonObject<Value> object;
    if (!consume("null")) TRY(read(object));
    if (!skip_whitespace(rest_).empty()) return expected("the end");
    return object;
  }

 private:
  template <class Value>
  Result<void> read(JsonObject<Value>& object) {
    if (!consume("{")) return expected("an object");
    if (consume("}")) return {};
    do {
      if (++member_count_ > kJsonMembersMax)
        return fail(Code::bad_encoding, "the JSON has more than {} members", kJsonMembersMax);
      std::string name = TRY(read_string());
      if (!consume(":")) return expected("a colon");
      Value value;
      TRY(read(value));
      object.insert_or_assign(std::move(name), std::move(value));
    } while (consume(","));
    if (!consume("}")) return expected("a comma or a closing brace");
    return {};
  }

  Result<void> read(std::string& value) {
    if (consume("null")) return {};
    for (const std::string_view word : {"true", "false"}) {
      if (!consume(word)) continue;
      value = word;
      return {};
    }
    value = TRY(rest_.starts_with('"') ? read_string() : read_integer());
    return {};
  }

  Result<std::string> read_integer() {
    const std::size_t start = rest_.starts_with('-') ? 1 : 0;
    const std::size_t end = std::min(rest_.find_first_not_of("0123456789", start), rest_.size());
    if (end == start) return expected("a string or an integer");
    return std::string(read_bytes(end));
  }

  Result<std::string> read_string() {
    if (!consume("\"")) return expected("a string");
    std::string text;
    while (!rest_.empty()) {
      const char next = read_bytes(1).front();
      if (next == '"') return text;
      if (next == '\\') append_utf8(text, TRY(read_escape()));
      else text += next;
    }
    return expected("a closing quote");
  }

  // Returns the code point of the escape sequence whose backslash was just read.
  Result<std::uint32_t> read_escape() {
    constexpr std::string_view kLetters = "\"\\/bfnrt";
    constexpr std::string_view kMeanings = "\"\\/\b\f\n\r\t";
    const std::string_view letter = read_bytes(1);
    if (letter != "u") {
      const std::size_t at = letter.empty() ? std::string_view::npos : kLetters.find(letter);
      if (at == std::string_view::npos) return expected("an escape sequence");
      return static_cast<std::uint32_t>(kMeanings[at]);
    }
    const std::uint32_t high = TRY(read_code_unit());
    if (high < 0xd800 || high > 0xdfff) return high;
    if (high > 0xdbff || read_bytes(2) != "\\u") return expected("a surrogate pair");
    const std::uint32_t low = TRY(read_code_unit());
    if (low < 0xdc00 || low > 0xdfff) return expected("a surrogate pair");
    return 0x10000 + ((high - 0xd800) << 10) + (low - 0xdc00);
  }

  Result<std::uint32_t> read_code_unit() {
    const std::string_view digits = read_bytes(4);
    const auto unit = parse_int<std::uint32_t>(digits, 16);
    if (digits.size() != 4 || !unit) return expected("four hex digits");
    return *unit;
  }

  // Returns fewer bytes at the end of the input.
  std::string_view read_bytes(std::size_t count) {
    const std::string_view bytes = rest_.substr(0, count);
    rest_.remove_prefix(bytes.size());
    return bytes;
  }

  // Skips whitespace, and then the token if it comes next.
  bool consume(std::string_view token) {
    rest_ = skip_whitespace(rest_);
    if (!rest_.starts_with(token)) return false;
    rest_.remove_prefix(token.size());
    return true;
  }

  std::unexpected<Error> expected(std::string_view what) const {
    return fail(Code::bad_encoding, "invalid JSON: expected {} at byte {}", what, size_ - rest_.size());
  }

  std::string_view rest_;
  std::size_t size_;
  std::size_t member_count_ = 0;
};

Result<Comparison> parse_operator(std::string_view name) {
  constexpr std::pair<std::string_view, Comparison> kOperators[] = {{"eq", Comparison::eq}, {"ne", Comparison::ne},
                                                                    {"gt", Comparison::gt}, {"ge", Comparison::ge},
                                                                    {"lt", Comparison::lt}, {"le", Comparison::le}};
  for (const auto& [known, comparison] : kOperators)
    if (name == known) return comparison;
  return fail(Code::not_supported, "unknown operator {:.20}; use eq, ne, gt, ge, lt, le or limit", name);
}

Result<void> parse_limit(std::string_view text, Condition& condition) {
  const std::size_t comma = text.find(',');
  if (comma != std::string_view::npos) {
    const auto offset = parse_int<std::int64_t>(skip_whitespace(text.substr(0, comma)));
    const auto count = parse_int<std::int64_t>(skip_whitespace(text.substr(comma + 1)));
    if (offset && count) {
      set_limit(condition, *offset, *count);
      return {};
    }
  }
  return fail(Code::bad_encoding, "a limit must have the form OFFSET,COUNT");
}

}  // namespace

Result<Entry> decode_entry(std::string_view json) {
  const auto document = TRY(JsonReader(json).read_document<std::string>());
  Entry entry;
  for (const auto& [name, value] : document) set_field(entry, name, value);
  return entry;
}

Result<Condition> decode_condition(std::string_view json) {
  const auto document = TRY(JsonReader(json).read_document<JsonObject<std::string>>());
  Condition condition;
  for (const auto& [name, operators] : document) {
    for (const auto& [operator_name, value] : operators) {
      if (operator_name == "limit") TRY(parse_limit(value, condition));
      else add_comparison(condition, name, TRY(parse_operator(operator_name)), value);
    }
  }
  return condition;
}

}  // namespace hanse::precompiled::fisco2
