// SPDX-License-Identifier: Apache-2.0
// Copyright the Hanse authors
// Ethereum's bloom filter over the addresses and topics of logs (Yellow Paper, section 4.4.1). It is Keccak-256 in
// either suite.
#pragma once

#include <span>

#include "protocol/block.hpp"

namespace hanse {

using Bloom = FixedBytes<256>;

// The hashes of all addresses and topics of some receipts; each distinct one is hashed once.
class LogHashes {
 public:
  explicit LogHashes(std::span<const Receipt> receipts);

  Bloom bloom_of(std::size_t receipt) const;
  Bloom bloom_of_all() const;
  std::size_t log_count() const { return log_count_; }

 private:
  std::vector<Hash> hashes_;
  std::vector<std::uint32_t> items_;  // Indices into hashes_, grouped by receipt.
  std::vector<std::size_t> ends_;     // The end of each receipt's group in items_.
  std::size_t log_count_ = 0;
};

inline Bloom bloom_of(std::span<const Receipt> receipts) { return LogHashes(receipts).bloom_of_all(); }

}  // namespace hanse
