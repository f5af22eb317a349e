// SPDX-License-Identifier: Apache-2.0
// Copyright the Hanse authors
#include "computing/liquid/abi_json.hpp"

#include <algorithm>
#include <optional>

namespace hanse::liquid {
namespace {

// A pull parser for RFC 8259. It checks escape sequences without decoding them, and does not validate UTF-8.
class JsonReader {
 public:
  explicit JsonReader(std::string_view text) : rest_(text), size_(text.size()) {}

  std::unexpected<Error> expected(std::string_view what) const {
    return fail(Code::bad_encoding, "invalid ABI: expected {} at byte {}", what, size_ - rest_.size());
  }

  // Consumes the token if it comes next.
  bool skip(std::string_view token) {
    skip_whitespace();
    if (!rest_.starts_with(token)) return false;
    rest_.remove_prefix(token.size());
    return true;
  }

  Result<std::string_view> read_string() {
    if (!skip("\"")) return expected("a string");
    const std::string_view start = rest_;
    while (!skip_one("\"")) {
      if (rest_.empty() || static_cast<std::uint8_t>(rest_.front()) < ' ') return expected("a closing quote");
      if (skip_one("\\")) TRY(skip_escape());
      else rest_.remove_prefix(1);
    }
    return start.substr(0, start.size() - rest_.size() - 1);
  }

  Result<void> read_array(const auto& read_item) { return read_sequence("[", "]", read_item); }

  Result<void> read_object(const auto& read_member) {
    return read_sequence("{", "}", [&]() -> Result<void> {
      const std::string_view key = TRY(read_string());
      if (!skip(":")) return expected("a colon");
      return read_member(key);
    });
  }

  Result<void> skip_value() {
    if (skip("true") || skip("false") || skip("null")) return {};
    if (rest_.starts_with('[')) return read_array([&] { return skip_value(); });
    if (rest_.starts_with('{')) return read_object([&](std::string_view) { return skip_value(); });
    if (!rest_.starts_with('"')) return skip_number();
    TRY(read_string());
    return {};
  }

  Result<void> read_end() {
    skip_whitespace();
    return rest_.empty() ? Result<void>() : expected("the end of the text");
  }

 private:
  bool skip_one(std::string_view characters) {
    if (rest_.empty() || !characters.contains(rest_.front())) return false;
    rest_.remove_prefix(1);
    return true;
  }

  // Returns the number of characters that it consumed.
  std::size_t skip_all(std::string_view characters) {
    const std::size_t count = std::min(rest_.find_first_not_of(characters), rest_.size());
    rest_.remove_prefix(count);
    return count;
  }

  void skip_whitespace() { skip_all(" \t\n\r"); }

  Result<void> skip_escape() {
    if (skip_one("\"\\/bfnrt")) return {};
    if (!skip_one("u")) return expected("an escape sequence");
    for (int i = 0; i < 4; ++i)
      if (!skip_one("0123456789abcdefABCDEF")) return expected("a hex digit");
    return {};
  }

  Result<void> skip_number() {
    constexpr std::string_view kDigits = "0123456789";
    skip_one("-");
    if (!skip_one("0") && skip_all(kDigits) == 0) return expected("a value");
    if (skip_one(".") && skip_all(kDigits) == 0) return expected("a digit");
    if (!skip_one("eE")) return {};
    skip_one("+-");
    return skip_all(kDigits) > 0 ? Result<void>() : expected("a digit");
  }

  Result<void> read_sequence(std::string_view open, std::string_view close, const auto& read_item) {
    if (!skip(open)) return expected(open);
    if (++depth_ > kJsonDepthMax) return expected(fmt::format("at most {} levels of nesting", kJsonDepthMax));
    for (bool is_first = true; !skip(close); is_first = false) {
      if (!is_first && !skip(",")) return expected(fmt::format("a comma or {}", close));
      TRY(read_item());
    }
    --depth_;
    return {};
  }

  std::string_view rest_;
  std::size_t size_;
  std::size_t depth_ = 0;
};

// The members that matter in an ABI entry or in one of its parameters.
struct AbiObject {
  std::optional<std::string> name, type, inputs, outputs, components;
};

Result<AbiObject> read_abi_object(JsonReader& json);

// Turns an array of parameters into a list of types in parentheses.
Result<std::string> read_parameters(JsonReader& json) {
  constexpr std::string_view kTuple = "tuple";
  std::string types;
  const auto read_parameter = [&]() -> Result<void> {
    if (json.skip("null")) return {};  // Liquid's placeholder for an absent parameter
    AbiObject parameter = TRY(read_abi_object(json));
    if (!parameter.type) return json.expected("a parameter with a type");
    if (parameter.type->starts_with(kTuple))
      parameter.type->replace(0, kTuple.size(), parameter.components.value_or("()"));
    types.append(types.empty() ? "(" : ",").append(*parameter.type);
    return {};
  };
  TRY(json.read_array(read_parameter));
  return types.empty() ? "()" : types + ")";
}

Result<std::string> read_text(JsonReader& json) { return std::string(TRY(json.read_string())); }

Result<AbiObject> read_abi_object(JsonReader& json) {
  AbiObject object;
  const auto read_once = [&](std::optional<std::string>& member, const auto& read) -> Result<void> {
    if (member) return json.expected("an object without duplicate keys");
    if (!json.skip("null")) member = TRY(read(json));
    return {};
  };
  const auto read_member = [&](std::string_view key) {
    if (key == "name") return read_once(object.name, read_text);
    if (key == "type") return read_once(object.type, read_text);
    if (key == "inputs") return read_once(object.inputs, read_parameters);
    if (key == "outputs") return read_once(object.outputs, read_parameters);
    if (key == "components") return read_once(object.components, read_parameters);
    return json.skip_value();
  };
  TRY(json.read_object(read_member));
  return object;
}

}  // namespace

Result<Abi> parse_abi(std::string_view text) {
  if (text.size() > kAbiSizeMax) return fail(Code::too_large, "the ABI is larger than {} bytes", kAbiSizeMax);
  Abi abi;
  if (text.empty()) return abi;
  JsonReader json(text);
  bool has_constructor = false;
  const auto read_entry = [&]() -> Result<void> {
    const AbiObject entry = TRY(read_abi_object(json));
    if (entry.type == "constructor") {
      if (has_constructor) return json.expected("only one constructor");
      has_constructor = true;
      abi.constructor_inputs = entry.inputs.value_or("()");
    } else if (!entry.type || entry.type == "function") {
      if (!entry.name || entry.name->empty()) return json.expected("a function with a name");
      abi.functions.push_back({*entry.name, entry.inputs.value_or("()"), entry.outputs.value_or("()")});
    }
    return {};
  };
  TRY(json.read_array(read_entry));
  TRY(json.read_end());
  return abi;
}

}  // namespace hanse::liquid
