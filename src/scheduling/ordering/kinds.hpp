// SPDX-License-Identifier: Apache-2.0
// Copyright the Hanse authors
// The messages and records of all kinds of consensus, and all that a host needs to know of them. Hosts carry and store
// these values without looking inside. The order of the alternatives is on the wire and on disk: append only.
#pragma once

#include <variant>

#include "protocol/consensus_kind.hpp"
#include "scheduling/ordering/pbft/records.hpp"
#include "scheduling/ordering/raft/messages.hpp"
#include "scheduling/ordering/raft/records.hpp"
#include "scheduling/ordering/restored_backup.hpp"

namespace hanse {
namespace pbft = ordering::pbft;
namespace raft = ordering::raft;
}  // namespace hanse

namespace hanse::ordering {

using Message = std::variant<pbft::PrePrepare, pbft::Prepare, Commit, pbft::ViewChange, pbft::NewView,
                             raft::VoteRequest, raft::VoteReply, raft::AppendEntry, raft::AppendReply>;

// A message that is never shown to a third party has no signature: the session proves who sent it.
bool is_signed(const Message& message);
Hash digest_of(const GroupName& group, const Message& message);
const Proposal* proposal_in(const Message& message);

// A replica's progress. The host uses it to skip verifying the signatures of votes that are obsolete.
struct Settled {
  Epoch epoch = 0;
  View view = 0;
  BlockNumber decided = 0;
  BlockNumber prepared = 0;  // in that view
};
bool is_redundant_vote(const Settled& settled, const Message& message);  // The message can have no effect.
bool is_stale_vote(const Settled& settled, const Message& message);      // It only shows that its sender may be behind.

// The point from which a replica that lost its log may vote again (quorum_recovery.hpp).
struct RecoveryPoint {
  Epoch epoch = 0;
  BlockNumber decided = 0;                  // it has to decide this number first
  BlockNumber claimed = 0;                  // no higher one can have been decided
  View view = 0;                            // nobody votes in a lower one
  std::optional<NodeIndex> successor = {};  // under Raft, the sealer to elect
  static void fields(auto& self, auto&& field) {
    field(1, self.epoch), field(2, self.decided), field(3, self.claimed), field(4, self.view);
    field(5, self.successor);
  }
};
// The host writes this record into a new log when the old log was lost. The record with which the replica resumes
// voting supersedes it. `question` is a random challenge, which proves that a reply was sent after the loss. If
// `recovery` is set, the log's PreparedRecords are other sealers' claims.
struct VotesLostRecord {
  std::uint64_t question = 0;
  std::optional<RecoveryPoint> recovery = {};
  std::optional<RestoredBackup> backup = {};
  static void fields(auto& self, auto&& field) {
    field(1, self.question);
    field(2, self.recovery);
    field(3, self.backup);
  }
};
using Record = std::variant<pbft::VoteBound, pbft::PreparedRecord, pbft::ViewRecord, VotesLostRecord, raft::TermRecord,
                            raft::EntryRecord>;

// Returns the block that makes the record obsolete once it is durable, or nothing if the next such record does.
std::optional<BlockNumber> number_of(const Record& record);
std::pair<Epoch, View> epoch_and_view(const Record& record);  // Returns a lower bound of the writer's progress.
// Returns the record's executed proposal, or null. The host stores the proposal's bodies with the record.
const Proposal* proposal_in(const Record& record);
Proposal* proposal_in(Record& record);
// A promise covers many later messages, which then need not wait for the records after it (SendVote).
bool is_promise(const Record& record);

// Returns how many decided blocks a replica needs at startup (Start::steps).
BlockNumber history_needed(ConsensusKind kind);

}  // namespace hanse::ordering
