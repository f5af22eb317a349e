// SPDX-License-Identifier: Apache-2.0
// Copyright the Hanse authors
// Which organisations have approved each committed definition, and each definition that could be committed next.
//
// A peer stores only the hashes of other organisations' approvals. The version of such a hash identifies the approving
// transaction, whose arguments are public. Those arguments only suggest a definition: the hashes decide who approved
// it.
#pragma once
#include "fabric/lifecycle/records.hpp"

namespace hanse::fabric {

struct OrganisationApproval {
  std::string msp_id;
  bool has_approval = false;             // True if it has approved any definition with this name and sequence.
  std::vector<std::string> differences;  // The fields in which that approval differs.

  bool agrees() const { return has_approval && differences.empty(); }
};

struct DefinitionStatus {
  DefinitionArgs definition;  // Has no source.
  bool is_committed = false;
  std::vector<OrganisationApproval> organisations;
};

struct ApprovalStatus {
  std::vector<DefinitionStatus> definitions;  // Sorted by name and sequence. Competing definitions share both.
  // False if other organisations' uncommitted definitions may be missing, because this peer lacks the blocks with their
  // approvals, or there are more than 200 such blocks.
  bool is_complete = true;
};

// Reads blocks, so it must not run on the loop. Fails only if the database does.
Result<ApprovalStatus> read_approval_status(const ViewPtr& view, const std::vector<std::string>& msp_ids,
                                            const std::string& own_msp_id);

}  // namespace hanse::fabric
