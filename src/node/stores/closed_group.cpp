// SPDX-License-Identifier: Apache-2.0
// Copyright the Hanse authors
#include "node/stores/closed_group.hpp"

#include <filesystem>

#include "base/hex.hpp"
#include "keys/key_file.hpp"
#include "node/config/group_status.hpp"
#include "node/stores/channel_stores.hpp"
#include "node/stores/pending_operation.hpp"
#include "node/stores/store_state.hpp"

namespace hanse::node {
namespace {

namespace fs = std::filesystem;

bool was_used(const std::string& store) { return store_state(store) != StoreState::unused; }

// Returns true if the directory has a database of the same genesis that was written under the same node key.
bool has_ledger_of(const fs::path& directory, const GroupFolder& group) {
  auto writer = read_store_owner(directory / "data").value_or(std::nullopt);
  if (!writer) writer = read_store_owner(directory / "journal").value_or(std::nullopt);
  if (!writer) return false;
  const auto genesis = Genesis::load(directory / "genesis");
  if (!genesis || genesis->config.group_id != group.id) return false;
  const auto own = identity_of(group, group.genesis_file);
  return own && *writer == to_hex(own->key.public_key) && own->genesis.to_text() == genesis->to_text();
}

}  // namespace

Result<GroupIdentity> identity_of(const GroupFolder& group, const std::string& genesis_file) {
  auto genesis = TRY(Genesis::load(genesis_file));
  const auto key = TRY(load_key_file(group.key_file));
  return GroupIdentity{std::move(genesis), key};
}

Result<std::unique_ptr<ledger::Ledger>> open_ledger(const std::string& data, const Genesis& genesis,
                                                    ledger::HistoryLimit history) {
  auto store = TRY(kv::open_rocksdb(data));
  return ledger::Ledger::open(std::move(store), genesis, history);
}

Result<void> check_ledger_location(const NodeConfig& config, const GroupFolder& group) {
  if (config.storage != StorageEngine::memory && was_used(group.data_folder)) return {};
  const fs::path directory = folder_of(group);
  if (was_used(directory / "data"))
    return fail(Code::bad_config,
                "this node's ledger is in {}/data; set [storage] engine back to rocksdb, and see `hanse storage move`",
                directory.string());
  if (was_used(directory / "journal"))
    return fail(Code::bad_config,
                "this node's ledger is in TiKV; set [storage] engine back to tikv, and see `hanse storage move`");
  for (const fs::path& parent : {fs::path(config.folder) / "groups", directory.parent_path()}) {
    std::error_code error;
    for (fs::directory_iterator at(parent, error), end; !error && at != end; at.increment(error))
      if (has_ledger_of(at->path(), group))
        return fail(
            Code::bad_config,
            "the ledger of group {} is in {}, but [groups] points to {}; correct the path or move the whole directory",
            group.id, at->path().string(), directory.string());
  }
  return {};
}

Result<void> check_no_partial_restore(const NodeConfig& config) {
  for (const InterruptedOperation& operation : interrupted_operations(config.folder))
    if (operation.name == kRestoreOperation)
      return fail(Code::bad_config, "`{}` was interrupted: run it again, or delete {} to abandon it", operation.command,
                  operation.file);
  for (const GroupFolder& group : config.groups)
    if (store_state(group.data_folder) == StoreState::importing)
      return fail(Code::bad_config, "`hanse migrate ethereum switch` was interrupted in {}: run it again",
                  folder_of(group));
  std::vector<std::string> stores;
  const ChannelFiles channels{config.folder};
  for (const ChannelStore& store : channels.stores()) stores.push_back(channels.folder_of(store));
  for (const GroupFolder& group : config.groups)
    if (std::error_code ignored; !fs::exists(group.data_folder + ".fetched", ignored))  // the node finishes a snapshot
      stores.push_back(group.data_folder);
  for (const std::string& store : stores)
    if (store_state(store) == StoreState::incomplete)
      return fail(Code::bad_config,
                  "the restore of {} was interrupted: run `hanse restore`{} again, or empty that directory", store,
                  config.storage == StorageEngine::tikv ? " or `hanse storage rebuild-journal`" : "");
  return {};
}

}  // namespace hanse::node
