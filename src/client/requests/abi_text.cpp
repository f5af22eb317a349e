// SPDX-License-Identifier: Apache-2.0
// Copyright the Hanse authors
#include "client/requests/abi_text.hpp"

#include <algorithm>
#include <nlohmann/json.hpp>

#include "base/hex.hpp"
#include "base/parse_int.hpp"
#include "base/text_encoding.hpp"
#include "client/requests/built_in_calls.hpp"
#include "protocol/checksum_address.hpp"

namespace hanse::client {
namespace {

using Json = nlohmann::json;
using Kind = AbiType::Kind;

constexpr std::size_t kWord = 32;
constexpr std::size_t kDepthMax = 4;  // T[][][][], and likewise tuples in tuples
constexpr std::size_t kElementCountMax = 100'000;

// The quote that closes the JSON string which opens at `at`; `at` itself where none does.
std::size_t closing_quote(std::string_view text, std::size_t at) {
  for (std::size_t i = at + 1; i < text.size(); ++i) {
    if (text[i] == '\\') ++i;
    else if (text[i] == '"') return i;
  }
  return at;
}

// Splits at commas outside brackets and JSON strings; no items in an empty text.
std::vector<std::string_view> split(std::string_view text) {
  std::vector<std::string_view> items;
  int depth = 0;
  std::size_t first = 0;
  char before = ',';  // the last character that is no blank: a string begins an element
  for (std::size_t i = 0; i <= text.size(); ++i) {
    if (i < text.size() && text[i] == '"' && (before == ',' || before == '[' || before == '('))
      i = closing_quote(text, i);
    if (i < text.size() && !trimmed(text.substr(i, 1)).empty()) before = text[i];
    if (i < text.size() && (text[i] == '[' || text[i] == '(')) ++depth;
    if (i < text.size() && (text[i] == ']' || text[i] == ')')) --depth;
    if (i < text.size() && (text[i] != ',' || depth != 0)) continue;
    const std::string_view item = trimmed(text.substr(first, i - first));
    if (!(item.empty() && items.empty() && i == text.size())) items.push_back(item);
    first = i + 1;
  }
  return items;
}

// Where the parenthesis that opens at `open` closes.
std::optional<std::size_t> closing(std::string_view text, std::size_t open) {
  if (open >= text.size() || text[open] != '(') return std::nullopt;
  int depth = 0;
  for (std::size_t i = open; i < text.size(); ++i) {
    if (text[i] == '(') ++depth;
    if (text[i] == ')' && --depth == 0) return i;
  }
  return std::nullopt;
}

// Of a name in Solidity.
bool is_letter(char c) { return std::isalnum(static_cast<unsigned char>(c)) || c == '_' || c == '$'; }

Result<std::vector<AbiType>> parse_types(std::string_view list, std::size_t depth = 0);

Result<AbiType> parse_type(std::string_view text, std::size_t depth) {
  const auto unknown = [&] { return fail(Code::bad_request, "unsupported ABI type \"{}\"", text); };
  if (depth > kDepthMax)
    return fail(Code::bad_request, "arrays and tuples are nested more than {} levels deep", kDepthMax);
  if (text.ends_with(']')) {
    const std::size_t open = text.rfind('[');
    if (open == text.npos) return unknown();
    auto element = TRY(parse_type(text.substr(0, open), depth + 1));
    const std::string_view count = text.substr(open + 1, text.size() - open - 2);
    const auto fixed = parse_int<std::size_t>(count);
    if (!count.empty() && (!fixed || *fixed == 0 || *fixed > kElementCountMax)) return unknown();
    return AbiType{Kind::array, fixed.value_or(0), count.empty(), {std::move(element)}};
  }
  if (text.starts_with("tuple(")) text.remove_prefix(5);  // as ethers writes it
  if (text.starts_with('(') && text.ends_with(')')) {
    auto members = TRY(parse_types(text.substr(1, text.size() - 2), depth + 1));
    if (members.empty()) return unknown();
    return AbiType{Kind::tuple, members.size(), false, std::move(members)};
  }
  if (text == "address") return AbiType{Kind::address};
  if (text == "bool") return AbiType{Kind::boolean};
  if (text == "bytes") return AbiType{Kind::bytes};
  if (text == "string") return AbiType{Kind::string};
  const bool is_signed = text.starts_with("int");
  if (is_signed || text.starts_with("uint")) {
    const std::string_view bits = text.substr(is_signed ? 3 : 4);
    const auto size = bits.empty() ? std::optional<std::size_t>(256) : parse_int<std::size_t>(bits);
    if (!size || *size == 0 || *size > 256 || *size % 8 != 0) return unknown();
    return AbiType{is_signed ? Kind::int_ : Kind::uint, *size};
  }
  if (text.starts_with("bytes")) {
    const auto size = parse_int<std::size_t>(text.substr(5));
    if (!size || *size == 0 || *size > kWord) return unknown();
    return AbiType{Kind::fixed_bytes, *size};
  }
  return unknown();
}

Result<std::vector<AbiType>> parse_types(std::string_view list, std::size_t depth) {
  std::vector<AbiType> types;
  for (std::string_view item : split(list)) types.push_back(TRY(parse_type(item, depth)));
  return types;
}

std::string names_of(const std::vector<AbiType>& types);

// The one name of a type, which selectors hash: uint is uint256, int08 is int8.
std::string name_of(const AbiType& type) {
  switch (type.kind) {
    case Kind::uint: return fmt::format("uint{}", type.size);
    case Kind::int_: return fmt::format("int{}", type.size);
    case Kind::address: return "address";
    case Kind::boolean: return "bool";
    case Kind::fixed_bytes: return fmt::format("bytes{}", type.size);
    case Kind::bytes: return "bytes";
    case Kind::string: return "string";
    case Kind::tuple:
      return names_of(type.element);
    case Kind::array: break;
  }
  return name_of(type.element.front()) + (type.open ? "[]" : fmt::format("[{}]", type.size));
}

std::string names_of(const std::vector<AbiType>& types) {
  std::vector<std::string> names;
  for (const AbiType& type : types) names.push_back(name_of(type));
  return fmt::format("({})", fmt::join(names, ","));
}

std::vector<const AbiType*> pointers_to(const std::vector<AbiType>& types) {
  std::vector<const AbiType*> pointers;
  for (const AbiType& type : types) pointers.push_back(&type);
  return pointers;
}

// `bits` of a U256 are enough for `value`?
bool fits(const U256& value, std::size_t bits) {
  for (std::size_t bit = bits; bit < 256; bit += 8)
    if (value.limbs[bit / 64] >> (bit % 64) & 0xff) return false;
  return true;
}

U256 negated(U256 value) {
  U256 zero;
  (void)subtract_from(zero, value);          // two's complement: the wrapped value is what is wanted
  return zero;
}

Result<U256> parse_integer(const AbiType& type, std::string_view text) {
  const bool negative = type.kind == Kind::int_ && text.starts_with('-');
  const std::string_view digits = text.substr(negative ? 1 : 0);
  auto value = parse_number(digits);
  const auto too_large = [&] {
    return fail(Code::bad_request, "{} is out of range for {}{}", text, type.kind == Kind::int_ ? "int" : "uint",
                type.size);
  };
  if (!value) return fail(Code::bad_request, "invalid number \"{}\": {}", text, value.error().text);
  if (type.kind == Kind::uint) return fits(*value, type.size) ? value : Result<U256>(too_large());
  // A negative number may be one larger than a positive one: compare |value| - 1.
  U256 bound = *value;
  if (negative && !bound.is_zero()) (void)subtract_from(bound, U256(1));
  const std::size_t top = type.size - 1;
  if (!fits(bound, type.size) || (bound.limbs[top / 64] >> (top % 64) & 1)) return too_large();
  return negative ? negated(*value) : value;
}

void append_word(Bytes& out, const U256& value) { append(out, value.to_be()); }

void append_padded(Bytes& out, BytesView bytes) {
  append(out, bytes);
  out.resize(out.size() + (kWord - bytes.size() % kWord) % kWord);
}

Result<Bytes> encode_value(const AbiType& type, std::string_view text);

// Heads first, then the tails of those whose size is not fixed; an offset counts from the first head.
Result<Bytes> encode_sequence(const std::vector<const AbiType*>& types, const std::vector<std::string_view>& values) {
  std::size_t offset = 0;
  for (const AbiType* type : types) offset += type->head_size();
  Bytes heads, tails;
  for (std::size_t i = 0; i < types.size(); ++i) {
    const auto value = TRY(encode_value(*types[i], values[i]));
    if (types[i]->is_dynamic()) {
      append_word(heads, U256(offset + tails.size()));
      append(tails, value);
    } else {
      append(heads, value);
    }
  }
  append(heads, tails);
  return heads;
}

// Returns true if the quotes or braces that open one element close in a later one, so a comma has cut the text.
bool is_cut_at_comma(std::span<const std::string_view> elements) {
  constexpr std::pair<std::string_view, std::string_view> kPairs[] = {{"'", "'"}, {"“", "”"}, {"‘", "’"}, {"{", "}"}};
  return std::ranges::any_of(kPairs, [&](const auto& pair) {
    bool is_open = false;
    for (const std::string_view element : elements) {
      if (is_open && element.ends_with(pair.second)) return true;
      is_open = is_open || (element.starts_with(pair.first) && !element.ends_with(pair.second));
    }
    return false;
  });
}

// Of an array or a tuple with its brackets. A JSON string stands for its text, so that a text may hold a comma.
Result<std::vector<std::string>> elements_of(std::string_view text) {
  const auto written = split(text.substr(1, text.size() - 2));
  const auto invalid = [&](std::string_view fix) { return fail(Code::bad_request, "invalid list {}: {}", text, fix); };
  if (is_cut_at_comma(written)) return invalid("put text that contains a comma in straight double quotes");
  const bool is_quoted = !written.empty() && written.front().starts_with('"');
  if (is_quoted && written.back().empty()) return invalid("remove the last comma, or write an empty text as \"\"");
  std::vector<std::string> elements;
  for (const std::string_view element : written) {
    const Json json = element.starts_with('"') ? Json::parse(element, nullptr, false) : Json();
    if (json.is_discarded()) return invalid("an element that starts with a double quote must be one JSON string");
    elements.push_back(json.is_string() ? json.get<std::string>() : std::string(element));
  }
  return elements;
}

Result<Bytes> encode_array(const AbiType& type, std::string_view text) {
  if (!text.starts_with('[') || !text.ends_with(']'))
    return fail(Code::bad_request, "invalid array \"{}\": expected [a,b,c]", text);
  const auto values = TRY(elements_of(text));
  if (!type.open && values.size() != type.size)
    return fail(Code::bad_request, "\"{}\": expected {} element(s), got {}", text, type.size, values.size());
  Bytes out;
  if (type.open) append_word(out, U256(values.size()));
  const auto elements =
      TRY(encode_sequence(std::vector(values.size(), &type.element.front()), {values.begin(), values.end()}));
  append(out, elements);
  return out;
}

Result<Bytes> encode_tuple(const AbiType& type, std::string_view text) {
  const bool is_json_array = text.starts_with('[') && text.ends_with(']');  // as the console's forms take it
  if (!is_json_array && (!text.starts_with('(') || !text.ends_with(')')))
    return fail(Code::bad_request, "invalid tuple \"{}\": expected (a,b,c)", text);
  const auto values = TRY(elements_of(text));
  if (values.size() != type.size)
    return fail(Code::bad_request, "\"{}\": expected {} member(s), got {}", text, type.size, values.size());
  return encode_sequence(pointers_to(type.element), {values.begin(), values.end()});
}

Result<Bytes> encode_value(const AbiType& type, std::string_view text) {
  Bytes out;
  if (type.kind != Kind::string) text = trimmed(text);
  switch (type.kind) {
    case Kind::uint:
    case Kind::int_: {
      const auto value = TRY(parse_integer(type, text));
      append_word(out, value);
      return out;
    }
    case Kind::boolean:
      if (text != "true" && text != "false")
        return fail(Code::bad_request, "invalid bool \"{}\": expected true or false", text);
      append_word(out, U256(text == "true"));
      return out;
    case Kind::address: {
      const Address address = TRY(parse_address(text));
      if (const std::string wrong = wrong_checksum(text); !wrong.empty()) return fail(Code::bad_request, "{}", wrong);
      out.resize(kWord - Address::kSize);
      append(out, address);
      return out;
    }
    case Kind::fixed_bytes:
    case Kind::bytes: {
      const auto bytes = from_hex(text);
      if (!bytes) return fail(Code::bad_request, "invalid hex \"{}\": {}", text, bytes.error().text);
      if (type.kind == Kind::fixed_bytes && bytes->size() != type.size)
        return fail(Code::bad_request, "\"{}\": expected {} bytes, got {}", text, type.size, bytes->size());
      if (type.kind == Kind::bytes) append_word(out, U256(bytes->size()));
      append_padded(out, *bytes);
      return out;
    }
    case Kind::string:
      append_word(out, U256(text.size()));
      append_padded(out, as_bytes(text));
      return out;
    case Kind::array:
      return encode_array(type, text);
    case Kind::tuple:
      return encode_tuple(type, text);
  }
  return out;
}

}  // namespace

bool AbiType::is_dynamic() const {
  if (kind == Kind::bytes || kind == Kind::string) return true;
  if (kind == Kind::tuple) return std::ranges::any_of(element, &AbiType::is_dynamic);
  return kind == Kind::array && (open || element.front().is_dynamic());
}

std::size_t AbiType::head_size() const {
  if (is_dynamic() || (kind != Kind::array && kind != Kind::tuple)) return kWord;
  if (kind == Kind::tuple) {
    std::size_t size_of_members = 0;
    for (const AbiType& member : element) size_of_members += member.head_size();
    return size_of_members;
  }
  return size * element.front().head_size();
}

Result<AbiFunction> parse_signature(std::string_view text) {
  const auto malformed = [&] {
    return fail(Code::bad_request, "invalid signature \"{}\": expected name(types) or name(types)(types)", text);
  };
  const std::size_t open = text.find('(');
  const auto close = closing(text, open);
  if (!close) return malformed();
  AbiFunction function{.name = std::string(trimmed(text.substr(0, open)))};
  if (!std::ranges::all_of(function.name, is_letter)) return malformed();
  function.inputs = TRY(parse_types(text.substr(open + 1, *close - open - 1)));
  function.canonical = function.name + names_of(function.inputs);
  const std::string_view rest = trimmed(text.substr(*close + 1));
  if (rest.empty()) return function;
  if (closing(rest, 0) != rest.size() - 1) return malformed();
  function.outputs = TRY(parse_types(rest.substr(1, rest.size() - 2)));
  return function;
}

Result<U256> parse_number(std::string_view text) {
  return text.starts_with("0x") || text.starts_with("0X") ? U256::from_quantity(text) : U256::from_decimal(text);
}

Result<Address> parse_address(std::string_view text) {
  auto address = fixed_from_hex<Address::kSize>(text);
  if (!address) return fail(Code::bad_request, "invalid address \"{}\": expected 0x and 40 hex digits", text);
  return address;
}

Result<Bytes> encode_values(const std::vector<AbiType>& types, const std::vector<std::string>& values) {
  if (types.size() != values.size())
    return fail(Code::bad_request, "expected {} value(s), got {}", types.size(), values.size());
  return encode_sequence(pointers_to(types), {values.begin(), values.end()});
}

Result<Bytes> encode_call(Suite suite, const AbiFunction& function, const std::vector<std::string>& values) {
  const auto encoded = encode_values(function.inputs, values);
  if (!encoded) return fail(encoded.error(), "{}: {}", function.canonical, encoded.error().text);
  Bytes call = to_bytes(BytesView(hash_of(suite, as_bytes(function.canonical))).first(4));
  append(call, *encoded);
  return call;
}

}  // namespace hanse::client
