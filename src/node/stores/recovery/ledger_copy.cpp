// SPDX-License-Identifier: Apache-2.0
// Copyright the Hanse authors
#include "node/stores/recovery/ledger_copy.hpp"

#include "node/stores/recovery/backup.hpp"
#include "node/stores/store_directory.hpp"
#include "storage/kv/tikv/open_tikv.hpp"
#include "storage/kv/tikv/tikv_admin.hpp"

namespace hanse::node {
namespace {

// The first copy of the journal tells where to place the hold. Only a copy made after that is safe to read.
Result<void> use_ledger_copy(const NodeConfig& config, const GroupFolder& group, const CopyLocalStore& copy,
                             const UseStore& use) {
  TRY(copy(group));
  auto local = TRY(kv::open_rocksdb(copy_folder(group.data_folder)));
  if (config.storage != StorageEngine::tikv) return use(std::move(local));
  const kv::TikvCluster cluster = cluster_of(config.tikv);
  const auto prefix = TRY(kv::tikv_prefix(*local));
  const auto hold = TRY(kv::TikvHold::place(cluster, prefix));
  local.reset();
  TRY(copy(group));
  local = TRY(kv::open_rocksdb(copy_folder(group.data_folder)));
  if (kv::tikv_prefix(*local).value_or("") != prefix)
    return fail(Code::io, "the node has just replaced the ledger of group {}; try again", group.id);
  auto store = TRY(kv::open_tikv(cluster, std::move(local), {.is_reader = true, .held_at = hold.announced()}));
  auto used = use(std::move(store));
  TRY(hold.check());
  return used;
}

Result<std::unique_ptr<kv::KvStore>> create_store(const StorePlace& place) {
  auto local = TRY(kv::open_rocksdb(place.folder));
  if (!place.tikv) return local;
  TRY(kv::begin_tikv_database(cluster_of(*place.tikv), *local, owner_of(place)));
  return kv::open_tikv(cluster_of(*place.tikv), std::move(local));
}

}  // namespace

Result<void> with_ledger_copy(const NodeConfig& config, const GroupFolder& group, const CopyLocalStore& copy,
                              const UseStore& use) {
  const auto used = use_ledger_copy(config, group, copy, use);
  const auto removed = remove_tree(copy_folder(group.data_folder));
  return used ? removed : used;
}

Result<kv::StoreDigest> import_ledger(const StorePlace& place, const kv::Snapshot& source,
                                      const OnProgress& on_progress) {
  auto store = TRY(create_store(place));
  const auto digest = TRY(kv::copy_store(source, *store, on_progress));
  store.reset();
  // The copy lacks the format version that marks a partial trie checkpoint, so complete any such checkpoint.
  const auto ledger = TRY(open_ledger_at(place));
  ledger->settle();
  return digest;
}

}  // namespace hanse::node
