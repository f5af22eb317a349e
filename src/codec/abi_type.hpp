// SPDX-License-Identifier: Apache-2.0
// Copyright the Hanse authors
// The types, events and functions of the Solidity ABI, and their human-readable form. Nothing here is consensus code.
// All errors have the code bad_encoding.
#pragma once

#include <string>
#include <string_view>
#include <vector>

#include "base/result.hpp"

namespace hanse::abi {

constexpr std::size_t kWordSize = 32;
constexpr std::size_t kTypeDepthMax = 16;
constexpr std::size_t kTypeTextSizeMax = 16U << 10;
constexpr std::size_t kHeadSizeMax = 16U << 20;

// Create types with the functions below. Every type except an empty parameter list takes at least one word.
struct Type {
  enum class Kind : std::uint8_t {
    unsigned_int,  // also ufixedMxN, unscaled
    signed_int,    // also fixedMxN, unscaled
    boolean,
    address,
    fixed_bytes,  // also function
    bytes,
    string,
    array,  // T[k]
    list,   // T[]
    tuple,
  };

  Kind kind = Kind::tuple;
  std::string text = "()";     // as in a canonical signature
  std::size_t size = 0;        // bytes of a scalar; items of an array or a tuple
  std::vector<Type> children;  // a tuple's members, or the one item type of an array or a list
  bool is_dynamic = false;
  std::size_t head_size = 0;  // of the whole value, or of its offset if it is dynamic
  std::size_t depth = 0;

  // These describe a parameter or a member of a tuple.
  std::string name;
  bool is_indexed = false;
  std::size_t head_offset = 0;

  bool is_scalar() const { return kind <= Kind::fixed_bytes; }
};

// Accepts a name such as uint, bytes4 or string.
Result<Type> elementary_type(std::string_view name);
Result<Type> tuple_type(std::vector<Type> members);
// Applies any number of array suffixes, such as "[2][]".
Result<Type> with_dimensions(Type type, std::string_view suffixes);

// An event or a function.
struct Declaration {
  bool is_event = false;
  bool is_anonymous = false;
  bool is_read_only = false;
  std::string name;
  Type inputs;
  Type outputs;

  std::string signature() const { return name + inputs.text; }
  // Returns a human-readable form with everything that affects the encoding, and without parameter names.
  std::string layout() const;
  std::size_t topic_count() const;
};

// Checks that the name is a single word, and that an event has at most four topics.
Result<void> check_declaration(const Declaration& declaration);

// Parses declarations such as "event Paid(address indexed to, (uint a, bool b)[] items)", with optional semicolons and
// line comments. It skips errors, constructors, and fallback and receive functions.
Result<std::vector<Declaration>> parse_declarations(std::string_view text);

}  // namespace hanse::abi
