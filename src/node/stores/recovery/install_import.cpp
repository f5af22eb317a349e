// SPDX-License-Identifier: Apache-2.0
// Copyright the Hanse authors
#include "node/stores/recovery/install_import.hpp"

#include <filesystem>

#include "codec/tars.hpp"
#include "node/config/group_status.hpp"
#include "node/config/paths.hpp"
#include "node/failover/mark.hpp"
#include "node/stores/closed_group.hpp"
#include "node/stores/encrypted_node.hpp"
#include "node/stores/recovery/ledger_copy.hpp"
#include "node/stores/store_directory.hpp"
#include "node/stores/store_identity.hpp"
#include "os/directories.hpp"
#include "os/files.hpp"
#include "storage/kv/tikv/open_tikv.hpp"

namespace hanse::node {
namespace {

bool is_first_standby(const NodeConfig& config) { return config.failover.port && config.failover.begins_as_standby; }

Result<std::optional<ledger::Head>> stored_head(const kv::KvStore& store) {
  const auto row = TRY(store.get(key_of(ledger::Tag::head)));
  if (!row) return std::nullopt;
  return TRY(tars::decode<ledger::Head>(*row));
}

struct FoundLedger {
  std::optional<ledger::Head> head;
  bool has_votes = false, was_paired = false;
};

Result<FoundLedger> find_ledger(const NodeConfig& config, const GroupFolder& group) {
  auto store = TRY(kv::open_rocksdb(group.data_folder));
  FoundLedger found;
  found.was_paired = TRY(failover::read_mark(*store)).term > 0;
  found.has_votes = !TRY(ledger::ConsensusLog::load(*store->snapshot())).loaded().empty();
  if (config.storage == StorageEngine::tikv)
    store = TRY(kv::open_tikv(cluster_of(config.tikv), std::move(store), {.is_reader = true}));
  found.head = TRY(stored_head(*store));
  return found;
}

// Returns false if the group already has the genesis and its ledger.
Result<bool> needs_import(const NodeConfig& config, const GroupFolder& group, const Genesis& genesis) {
  if (config.storage == StorageEngine::memory)
    return fail(Code::not_supported, "{} stores its blocks in memory; set [storage] engine = rocksdb first",
                config.folder);
  const StoreState state = store_state(group.data_folder);
  if (state == StoreState::importing) return true;
  TRY(check_ledger_location(config, group));
  const auto refuse = [&](std::string_view why) {
    return fail(Code::refused, "cannot import into {}: {}", folder_of(group), why);
  };
  const auto own = TRY(Genesis::load(group.genesis_file));
  const bool is_same = own.to_text() == genesis.to_text();
  if (own.imported && !is_same) return refuse("it has the genesis of another import; create a new chain");
  if (is_same && is_first_standby(config)) return false;
  if ((state != StoreState::unused && state != StoreState::present) || path_exists(group.data_folder + ".fetched"))
    return refuse("its database was lost or is being replaced; see docs/operate/runbooks/recovery.md#lost-disk");
  if (state == StoreState::unused) return true;
  const auto [head, has_votes, was_paired] = TRY(find_ledger(config, group));
  if (is_same && head && !head->lacks_state) return false;
  if (head && head->number > head->genesis_number)
    return refuse(fmt::format("the group already has {} block(s); create a new chain", head->number));
  if (is_same && has_votes) return refuse("this node may have voted; start it, and it will fetch a snapshot");
  if (was_paired) return refuse("its failover pair has been started; create a new chain");
  return true;
}

Result<void> check_finished(const std::string& ledger_folder, const Genesis& genesis) {
  const auto head = is_given_up(ledger_folder) ? std::nullopt : TRY(stored_head(*TRY(kv::open_rocksdb(ledger_folder))));
  if (head && !head->lacks_state && head->header == ledger::make_genesis_block(genesis).hash) return {};
  return fail(Code::wrong_genesis, "{} is not the finished ledger of this genesis", ledger_folder);
}

Result<void> set_previous_aside(const GroupFolder& group) {
  const std::string& data = group.data_folder;
  if (const std::string copy = group.genesis_file + ".before-import"; !path_exists(copy))
    TRY(copy_file_atomically(group.genesis_file, copy));
  if (const std::string aside = data + ".before-import"; !can_fill(data)) {
    if (is_own_volume(data) || path_exists(aside)) TRY(move_damaged_store(data));
    else TRY(rename_path(data, aside));
  }
  for (const std::string& path : {owner_file(data), data + ".config", data + ".identity", folder_of(group) + "/index"})
    TRY(remove_tree(path));
  return sync_path(folder_of(group));
}

// RocksDB never changes a table file, so nodes can share those.
Result<void> link_store(const std::string& from, const std::string& to) {
  std::error_code error;
  for (std::filesystem::directory_iterator at(from, error), end; !error && at != end; at.increment(error)) {
    const std::filesystem::path& path = at->path();
    const auto copy = to / path.filename();
    std::error_code unlinked;
    if (path.extension() == ".sst") std::filesystem::create_hard_link(path, copy, unlinked);
    if (path.extension() != ".sst" || unlinked) std::filesystem::copy_file(path, copy, error);
    if (error) break;
  }
  if (error) return fail(Code::io, "cannot copy {} to {}: {}", from, to, error.message());
  return {};
}

Result<void> fill_with_import(const NodeConfig& config, const StorePlace& place, const std::string& ledger_folder,
                              const OnProgress& on_progress) {
  TRY(begin_filling(place.folder));
  if (place.tikv || is_encrypted(config)) {
    const auto source = TRY(kv::open_rocksdb(ledger_folder));
    TRY(import_ledger(place, *source->snapshot(), on_progress));
  } else {
    TRY(link_store(ledger_folder, place.folder));
    TRY(open_ledger_at(place));
  }
  TRY(finish_filling(place.folder));
  return remember_store(place.folder);  // Otherwise the first start would wait for peers with newer blocks.
}

}  // namespace

Result<void> check_can_install_import(const NodeConfig& config, const GroupFolder& group, const Genesis& genesis) {
  TRY(needs_import(config, group, genesis));
  return {};
}

Result<bool> install_import(const NodeConfig& config, const GroupFolder& group, const Genesis& genesis,
                            const std::string& ledger_folder, const OnProgress& on_progress) {
  if (!TRY(needs_import(config, group, genesis))) return false;
  TRY(check_finished(ledger_folder, genesis));
  const auto own = TRY(identity_of(group, group.genesis_file));
  TRY(write_small_file(importing_file(group.data_folder), "", kPublicMode));
  TRY(set_previous_aside(group));
  TRY(write_small_file(group.genesis_file, genesis.to_text(), kPublicMode));
  if (!is_first_standby(config))
    TRY(fill_with_import(config, place_of(config, group, genesis, own.key.public_key, {}), ledger_folder, on_progress));
  TRY(remove_tree(importing_file(group.data_folder)));
  TRY(sync_path(folder_of(group)));
  return true;
}

}  // namespace hanse::node
