// SPDX-License-Identifier: Apache-2.0
// Copyright the Hanse authors
// A typed decoder for the Solidity ABI that does not allocate. validate() checks the data once, and a View then reads
// it in place. Like Solidity, it ignores trailing bytes and rejects values that are out of range for their type.
#pragma once

#include "base/bytes.hpp"
#include "codec/abi_type.hpp"

namespace hanse::abi {

// Offsets can point at the same bytes many times. Data that expands by more than this factor is rejected.
constexpr std::size_t kExpansionMax = 4;

enum class Defect : std::uint8_t { none, truncated, out_of_range, excessive_aliasing };

struct Validation {
  Defect defect = Defect::none;
  std::size_t canonical_size = 0;  // of valid data without gaps, aliases and trailing bytes
};

// `data` starts with the value itself, not with an offset. The time is linear in the size of the data.
Validation validate(const Type& type, BytesView data);

using DecimalBuffer = std::array<char, 96>;
// Formats a 32-byte big-endian number. The result points into `buffer`.
std::string_view format_decimal(BytesView word, bool is_signed, DecimalBuffer& buffer);

// A value in validated data. The type and the data must outlive it.
class View {
 public:
  View(const Type& type, BytesView data) : type_(&type), data_(data) {}

  const Type& type() const { return *type_; }
  // These require a scalar. int64() returns its low 64 bits.
  BytesView word() const { return data_.first(kWordSize); }
  std::int64_t int64() const { return read_be<std::int64_t>(data_.data() + kWordSize - 8); }
  // Returns the content of an address, bytesN, bytes or a string.
  BytesView bytes() const;
  // These require an array, a list or a tuple.
  std::size_t size() const;
  View item(std::size_t index) const;

 private:
  const Type* type_;
  BytesView data_;
};

}  // namespace hanse::abi
