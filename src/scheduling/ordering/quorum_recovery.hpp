// SPDX-License-Identifier: Apache-2.0
// Copyright the Hanse authors
// The way back of a group in which sealers of weight > f lost their consensus logs. They are silent and wait for
// answers of a quorum without them, which there is not. So people carry what the other sealers know:
// each of these makes a statement, and promises in its log to vote in no view below the one that it names; whoever has
// the statements of all of them knows all that may have been decided. docs/CONSENSUS.md, "More lost disks than the
// group tolerates", proves that this is enough.
//
// Under Raft the statements only show whose log is the most up to date, and those that lost theirs elect that sealer.
//
// Pure functions. Signatures are checked by the caller: signatures_of() names those inside a statement.
#pragma once

#include <span>
#include <string>

#include "protocol/transaction.hpp"
#include "scheduling/ordering/replica.hpp"

namespace hanse::ordering {

struct LostLog {  // whose: a sealer that makes no statement
  NodeId node;
  std::uint64_t question = 0;  // of its VotesLostRecord; 0: nobody can ask that node, and it gets no recovery point
  bool operator==(const LostLog&) const = default;
  static void fields(auto& self, auto&& field) { field(1, self.node), field(2, self.question); }
};

// Set when these records say that their replica does not know what it voted for.
std::optional<LostLog> lost_log_in(const NodeId& self, std::span<const Record> records);

struct StatedClaim {
  pbft::PreparedRecord record;
  std::vector<EncodedTransaction> transactions;  // in the order of the payload
  static void fields(auto& self, auto&& field) { field(1, self.record), field(2, self.transactions); }
};

struct Statement {
  std::string name;  // of the node, for people
  NodeId node;
  GroupConfig config;  // of the epoch of decided + 1
  BlockNumber decided = 0;
  Hash header;                             // of that block
  std::optional<Certificate> certificate;  // the same; none for genesis
  View reached = 0;                        // the highest that it had entered or asked for
  View view = 0;                           // it votes in no lower one any more
  std::vector<LostLog> lost;               // by node id
  std::vector<StatedClaim> claims;         // rising numbers above `decided`
  std::optional<raft::LogEnd> log = {};    // under Raft, instead of claims
  static void fields(auto& self, auto&& field) {
    field(1, self.name), field(2, self.node), field(3, self.config), field(4, self.decided), field(5, self.header);
    field(6, self.certificate), field(7, self.reached), field(8, self.view), field(9, self.lost);
    field(10, self.claims), field(11, self.log);
  }
};
Hash statement_digest(const Statement& statement);
std::vector<SignatureCheck> signatures_of(const Statement& statement);

// Whether the sealers of `lost` come back by themselves, or nothing that was decided can be missing from the statements
// of the others, or it can.
enum class Loss : std::uint8_t { tolerated, recoverable, of_blocks };
Loss loss_of(const GroupConfig& config, std::span<const LostLog> lost);

// The next multiple above every view that others can have been in: all come to the same one without asking each other.
constexpr View kViewStep = 1'024;

struct Promise {
  Statement statement;                     // without name and transactions
  std::optional<pbft::ViewRecord> record;  // must be durable before anybody is given the statement
};
// Of a replica that does not run. `view`: the one that others named, where they had got further. Made again, it says
// the same. Errors: bad_config (names the reason: it lost its own log, is no sealer, or cannot promise that view).
Result<Promise> promise_of(const Start& start, std::vector<LostLog> lost, std::optional<View> view,
                           View step = kViewStep);

struct Recovery {
  RecoveryPoint point;
  std::vector<StatedClaim> claims;  // of each number the one of the highest view
};
// What the sealer `self`, which lost its log, may build on. Errors: bad_config; the text names the statement that does
// not fit, and what to do.
Result<Recovery> recovery_of(std::span<const Statement> statements, const LostLog& self);

}  // namespace hanse::ordering
