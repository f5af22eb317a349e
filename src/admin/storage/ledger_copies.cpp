// SPDX-License-Identifier: Apache-2.0
// Copyright the Hanse authors
#include "admin/storage/ledger_copies.hpp"

#include <filesystem>

#include "access/sdk/client.hpp"
#include "admin/layout/chain_files.hpp"
#include "admin/process/node_client.hpp"
#include "admin/process/node_pair.hpp"
#include "base/config_file.hpp"
#include "base/hex.hpp"
#include "base/parse_int.hpp"
#include "codec/tars.hpp"
#include "node/archive/files.hpp"
#include "node/config/backup_settings.hpp"
#include "node/config/group_status.hpp"
#include "node/config/paths.hpp"
#include "node/stores/closed_group.hpp"
#include "node/stores/open_store.hpp"
#include "node/stores/recovery/backup_series.hpp"
#include "node/stores/store_directory.hpp"
#include "os/files.hpp"
#include "storage/kv/tikv/open_tikv.hpp"
#include "storage/kv/tikv/tikv_admin.hpp"
#include "storage/kv/verify_store.hpp"

namespace hanse::admin {
namespace {

namespace fs = std::filesystem;
using CopyKind = LedgerCopy::Kind;
using BlockNumbers = std::set<BlockNumber>;
using SnapshotVisitor = std::function<Result<void>(const kv::Snapshot&)>;
using SnapshotSource = std::function<Result<void>(const SnapshotVisitor&)>;

constexpr std::uint32_t kCopyRespondsWithinMs = 3'000;

std::vector<fs::path> subdirectories_of(const std::string& directory) {
  std::vector<fs::path> paths;
  std::error_code error, ignored;
  for (fs::directory_iterator at(directory, error), end; !error && at != end; at.increment(error))
    if (at->is_directory(ignored)) paths.push_back(at->path());
  std::ranges::sort(paths, std::greater());
  return paths;
}

SnapshotSource rocksdb_source(const std::string& folder, const std::string& node_database) {
  return [=](const SnapshotVisitor& visit) { return kv::read_rocksdb(folder, node_database, visit); };
}

BlockHashes read_stored_hashes(const SnapshotSource& source, const BlockNumbers& numbers) {
  BlockHashes hashes;
  std::ignore = source([&](const kv::Snapshot& snapshot) -> Result<void> {  // An error leaves the hashes unknown.
    for (const BlockNumber number : numbers)
      if (const auto row = TRY(snapshot.get(key_of(ledger::Tag::header, number))); row && row->size() >= Hash::kSize)
        hashes[number] = Hash::of(*row);
    return {};
  });
  return hashes;
}

// Returns nothing for a database without a ledger, such as a journal or the empty database of a new standby.
std::optional<LedgerCopy> read_stored_copy(LedgerCopy copy, const SnapshotSource& source) {
  const auto read = source([&](const kv::Snapshot& snapshot) -> Result<void> {
    const auto row = TRY(snapshot.get(key_of(ledger::Tag::head)));
    if (!row) return {};
    const auto head = TRY(tars::decode<ledger::Head>(*row));
    copy.last = head.number;
    copy.last_hash = head.header;
    return {};
  });
  if (read && !copy.last_hash) return std::nullopt;
  if (!read) copy.error = read.error().text;
  copy.read_hashes = std::bind_front(read_stored_hashes, source);
  return copy;
}

BlockHashes query_hashes(const net::ServerUrl& url, const std::string& group, const BlockNumbers& numbers) {
  sdk::JsonRpcClient rpc(url, kCopyRespondsWithinMs);
  BlockHashes hashes;
  for (const BlockNumber number : numbers) {
    auto text = rpc.call("getBlockHashByNumber", fmt::format(R"(["{}","",{}])", group, number));
    if (!text && text.error().code == Code::timeout) break;
    if (text) std::erase(*text, '"');
    if (const auto hash = fixed_from_hex<Hash::kSize>(text.value_or("")); hash && !hash->is_zero())
      hashes[number] = *hash;
  }
  return hashes;
}

LedgerCopy query_running_copy(const node::NodeConfig& config, const node::GroupFolder& group) {
  LedgerCopy copy{.path = path_of_copy(group.data_folder)};
  const auto url = native_url(config);
  const auto text = url ? sdk::JsonRpcClient(*url, kCopyRespondsWithinMs)
                              .call("getBlockNumber", fmt::format(R"(["{}",""])", group.id))
                        : fail(Code::not_supported, "its node is running and has no native port");
  const auto last = parse_int<BlockNumber>(text.value_or(""));
  if (!last) {
    copy.error = text ? "its node reports no block number" : text.error().text;
    return copy;
  }
  copy.last = *last;
  copy.read_hashes = std::bind_front(query_hashes, *url, group.id);
  for (const auto& [number, hash] : copy.read_hashes({*last})) copy.last_hash = hash;
  return copy;
}

// The files were verified when they were written, so this relies on their checksums.
BlockHashes read_archived_hashes(const std::vector<node::archive::ListedFile>& files, Suite suite,
                                 const BlockNumbers& numbers) {
  BlockHashes hashes;
  for (const auto& [path, first, last] : files) {
    const auto begin = numbers.lower_bound(first), end = numbers.upper_bound(last);
    if (begin == end) continue;
    std::ignore = node::archive::read_file(path, [&](const node::archive::Record& record) -> Result<bool> {
      const auto* block = std::get_if<node::archive::Block>(&record);
      if (block == nullptr || !numbers.contains(block->number())) return true;
      hashes[block->number()] = block->unsigned_header ? header_hash(suite, *block->unsigned_header)
                                                       : hash_of(suite, block->signed_header.header);
      return block->number() < *std::prev(end);
    });
  }
  return hashes;
}

std::optional<LedgerCopy> read_archive_copy(const std::string& directory, Suite suite) {
  if (!node::path_exists(directory)) return std::nullopt;
  LedgerCopy copy{.kind = CopyKind::archive, .path = path_of_copy(directory)};
  const auto files = node::archive::list_files(directory);
  if (!files) {
    copy.error = files.error().text;
    return copy;
  }
  if (files->empty()) return std::nullopt;
  copy.last = files->back().last;
  copy.read_hashes = std::bind_front(read_archived_hashes, *files, suite);
  for (const auto& [number, hash] : copy.read_hashes({copy.last})) copy.last_hash = hash;
  return copy;
}

// Reading the key may need a key service, or another user's rights.
std::string node_id_in(const node::GroupFolder& group) {
  std::string owner = node::read_store_owner(group.data_folder).value_or(std::nullopt).value_or("");
  if (!owner.empty()) return owner;
  const auto own = node::identity_of(group, group.genesis_file);
  return own ? to_hex(own->key.public_key) : "";
}

// The others next to a group's database are its index, copies in progress, or of the genesis before an import.
bool may_be_former_database(const fs::path& path) {
  const std::string name = path.filename();
  const auto is_in_name = [&](const char* word) { return name.contains(word); };
  return std::ranges::none_of(std::array{"index", ".copy", ".fetch", ".restoring", ".before-import"}, is_in_name);
}

class CopySearch {
 public:
  CopySearch(const node::GroupFolder& group, Genesis genesis)
      : group_(group), genesis_(std::move(genesis)), genesis_text_(genesis_.to_text()), self_(node_id_in(group)) {}

  // `folder` is the directory of either member of a pair.
  void add_node(const std::string& folder) {
    const Processes members = pair_members(folder);
    bool has_asked_pair = false;
    for (const LocalProcess& member : members) {
      const auto config = node::load_node_config(member.folder);
      const node::GroupFolder* group = config ? node::find_group(*config, group_.id) : nullptr;
      if (group == nullptr || !has_same_genesis(group->genesis_file)) continue;
      const std::string id = node_id_in(*group);
      const bool runs = member.pid != 0 && group->status == node::GroupStatus::running;
      if (runs && !std::exchange(has_asked_pair, true)) add(query_running_copy(*config, *group), id);
      add_directories(*group, id, runs);
      if (config->storage == node::StorageEngine::tikv) add_tikv(*config, *group, id, has_asked_pair);
      if (!config->archive.directory.empty())
        add(read_archive_copy(fs::path(config->archive.directory) / "group" / group_.id, genesis_.config.suite), id);
      const auto settings =
          node::parse_backup_settings(read_small_file(member.folder + "/config.ini").value_or(""), member.folder);
      if (settings && !settings->directory.empty()) add_backups(settings->directory);
    }
  }

  void add_backup(const fs::path& backup) {
    const fs::path saved = backup / "groups" / group_.id;
    if (paths_.contains(path_of_copy(backup)) || !has_same_genesis(saved / "genesis")) return;
    auto copies = read_backup_copies(backup, group_.data_folder);
    if (copies && copies->contains(group_.id) && copies->at(group_.id).node != self_)
      copies = read_backup_copies(backup, saved / "data");
    if (!copies)
      add(LedgerCopy{.kind = CopyKind::backup, .path = path_of_copy(backup), .error = copies.error().text}, "");
    else if (copies->contains(group_.id)) add(copies->at(group_.id), copies->at(group_.id).node);
  }

  void add_backups(const std::string& directory) {
    for (const fs::path& backup : subdirectories_of(directory))
      if (backup.extension() != node::kPartialBackup && node::path_exists(backup / "SHA256SUMS")) add_backup(backup);
  }

  LedgerCopies finish() {
    std::ranges::stable_sort(copies_, {}, [](const LedgerCopy& copy) { return copy.kind != CopyKind::database; });
    return std::move(copies_);
  }

 private:
  bool has_same_genesis(const std::string& file) const {
    const auto genesis = Genesis::load(file);
    return genesis && genesis->to_text() == genesis_text_;
  }

  void add(std::optional<LedgerCopy> copy, const std::string& id) {
    if (!copy || !paths_.insert(copy->path).second) return;
    copy->node = id;
    copy->is_own = id == self_;
    copies_.push_back(std::move(*copy));
  }

  void add_directories(const node::GroupFolder& group, const std::string& id, bool runs) {
    const std::string& data = group.data_folder;
    std::vector<fs::path> paths = subdirectories_of(node::folder_of(group));
    std::ranges::copy(node::damaged_stores_of(data), std::back_inserter(paths));
    for (const fs::path& path : paths) {
      const bool is_data = path.filename() == fs::path(data).filename();
      const node::StoreState state = node::store_state(path);
      const bool has_files =
          state == node::StoreState::present || (state == node::StoreState::lost && !node::is_vacant(path));
      if (!has_files || (is_data ? runs : !may_be_former_database(path))) continue;
      const CopyKind kind = is_data && state == node::StoreState::present ? CopyKind::database : CopyKind::set_aside;
      add(read_stored_copy({kind, path_of_copy(path)}, rocksdb_source(path, data)), id);
    }
  }

  // A node that has lost only its journal resumes from the current database.
  void add_tikv(const node::NodeConfig& config, const node::GroupFolder& group, const std::string& id, bool runs) {
    kv::TikvCluster cluster = node::cluster_of(config.tikv);
    cluster.timeout = std::min(cluster.timeout, std::chrono::milliseconds(kCopyRespondsWithinMs));
    const auto self = fixed_from_hex<NodeId::kSize>(id);
    const auto databases = self ? kv::tikv_databases(cluster, node::owner_of({"", genesis_, *self})) : pass(self);
    if (!databases && !runs)
      add(LedgerCopy{.path = "hanse/ for " + config.name, .is_in_tikv = true, .error = databases.error().text}, id);
    if (!databases) return;
    for (const auto& [prefix, is_current, is_partial] : *databases) {
      if (is_partial || (is_current && runs) || paths_.contains(prefix)) continue;
      LedgerCopy copy = read_tikv_copy(cluster, prefix);
      if (is_current && !node::is_tikv_data_lost(group.data_folder)) copy.kind = CopyKind::database;
      add(std::move(copy), id);
    }
  }

  const node::GroupFolder& group_;
  const Genesis genesis_;
  const std::string genesis_text_, self_;
  std::set<std::string> paths_;
  LedgerCopies copies_;
};

}  // namespace

std::string path_of_copy(const std::string& directory) {
  std::error_code error;
  const fs::path path = fs::weakly_canonical(fs::absolute(directory, error), error);
  return error ? directory : path.string();
}

LedgerCopies find_ledger_copies(const node::NodeConfig& config, const node::GroupFolder& group,
                                const std::string& backup) {
  auto genesis = Genesis::load(group.genesis_file);
  if (!genesis) return {{.path = group.data_folder, .is_own = true, .error = genesis.error().text}};
  CopySearch search(group, std::move(*genesis));
  const fs::path home = pair_members(config.folder).front().folder;
  search.add_node(home);
  for (const std::string& folder : chain_nodes(home.parent_path()).value_or(std::vector<std::string>()))
    if (std::error_code ignored; !fs::equivalent(folder, home, ignored)) search.add_node(folder);
  if (!backup.empty()) {
    search.add_backup(backup);
    search.add_backups(fs::path(backup).parent_path());
  }
  return search.finish();
}

Result<std::map<std::string, LedgerCopy>> read_backup_copies(const std::string& backup,
                                                             const std::string& node_database) {
  auto facts = TRY(ConfigFile::load(backup + "/backup.ini"));
  std::map<std::string, LedgerCopy> copies;
  for (const std::string& section : facts.sections()) {
    if (!facts.find(section, "block_number")) continue;
    LedgerCopy copy{CopyKind::backup, path_of_copy(backup), facts.text_or(section, "node", "")};
    const auto last = parse_int<BlockNumber>(facts.text_or(section, "block_number", ""));
    if (!last || *last < 0) copy.error = "backup.ini has an invalid block_number";
    copy.last = last.value_or(0);
    if (const auto hash = fixed_from_hex<Hash::kSize>(facts.text_or(section, "block_hash", ""))) copy.last_hash = *hash;
    if (!section.contains('/'))
      copy.read_hashes = std::bind_front(read_stored_hashes,
                                         rocksdb_source(fs::path(backup) / "groups" / section / "data", node_database));
    copies.emplace(section, std::move(copy));
  }
  return copies;
}

LedgerCopy read_tikv_copy(const kv::TikvCluster& cluster, const std::string& prefix) {
  LedgerCopy copy{.kind = CopyKind::set_aside, .path = prefix, .is_in_tikv = true};
  const auto source = [=](const SnapshotVisitor& visit) { return kv::read_tikv(cluster, prefix, visit); };
  if (auto stored = read_stored_copy(copy, source)) return std::move(*stored);
  copy.error = "it has no last block";
  return copy;
}

}  // namespace hanse::admin
