// SPDX-License-Identifier: Apache-2.0
// Copyright the Hanse authors
#include "node/archive/stopped_node.hpp"

#include <filesystem>
#include <ranges>

#include "node/archive/make.hpp"
#include "node/archive/restore.hpp"
#include "node/config/group_status.hpp"
#include "node/stores/closed_group.hpp"
#include "node/stores/encrypted_node.hpp"
#include "node/stores/open_store.hpp"
#include "os/files.hpp"
#include "storage/kv/access_check.hpp"
#include "storage/kv/tikv/open_tikv.hpp"

namespace hanse::node::archive {
namespace {

namespace fs = std::filesystem;

Result<GroupFolder> chosen_group(const NodeConfig& config, const std::string& id) {
  if (config.storage == StorageEngine::memory)
    return fail(Code::not_supported, "{} keeps its blocks in memory and has no database", config.folder);
  if (id.empty() && config.groups.size() == 1) return config.groups.front();
  if (const GroupFolder* group = find_group(config, id)) return *group;
  const auto ids = std::views::transform(config.groups, &GroupFolder::id);
  return fail(Code::bad_request, "--group must be one of the groups in {}: {}", config.folder, fmt::join(ids, ", "));
}

std::uint64_t bytes_in(const std::string& folder) {
  std::uint64_t sum = 0;
  std::error_code error;
  for (fs::directory_iterator at(folder, error), end; !error && at != end; at.increment(error)) {
    std::error_code gone;
    if (const std::uintmax_t size = at->file_size(gone); !gone) sum += size;
  }
  return sum;
}

// Renames the index first, so that a partly deleted one is never mistaken for a complete one.
Result<void> remove_index(const GroupFolder& group) {
  const fs::path parent = folder_of(group);
  const fs::path index = parent / "index", removed = parent / "index.removed";
  std::error_code error;
  fs::remove_all(removed, error);
  if (!error && fs::exists(index, error)) {
    fs::rename(index, removed, error);
    TRY(sync_path(parent.string()));
    if (!error) fs::remove_all(removed, error);
  }
  if (error) return fail(Code::io, "cannot remove {}: {}", index.string(), error.message());
  return {};
}

// Only TiKV needs the node's key, to identify its database.
Result<std::unique_ptr<ledger::Ledger>> open_group_ledger(const NodeConfig& config, const GroupFolder& group,
                                                          const Genesis& genesis) {
  if (config.storage != StorageEngine::tikv) return open_ledger(group.data_folder, genesis, config.history());
  const auto own = TRY(identity_of(group, group.genesis_file));
  return open_ledger_at(place_of(config, group, genesis, own.key.public_key, {}));
}

Result<void> free_archived(const NodeConfig& config, const GroupFolder& group, BlockNumber first_whole) {
  if (config.storage != StorageEngine::tikv) return erase_archived(group.data_folder, first_whole);
  auto journal = TRY(kv::open_rocksdb(group.data_folder));
  return kv::erase_tikv_ranges(cluster_of(config.tikv), std::move(journal), archived_ranges(first_whole));
}

// Opens the ledger, calls `move`, and closes the database again.
template <class Move>
Result<Outcome> with_ledger(const NodeConfig& config, const GroupFolder& group, const Move& move) {
  TRY(kv::check_access(group.data_folder));
  if (is_given_up(group.data_folder))
    return fail(Code::not_found, "{} has no usable database; start the node and let it catch up", group.data_folder);
  const auto genesis = TRY(Genesis::load(group.genesis_file));
  const std::uint64_t bytes_before = bytes_in(group.data_folder);
  const auto ledger = TRY(open_group_ledger(config, group, genesis));
  const Result<Moved> moved = move(*ledger, Origin(genesis), [&] { return remove_index(group); });
  ledger->settle();
  if (!moved) return pass(moved);
  return Outcome{group.id, *moved, bytes_before, 0, config.storage == StorageEngine::tikv};
}

}  // namespace

Result<Outcome> archive_group(const NodeConfig& config, const std::string& group, const std::string& to, Extent extent,
                              const OnProgress& on_progress) {
  const auto folder = TRY(chosen_group(config, group));
  auto outcome =
      with_ledger(config, folder, [&](ledger::Ledger& ledger, const Origin& origin, const BeforeMove& before) {
        return write_archive(ledger, origin,
                             {.folder = to,
                              .below = extent.below.value_or(ledger.view()->head().number - extent.keep + 1),
                              .keys_file = is_encrypted(config) ? keys_file_in(config.folder) : ""},
                             before, on_progress);
      });
  if (!outcome) return outcome;
  report_progress(on_progress, {"freeing disk space"});
  if (const auto erased = free_archived(config, folder, outcome->moved.first_whole); !erased)
    return fail(erased.error(),
                "archived the blocks below {} but cannot free their space: {}; fix this and run the command again",
                outcome->moved.first_whole, erased.error().text);
  outcome->store_bytes_after = bytes_in(folder.data_folder);
  return outcome;
}

Result<Outcome> restore_group(const NodeConfig& config, const std::string& group, const std::string& from,
                              const OnProgress& on_progress) {
  const auto folder = TRY(chosen_group(config, group));
  auto outcome =
      with_ledger(config, folder, [&](ledger::Ledger& ledger, const Origin& origin, const BeforeMove& before) {
        return restore_archive(ledger, origin, from, before, on_progress);
      });
  if (outcome) outcome->store_bytes_after = bytes_in(folder.data_folder);
  return outcome;
}

}  // namespace hanse::node::archive
