// SPDX-License-Identifier: Apache-2.0
// Copyright the Hanse authors
// Lists what will behave differently after the move, as of the last imported block.
#pragma once

#include "apps/migration/handover/finding.hpp"
#include "apps/migration/replay/migration.hpp"
#include "base/verdict.hpp"
#include "net/client/server_url.hpp"

namespace hanse::handover {

struct CheckOptions {
  std::optional<GroupConfig> planned;  // Defaults to the settings of `hanse chain new`.
  std::optional<net::ServerUrl> old_node;
  OnProgress on_progress;
};

struct CheckReport {
  BlockNumber last_block = 0;
  std::uint64_t repeated_calls = 0;
  Findings findings;  // By severity, blockers first.

  // Fails on a blocker, and omits the unchecked findings whose kind is not in `skipped`.
  Verdict verdict(const std::vector<std::string>& skipped) const;
};

// Fails if an old node is given, and is down or lacks the state of the last imported block.
Result<CheckReport> check_chain(const replay::Migration& migration, const CheckOptions& options);

// Returns all blockers of check_chain(), in a time that does not depend on the size of the chain.
Result<Findings> find_blockers(const replay::Migration& migration, const GroupConfig& planned);

}  // namespace hanse::handover
