// SPDX-License-Identifier: Apache-2.0
// Copyright the Hanse authors
#include "codec/abi_type.hpp"

#include <algorithm>

#include "base/parse_int.hpp"
#include "base/text_encoding.hpp"

namespace hanse::abi {
namespace {

using Kind = Type::Kind;

std::string excerpt(std::string_view text) { return printable(text.substr(0, 60)); }

std::unexpected<Error> type_too_deep() {
  return fail(Code::bad_encoding, "a type has more than {} levels of nesting", kTypeDepthMax);
}

// Returns 0 unless the text is a positive number without leading zeros.
std::size_t positive_number(std::string_view text) {
  return text.starts_with('0') ? 0 : parse_int<std::uint32_t>(text).value_or(0);
}

// Derives the remaining fields of an array, a list or a tuple from its children.
Result<Type> finish_composite(Type type) {
  type.is_dynamic = type.kind == Kind::list;
  for (Type& child : type.children) {
    if (child.head_size == 0) return fail(Code::bad_encoding, "a tuple must have at least one member");
    child.head_offset = type.head_size;
    type.head_size += child.head_size;
    type.is_dynamic |= child.is_dynamic;
    type.depth = std::max(type.depth, child.depth + 1);
  }
  if (type.kind == Kind::array) type.head_size *= type.size;
  if (type.depth > kTypeDepthMax) return type_too_deep();
  if (type.head_size > kHeadSizeMax) return fail(Code::bad_encoding, "a type is larger than {} bytes", kHeadSizeMax);
  if (type.text.size() > kTypeTextSizeMax)
    return fail(Code::bad_encoding, "a signature is longer than {} characters", kTypeTextSizeMax);
  if (type.is_dynamic) type.head_size = kWordSize;
  return type;
}

bool is_word_character(char c) {
  return static_cast<std::uint8_t>(c) > ' ' && !std::string_view("()[],;/").contains(c);
}

bool is_one_of(std::string_view word, std::initializer_list<std::string_view> words) {
  return std::ranges::find(words, word) != words.end();
}

class DeclarationParser {
 public:
  explicit DeclarationParser(std::string_view text) : rest_(text) {}

  Result<std::vector<Declaration>> read_all() {
    std::vector<Declaration> declarations;
    while (!peek().empty()) {
      if (skip(";")) continue;
      const std::string_view keyword = peek();
      const bool has_name = is_one_of(keyword, {"event", "function", "error"});
      if (!has_name && !is_one_of(keyword, {"constructor", "fallback", "receive"}))
        return expected("\"event\" or \"function\"");
      skip(keyword);
      Declaration declaration{.is_event = keyword == "event"};
      if (has_name) declaration.name = read_word();
      declaration.inputs = TRY(read_tuple(1));
      read_modifiers(declaration);
      if (!declaration.is_event && skip("returns")) declaration.outputs = TRY(read_tuple(1));
      if (!has_name || keyword == "error") continue;
      TRY(check_declaration(declaration));
      declarations.push_back(std::move(declaration));
    }
    return declarations;
  }

 private:
  std::unexpected<Error> expected(std::string_view what) const {
    if (rest_.empty()) return fail(Code::bad_encoding, "expected {} at the end of the signature", what);
    return fail(Code::bad_encoding, "expected {} at \"{}\"", what, excerpt(rest_));
  }

  std::string_view consume(std::size_t size) {
    const std::string_view front = rest_.substr(0, size);
    rest_.remove_prefix(front.size());
    return front;
  }

  // Skips whitespace and comments, and returns the next word or punctuation mark.
  std::string_view peek() {
    rest_ = trimmed(rest_);
    while (rest_.starts_with("//")) {
      consume(rest_.find('\n'));
      rest_ = trimmed(rest_);
    }
    const std::string_view word(rest_.begin(), std::ranges::find_if_not(rest_, is_word_character));
    return word.empty() ? rest_.substr(0, 1) : word;
  }

  bool skip(std::string_view token) {
    if (peek() != token) return false;
    consume(token.size());
    return true;
  }

  std::string_view read_word() {
    const std::string_view token = peek();
    return !token.empty() && is_word_character(token[0]) ? consume(token.size()) : std::string_view();
  }

  void read_modifiers(Declaration& declaration) {
    if (declaration.is_event) {
      declaration.is_anonymous = skip("anonymous");
      return;
    }
    while (is_one_of(peek(), {"view", "pure", "external", "public", "payable", "nonpayable", "virtual", "override"}))
      declaration.is_read_only |= is_one_of(read_word(), {"view", "pure"});
  }

  Result<Type> read_tuple(std::size_t depth) {
    if (depth > kTypeDepthMax) return type_too_deep();
    if (!skip("(")) return expected("\"(\"");
    std::vector<Type> members;
    std::size_t text_size = 0;
    while (text_size <= kTypeTextSizeMax && !skip(")")) {
      if (!members.empty() && !skip(",")) return expected("\",\" or \")\"");
      members.push_back(TRY(read_parameter(depth)));
      text_size += members.back().text.size();
    }
    return tuple_type(std::move(members));
  }

  Result<Type> read_parameter(std::size_t depth) {
    const bool is_tuple = skip("tuple") || peek() == "(";
    Type type = TRY(is_tuple ? read_tuple(depth + 1) : elementary_type(read_word()));
    skip("payable");
    if (peek() == "[") type = TRY(with_dimensions(std::move(type), consume(rest_.find_first_not_of("[]0123456789"))));
    type.is_indexed = skip("indexed");
    if (!skip("memory")) skip("calldata");
    type.name = read_word();
    return type;
  }

  std::string_view rest_;
};

}  // namespace

Result<Type> elementary_type(std::string_view name) {
  if (name == "uint" || name == "int") return elementary_type(std::string(name) + "256");
  const auto make = [&](Kind kind, std::size_t size) {
    return Type{.kind = kind, .text = std::string(name), .size = size, .is_dynamic = size == 0, .head_size = kWordSize};
  };
  if (name == "bool") return make(Kind::boolean, 1);
  if (name == "address") return make(Kind::address, 20);
  if (name == "function") return make(Kind::fixed_bytes, 24);
  if (name == "bytes") return make(Kind::bytes, 0);
  if (name == "string") return make(Kind::string, 0);
  const std::string_view stem = name.substr(0, name.find_first_of("0123456789"));
  const std::string_view digits = name.substr(stem.size());
  const std::size_t x = digits.find('x');
  const bool is_fixed_point =
      is_one_of(stem, {"fixed", "ufixed"}) && x != std::string_view::npos && positive_number(digits.substr(x + 1)) > 0;
  const std::size_t width = positive_number(is_fixed_point ? digits.substr(0, x) : digits);
  if (stem == "bytes" && width > 0 && width <= kWordSize) return make(Kind::fixed_bytes, width);
  if ((is_fixed_point || is_one_of(stem, {"int", "uint"})) && width > 0 && width <= 256 && width % 8 == 0)
    return make(stem.starts_with('u') ? Kind::unsigned_int : Kind::signed_int, width / 8);
  return fail(
      Code::bad_encoding,
      "\"{}\" is not an ABI type; write a struct as (type name, ...), an enum as uint8 and a contract as address",
      excerpt(name));
}

Result<Type> tuple_type(std::vector<Type> members) {
  Type type{.text = "(", .size = members.size()};
  for (const Type& member : members) type.text.append(type.text.size() > 1 ? "," : "").append(member.text);
  type.text += ')';
  type.children = std::move(members);
  return finish_composite(std::move(type));
}

Result<Type> with_dimensions(Type type, std::string_view suffixes) {
  while (!suffixes.empty()) {
    const std::size_t end = suffixes.find(']');
    const std::size_t count = positive_number(suffixes.substr(1, end - 1));
    if (suffixes[0] != '[' || end == std::string_view::npos || (count == 0 && end != 1))
      return fail(Code::bad_encoding, "\"{}\" is not an array size; expected [] or a positive size", excerpt(suffixes));
    Type outer{.kind = count == 0 ? Kind::list : Kind::array, .text = type.text, .size = count};
    outer.text += suffixes.substr(0, end + 1);
    outer.children.push_back(std::move(type));
    type = TRY(finish_composite(std::move(outer)));
    suffixes.remove_prefix(end + 1);
  }
  return type;
}

std::string Declaration::layout() const {
  if (!is_event) return fmt::format("function {} returns {}", signature(), outputs.text);
  std::string parameters;
  for (const Type& input : inputs.children)
    parameters.append(parameters.empty() ? "" : ",").append(input.text).append(input.is_indexed ? " indexed" : "");
  return fmt::format("event {}({}){}", name, parameters, is_anonymous ? " anonymous" : "");
}

std::size_t Declaration::topic_count() const {
  return static_cast<std::size_t>(std::ranges::count_if(inputs.children, &Type::is_indexed)) + (is_anonymous ? 0 : 1);
}

Result<void> check_declaration(const Declaration& declaration) {
  if (declaration.name.empty() || !std::ranges::all_of(declaration.name, is_word_character))
    return fail(Code::bad_encoding, "\"{}\" is not a valid name for an event or function", excerpt(declaration.name));
  if (declaration.is_event && declaration.topic_count() > 4)
    return fail(Code::bad_encoding, "the event {} has too many indexed parameters", excerpt(declaration.name));
  return {};
}

Result<std::vector<Declaration>> parse_declarations(std::string_view text) {
  return DeclarationParser(text).read_all();
}

}  // namespace hanse::abi
