// SPDX-License-Identifier: Apache-2.0
// Copyright the Hanse authors
// Decides which of a node's two processes is the primary. One etcd key records this, and changes only by
// compare-and-swap. The rules for changing it are pure functions that depend on no clock or lease.
// docs/internals/pbft/standby.md explains why they are safe.
#pragma once

#include <map>

#include "access/port/reply.hpp"
#include "node/failover/mark.hpp"

namespace hanse::failover {

struct PairRow {
  std::uint64_t term = 0;                        // Increases with each new primary.
  std::string primary;                           // The primary's name, for display.
  std::uint64_t life = 0;                        // The random incarnation ID that the primary chose at startup.
  std::uint64_t standby = 0;                     // The ID of the copy that is in sync, or 0.
  std::map<std::string, std::uint64_t> holders;  // For each group, the ID of the database with all the node's votes.
  std::uint64_t pair = 0;                        // The first primary's `life`. It changes if the pair is created again.
  ProgressReport progress = {};                  // As of the last change.
  bool operator==(const PairRow&) const = default;
};

struct Revision {
  std::int64_t number = 0;  // The etcd revision of the last change, or 0 if the key does not exist.
  std::optional<PairRow> row;
};

// Writes `swap->row` if the key's revision is `swap->number`, and always replies with the resulting value. After an
// error, the write may have been applied or may still be applied later.
using Etcd = std::function<void(std::optional<Revision> swap, port::OneReply<Revision> reply)>;

// Returns a write whose comparison always fails, so it acts as a read. etcd rejects it wherever it would reject a real
// write with Code::refused: when it is out of space, or when the user may only read.
inline Revision write_probe() { return {-1, PairRow()}; }

struct Candidate {
  std::string name;
  std::uint64_t life = 0;
  std::map<std::string, StoreMark> stores;  // The marks of the groups that the process runs.
  std::uint64_t lost_copy = 0;              // A complete copy that lost its primary and accepts no more rows.
  bool founds = false;                      // True if this process is to be a new pair's first primary.
  // Set if an operator promoted this process: the `life` of the primary to replace, or 0 if the key did not exist.
  std::optional<std::uint64_t> promoted_over = {};
};

struct Decision {
  enum class Kind : std::uint8_t { wait, follow, put, lead };
  Kind kind = Kind::wait;
  PairRow row = {};                 // The value to write, for Kind::put.
  std::string failure_reason = {};  // The reason, for Kind::wait.
};

// Returns the candidate's next action. `row` must have been read after the candidate's last copy ended.
Decision decide(const Candidate& candidate, const std::optional<PairRow>& row);

}  // namespace hanse::failover
