// SPDX-License-Identifier: Apache-2.0
// Copyright the Hanse authors
#include "storage/kv/tikv/key_filter.hpp"

#include <xxhash.h>

#include "storage/kv/format.hpp"

namespace hanse::kv::tikv {
namespace {

constexpr std::uint8_t kTransactionTag = 0x84;
constexpr int kBitsPerKey = 5;
constexpr std::size_t kKeysPerWordMax = 12;  // About one absent key in eight then passes the filter.

bool is_filtered(std::uint8_t tag) {
  const auto is_read_in_order = [&](const RowsOfTag& apart) {
    return apart.tag == tag && apart.rows != Rows::scattered;
  };
  return !stays_in_journal({&tag, 1}) && std::ranges::none_of(kApart, is_read_in_order);
}

}  // namespace

KeyFilter::KeyFilter(std::size_t bytes_max) : words_(bytes_max / (2 * sizeof(std::uint64_t)) * 2) {}

std::vector<std::uint8_t> KeyFilter::tags() {
  std::vector<std::uint8_t> tags;
  for (std::uint8_t tag = 0; tag < kFormatTag; ++tag)
    if (is_filtered(tag) && tag != kTransactionTag) tags.push_back(tag);
  tags.push_back(kTransactionTag);
  return tags;
}

// All bits of a key are in one word, so a lookup reads one cache line.
KeyFilter::Bits KeyFilter::bits_of(BytesView key) const {
  XXH128_hash_t hash = XXH3_128bits(key.data(), key.size());
  const std::size_t half = key[0] == kTransactionTag ? 1 : 0, half_size = words_.size() / 2;
  Bits bits{half, half * half_size + hash.high64 % half_size};
  for (int i = 0; i < kBitsPerKey; ++i) {
    bits.mask |= std::uint64_t{1} << (hash.low64 & 63);
    hash.low64 >>= 6;
  }
  return bits;
}

bool KeyFilter::add(BytesView key) {
  if (words_.empty() || key.empty() || !is_filtered(key[0])) return false;
  const Bits bits = bits_of(key);
  if ((words_[bits.word] & bits.mask) != bits.mask) {
    words_[bits.word] |= bits.mask;
    ++key_counts_[bits.half];
  }
  return key_counts_[bits.half] < kKeysPerWordMax * words_.size() / 2;
}

bool KeyFilter::may_contain(BytesView key) const {
  if (words_.empty() || key.empty() || !is_complete_[key[0]]) return true;
  const Bits bits = bits_of(key);
  return (words_[bits.word] & bits.mask) == bits.mask;
}

}  // namespace hanse::kv::tikv
