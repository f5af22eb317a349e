// SPDX-License-Identifier: Apache-2.0
// Copyright the Hanse authors
#include "computing/liquid/types.hpp"

#include <algorithm>

#include "base/bytes.hpp"
#include "base/parse_int.hpp"

namespace hanse::liquid {
namespace {

using Kind = Type::Kind;

std::unexpected<Error> malformed_type() { return fail(Code::bad_encoding, "the ABI has a malformed type"); }
std::unexpected<Error> type_too_deep() {
  return fail(Code::too_large, "a type has more than {} levels of nesting", kTypeDepthMax);
}

bool skip_prefix(std::string_view& text, std::string_view prefix) {
  if (!text.starts_with(prefix)) return false;
  text.remove_prefix(prefix.size());
  return true;
}

// Removes a type name or a number from the front of `text`.
std::string_view read_token(std::string_view& text) {
  const std::string_view token = text.substr(0, text.find_first_not_of("0123456789abcdefghijklmnopqrstuvwxyz"));
  text.remove_prefix(token.size());
  return token;
}

// Returns 0 unless the text is a positive number without leading zeros.
std::size_t positive_number(std::string_view text) {
  return text.starts_with('0') ? 0 : parse_int<std::uint32_t>(text).value_or(0);
}

Result<Type> elementary_type(std::string_view name) {
  if (name.empty()) return malformed_type();
  if (name == "bool") return Type{.kind = Kind::boolean, .size = 1};
  if (name == "address") return Type{.kind = Kind::address, .size = Address::kSize};
  if (name == "string" || name == "bytes") return Type{.kind = Kind::bytes, .is_dynamic = true};
  const std::string_view stem = name.substr(0, name.find_first_of("0123456789"));
  const std::size_t width = positive_number(name.substr(stem.size()));
  if (stem == "bytes" && width > 0 && width <= kWordSize) return Type{.kind = Kind::fixed_bytes, .size = width};
  if ((stem == "uint" || stem == "int") && width > 0 && width <= 256 && width % 8 == 0)
    return Type{.kind = stem == "int" ? Kind::signed_int : Kind::unsigned_int, .size = width / 8};
  return fail(Code::not_supported, "the type {} is not supported", name);
}

Result<Type> composite_type(Kind kind, std::size_t size, std::vector<Type> children) {
  Type type{.kind = kind, .size = size, .children = std::move(children), .is_dynamic = kind == Kind::list};
  for (const Type& child : type.children) {
    type.is_dynamic |= child.is_dynamic;
    type.depth = std::max(type.depth, child.depth + 1);
  }
  if (type.depth > kTypeDepthMax) return type_too_deep();
  const std::size_t heads_size = type.heads_size(size);
  if (heads_size > kConvertedSizeMax) return fail(Code::too_large, "a type is larger than {} bytes", kConvertedSizeMax);
  if (!type.is_dynamic) type.head_size = heads_size;
  return type;
}

Result<Type> read_type(std::string_view& text, std::size_t depth);

// Reads what follows a tuple's opening parenthesis.
Result<Type> read_members(std::string_view& text, std::size_t depth) {
  if (depth > kTypeDepthMax) return type_too_deep();
  std::vector<Type> members;
  do {
    members.push_back(TRY(read_type(text, depth)));
  } while (skip_prefix(text, ","));
  if (!skip_prefix(text, ")")) return malformed_type();
  const std::size_t count = members.size();
  return composite_type(Kind::tuple, count, std::move(members));
}

Result<Type> read_type(std::string_view& text, std::size_t depth) {
  Type type = TRY(skip_prefix(text, "(") ? read_members(text, depth + 1) : elementary_type(read_token(text)));
  while (skip_prefix(text, "[")) {
    const std::string_view digits = read_token(text);
    const std::size_t count = positive_number(digits);
    if (!skip_prefix(text, "]") || (count == 0 && !digits.empty())) return malformed_type();
    std::vector<Type> item;
    item.push_back(std::move(type));
    type = TRY(composite_type(digits.empty() ? Kind::list : Kind::array, count, std::move(item)));
  }
  return type;
}

}  // namespace

std::size_t Type::heads_size(std::size_t count) const {
  if (kind != Kind::tuple) return count * children[0].head_size;
  std::size_t total = 0;
  for (const Type& member : children) total += member.head_size;
  return total;
}

Result<Type> parse_types(std::string_view text) {
  if (text.size() > kTypeTextSizeMax)
    return fail(Code::too_large, "the list of types is longer than {} characters", kTypeTextSizeMax);
  if (text == "()") return Type{.head_size = 0};
  if (!skip_prefix(text, "(")) return malformed_type();
  Type type = TRY(read_members(text, 1));
  if (!text.empty()) return malformed_type();
  return type;
}

}  // namespace hanse::liquid
