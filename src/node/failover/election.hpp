// SPDX-License-Identifier: Apache-2.0
// Copyright the Hanse authors
// Which of a node's two processes leads. One row in etcd says so, and it changes by compare-and-put alone. These are
// the rules for changing it, as pure functions; docs/CONSENSUS.md, "A standby", says why they are enough. No clock and
// no lease has a part in them.
#pragma once

#include <map>

#include "access/port/reply.hpp"
#include "node/failover/mark.hpp"

namespace hanse::failover {

struct PairRow {
  std::uint64_t term = 0;                        // rises with each primary
  std::string primary;                           // its name, for people
  std::uint64_t life = 0;                        // which it drew when it started
  std::uint64_t standby = 0;                     // the id of the copy that is in step; 0: none is
  std::map<std::string, std::uint64_t> holders;  // by group: the store that has all of the node's votes
  std::uint64_t pair = 0;  // the life of its first primary: a pair that was founded again has another
  bool operator==(const PairRow&) const = default;
};

struct Revision {
  std::int64_t number = 0;  // of the row's last change; 0: there is no row
  std::optional<PairRow> row;
};

// Puts `swap->row` if the present row has the revision `swap->number`, and in any case answers with the row as it is
// then. After an error the put may have happened, or may still happen.
using Etcd = std::function<void(std::optional<Revision> swap, port::OneReply<Revision> reply)>;

struct Candidate {
  std::string name;
  std::uint64_t life = 0;
  std::map<std::string, StoreMark> stores;  // of the groups that it runs
  std::uint64_t lost_copy = 0;              // a complete copy whose primary fell silent, and which takes no more rows
  bool founds = false;                      // it leads a pair that has never had a primary
  // An operator has decided that it leads in place of the primary with this life; 0: where there is no row.
  std::optional<std::uint64_t> promoted_over = {};
};

struct Decision {
  enum class Kind : std::uint8_t { wait, follow, put, lead };
  Kind kind = Kind::wait;
  PairRow row = {};          // to put
  std::string failure_reason = {};  // why it has to wait
};

// `row` was read after the candidate had lost its copy.
Decision decide(const Candidate& candidate, const std::optional<PairRow>& row);

}  // namespace hanse::failover
