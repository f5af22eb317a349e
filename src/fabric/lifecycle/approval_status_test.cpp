// SPDX-License-Identifier: Apache-2.0
// Copyright the Hanse authors
#include "fabric/lifecycle/approval_status.hpp"

#include <gtest/gtest.h>

#include "fabric/ledger/test_ledger.hpp"
#include "fabric/lifecycle/approvals.hpp"
#include "fabric/lifecycle/test_transactions.hpp"
#include "fabric/lifecycle/transaction_contents.hpp"

namespace hanse::fabric {
namespace {

// The ledger of a peer that has only the hashes of the approvals of the organisations A and B.
class ApprovalLedger : public testing::Test {
 protected:
  // Appends a block whose transaction has `argument`. Without an argument, stores the writes but no block.
  void append(const std::optional<DefinitionArgs>& argument, const std::function<void(LifecycleRecords&)>& change) {
    Simulation simulation(view_, "tx");
    LifecycleRecords records(simulation);
    change(records);
    const AccessPage page = read_accesses(simulation.finish().value().results, 0, 100);
    ++number_;
    view_ = commit_changes(view_, [&](LedgerWriter& writer) {
      if (argument) writer.add_block({{number_}, BlockData{{envelope_calling({"Approve", encode(*argument)})}}});
      for (const auto& [scope, entries] : page.scopes)
        for (const KeyAccess& one : entries)
          if (one.kind == AccessKind::write)
            writer.put(row_key(RowTag::state, scope, one.key), encode(StateRow{{number_, 0}, one.value}));
    });
  }
  void approve(const std::string& msp_id, const DefinitionArgs& definition,
               const std::optional<DefinitionArgs>& argument) {
    append(argument, [&](LifecycleRecords& records) { records.approve(msp_id, with_defaults(definition)); });
  }
  void approve(const std::string& msp_id, const DefinitionArgs& definition) { approve(msp_id, definition, definition); }
  void commit(const DefinitionArgs& definition) {
    append(definition, [&](LifecycleRecords& records) { records.commit(with_defaults(definition)); });
  }
  std::string summary() const {
    const ApprovalStatus status = read_approval_status(view_, {"A", "B"}, "C").value();
    std::string text = status.is_complete ? "" : "incomplete;";
    for (const DefinitionStatus& one : status.definitions) {
      text += one.definition.version + (one.is_committed ? " committed" : "");
      for (const OrganisationApproval& org : one.organisations)
        if (org.has_approval) text += " " + org.msp_id + (org.agrees() ? "" : ":" + org.differences.front());
      text += ";";
    }
    return text;
  }

  ViewPtr view_ = test_ledger();
  std::uint64_t number_ = 1;
  const DefinitionArgs first_{1, "cc", "v1"}, rival_{1, "cc", "v2"};
};

TEST_F(ApprovalLedger, ListsCompetingDefinitionsUntilTheOrganisationsAgree) {
  approve("A", first_);
  EXPECT_EQ(summary(), "v1 A;");
  approve("B", rival_);
  EXPECT_EQ(summary(), "v2 A:EndorsementInfo B;v1 A B:EndorsementInfo;");
  approve("B", first_);
  EXPECT_EQ(summary(), "v1 A B;");
}

TEST_F(ApprovalLedger, DropsTheRivalsOfACommittedDefinition) {
  approve("A", first_);
  approve("B", rival_);
  commit(first_);
  approve("B", {2, "cc", "v3"});
  EXPECT_EQ(summary(), "v1 committed A B:EndorsementInfo;v3 B;");
}

TEST_F(ApprovalLedger, IgnoresArgumentsThatTheHashesDoNotConfirm) {
  approve("A", first_, rival_);
  EXPECT_EQ(summary(), "");
}

TEST_F(ApprovalLedger, NeedsBlocksOnlyForUncommittedDefinitions) {
  approve("A", first_, std::nullopt);
  EXPECT_EQ(summary(), "incomplete;");
  commit(first_);
  EXPECT_EQ(summary(), "v1 committed A;");
}

}  // namespace
}  // namespace hanse::fabric
