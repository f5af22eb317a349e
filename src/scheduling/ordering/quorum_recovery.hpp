// SPDX-License-Identifier: Apache-2.0
// Copyright the Hanse authors
// Recovers a group in which sealers of weight > f lost their consensus logs. Those sealers wait for replies from a
// quorum of the others, which does not exist, so operators transfer the information. Each intact sealer issues a
// statement and promises in its log not to vote below the stated view. Together, the statements cover everything that
// may have been decided. The proof is in docs/internals/pbft/recovery.md.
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

// Identifies a sealer that issues no statement.
struct LostLog {
  NodeId node;
  std::uint64_t question = 0;  // From its VotesLostRecord. 0 if it is unreachable and gets no recovery point.
  bool operator==(const LostLog&) const = default;
  static void fields(auto& self, auto&& field) { field(1, self.node), field(2, self.question); }
};

// Returns a value if the records show that the replica has lost its votes.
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
  std::optional<Certificate> certificate;  // The certificate of that block. The genesis has none.
  View reached = 0;                        // the highest that it had entered or asked for
  View view = 0;                           // The sealer promises not to vote in a lower view.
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

// The severity of a loss: the sealers recover by themselves (tolerated), the others' statements cover every decision
// (recoverable), or decided blocks may be missing (of_blocks).
enum class Loss : std::uint8_t { tolerated, recoverable, of_blocks };
Loss loss_of(const GroupConfig& config, std::span<const LostLog> lost);

// Statements promise the next multiple of this above any view in use, so that sealers agree without communicating.
constexpr View kViewStep = 1'024;

struct Promise {
  Statement statement;                     // without name and transactions
  std::optional<pbft::ViewRecord> record;  // must be durable before anybody is given the statement
};
// Builds the statement of a stopped replica; repeating the call gives the same statement. Pass `view` if others stated
// a higher view. Fails with bad_config if the replica lost its log, is not a sealer, or cannot promise that view.
Result<Promise> promise_of(const Start& start, std::vector<LostLog> lost, std::optional<View> view,
                           View step = kViewStep);

struct Recovery {
  RecoveryPoint point;
  std::vector<StatedClaim> claims;  // of each number the one of the highest view
};
// Returns the state from which `self`, which lost its log, may resume. Fails with bad_config, naming the inconsistent
// statement and the fix.
Result<Recovery> recovery_of(std::span<const Statement> statements, const LostLog& self);

}  // namespace hanse::ordering
