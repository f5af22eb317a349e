// SPDX-License-Identifier: Apache-2.0
// Copyright the Hanse authors
// Reports forks, and databases that are older than a backup or an archive.
#include <algorithm>

#include "admin/doctor/doctor.hpp"
#include "admin/storage/history_checks.hpp"
#include "admin/storage/ledger_copies.hpp"

namespace hanse::admin {

void look_at_history(const Patient& node, const node::GroupFolder& group, Findings& out) {
  LedgerCopies copies = find_ledger_copies(node.config, group);
  // Whoever set a database aside has already decided against it.
  std::erase_if(copies, [](const LedgerCopy& copy) { return copy.kind == LedgerCopy::Kind::set_aside; });
  const auto report = [&](bool stops, const std::string& text, const char* fix) {
    out.push_back({stops, "data", fmt::format("{}: {}", group.id, text), fix, kHistoryRunbook, !stops});
  };
  const NewestHistory history = find_newest_history(copies);
  const std::vector<Fork> forks = history.forks.empty() ? history.forks : find_database_forks(copies);
  for (const Fork& fork : forks) report(true, describe(fork), "stop these nodes, and choose one history");
  if (!forks.empty()) return;
  for (const Fork& fork : history.forks)
    report(false, describe(fork), "keep the abandoned history's backups and archives in another directory");
  if (!history.forks.empty() || node.pid) return;  // A running node may have grown since it was asked.
  for (const LedgerCopy& copy : find_copies_ahead(history, copies))
    report(false, describe(copy) + " has later blocks than every database on this machine",
           "start its node only if another member has those blocks; otherwise restore the newest backup");
}

}  // namespace hanse::admin
