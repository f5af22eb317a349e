// SPDX-License-Identifier: Apache-2.0
// Copyright the Hanse authors
// The word encoding of one SLIP-39 share.
#pragma once

#include <string>

#include "base/bytes.hpp"
#include "base/result.hpp"

namespace hanse::slip39 {

// The fields that all shares of one secret have in common.
struct ShareSet {
  std::uint16_t identifier = 0;  // 15 random bits
  bool is_extendable = true;
  std::uint8_t iteration_exponent = 1;
  std::uint8_t group_threshold = 1, group_count = 1;

  bool operator==(const ShareSet&) const = default;
};

struct Share {
  ShareSet set;
  std::uint8_t group_index = 0, member_index = 0, member_threshold = 1;
  Bytes value;

  bool operator==(const Share&) const = default;
};

std::string encode_share(const Share& share);

// Accepts the separators of bip39::split_words(). Errors: bad_key, which names the word if only one is wrong.
Result<Share> decode_share(std::string_view text);

}  // namespace hanse::slip39
