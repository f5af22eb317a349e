// SPDX-License-Identifier: Apache-2.0
// Copyright the Hanse authors
#include "admin/channels/handover.hpp"

#include <algorithm>
#include <filesystem>

#include "admin/process/node_pair.hpp"
#include "fabric/handover/orderer_export.hpp"
#include "fabric/migration/block_files.hpp"
#include "fabric/migration/store_lock.hpp"
#include "fabric/service/credentials.hpp"
#include "fabric/transport/stores.hpp"
#include "fabric/wire/envelopes.hpp"
#include "os/files.hpp"

namespace hanse::fabric {
namespace {

namespace fs = std::filesystem;

constexpr std::size_t kMemoryBytes = 256U << 20;

struct StoppedOrderer {
  Settings settings;
  node::ChannelFiles files;
  std::vector<node::NodeLock> locks;

  Result<std::shared_ptr<kv::KvStore>> open(const std::string& channel_id) const {
    return open_channel_store(files.folder_of({node::kOrdererRole, channel_id}),
                              ChannelMemory::divide(kMemoryBytes, 1).database);
  }
};

Result<StoppedOrderer> lock_orderer(const PeerChoice& choice) {
  const auto network = TRY(LocalNetwork::open(choice.folder));
  const LocalNode* orderer = TRY(choose_orderer(*network, choice));
  auto files = TRY(stopped_files(*network, *orderer));
  auto locks = TRY(admin::lock_pair(files.folder));
  return StoppedOrderer{orderer->settings, std::move(files), std::move(locks)};
}

Result<std::vector<std::string>> choose_channels(const HandoverOptions& options, const std::string& directory) {
  const std::vector<std::string> all = channels_in(directory);
  for (const std::string& id : options.channel_ids)
    if (std::ranges::count(all, id) == 0) return fail(Code::not_found, "{} has no channel {}", directory, id);
  if (all.empty()) return fail(Code::not_found, "{} has no channels", directory);
  return options.channel_ids.empty() ? all : options.channel_ids;
}

// The file has the path of the Fabric orderer's ledger, for check_no_blocks_are_left_behind().
std::string ledger_note(const node::ChannelFiles& files) { return files.folder + "/fabric.handover"; }

// Call it only after a channel is copied, so that a mistyped directory cannot replace the right one.
Result<void> remember_ledger(const node::ChannelFiles& files, const HandoverOptions& options) {
  std::error_code ignored;
  return write_small_file(ledger_note(files), fs::absolute(options.ledger_directory, ignored).string(), kPublicMode);
}

Result<void> check_lock(const LevelDbLock& lock, const HandoverOptions& options) {
  if (!lock.is_unreadable()) return {};
  return fail(Code::io, "cannot read {}/index/LOCK; run this command as the Fabric orderer's user",
              options.ledger_directory);
}

}  // namespace

Result<std::vector<CopiedChannel>> import_orderer(const HandoverOptions& options, const OnProgress& on_progress) {
  const auto orderer = TRY(lock_orderer(options.node));
  const auto own = TRY(read_orderer_credentials(orderer.settings));
  const std::string chains = options.ledger_directory + "/chains";
  if (std::error_code absent; !fs::is_directory(chains, absent))
    return fail(Code::not_found, "{} has no `chains` directory; specify the orderer's FileLedger.Location",
                options.ledger_directory);
  const LevelDbLock lock(options.ledger_directory + "/index");
  TRY(check_lock(lock, options));
  const auto ids = TRY(choose_channels(options, chains));
  std::set<std::string> mapped;
  for (const auto& [configured, actual] : orderer.settings.reached_at) mapped.insert(configured);
  std::vector<CopiedChannel> all;
  for (const std::string& id : ids) {
    const auto store = TRY(orderer.open(id));
    const OrdererImport import{id,        fmt::format("{}/{}", chains, id), !lock.is_in_use(),
                               wall_ms(), orderer.settings.orderer->port,   mapped};
    auto copied = import_ordered_blocks(import, *store, {own.signer, own.by_tls}, with_subject(on_progress, id));
    if (!copied) return within("channel " + id, copied.error());
    TRY(remember_ledger(orderer.files, options));
    all.push_back(std::move(*copied));
  }
  return all;
}

Result<std::vector<CopiedChannel>> export_orderer(const HandoverOptions& options, const OnProgress& on_progress) {
  const auto orderer = TRY(lock_orderer(options.node));
  const std::string& ledger = options.ledger_directory;
  if (std::error_code absent; !fs::is_directory(ledger, absent))
    return fail(Code::not_found, "{} does not exist; check --files, or create the directory for a new orderer", ledger);
  if (std::error_code absent; !fs::is_directory(ledger + "/chains", absent) && !fs::is_empty(ledger, absent))
    return fail(Code::not_found, "{} is neither an orderer's FileLedger.Location nor an empty directory", ledger);
  const LevelDbLock lock(ledger + "/index");
  TRY(check_lock(lock, options));
  if (lock.is_in_use()) return fail(Code::in_use, "the Fabric orderer in {} is running; stop it first", ledger);
  const auto ids = TRY(choose_channels(options, orderer.files.role_folder(node::kOrdererRole)));
  std::vector<CopiedChannel> all;
  for (const std::string& id : ids) {
    const auto store = TRY(orderer.open(id));
    const OrdererExport target{id, ledger, options.wal_directory, options.snapshot_directory};
    auto copied = export_ordered_blocks(target, *store, with_subject(on_progress, id));
    if (!copied) return within("channel " + id, copied.error());
    if (copied->obstacles.empty()) TRY(remember_ledger(orderer.files, options));
    all.push_back(std::move(*copied));
  }
  return all;
}

Result<void> check_no_blocks_are_left_behind(const LocalNode& orderer, const std::string& channel_id,
                                             std::uint64_t height) {
  const node::ChannelFiles& files = orderer.settings.files;
  if (orderer.is_serving()) {
    if (std::error_code error; !fs::exists(ledger_note(files), error) && !error) return {};
    const std::string ledger = TRY(read_small_file(ledger_note(files)));
    const auto blocks = BlockFiles::open(fmt::format("{}/chains/{}", ledger, channel_id));
    if (!blocks && blocks.error().code != Code::not_found)
      return fail(blocks.error().code,
                  "cannot check that all of the Fabric orderer's blocks were imported: {}; make its files readable, or "
                  "delete {} to skip this check",
                  blocks.error().text, ledger_note(files));
    if (!blocks || blocks->height() <= height) return {};
    return fail(
        Code::refused,
        "the running Hanse orderer has {} blocks, but Fabric's in {} has {}, so resuming would fork the channel; "
        "stop all orderers and run `hanse migrate import-orderer`",
        height, ledger, blocks->height());
  }
  if (std::ranges::count(channels_in(files.role_folder(node::kOrdererRole)), channel_id) == 0) return {};
  const auto store = TRY(StoppedOrderer{orderer.settings, files}.open(channel_id));
  const auto tip = TRY(OrderedBlocks(*store).load_tip());
  if (!tip || tip->seal.number < height) return {};
  return fail(
      Code::refused,
      "the running Fabric orderer has {} blocks, but Hanse's has {}, so resuming would fork the channel; stop all "
      "orderers and run `hanse migrate export-orderer`",
      height, tip->seal.number + 1);
}

}  // namespace hanse::fabric
