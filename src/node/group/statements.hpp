// SPDX-License-Identifier: Apache-2.0
// Copyright the Hanse authors
// The statements of quorum recovery (scheduling/ordering/quorum_recovery.hpp), as the ledger of a node that does
// not run makes them and takes them. Errors name the node whose statement does not fit, and what to do.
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
  Bytes signature;  // of the node, over statement_digest()
  static void fields(auto& self, auto&& field) { field(1, self.statement), field(2, self.signature); }
};

// A group as the next start of its node would find it.
class StoppedGroup {
 public:
  static Result<std::unique_ptr<StoppedGroup>> open(std::unique_ptr<ledger::Ledger> ledger, const KeyPair& key);

  const GroupConfig& config() const { return restored_.config; }
  ledger::Ledger& ledger() { return *ledger_; }
  // Set: the node does not know what it voted for.
  std::optional<ordering::LostLog> lost_log() const;
  // Nobody has voted in this store, and it is younger than the group, or has no block to tell its age by.
  Result<bool> is_new_to_its_group() const;

  // The node votes in no view below that of its statement, whatever becomes of the answer. Errors: not_found (it is no
  // sealer).
  Result<SignedStatement> make_statement(std::string name, std::vector<ordering::LostLog> lost,
                                         std::optional<View> view, View step = ordering::kViewStep);
  // With it the next start of this node fetches what it lacks, and votes. Nothing has changed on an error.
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

// Sixteen digits, the same for the same statements in any order: for people who compare them.
std::string short_digest(std::span<const SignedStatement> statements);

}  // namespace hanse::node
