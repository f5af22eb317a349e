// SPDX-License-Identifier: Apache-2.0
// Copyright the Hanse authors
#include "client/requests/abi_text.hpp"

#include <algorithm>

#include "base/hex.hpp"
#include "base/lower_case.hpp"
#include "base/parse_int.hpp"
#include "base/text_encoding.hpp"
#include "client/requests/argument_syntax.hpp"
#include "client/requests/built_in_calls.hpp"
#include "protocol/checksum_address.hpp"

namespace hanse::client {
namespace {

using Kind = AbiType::Kind;

constexpr std::size_t kWord = 32;
constexpr std::size_t kDepthMax = 4;  // T[][][][], and likewise tuples in tuples
constexpr std::size_t kElementCountMax = 100'000;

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
    auto members = TRY(parse_types(text, depth + 1));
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

// A type is not a name, so that a missing comma is an error.
bool is_parameter_name(std::string_view name) {
  return !name.empty() && std::ranges::all_of(name, is_letter) && !parse_type(name, 0);
}

// Removes a keyword and the whitespace after it from the start of `text`. Returns false if the text has none.
bool skip_keyword(std::string_view& text, std::initializer_list<std::string_view> keywords) {
  const std::string_view word(text.begin(), std::ranges::find_if_not(text, is_letter));
  if (std::ranges::count(keywords, word) == 0) return false;
  text = trimmed(text.substr(word.size()));
  return true;
}

Result<AbiType> parse_parameter(std::string_view text, std::size_t depth) {
  const std::size_t bracket = text.find_last_of(")]");
  const std::size_t end = std::min(text.find_first_of(" \t\r\n", bracket == text.npos ? 0 : bracket), text.size());
  AbiType type = TRY(parse_type(text.substr(0, end), depth));
  std::string_view name = trimmed(text.substr(end));
  skip_keyword(name, {"memory", "calldata", "payable"});
  if (!name.empty() && !is_parameter_name(name))
    return fail(Code::bad_request, "invalid parameter \"{}\": expected a type and an optional name", text);
  type.name = name;
  return type;
}

// `list` includes its parentheses.
Result<std::vector<AbiType>> parse_types(std::string_view list, std::size_t depth) {
  const auto parameters = TRY(split_elements(list));
  std::vector<AbiType> types;
  types.reserve(parameters.size());
  for (const ListElement& parameter : parameters) types.push_back(TRY(parse_parameter(parameter.text, depth)));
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
  const bool negative = text.starts_with('-');
  auto value = parse_magnitude(text.substr(negative || text.starts_with('+') ? 1 : 0));
  const auto too_large = [&] {
    return fail(Code::bad_request, "{} is out of range for {}{}", text, type.kind == Kind::int_ ? "int" : "uint",
                type.size);
  };
  if (!value) return fail(Code::bad_request, "invalid number \"{}\": {}", text, value.error().text);
  if (type.kind == Kind::uint && negative && !value->is_zero()) return too_large();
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

Result<Bytes> encode_value(const AbiType& type, std::string_view text, const AddressFinder& find_address);

// Heads first, then the tails of those whose size is not fixed; an offset counts from the first head.
Result<Bytes> encode_sequence(const std::vector<const AbiType*>& types, const std::vector<std::string>& values,
                              const AddressFinder& find_address) {
  std::size_t offset = 0;
  for (const AbiType* type : types) offset += type->head_size();
  Bytes heads, tails;
  for (std::size_t i = 0; i < types.size(); ++i) {
    const auto value = TRY(encode_value(*types[i], values[i], find_address));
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

bool is_enclosed(std::string_view text, char first, char last) {
  return text.starts_with(first) && text.ends_with(last);
}

// Returns the values of an object in the order of the tuple's members.
Result<std::vector<ListElement>> order_by_member(const AbiType& tuple, const std::vector<ListElement>& given) {
  std::vector<ListElement> ordered;
  for (const AbiType& member : tuple.element) {
    if (member.name.empty())
      return fail(Code::bad_request, "the members have no names; name them in the signature, or write (a,b,c)");
    const auto count = std::ranges::count(given, member.name, &ListElement::key);
    if (count != 1)
      return fail(Code::bad_request, "the member {} is {}", member.name, count == 0 ? "missing" : "repeated");
    ordered.push_back(*std::ranges::find(given, member.name, &ListElement::key));
  }
  for (const ListElement& element : given)
    if (std::ranges::count(tuple.element, element.key, &AbiType::name) != 1)
      return fail(Code::bad_request, "\"{}\" is not the name of one member", element.key);
  return ordered;
}

// Returns true if the two elements look like the halves of "1,000".
bool is_split_number(const ListElement& left, const ListElement& right) {
  const auto digit_count = [](const std::string& text) {
    return std::min(text.find_first_not_of("0123456789"), text.size());
  };
  return !left.is_quoted && !right.is_quoted && right.touches_comma && right.text.starts_with('0') &&
         digit_count(right.text) == 3 && !left.text.starts_with('0') && digit_count(left.text) == left.text.size();
}

// An array of any length has no count that would reveal a stray comma.
Result<void> check_commas(const AbiType& item, const std::vector<ListElement>& elements) {
  const auto is_blank = [](const ListElement& element) { return !element.is_quoted && element.text.empty(); };
  if (std::ranges::any_of(elements, is_blank) && std::ranges::any_of(elements, &ListElement::is_quoted))
    return fail(Code::bad_request, "remove the extra comma, or write an empty text as \"\"");
  const bool has_numbers = item.kind == Kind::uint || item.kind == Kind::int_;
  if (has_numbers && std::ranges::adjacent_find(elements, is_split_number) != elements.end())
    return fail(Code::bad_request, "write numbers without thousands separators or leading zeros");
  return {};
}

// Returns one text for each item of an array, or for each member of a tuple.
Result<std::vector<std::string>> parse_composite(const AbiType& type, std::string_view text) {
  const bool is_tuple = type.kind == Kind::tuple;
  const bool is_object = is_tuple && is_enclosed(text, '{', '}');
  if (!is_object && !is_enclosed(text, '[', ']') && !(is_tuple && is_enclosed(text, '(', ')')))
    return fail(Code::bad_request, "expected {}", is_tuple ? "(a,b,c), [a,b,c] or a JSON object" : "[a,b,c]");
  auto elements = TRY(split_elements(text));
  if (is_object) elements = TRY(order_by_member(type, elements));
  if (type.open) TRY(check_commas(type.element.front(), elements));
  else if (elements.size() != type.size)
    return fail(Code::bad_request, "expected {} element(s), got {}", type.size, elements.size());
  std::vector<std::string> values;
  for (ListElement& element : elements) {
    const std::string& value = element.text;
    const bool is_nested = (value.starts_with('{') && value.find_first_of(",\"") != value.npos) ||
                           (value.starts_with('[') && value.contains('"'));
    if (type.element[is_tuple ? values.size() : 0].kind == Kind::string && !element.is_quoted && is_nested)
      return fail(Code::bad_request, "expected a text instead of {}; write it as one JSON string", value);
    values.push_back(std::move(element.text));
  }
  return values;
}

Result<Bytes> encode_composite(const AbiType& type, std::string_view text, const AddressFinder& find_address) {
  const bool is_tuple = type.kind == Kind::tuple;
  const auto values = parse_composite(type, text);
  if (!values)
    return fail(values.error(), "invalid {} {:.200}: {}", is_tuple ? "tuple" : "array", text, values.error().text);
  const auto types = is_tuple ? pointers_to(type.element) : std::vector(values->size(), &type.element.front());
  const Bytes elements = TRY(encode_sequence(types, *values, find_address));
  Bytes out;
  if (type.open) append_word(out, U256(values->size()));
  append(out, elements);
  return out;
}

Result<Bytes> encode_value(const AbiType& type, std::string_view text, const AddressFinder& find_address) {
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
      if (in_lower_case(text) != "true" && in_lower_case(text) != "false")
        return fail(Code::bad_request, "invalid bool \"{}\": expected true or false", text);
      append_word(out, U256(in_lower_case(text) == "true"));
      return out;
    case Kind::address: {
      const Address address = TRY(find_address ? find_address(std::string(text)) : parse_address(text));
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
    case Kind::tuple:
      return encode_composite(type, text, find_address);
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
  std::string_view name = trimmed(text.substr(0, open));
  if (name != "function") skip_keyword(name, {"function"});
  AbiFunction function{.name = std::string(name)};
  if (!std::ranges::all_of(function.name, is_letter)) return malformed();
  function.inputs = TRY(parse_types(text.substr(open, *close - open + 1)));
  function.canonical = function.name + names_of(function.inputs);
  std::string_view rest = trimmed(text.substr(*close + 1));
  while (skip_keyword(rest, {"external", "public", "view", "pure", "payable", "returns"})) {
  }
  if (rest.empty()) return function;
  if (closing(rest, 0) != rest.size() - 1) return malformed();
  function.outputs = TRY(parse_types(rest));
  return function;
}

std::string parameter_text(std::string_view type, std::string_view name) {
  return is_parameter_name(name) ? fmt::format("{} {}", type, name) : std::string(type);
}

Result<U256> parse_number(std::string_view text) {
  return text.starts_with("0x") || text.starts_with("0X") ? U256::from_quantity(text) : U256::from_decimal(text);
}

Result<Address> parse_address(std::string_view text) {
  auto address = fixed_from_hex<Address::kSize>(text);
  if (!address) return fail(Code::bad_request, "invalid address \"{}\": expected 0x and 40 hex digits", text);
  return address;
}

Result<Bytes> encode_values(const std::vector<AbiType>& types, const std::vector<std::string>& values,
                            const AddressFinder& find_address) {
  if (types.size() != values.size())
    return fail(Code::bad_request, "expected {} value(s), got {}", types.size(), values.size());
  return encode_sequence(pointers_to(types), values, find_address);
}

Result<Bytes> encode_call(Suite suite, const AbiFunction& function, const std::vector<std::string>& values,
                          const AddressFinder& find_address) {
  const auto encoded = encode_values(function.inputs, values, find_address);
  if (!encoded) return fail(encoded.error(), "{}: {}", function.canonical, encoded.error().text);
  Bytes call = to_bytes(BytesView(hash_of(suite, as_bytes(function.canonical))).first(4));
  append(call, *encoded);
  return call;
}

}  // namespace hanse::client
