// SPDX-License-Identifier: Apache-2.0
// Copyright the Hanse authors
#include "apps/migration/handover/check.hpp"

#include <algorithm>

#include "apps/migration/handover/findings.hpp"
#include "apps/migration/handover/manifest.hpp"
#include "protocol/limits.hpp"

namespace hanse::handover {
namespace {

void add_findings(Findings& all, const Findings& more) { all.insert(all.end(), more.begin(), more.end()); }

GroupConfig default_group_config() {
  GroupConfig config{.features = Features::newest()};
  config.features.set(Feature::state_trie);
  config.features.set(Feature::ethereum_header);
  return config;
}

// Only these checks can find a blocker.
Result<Findings> run_quick_checks(const replay::Migration& migration, const GroupConfig& config) {
  const auto status = TRY(migration.status());
  auto findings = TRY(find_collisions(*migration.writer().view(), status.rules.fork, config));
  add_findings(findings, find_rule_differences(migration.config(), status, config));
  return findings;
}

}  // namespace

Verdict CheckReport::verdict(const std::vector<std::string>& skipped) const {
  Verdict verdict;
  for (const Finding& one : findings) {
    if (one.severity == Severity::blocker) verdict.fail();
    if (one.severity == Severity::unchecked && std::ranges::count(skipped, one.kind) == 0)
      verdict.omit(fmt::format("{0} was not fully checked; apply the remedy, or pass `--skip {0}`", one.kind));
  }
  return verdict;
}

Result<CheckReport> check_chain(const replay::Migration& migration, const CheckOptions& options) {
  const auto status = TRY(migration.status());
  const ledger::LedgerView& view = *migration.writer().view();
  const GroupConfig config =
      continued_config(options.planned.value_or(default_group_config()), migration.config().chain_id, status);
  CheckReport report{.last_block = status.last_block, .findings = TRY(run_quick_checks(migration, config))};
  Findings& findings = report.findings;
  // The calls come before the long scan, because a running node keeps only its recent states.
  if (options.old_node) {
    NodeReader old_node(*options.old_node);
    const auto calls = TRY(repeat_calls(migration, config, old_node, options.on_progress));
    report.repeated_calls = calls.count;
    add_findings(findings, calls.findings);
    add_findings(findings, find_missing_methods(old_node.call({"rpc_modules"})));
  } else {
    findings.push_back({Severity::unchecked, "old_node", "no call was repeated, and the RPC methods were not compared",
                        "add --rpc with the URL of an old node"});
  }
  add_findings(findings, TRY(find_code_differences(view, status.rules.fork, options.on_progress,
                                                   code_size_limit(config, TransactionKind::web3))));
  if (const std::size_t count = TRY(migration.writer().empty_accounts()).size(); count > 0)
    findings.push_back({Severity::warning, "empty_accounts",
                        fmt::format("{} account(s) without balance, nonce or code will be dropped (EIP-161)", count),
                        "none is needed: they read as zero either way, and the manifest records their number"});
  std::ranges::stable_sort(findings, {}, &Finding::severity);
  return report;
}

Result<Findings> find_blockers(const replay::Migration& migration, const GroupConfig& planned) {
  auto findings = TRY(run_quick_checks(migration, planned));
  std::erase_if(findings, [](const Finding& finding) { return finding.severity != Severity::blocker; });
  return findings;
}

}  // namespace hanse::handover
