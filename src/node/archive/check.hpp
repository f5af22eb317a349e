// SPDX-License-Identifier: Apache-2.0
// Copyright the Hanse authors
// Verifies that an archive file's records are blocks of a group, trusting only the group's genesis. Errors:
// wrong_genesis, corrupt.
#pragma once

#include "node/archive/format.hpp"
#include "protocol/proof/verifier.hpp"

namespace hanse::node::archive {

// The root of trust, derived from the genesis.
struct Origin {
  explicit Origin(const Genesis& genesis);
  std::string text;    // canonical
  GroupConfig config;  // of epoch 0
  Hash hash;           // of block 0
};

Result<void> check_origin(const Origin& origin, const FileHead& head);

struct CheckedBlock {
  proof::ProvenHeader proven;
  std::vector<Transaction> transactions;  // The payload, with senders. Empty with Depth::headers.
  std::vector<std::uint32_t> run;         // The indices of the executed transactions.
  std::vector<const Transaction*> ran() const;
};

// Verifies that `proven` commits to the proposal, transactions and receipts of `block`.
Result<CheckedBlock> check_contents(const GroupConfig& config, proof::ProvenHeader proven, const Block& block);

enum class Depth : std::uint8_t { headers, contents };

// Verifies the epoch ends and blocks of one file, which must be passed in file order.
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
  std::optional<Hash> parent_;  // The parent hash that the next block must have.
};

}  // namespace hanse::node::archive
