// SPDX-License-Identifier: Apache-2.0
// Copyright the Hanse authors
// Answers "what is the newest history that I can see?" for one ledger. Restoring, recovering, rotating backups, pruning
// and `hanse doctor` all decide from this answer, and compare no heights or hashes themselves. ledger_copies.hpp finds
// the copies; this file does no I/O of its own.
//
// A copy contains another only if their hashes prove it. A missing fact therefore leaves a copy among the newest, where
// it is neither deleted nor ignored.
#pragma once

#include <functional>
#include <map>
#include <optional>
#include <set>
#include <string>
#include <vector>

#include "protocol/types.hpp"

namespace hanse::admin {

using BlockHashes = std::map<BlockNumber, Hash>;

struct LedgerCopy {
  enum class Kind : std::uint8_t {
    database,   // A node runs on it, or would if it were started.
    set_aside,  // A database that was moved aside, replaced or marked as lost.
    backup,
    archive,
  };
  Kind kind = Kind::database;
  std::string path;       // A directory, or a key prefix in TiKV.
  std::string node = {};  // The hex ID of the node whose copy it is, if that is known.
  bool is_own = false;    // It belongs to the node that is asking, or to its standby.
  bool is_in_tikv = false;
  std::string error = {};  // If set, this says why the copy cannot be read, and the members below mean nothing.
  BlockNumber last = 0;
  std::optional<Hash> last_hash = {};
  // Returns the header hashes that the copy has among these blocks. It is unset for a Fabric channel, whose copies are
  // compared by hash only at the same height.
  std::function<BlockHashes(const std::set<BlockNumber>&)> read_hashes = {};
};
using LedgerCopies = std::vector<LedgerCopy>;

struct Fork {
  LedgerCopy longer, shorter;
  BlockNumber number = 0;  // The first block that is known to differ.
};

struct NewestHistory {
  // The copies that no other contains, longest first. Together they have every readable block. There are several after
  // a fork, or if the longest one lacks the first blocks because its node joined by snapshot.
  LedgerCopies newest;
  std::vector<Fork> forks;  // Empty only if no two copies are known to differ.
  LedgerCopies unreadable;

  // Returns true unless another copy is known to have all blocks of the one at `path`.
  bool needs(const std::string& path) const;
};

// Of equal copies, the earliest in `copies` is the one in `newest`.
NewestHistory find_newest_history(LedgerCopies copies);

std::string describe(const LedgerCopy& copy);  // "the backup /mnt/monday (through block 12)"
std::string describe(const Fork& fork);

}  // namespace hanse::admin
