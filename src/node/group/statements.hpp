// SPDX-License-Identifier: Apache-2.0
// Copyright the Hanse authors
// Creates and applies the statements of quorum recovery (scheduling/ordering/quorum_recovery.hpp) on the ledger of a
// stopped node. An error names the node whose statement does not fit, and the fix.
#pragma once

#include <span>
#include <string>
#include <vector>

#include "node/group/body_store.hpp"
#include "scheduling/group/events.hpp"
#include "scheduling/ordering/quorum_recovery.hpp"
#include "storage/ledger/ledger.hpp"

namespace hanse::node {

struct SignedStatement {
  ordering::Statement statement;
  Bytes signature;  // The node's signature of statement_digest().
  static void fields(auto& self, auto&& field) { field(1, self.statement), field(2, self.signature); }
};

// A group as the next start of its node would find it.
class StoppedGroup {
 public:
  static Result<std::unique_ptr<StoppedGroup>> open(std::unique_ptr<ledger::Ledger> ledger, const KeyPair& key);

  const GroupConfig& config() const { return restored_.config; }
  ledger::Ledger& ledger() { return *ledger_; }
  // Returns a value if the node does not know what it voted for.
  std::optional<ordering::LostLog> lost_log() const;
  // Returns true if the store has no votes, and either is younger than the group or has no block to compare with.
  Result<bool> is_new_to_its_group() const;

  // Signs a statement. From then on the node votes in no view below the statement's, even if the statement is never
  // used. Errors: not_found if the node is not a sealer.
  Result<SignedStatement> make_statement(std::string name, std::vector<ordering::LostLog> lost,
                                         std::optional<View> view, View step = ordering::kViewStep);
  // Applies the statements, so that the node fetches what it lacks and votes after its next start. An error leaves the
  // store unchanged.
  Result<ordering::RecoveryPoint> take_statements(std::span<const SignedStatement> statements);

 private:
  StoppedGroup(std::unique_ptr<ledger::Ledger> ledger, const KeyPair& key) : ledger_(std::move(ledger)), key_(key) {}
  Result<void> check_signature(const SignedStatement& one) const;
  Result<void> add_claim(kv::WriteBatch& batch, ordering::StatedClaim claim);
  Result<void> write(kv::WriteBatch batch, const ordering::Record& record);

  std::unique_ptr<ledger::Ledger> ledger_;
  const KeyPair key_;
  BodyStore bodies_{0};
  group::Restored restored_;
};

constexpr std::size_t kStatementBytesMax = 1u << 30;  // a window of the largest blocks takes a fifth
Result<SignedStatement> parse_statement(BytesView encoded);

// Returns sixteen digits for operators to compare. They do not depend on the order of the statements.
std::string short_digest(std::span<const SignedStatement> statements);

}  // namespace hanse::node
