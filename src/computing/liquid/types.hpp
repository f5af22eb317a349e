// SPDX-License-Identifier: Apache-2.0
// Copyright the Hanse authors
// ABI types, parsed from the form that they have in a function's signature: "(string,(uint8,bool)[2])".
#pragma once

#include <string_view>
#include <vector>

#include "base/result.hpp"

namespace hanse::liquid {

constexpr std::size_t kWordSize = 32;
constexpr std::size_t kTypeTextSizeMax = 4096;
constexpr std::size_t kTypeDepthMax = 16;
constexpr std::size_t kConvertedSizeMax = 16U << 20;

// Every type except an empty parameter list takes at least one byte in SCALE and one word in the Solidity ABI.
struct Type {
  enum class Kind : std::uint8_t { unsigned_int, signed_int, boolean, address, fixed_bytes, bytes, array, list, tuple };

  Kind kind = Kind::tuple;
  std::size_t size = 0;        // bytes of a scalar; items of a fixed-size array or a tuple
  std::vector<Type> children;  // a tuple's members, or the one item type of an array or a list
  bool is_dynamic = false;
  std::size_t head_size = kWordSize;  // in the Solidity ABI: the whole value, or its offset if it is dynamic
  std::size_t depth = 0;              // levels of arrays, lists and tuples

  const Type& item(std::size_t index) const { return children[kind == Kind::tuple ? index : 0]; }
  // Returns the total head size of an array, list or tuple that has `count` items.
  std::size_t heads_size(std::size_t count) const;
};

// Parses a parameter list in parentheses, as a tuple. Fails on a type without a SCALE form or beyond the limits above.
Result<Type> parse_types(std::string_view text);

}  // namespace hanse::liquid
