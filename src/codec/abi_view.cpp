// SPDX-License-Identifier: Apache-2.0
// Copyright the Hanse authors
#include "codec/abi_view.hpp"

#include <bit>
#include <limits>

namespace hanse::abi {
namespace {

using Kind = Type::Kind;

// Returns one of the four 64-bit parts of a word, the most significant first.
std::uint64_t limb_of(BytesView word, std::size_t index) {
  std::uint64_t limb = 0;
  std::memcpy(&limb, word.data() + (index * sizeof limb), sizeof limb);
  return std::endian::native == std::endian::little ? std::byteswap(limb) : limb;
}

// Reads an offset or a length, and saturates.
std::size_t size_in(BytesView word) {
  const bool is_small = (limb_of(word, 0) | limb_of(word, 1) | limb_of(word, 2)) == 0;
  return is_small ? limb_of(word, 3) : std::numeric_limits<std::size_t>::max();
}

bool is_in_range(const Type& type, BytesView word) {
  if (type.kind == Kind::boolean && word[kWordSize - 1] > 1) return false;
  const std::uint8_t fill = type.kind == Kind::signed_int && word[kWordSize - type.size] >= 0x80 ? 0xff : 0;
  const BytesView padding = word.subspan(type.kind == Kind::fixed_bytes ? type.size : 0, kWordSize - type.size);
  return std::ranges::all_of(padding, [&](std::uint8_t byte) { return byte == fill; });
}

struct Validator {
  std::size_t size_max = 0;
  std::size_t size = 0;

  Defect check(const Type& type, BytesView data) {
    if (type.kind == Kind::tuple || type.kind == Kind::array) return check_items(type, type.size, data);
    if (data.size() < kWordSize) return Defect::truncated;
    size += kWordSize;
    if (type.is_scalar()) return is_in_range(type, data) ? Defect::none : Defect::out_of_range;
    const std::size_t length = size_in(data);
    if (length > data.size() - kWordSize) return Defect::truncated;
    if (type.kind == Kind::list) return check_items(type, length, data.subspan(kWordSize));
    size += (length + kWordSize - 1) / kWordSize * kWordSize;
    return Defect::none;
  }

  Defect check_items(const Type& type, std::size_t count, BytesView data) {
    std::size_t head = 0;
    for (std::size_t i = 0; i < count; ++i) {
      const Type& item = type.children[type.kind == Kind::tuple ? i : 0];
      if (item.head_size > data.size() - head) return Defect::truncated;
      const std::size_t start = item.is_dynamic ? size_in(data.subspan(head)) : head;
      if (start > data.size()) return Defect::truncated;
      if (item.is_dynamic) size += kWordSize;
      if (const Defect defect = check(item, data.subspan(start)); defect != Defect::none) return defect;
      if (size > size_max) return Defect::excessive_aliasing;
      head += item.head_size;
    }
    return Defect::none;
  }
};

// Writes the digits so that they end at `end`, and returns their start. Zero has no digits.
char* prepend_digits(char* end, std::uint64_t number) {
  for (; number >= 10; number /= 100) {
    const auto pair = static_cast<unsigned>(number % 100);
    *--end = static_cast<char>('0' + (pair % 10));
    *--end = static_cast<char>('0' + (pair / 10));
  }
  if (number > 0) *--end = static_cast<char>('0' + number);
  return end;
}

}  // namespace

Validation validate(const Type& type, BytesView data) {
  Validator validator{.size_max = data.size() * kExpansionMax};
  const Defect defect = validator.check(type, data);
  return {defect, validator.size};
}

std::string_view format_decimal(BytesView word, bool is_signed, DecimalBuffer& buffer) {
  constexpr std::size_t kChunkDigits = 19;
  constexpr std::uint64_t kChunk = 10'000'000'000'000'000'000ULL;
  std::array limbs{limb_of(word, 0), limb_of(word, 1), limb_of(word, 2), limb_of(word, 3)};
  const bool is_negative = is_signed && word[0] >= 0x80;
  bool carry = true;
  for (std::size_t i = limbs.size(); is_negative && i > 0; --i) {
    limbs[i - 1] = ~limbs[i - 1] + (carry ? 1 : 0);
    carry = carry && limbs[i - 1] == 0;
  }
  char* const end = buffer.data() + buffer.size();
  char* start = end;
  while ((limbs[0] | limbs[1] | limbs[2]) != 0) {
    std::uint64_t remainder = 0;
    for (std::uint64_t& limb : limbs) {
      const unsigned __int128 dividend = static_cast<unsigned __int128>(remainder) << 64 | limb;
      limb = dividend < kChunk ? 0 : static_cast<std::uint64_t>(dividend / kChunk);
      remainder = static_cast<std::uint64_t>(dividend) - (limb * kChunk);
    }
    std::fill(start - kChunkDigits, prepend_digits(start, remainder), '0');
    start -= kChunkDigits;
  }
  start = prepend_digits(start, limbs[3]);
  if (start == end) *--start = '0';
  if (is_negative) *--start = '-';
  return {start, end};
}

BytesView View::bytes() const {
  if (type_->kind == Kind::address) return word().last(type_->size);
  if (type_->kind == Kind::fixed_bytes) return data_.first(type_->size);
  return data_.subspan(kWordSize, size_in(data_));
}

std::size_t View::size() const { return type_->kind == Kind::list ? size_in(data_) : type_->size; }

View View::item(std::size_t index) const {
  const bool is_tuple = type_->kind == Kind::tuple;
  const Type& item = type_->children[is_tuple ? index : 0];
  const BytesView items = data_.subspan(type_->kind == Kind::list ? kWordSize : 0);
  const BytesView head = items.subspan(is_tuple ? item.head_offset : index * item.head_size);
  return {item, item.is_dynamic ? items.subspan(size_in(head)) : head};
}

}  // namespace hanse::abi
