// SPDX-License-Identifier: Apache-2.0
// Copyright the Hanse authors
// Derives the rules by which `hanse reconcile` checks result files against the ledger.
#pragma once

#include <set>

#include "apps/reconcile/rules.hpp"
#include "client/requests/group_client.hpp"

namespace hanse::pay {

// Returns true if the file has the columns of a result file.
bool is_result_file(const std::string& path);

struct ResultRules {
  std::string text;  // They compare the files with all of the payer's transfers.
  std::set<std::string> transactions;
  std::int64_t first_block = 0, last_block = 0;
  std::uint64_t unpaid_count = 0;  // by the files' own status

  // Narrows the parsed rules to the files' own transactions, which it moves.
  void select_transactions(reconcile::Rules& rules);
};

// Errors: bad_request, unless all rows have one payer and one token, and those of the files and of the node.
Result<ResultRules> derive_rules(const std::vector<std::string>& paths, const client::Endpoint& endpoint);

}  // namespace hanse::pay
