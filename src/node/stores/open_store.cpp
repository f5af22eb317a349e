// SPDX-License-Identifier: Apache-2.0
// Copyright the Hanse authors
#include "node/stores/open_store.hpp"

#include <filesystem>
#include <random>

#include "base/hex.hpp"
#include "codec/tars.hpp"
#include "node/config/paths.hpp"
#include "node/stores/store_directory.hpp"
#include "os/directories.hpp"
#include "os/files.hpp"
#include "scheduling/ordering/kinds.hpp"
#include "scheduling/ordering/sealer_set.hpp"
#include "storage/kv/access_check.hpp"
#include "storage/kv/damaged_store.hpp"
#include "storage/kv/tikv/open_tikv.hpp"

namespace hanse::node {
namespace {

namespace fs = std::filesystem;

std::string kept_config(const std::string& folder) { return folder + ".config"; }

Result<void> set_aside(const std::string& folder, const Log& log) {
  if (is_vacant(folder)) return {};
  const std::string name = TRY(move_damaged_store(folder));
  log.error("moved {} to {}; it is no longer used and can be deleted", folder, name);
  return {};
}

std::uint64_t add_votes_lost(ledger::ConsensusLog& log, kv::WriteBatch& batch,
                             const std::optional<ordering::RestoredBackup>& backup) {
  std::random_device entropy;
  const std::uint64_t question = std::uint64_t{entropy()} << 32 | (entropy() | 1u);
  const ordering::Record record = ordering::VotesLostRecord{.question = question, .backup = backup};
  log.add(batch, {log.next_position(), std::nullopt, tars::encode(record)});
  return question;
}

// This process may be a standby, so the cluster is left alone until the ledger is opened.
Result<void> begin_journal(const StorePlace& place) {
  const auto journal = TRY(kv::open_rocksdb(place.folder, place.memory));
  const bool is_cluster_damaged = is_tikv_data_lost(place.folder);
  TRY(kv::plan_tikv_start(*journal, is_cluster_damaged ? kv::TikvStart::new_database : kv::TikvStart::rebuild));
  return note_votes_lost(*journal);
}

// Creates a genesis-only ledger, or on TiKV a new journal, with a record that stops this node from voting.
Result<void> begin_again(const StorePlace& place) {
  if (place.tikv) return begin_journal(place);
  auto store = TRY(kv::open_rocksdb(place.folder, place.memory));
  const auto ledger = TRY(ledger::Ledger::open(std::move(store), place.genesis));
  TRY(note_votes_lost(*ledger));
  return {};
}

// The journal has a quarter of the database's memory.
kv::TikvOptions tikv_options(const StorePlace& place) {
  return {.memory = {3 * place.memory.cache_bytes, 3 * place.memory.write_buffer_bytes}, .owner = owner_of(place)};
}

Result<void> replace_lost(const StorePlace& place, const Log& log) {
  if (!can_fetch_again(place) && place.tikv)
    return fail(Code::bad_config,
                "{} is marked as lost, and the group has no quorum without this node; move it away, and run `hanse "
                "storage rebuild-journal` or restore a backup",
                place.folder);
  if (!can_fetch_again(place))
    return fail(
        Code::bad_config,
        "{} is marked as lost, and the group has no quorum without this node; restore it from a backup and remove {}",
        place.folder, lost_file(place.folder));
  const auto why = read_small_file(lost_file(place.folder));
  log.error(
      "replacing {} ({}); this node will fetch blocks from other members, and will not vote until all blocks it may "
      "have voted on are decided",
      place.folder, why ? *why : why.error().text);
  return replace_store(place, log);
}

// The key decides whose votes the log holds: with another key they would be forgotten.
Result<void> check_mark(const StorePlace& place, StoreState state) {
  const std::string of_other_engine = fs::path(place.folder).replace_filename(place.tikv ? "data" : "journal");
  if (TRY(read_store_owner(of_other_engine)))
    return fail(Code::bad_config,
                "this node's ledger is {}; if `hanse storage move` was interrupted, run it again; otherwise revert the "
                "change to [storage] engine",
                place.tikv ? "in " + of_other_engine : "in TiKV");
  const std::string owner = TRY(read_store_owner(place.folder)).value_or(""), self = to_hex(place.self);
  if (!owner.empty() && owner != self)
    return fail(Code::bad_config, "{} belongs to node key {:.16}…, but node.key is {:.16}…; restore the original key",
                place.folder, owner, self);
  if (state != StoreState::missing) return {};
  if (place.tikv)
    return fail(Code::bad_config,
                "{} is missing, but this node has already voted; put the directory back or run `hanse storage "
                "rebuild-journal`. See docs/operate/runbooks/sites.md#lost-journal",
                place.folder);
  return fail(
      Code::bad_config,
      "{} is missing, but this node has already voted; put the directory back or run `hanse restore`. Without a "
      "backup, rename {} to {} to fetch the blocks from other members. Do this only if the other sealers form a "
      "quorum; see docs/operate/runbooks/recovery.md#lost-disk",
      place.folder, owner_file(place.folder), lost_file(place.folder));
}

}  // namespace

Result<std::unique_ptr<kv::KvStore>> open_intact_store(const StorePlace& place, const Log& log) {
  for (const std::string& path :
       {place.folder, owner_file(place.folder), lost_file(place.folder), kept_config(place.folder)})
    TRY(kv::check_access(path));
  const StoreState state = store_state(place.folder);
  if (state == StoreState::incomplete || state == StoreState::importing)
    return fail(Code::bad_config, "the restore of {} was interrupted: run `hanse restore` again", place.folder);
  TRY(state == StoreState::lost ? replace_lost(place, log) : check_mark(place, state));
  TRY(make_directories(place.folder));
  auto store = TRY(kv::open_rocksdb(place.folder, place.memory));
  if (TRY(read_store_owner(place.folder)).value_or("").empty())
    TRY(write_store_owner(place.folder, to_hex(place.self)));
  kv::start_scrubbing(*store);
  return store;
}

StorePlace place_of(const NodeConfig& config, const GroupFolder& group, const Genesis& genesis, const NodeId& self,
                    const kv::StoreMemory& memory) {
  if (config.storage != StorageEngine::tikv)
    return {group.data_folder, genesis, self, memory, std::nullopt, config.history()};
  const kv::StoreMemory of_journal{memory.cache_bytes / 4, memory.write_buffer_bytes / 4};
  return {group.data_folder, genesis, self, of_journal, config.tikv, config.history()};
}

kv::TikvCluster cluster_of(const TikvSettings& settings) {
  return {settings.endpoints, settings.ca_file,  settings.cert_file,
          settings.key_file,  settings.keyspace, std::chrono::milliseconds(settings.timeout_ms)};
}

std::string owner_of(const StorePlace& place) {
  Bytes identity = to_bytes(place.self);
  append(identity, config_hash(place.genesis.config));
  return to_hex(sha256(identity)).substr(0, 32);
}

Result<std::unique_ptr<kv::KvStore>> ledger_store(const StorePlace& place, std::unique_ptr<kv::KvStore> local) {
  if (!place.tikv) return local;
  return kv::open_tikv(cluster_of(*place.tikv), std::move(local), tikv_options(place));
}

Result<std::unique_ptr<kv::KvStore>> served_store(const StorePlace& place, std::unique_ptr<kv::KvStore> local,
                                                  const Log& log) {
  if (!place.tikv) return local;
  kv::TikvOptions options = tikv_options(place);
  options.log = log;
  options.filters_keys = true;
  return kv::open_tikv(cluster_of(*place.tikv), std::move(local), options);
}

Result<std::unique_ptr<ledger::Ledger>> open_ledger_at(const StorePlace& place) {
  auto local = TRY(kv::open_rocksdb(place.folder, place.memory));
  auto store = TRY(ledger_store(place, std::move(local)));
  return ledger::Ledger::open(std::move(store), place.genesis, place.history);
}

Result<std::unique_ptr<ledger::Ledger>> inspect_ledger_at(const StorePlace& place) {
  if (!place.tikv) return open_ledger_at(place);
  auto journal = TRY(kv::open_rocksdb(place.folder, place.memory));
  auto store = TRY(kv::open_tikv(cluster_of(*place.tikv), std::move(journal), {.is_reader = true}));
  return ledger::Ledger::open(std::move(store), place.genesis, place.history);
}

// The hash in front says which group it is of: the files of another one may have stood here.
Result<GroupConfig> known_config(const StorePlace& place) {
  if (!path_exists(kept_config(place.folder))) return place.genesis.config;
  const auto text = TRY(read_small_file(kept_config(place.folder)));
  if (!text.starts_with(as_text(config_hash(place.genesis.config)))) return place.genesis.config;
  auto config = TRY(tars::decode<GroupConfig>(as_bytes(text).subspan(Hash::kSize)));
  TRY(check_config(config));
  return config;
}

Result<void> keep_config(const StorePlace& place, const GroupConfig& config) {
  if (const auto known = known_config(place); known && known->epoch >= config.epoch) return {};
  Bytes value = to_bytes(config_hash(place.genesis.config));
  tars::encode_to(value, config);
  return write_small_file(kept_config(place.folder), as_text(value), kPublicMode);
}

bool can_fetch_again(const StorePlace& place) {
  const auto config = known_config(place);
  if (!config) return false;
  const ordering::SealerSet sealers(*config);
  const auto index = sealers.index_of(place.self);
  return sealers.total() - (index ? sealers.weight(*index) : 0) >= sealers.quorum();
}

bool takes_writes(const std::string& folder) {
  const std::string trial = folder + ".trial";
  const bool written = write_small_file(trial, std::string(4096, '.'), kPublicMode).has_value();
  std::error_code ignored;
  fs::remove(trial, ignored);
  const auto space = fs::space(is_own_volume(folder) ? fs::path(folder) : fs::path(folder).parent_path(), ignored);
  return written && !ignored && space.available >= kv::kSpareBytes;
}

Result<void> replace_store(const StorePlace& place, const Log& log) {
  if (!takes_writes(place.folder))
    return fail(Code::io,
                "cannot replace {}: the disk is not writable or has less than {} MiB left; free some disk space",
                place.folder, kv::kSpareBytes >> 20);
  // The mark keeps a new database that lacks its VotesLostRecord from being used after a crash.
  if (store_state(place.folder) != StoreState::lost)
    TRY(give_up_store(place.folder, "its replacement was interrupted"));
  TRY(set_aside(place.folder, log));
  TRY(begin_again(place));
  std::error_code error;
  fs::remove(lost_file(place.folder), error);
  if (error) return fail(Code::io, "cannot remove {}: {}", lost_file(place.folder), error.message());
  TRY(sync_path(fs::path(place.folder).parent_path().string()));
  return remove_tree(lost_tikv_file(place.folder));
}

Result<std::uint64_t> note_votes_lost(ledger::Ledger& ledger, std::optional<ordering::RestoredBackup> backup) {
  kv::WriteBatch batch;
  const std::uint64_t question = add_votes_lost(ledger.log(), batch, backup);
  TRY(ledger.write(batch, true));
  return question;
}

Result<void> note_votes_lost(kv::KvStore& store) {
  auto log = TRY(ledger::ConsensusLog::load(*store.snapshot()));
  kv::WriteBatch batch;
  add_votes_lost(log, batch, std::nullopt);
  return store.write(batch, true);
}

Result<void> give_up_damaged_store(const StorePlace& place, const Error& damage, const Log& log) {
  if (!can_fetch_again(place))
    return fail(
        Code::corrupt, "{}; the group has no quorum without this node, so {}", damage.text,
        place.tikv ? "move the journal away and run `hanse storage rebuild-journal`" : "restore it from a backup");
  log.error("{}", damage.text);
  return give_up_store(place.folder, damage.text);
}

Result<std::unique_ptr<kv::KvStore>> open_store(const StorePlace& place, const Log& log) {
  auto store = open_intact_store(place, log);
  if (store || store.error().code != Code::corrupt) return store;
  TRY(give_up_damaged_store(place, store.error(), log));
  return open_intact_store(place, log);
}

}  // namespace hanse::node
