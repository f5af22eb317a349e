// SPDX-License-Identifier: Apache-2.0
// Copyright the Hanse authors
// Verifies that an archive file's records are blocks of a group, trusting only the group's genesis. Errors:
// wrong_genesis, corrupt.
#pragma once

#include "node/archive/format.hpp"
#include "protocol/ethereum/imported_block.hpp"
#include "protocol/proof/verifier.hpp"

namespace hanse::node::archive {

// The root of trust, derived from the genesis.
struct Origin {
  explicit Origin(const Genesis& genesis);
  std::string text;    // canonical
  GroupConfig config;  // of epoch 0
  BlockHeader header;  // of the genesis block
  Hash hash;           // of that header
};

Result<void> check_origin(const Origin& origin, const FileHead& head);

struct CheckedBlock {
  proof::ProvenHeader proven;
  std::vector<Transaction> transactions;  // The payload, with senders. Empty with Depth::headers.
  std::vector<std::uint32_t> run;         // The indices of the executed transactions.
  std::vector<const Transaction*> ran() const;
};

// Checks the form of the header of the genesis block or an imported block. The caller must still authenticate its hash.
Result<proof::ProvenHeader> check_unsigned_header(const Origin& origin, const Block& block);

// Verifies that `proven` commits to the proposal, transactions and receipts of `block`.
Result<CheckedBlock> check_contents(const GroupConfig& config, proof::ProvenHeader proven, const Block& block);

// Returns the block after `number` on the shortest path of imported headers to the earlier block `target`.
constexpr BlockNumber next_on_path(BlockNumber number, BlockNumber target) {
  return skip_target(number) >= target ? skip_target(number) : number - 1;
}

enum class Depth : std::uint8_t { headers, contents };

// Verifies the epoch ends and blocks of one file, which must be passed in file order. An imported block has no
// signatures, so it is authentic only once finish() has succeeded.
class BlockChecker {
 public:
  BlockChecker(Origin origin, Depth depth) : origin_(std::move(origin)), members_(origin_.config), depth_(depth) {}

  Result<void> follow(const proof::EpochEnd& end);
  Result<CheckedBlock> check(const Block& block);
  Result<void> finish(const FileEnd& end) const;

 private:
  Result<proof::ProvenHeader> check_signed_header(const Block& block);

  const Origin origin_;
  proof::Members members_;
  const Depth depth_;
  std::optional<Hash> parent_;  // The parent hash that the next block must have.
};

}  // namespace hanse::node::archive
