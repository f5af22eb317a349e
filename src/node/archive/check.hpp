// SPDX-License-Identifier: Apache-2.0
// Copyright the Hanse authors
// Whether the records of a file are blocks of a group, knowing nothing but its genesis. Errors: wrong_genesis, corrupt.
#pragma once

#include "node/archive/format.hpp"
#include "protocol/proof/verifier.hpp"

namespace hanse::node::archive {

// What is trusted.
struct Origin {
  explicit Origin(const Genesis& genesis);
  std::string text;    // canonical
  GroupConfig config;  // of epoch 0
  Hash hash;           // of block 0
};

Result<void> check_origin(const Origin& origin, const FileHead& head);

struct CheckedBlock {
  proof::ProvenHeader proven;
  std::vector<Transaction> transactions;  // of the payload, with their senders; none with Depth::headers
  std::vector<std::uint32_t> run;         // places of those that ran
  std::vector<const Transaction*> ran() const;
};

// That the proposal, transactions and receipts of `block` are those that `proven` commits to.
Result<CheckedBlock> check_contents(const GroupConfig& config, proof::ProvenHeader proven, const Block& block);

enum class Depth : std::uint8_t { headers, contents };

// Takes the epoch ends and blocks of one file in their order.
class BlockChecker {
 public:
  BlockChecker(const Origin& origin, Depth depth)
      : members_(origin.config), genesis_hash_(origin.hash), depth_(depth) {}

  Result<void> follow(const proof::EpochEnd& end);
  Result<CheckedBlock> check(const Block& block);

 private:
  Result<proof::ProvenHeader> check_header(const Block& block);

  proof::Members members_;
  const Hash genesis_hash_;
  const Depth depth_;
  std::optional<Hash> parent_;  // of the next block
};

}  // namespace hanse::node::archive
