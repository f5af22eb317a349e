// SPDX-License-Identifier: Apache-2.0
// Copyright the Hanse authors
// Runs one reconciliation: reads both sides, matches them, writes proofs and reports, and last updates the state file.
#pragma once

#include "apps/reconcile/report/summary.hpp"
#include "apps/reconcile/rules.hpp"

namespace hanse::reconcile {

// Writes the proof of a transaction's receipt to a new file.
using ProofWriter = std::function<Result<void>(const std::string& transaction, const std::string& path)>;

struct Request {
  std::string file;
  std::string file_name;  // for reports; the default is the last part of `file`
  std::vector<std::string> more_files;
  std::string rules_sha256;
  // ISO 8601 in the rules' time zone, or empty. A date in `to` includes that day, and a time is exclusive.
  std::string from;
  std::string to;
  std::optional<std::int64_t> from_block;
  std::optional<std::int64_t> to_block;
  std::int64_t now_ms = 0;
  std::vector<std::string> reports;
  bool reports_only_differences = false;
  std::string proof_directory;  // If it is set, `write_proof` is required.
  ProofWriter write_proof;
  bool is_dry_run = false;
  bool may_rewind = false;
};

// Differences are not an error. After an error, the state file is unchanged.
Result<Summary> run_reconciliation(const Rules& rules, Ledger& ledger, const Request& request);

}  // namespace hanse::reconcile
