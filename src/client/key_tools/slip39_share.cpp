// SPDX-License-Identifier: Apache-2.0
// Copyright the Hanse authors
#include "client/key_tools/slip39_share.hpp"

#include <algorithm>
#include <array>
#include <optional>

#include "base/display/nearest_word.hpp"
#include "base/text_encoding.hpp"
#include "client/key_tools/slip39_words.hpp"
#include "crypto/bip39.hpp"

namespace hanse::slip39 {
namespace {

using Indices = std::vector<std::uint32_t>;
using Bits = std::vector<bool>;

constexpr std::size_t kWordBits = 10, kHeaderWords = 4, kChecksumWords = 3;
constexpr std::size_t kWordCountMin = 20, kWordCountMax = 59;  // for secrets of 16 and 64 bytes
constexpr std::uint32_t kWordMask = (1u << kWordBits) - 1;

const std::vector<std::string>& word_list() {
  static const std::vector<std::string> list = bip39::split_words(kWordList);
  return list;
}

void put_bits(Bits& bits, std::size_t count, std::uint32_t value) {
  for (std::size_t shift = count; shift-- > 0;) bits.push_back((value >> shift & 1) != 0);
}

class BitReader {
 public:
  explicit BitReader(Bits bits) : bits_(std::move(bits)) {}

  std::size_t remaining() const { return bits_.size() - position_; }
  std::uint32_t read(std::size_t count) {
    std::uint32_t value = 0;
    for (std::size_t i = 0; i < count; ++i) value = value << 1 | (bits_[position_++] ? 1 : 0);
    return value;
  }
  std::uint8_t read_nibble() { return static_cast<std::uint8_t>(read(4)); }

 private:
  Bits bits_;
  std::size_t position_ = 0;
};

// Returns the remainder of the Reed-Solomon code RS1024, which is 1 for a valid share.
std::uint32_t checksum_remainder(const Indices& indices) {
  constexpr std::array<std::uint32_t, kWordBits> kGenerator{0xe0e040,   0x1c1c080,  0x3838100,  0x7070200,  0xe0e0009,
                                                            0x1c0c2412, 0x38086c24, 0x3090fc48, 0x21b1f890, 0x3f3f120};
  std::uint32_t remainder = 1;
  const auto absorb = [&](std::uint32_t symbol) {
    const std::uint32_t overflow = remainder >> 2 * kWordBits;
    remainder = (remainder & 0xfffff) << kWordBits ^ symbol;
    for (std::size_t bit = 0; bit < kWordBits; ++bit)
      if ((overflow >> bit & 1) != 0) remainder ^= kGenerator[bit];
  };
  const bool is_extendable = (indices[1] >> 4 & 1) != 0;
  for (const char c : std::string_view(is_extendable ? "shamir_extendable" : "shamir"))
    absorb(static_cast<std::uint32_t>(c));
  for (const std::uint32_t index : indices) absorb(index);
  return remainder;
}

// Returns the position at which another word would make the checksum valid. The replacement is not suggested: if
// several words are wrong, it leads to a share that looks valid but is not.
std::optional<std::size_t> locate_wrong_word(const Indices& indices) {
  for (std::size_t position = 0; position < indices.size(); ++position) {
    Indices candidate = indices;
    for (candidate[position] = 0; candidate[position] <= kWordMask; ++candidate[position])
      if (checksum_remainder(candidate) == 1) return position;
  }
  return std::nullopt;
}

std::size_t padding_bits(std::size_t word_count) {
  return (word_count - kHeaderWords - kChecksumWords) * kWordBits % 16;
}

Result<Indices> checked_indices(const std::vector<std::string>& words) {
  if (words.size() < kWordCountMin || words.size() > kWordCountMax || padding_bits(words.size()) > 8)
    return fail(Code::bad_key, "a share cannot have {} words; most have 20 or 33", words.size());
  Indices indices;
  for (const std::string& word : words) {
    const auto found = std::ranges::find(word_list(), word);
    if (found == word_list().end())
      return fail(Code::bad_key, "word {}, \"{:.40}\", is not in the SLIP-39 word list{}", indices.size() + 1,
                  printable(word), did_you_mean(word, word_list()));
    indices.push_back(static_cast<std::uint32_t>(found - word_list().begin()));
  }
  if (checksum_remainder(indices) == 1) return indices;
  if (const auto position = locate_wrong_word(indices))
    return fail(Code::bad_key, "the checksum is wrong; check word {}, \"{}\"", *position + 1, words[*position]);
  return fail(Code::bad_key, "the checksum is wrong: several words are incorrect, missing or out of order");
}

}  // namespace

std::string encode_share(const Share& share) {
  Bits bits;
  put_bits(bits, 15, share.set.identifier);
  put_bits(bits, 1, share.set.is_extendable ? 1 : 0);
  put_bits(bits, 4, share.set.iteration_exponent);
  put_bits(bits, 4, share.group_index);
  put_bits(bits, 4, share.set.group_threshold - 1u);
  put_bits(bits, 4, share.set.group_count - 1u);
  put_bits(bits, 4, share.member_index);
  put_bits(bits, 4, share.member_threshold - 1u);
  put_bits(bits, (kWordBits - 8 * share.value.size() % kWordBits) % kWordBits, 0);
  for (const std::uint8_t byte : share.value) put_bits(bits, 8, byte);

  Indices indices;
  for (BitReader reader(std::move(bits)); reader.remaining() > 0;) indices.push_back(reader.read(kWordBits));
  indices.resize(indices.size() + kChecksumWords);
  const std::uint32_t checksum = checksum_remainder(indices) ^ 1;
  for (std::size_t i = 0; i < kChecksumWords; ++i)
    indices[indices.size() - 1 - i] = checksum >> i * kWordBits & kWordMask;

  std::string text;
  for (const std::uint32_t index : indices) text += (text.empty() ? "" : " ") + word_list()[index];
  return text;
}

Result<Share> decode_share(std::string_view text) {
  const Indices indices = TRY(checked_indices(bip39::split_words(text)));
  Bits bits;
  for (std::size_t i = 0; i + kChecksumWords < indices.size(); ++i) put_bits(bits, kWordBits, indices[i]);
  BitReader reader(std::move(bits));
  Share share;
  share.set.identifier = static_cast<std::uint16_t>(reader.read(15));
  share.set.is_extendable = reader.read(1) == 1;
  share.set.iteration_exponent = reader.read_nibble();
  share.group_index = reader.read_nibble();
  share.set.group_threshold = reader.read_nibble() + 1;
  share.set.group_count = reader.read_nibble() + 1;
  share.member_index = reader.read_nibble();
  share.member_threshold = reader.read_nibble() + 1;
  if (share.set.group_threshold > share.set.group_count)
    return fail(Code::bad_key, "the share is invalid: its group threshold exceeds the number of groups");
  if (reader.read(padding_bits(indices.size())) != 0)
    return fail(Code::bad_key, "the share is invalid: its padding is not zero");
  while (reader.remaining() > 0) share.value.push_back(static_cast<std::uint8_t>(reader.read(8)));
  return share;
}

}  // namespace hanse::slip39
