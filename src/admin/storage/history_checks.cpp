// SPDX-License-Identifier: Apache-2.0
// Copyright the Hanse authors
#include "admin/storage/history_checks.hpp"

#include <fmt/ranges.h>

#include <algorithm>

#include "base/hex.hpp"

namespace hanse::admin {
namespace {

bool is_database(const LedgerCopy& copy) { return copy.kind == LedgerCopy::Kind::database; }

// Another member serves the blocks of its database, and those of its backup once that has been restored.
bool can_be_fetched(const LedgerCopy& copy) {
  return !copy.is_own && (is_database(copy) || copy.kind == LedgerCopy::Kind::backup);
}

// A restored node waits for the report of every sealer (scheduling/ordering/restore_barrier.hpp).
bool is_awaited_anyway(const LedgerCopy& copy, const GroupConfig& known) {
  const auto id = fixed_from_hex<NodeId::kSize>(copy.node);
  return is_database(copy) && id && is_sealer(known, *id);
}

// Describes each history that the node would contradict if it resumed from `resumed`.
std::vector<std::string> find_conflicts(const NewestHistory& history, const LedgerCopy& resumed, bool is_silent) {
  std::vector<std::string> conflicts;
  for (const Fork& fork : history.forks)
    if (!is_silent || fork.number <= resumed.last) conflicts.push_back(describe(fork));
  for (const LedgerCopy& copy : history.newest)
    if (copy.last > resumed.last && !can_be_fetched(copy))
      conflicts.push_back(fmt::format("{} is newer than {}", describe(copy), describe(resumed)));
  // A database is usually set aside because it is damaged, so it is expected to be unreadable.
  for (const LedgerCopy& copy : history.unreadable)
    if (copy.is_own && copy.kind != LedgerCopy::Kind::set_aside)
      conflicts.push_back(fmt::format("{} may be newer than {}", describe(copy), describe(resumed)));
  return conflicts;
}

}  // namespace

Result<BlockNumber> check_resumed_copy(LedgerCopies copies, const std::string& path, const GroupConfig& known,
                                       bool is_silent, const node::RestoreOptions& options, const Notify& notify) {
  const auto found = std::ranges::find(copies, path, &LedgerCopy::path);
  if (found == copies.end() || !found->error.empty())
    return fail(Code::io, "cannot compare the copies of group {}, because {} cannot be read", known.group_id,
                found == copies.end() ? path : describe(*found));
  // NOLINTNEXTLINE(performance-unnecessary-copy-initialization): `copies` changes below.
  const LedgerCopy resumed = *found;
  // The node's own ledgers in TiKV have their own check, or the operator has chosen among them.
  std::erase_if(copies, [&](const LedgerCopy& copy) {
    if (copy.path == path) return false;
    if (copy.is_own) return is_silent || copy.is_in_tikv;
    return options.accepted.has(Risk::absent_members) || (is_silent && !is_database(copy));
  });
  std::ranges::stable_partition(copies, can_be_fetched);
  if (const auto conflicts = find_conflicts(find_newest_history(copies), resumed, is_silent); !conflicts.empty()) {
    if (!options.accepted.has(Risk::data_loss))
      return fail(Risk::data_loss,
                  "group {} was not restored, because the node would contradict blocks that exist: {}. Use the newest "
                  "copy instead; see {}. "
                  "To give up those blocks, add --accept data-loss",
                  known.group_id, fmt::join(conflicts, "; "), kHistoryRunbook);
    notify(fmt::format("warning: group {} gives up blocks: {}", known.group_id, fmt::join(conflicts, "; ")));
  }
  std::erase_if(copies, [&](const LedgerCopy& copy) { return copy.path != path && !can_be_fetched(copy); });
  const NewestHistory history = find_newest_history(std::move(copies));
  if (is_silent || !history.forks.empty()) return 0;
  for (const LedgerCopy& copy : history.newest) {
    if (copy.last <= resumed.last || is_awaited_anyway(copy, known)) continue;
    notify(
        fmt::format("note: this node will not vote in group {} until a member has sent it the blocks of {}. Start "
                    "that member first",
                    known.group_id, describe(copy)));
    return copy.last;
  }
  return 0;
}

std::vector<Fork> find_database_forks(LedgerCopies copies) {
  std::erase_if(copies, std::not_fn(is_database));
  return find_newest_history(std::move(copies)).forks;
}

LedgerCopies find_copies_ahead(const NewestHistory& history, const LedgerCopies& copies) {
  std::optional<BlockNumber> last;
  for (const LedgerCopy& copy : copies)
    if (is_database(copy) && copy.error.empty()) last = std::max(last.value_or(0), copy.last);
  LedgerCopies ahead = history.newest;
  std::erase_if(ahead, [&](const LedgerCopy& copy) { return !last || copy.last <= *last; });
  return ahead;
}

Result<void> check_databases_are_newest(const LedgerCopies& copies, Risks accepted) {
  if (const auto forks = find_database_forks(copies); !forks.empty())
    return fail(Code::refused, "{}. See {}", describe(forks.front()), kHistoryRunbook);
  const LedgerCopies ahead = find_copies_ahead(find_newest_history(copies), copies);
  if (ahead.empty() || accepted.has(Risk::data_loss)) return {};
  return fail(Risk::data_loss,
              "{} has later blocks than every database, and the group would sign other blocks in their place. Restore "
              "it or put it back first. To give up those blocks, add --accept data-loss",
              describe(ahead.front()));
}

Result<void> check_own_database_is_newest(LedgerCopies copies, Risks accepted) {
  TRY(check_databases_are_newest(copies, accepted));
  const auto own = std::ranges::find_if(copies, [](const auto& copy) { return copy.is_own && is_database(copy); });
  if (own == copies.end() || !own->error.empty()) return fail(Code::io, "cannot read this node's database");
  const BlockNumber last = own->last;
  const LedgerCopy newest = find_newest_history(std::move(copies)).newest.front();
  if (newest.last <= last || accepted.has(Risk::data_loss)) return {};
  return fail(Risk::data_loss,
              "{} has later blocks than this node; let it connect instead. To give up those blocks, add --accept "
              "data-loss",
              describe(newest));
}

}  // namespace hanse::admin
