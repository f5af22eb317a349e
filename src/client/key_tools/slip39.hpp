// SPDX-License-Identifier: Apache-2.0
// Copyright the Hanse authors
// Shamir's secret sharing as specified in SLIP-39. Splitting creates one group. Recovery also accepts several groups,
// which hardware wallets can create.
#pragma once

#include <functional>
#include <vector>

#include "client/key_tools/slip39_share.hpp"

namespace hanse::slip39 {

constexpr std::size_t kShareCountMax = 16;

// Returns the given number of random bytes.
using RandomSource = std::function<Bytes(std::size_t)>;

// Returns `count` shares, any `threshold` of which recover the secret. The secret must have an even size of 16 to 64
// bytes, and the passphrase must be printable ASCII. Errors: bad_key.
Result<std::vector<Share>> split_secret(BytesView secret, std::string_view passphrase, std::size_t threshold,
                                        std::size_t count, const RandomSource& random);

struct NamedShare {
  std::string name;  // identifies the share in errors
  Share share;
};

// Surplus shares are checked, and repeated shares are ignored. A wrong passphrase cannot be detected: it results in a
// different secret. Errors: not_found (too few shares), bad_key.
Result<Bytes> recover_secret(const std::vector<NamedShare>& shares, std::string_view passphrase);

}  // namespace hanse::slip39
