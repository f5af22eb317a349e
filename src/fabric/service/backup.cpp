// SPDX-License-Identifier: Apache-2.0
// Copyright the Hanse authors
#include "fabric/service/backup.hpp"

#include <filesystem>
#include <random>

#include "base/hex.hpp"
#include "fabric/consenter/ordered_blocks.hpp"
#include "fabric/ledger/view.hpp"
#include "fabric/service/marks.hpp"
#include "fabric/service/waiting_packages.hpp"
#include "fabric/wire/envelopes.hpp"
#include "node/stores/encrypted_node.hpp"
#include "node/stores/open_store.hpp"
#include "node/stores/promotion.hpp"
#include "node/stores/recovery/backup.hpp"
#include "node/stores/store_directory.hpp"
#include "storage/kv/store_encryption.hpp"
#include "storage/kv/verify_store.hpp"

namespace hanse::fabric {
namespace {

namespace fs = std::filesystem;
using node::BackedUpChannel;
using node::BackedUpChannels;
using node::ChannelFiles;
using node::ChannelStore;

bool path_exists(const fs::path& path) {
  std::error_code absent;
  return fs::exists(fs::symlink_status(path, absent));
}

Result<void> written(const std::error_code& error, const fs::path& path) {
  if (!error) return {};
  return fail(Code::io, "cannot write {}: {}", path.string(), error.message());
}

// Copies a file or a directory.
Result<void> copy_to(const fs::path& from, const fs::path& to) {
  std::error_code error;
  fs::create_directories(to.parent_path(), error);
  if (!error) fs::copy(from, to, fs::copy_options::recursive | fs::copy_options::overwrite_existing, error);
  return written(error, to);
}

std::vector<ChannelStore> channels_of(const ChannelFiles& files) {
  std::vector<ChannelStore> stores = files.stores();
  std::erase_if(stores, [](const ChannelStore& store) { return !is_channel_id(store.id); });
  return stores;
}

std::vector<ChannelStore> missing_stores(const ChannelFiles& backup, const ChannelFiles& files) {
  std::vector<ChannelStore> stores = channels_of(backup);
  std::erase_if(stores, [&](const ChannelStore& store) { return !node::can_fill(files.folder_of(store)); });
  return stores;
}

std::vector<fs::path> missing_packages(const ChannelFiles& backup, const ChannelFiles& files) {
  std::vector<fs::path> packages = packages_in(backup.packages_folder());
  std::erase_if(packages, [&](const fs::path& package) {
    return path_exists(files.packages_folder() / package.filename()) ||
           path_exists(files.install_folder() / package.filename());
  });
  return packages;
}

bool lacks_settings(const ChannelFiles& backup, const ChannelFiles& files) {
  return backup.has_settings() && !files.has_settings();
}

// Returns number 0 and no hash for a database that does not have block 0 yet.
Result<BackedUpChannel> last_block_of(const ChannelStore& name, const std::string& folder) {
  auto store = TRY(kv::open_rocksdb(folder));
  if (name.role == node::kPeerRole) {
    const auto view = TRY(LedgerView::of(std::move(store)));
    const LedgerHead& head = view->head;
    return head.height == 0 ? BackedUpChannel{name}
                            : BackedUpChannel{name, head.height - 1, Hash::of(as_bytes(head.hash))};
  }
  if (!TRY(OrderedBlocks::has_begun(*store))) return BackedUpChannel{name};
  const auto loaded = TRY(OrderedBlocks(*store).load());
  return BackedUpChannel{name, loaded.head.number, Hash::of(as_bytes(hash_of(loaded.head.header())))};
}

// `read` returns a block. It fails with not_found if the block has been archived, and with corrupt if it is lost.
Result<void> verify_hash_chain(const BackedUpChannel& last, std::uint64_t first,
                               const std::function<Result<Block>(std::uint64_t)>& read) {
  std::string expected(as_text(last.block.bytes));
  for (std::uint64_t next = last.number + 1; next > first; --next) {
    auto found = read(next - 1);
    if (!found && found.error().code == Code::not_found) break;
    Block block = TRY(std::move(found));
    if (hash_of(block.header) != expected || !block.data || hash_of(*block.data) != block.header.data_hash)
      return fail(Code::corrupt, "block {} does not match its hash", next - 1);
    expected = std::move(block.header.previous_hash);
  }
  return {};
}

Result<void> verify_peer_blocks(const BackedUpChannel& last, std::shared_ptr<kv::KvStore> store) {
  const auto view = TRY(LedgerView::of(std::move(store)));
  RowReader reader(*view);
  return verify_hash_chain(last, view->first_block, [&](std::uint64_t number) -> Result<Block> {
    const auto bytes = reader.block(number);
    TRY(reader.status());
    if (!bytes) return fail(Code::corrupt, "block {} is missing", number);
    return decode<Block>(*bytes);
  });
}

// An orderer that took over a channel from Fabric need not have the blocks up to its base.
Result<void> verify_orderer_blocks(const BackedUpChannel& last, kv::KvStore& store) {
  OrderedBlocks blocks(store);
  TRY(blocks.load());
  const std::uint64_t first = blocks.base().number == 0 ? 0 : blocks.base().number + 1;
  return verify_hash_chain(last, first, [&](std::uint64_t number) { return blocks.opened_block(number); });
}

Result<BackedUpChannel> back_up(const node::NodeConfig& config, const ChannelStore& store, const ChannelFiles& backup,
                                const OnProgress& on_progress) {
  const ChannelFiles files{config.folder};
  const std::string to = backup.folder_of(store);
  TRY(node::copy_directory(fs::path(node::copy_folder(files.copy_name())) / store.name(), to, on_progress));
  if (path_exists(files.mark_of(store))) TRY(copy_to(files.mark_of(store), backup.mark_of(store)));
  report_progress(on_progress, {"verifying"});
  if (const auto whole = kv::verify_rocksdb(to); !whole)
    return fail(whole.error(), "no backup was created: the copy of {} failed verification: {}", files.folder_of(store),
                whole.error().text);
  return last_block_of(store, to);
}

Result<BackedUpChannels> back_up_stores(const node::NodeConfig& config, const std::vector<ChannelStore>& stores,
                                        const ChannelFiles& backup, const OnProgress& on_progress) {
  if (node::is_encrypted(config))  // Copied after the databases, in case their key was rotated meanwhile.
    TRY(node::copy_keys_file(node::keys_file_in(config.folder), backup.folder));
  BackedUpChannels all;
  for (const ChannelStore& store : stores)
    all.push_back(TRY(back_up(config, store, backup, with_subject(on_progress, store.name()))));
  return all;
}

// Returns true if the orderer's database has one consenter, and the channel has gained others since. That orderer would
// not connect to them, and would start a second history alone.
Result<bool> predates_other_consenters(const std::string& folder, const std::optional<OrdererMark>& mark) {
  if (!mark || (!mark->is_shared && !mark->is_dispensable)) return false;
  const auto store = TRY(kv::open_rocksdb(folder));
  if (!TRY(OrderedBlocks::has_begun(*store))) return false;
  const auto loaded = TRY(OrderedBlocks(*store).load());
  return loaded.config->consenters.size() == 1 && mark->sequence > loaded.config->tree.sequence;
}

// Records how the restored orderer resumes voting. `mark` may describe a newer configuration than the database.
Result<BackedUpChannel> note_votes_lost(BackedUpChannel restored, const std::string& folder,
                                        const std::optional<OrdererMark>& mark, const node::RestoreOptions& options) {
  const auto store = TRY(kv::open_rocksdb(folder));
  const auto has_begun = TRY(OrderedBlocks::has_begun(*store));
  if (!has_begun) return restored;  // The orderer starts as if it had lost its disk.
  OrderedBlocks blocks(*store);
  const auto loaded = TRY(blocks.load());
  const bool is_mark_current = mark && mark->sequence >= loaded.config->tree.sequence;
  restored.silent = !options.accepted.has(Risk::rollback) &&
                    (is_mark_current ? *mark : mark_for(*loaded.config, true)).is_dispensable;
  restored.waits_for_members = !restored.silent && loaded.config->consenters.size() > 1;
  if (!restored.silent && !restored.waits_for_members) return restored;
  std::random_device entropy;
  group::VotesLostRecord record{std::uint64_t{entropy()} << 32 | (entropy() | 1u)};
  if (restored.waits_for_members)
    record.backup = ordering::RestoredBackup{.number = loaded.restored.head.number,
                                             .skips_absent = options.accepted.has(Risk::absent_members)};
  TRY(blocks.add_record({loaded.restored.next_position, record}, {}, {}));
  TRY(store->write({}, true));
  return restored;
}

Result<BackedUpChannel> restore(const ChannelFiles& backup, ConfigFile& facts, const node::NodeConfig& config,
                                const ChannelStore& store, const node::RestoreOptions& options) {
  const ChannelFiles files{config.folder};
  const std::string to = files.folder_of(store);
  TRY(node::begin_filling(to));
  const OnProgress on_progress = with_subject(options.on_progress, store.name());
  TRY(node::copy_files(backup.folder_of(store), to, on_progress));
  if (node::is_encrypted(config)) TRY(kv::encrypt_store(to, on_progress));  // The backup may predate encryption.
  TRY(node::forget_pair_history(to));
  auto restored = TRY(last_block_of(store, to));
  if (to_hex(restored.block) != facts.text_or(store.name(), "block_hash", ""))
    return fail(Code::corrupt, "the last block in {} does not match the backup's metadata", backup.folder_of(store));
  if (store.role != node::kOrdererRole) return restored;
  return note_votes_lost(restored, to, std::max(read_mark(files, store), read_mark(backup, store)), options);
}

Result<BackedUpChannels> restore_all(const ChannelFiles& backup, ConfigFile& facts, const node::NodeConfig& config,
                                     const node::RestoreOptions& options) {
  const ChannelFiles files{config.folder};
  BackedUpChannels all;
  for (const ChannelStore& store : missing_stores(backup, files)) {
    const auto one = TRY(restore(backup, facts, config, store, options));
    const auto is_outdated = TRY(predates_other_consenters(files.folder_of(store), read_mark(files, store)));
    if (is_outdated && !options.accepted.has(Risk::absent_members)) node::abandon_filling(files.folder_of(store));
    else all.push_back(one);
  }
  for (const fs::path& package : missing_packages(backup, files))
    TRY(node::copy_file_atomically(package, files.install_folder() / package.filename()));
  if (lacks_settings(backup, files)) TRY(node::copy_file_atomically(backup.settings_file(), files.settings_file()));
  for (const BackedUpChannel& one : all) TRY(node::finish_filling(files.folder_of(one.store)));
  return all;
}

Result<void> check_has_other_consenters(const ChannelFiles& files, const ChannelStore& name) {
  const auto store = TRY(kv::open_rocksdb(files.folder_of(name)));
  if (!TRY(OrderedBlocks::has_begun(*store))) return {};
  const auto loaded = TRY(OrderedBlocks(*store).load());
  if (loaded.config->consenters.size() > 1) return {};
  return fail(Code::refused,
              "channel {} has no other consenter to fetch newer blocks from, so a stale database would fork the "
              "channel; to promote this node without the channel, move {} aside",
              name.id, files.folder_of(name));
}

}  // namespace

// The peer's databases are copied first, so that none is ahead of the local orderer's.
Result<void> copy_stores(const ChannelFiles& files, const OpenStores& open, const std::string& to) {
  std::error_code error;
  fs::remove_all(to, error);  // An interrupted backup may have left it behind.
  for (const ChannelStore& store : channels_of(files)) {
    const fs::path copy = fs::path(to) / store.name();
    fs::create_directories(copy.parent_path(), error);
    if (error) return written(error, copy);
    using Opened = Result<std::shared_ptr<kv::KvStore>>;
    const Opened opened = open.contains(store) ? Opened(open.at(store)) : kv::open_rocksdb(files.folder_of(store));
    TRY(opened ? (*opened)->copy_to(copy) : pass(opened));
  }
  return {};
}

Result<BackedUpChannels> back_up_channels(const node::NodeConfig& config, const ChannelFiles& backup,
                                          const std::function<Result<void>()>& copy, std::string& facts,
                                          const OnProgress& on_progress) {
  const ChannelFiles files{config.folder};
  Result<void> copied;
  if (files.has_settings()) copied = copy_to(files.settings_file(), backup.settings_file());
  // This order cannot miss a package that is being installed.
  for (const std::string& folder : {files.install_folder(), files.packages_folder()})
    for (const fs::path& package : packages_in(folder))
      if (copied) copied = copy_to(package, backup.packages_folder() / package.filename());
  const std::vector<ChannelStore> stores = channels_of(files);
  if (copied && stores.empty()) return BackedUpChannels();
  if (copied) copied = copy();
  const auto all = copied ? back_up_stores(config, stores, backup, on_progress) : pass(copied);
  std::error_code ignored;
  fs::remove_all(node::copy_folder(files.copy_name()), ignored);
  for (const BackedUpChannel& one : all.value_or(BackedUpChannels()))
    facts +=
        fmt::format("\n[{}]\nblock_number = {}\nblock_hash = {}\n", one.store.name(), one.number, to_hex(one.block));
  return all;
}

Result<BackedUpChannel> verify_channel_copy(const ChannelFiles& copy, const ChannelStore& store) {
  const std::string folder = copy.folder_of(store);
  TRY(kv::verify_rocksdb(folder));
  auto last = TRY(last_block_of(store, folder));
  if (last.block == Hash()) return last;
  auto opened = TRY(kv::open_rocksdb(folder));
  if (store.role == node::kPeerRole) TRY(verify_peer_blocks(last, std::move(opened)));
  else TRY(verify_orderer_blocks(last, *opened));
  return last;
}

bool lacks_any_of(const ChannelFiles& backup, const ChannelFiles& files) {
  return !missing_stores(backup, files).empty() || !missing_packages(backup, files).empty() ||
         lacks_settings(backup, files);
}

Result<BackedUpChannels> restore_channels(const ChannelFiles& backup, ConfigFile& facts, const node::NodeConfig& config,
                                          const node::RestoreOptions& options) {
  auto restored = restore_all(backup, facts, config, options);
  if (!restored)
    for (const ChannelStore& store : channels_of(backup))
      node::abandon_filling(ChannelFiles{config.folder}.folder_of(store));
  return restored;
}

Result<void> forget_votes(const ChannelFiles& files) {
  std::vector<ChannelStore> stores = channels_of(files);
  std::erase_if(stores, [](const ChannelStore& store) { return store.role != node::kOrdererRole; });
  for (const ChannelStore& store : stores) TRY(check_has_other_consenters(files, store));
  for (const ChannelStore& store : stores) TRY(note_votes_lost({store}, files.folder_of(store), std::nullopt, {}));
  return {};
}

}  // namespace hanse::fabric
