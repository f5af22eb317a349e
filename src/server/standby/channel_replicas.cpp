// SPDX-License-Identifier: Apache-2.0
// Copyright the Hanse authors
#include "server/standby/channel_replicas.hpp"

#include <fmt/chrono.h>

#include <filesystem>
#include <fstream>
#include <mutex>

#include "base/text_encoding.hpp"
#include "fabric/consenter/ordered_blocks.hpp"
#include "fabric/service/waiting_packages.hpp"
#include "fabric/wire/envelopes.hpp"
#include "node/config/paths.hpp"
#include "os/files.hpp"
#include "storage/kv/format.hpp"

namespace hanse::node {
namespace {

namespace fs = std::filesystem;

constexpr const char* kPackagesDatabase = "peer/_packages";  // No channel can have this name.
constexpr kv::StoreMemory kPackagesMemory{1U << 20, 4U << 20};
constexpr std::size_t kPackageChunkBytes = 1U << 20;
// A package's chunks are under kChunkPrefix + "NAME/NUMBER". kCompletePrefix + "NAME" is written after the last one.
constexpr const char* kChunkPrefix = "\xa0";
constexpr const char* kCompletePrefix = "\xa1";

bool is_replica_name(const std::string& name) {
  const auto is_of_role = [&](std::string_view role) {
    return name.starts_with(fmt::format("{}/", role)) && fabric::is_channel_id(name.substr(role.size() + 1));
  };
  return name == kPackagesDatabase || std::ranges::any_of(kChannelRoles, is_of_role);
}

std::string replica_name_of(const fs::path& path) { return path.parent_path().filename() / path.filename(); }

std::vector<std::string> list_replicas(const ChannelFiles& files, bool is_peer) {
  std::vector<std::string> names;
  if (is_peer) names.emplace_back(kPackagesDatabase);
  for (const ChannelStore& store : files.stores())
    if (fabric::is_channel_id(store.id)) names.push_back(store.name());
  return names;
}

// The copy stays at the same depth, so that it still finds the node's encryption.ini.
Result<void> discard_replica(const ChannelFiles& files, const Log& log, const std::string& name) {
  const fs::path from = files.data_folder() + "/" + name;
  const fs::path to =
      fmt::format("{}/fabric.replaced/{:%Y%m%dT%H%M%SZ}-{}", files.folder, fmt::gmtime(std::time(nullptr)), name);
  std::error_code error;
  fs::remove(files.marks_folder() + "/" + name, error);
  if (!error && !path_exists(from)) return {};
  if (!error) fs::create_directories(to.parent_path(), error);
  if (!error) fs::rename(from, to, error);
  if (error) return fail(Code::io, "cannot move {} to {}: {}", from.string(), to.string(), error.message());
  log.warn("the primary has no database {}; moved this process's copy to {}", name, to.string());
  return sync_path(from.parent_path());
}

}  // namespace

Result<failover::SharedStore> open_replica(const ChannelFiles& files, const kv::StoreMemory& memory,
                                           const std::string& name, const std::string& suffix) {
  if (!is_replica_name(name)) return fail(Code::bad_frame, "invalid database name '{:.300}'", printable(name));
  const std::string path = files.data_folder() + "/" + name + suffix;
  auto store = TRY(fabric::open_channel_store(path, name == kPackagesDatabase ? kPackagesMemory : memory));
  kv::WriteBatch batch;
  // The primary may send compressed blocks at any time.
  const bool is_orderer = name.starts_with(kOrdererRole);
  const auto has_import = TRY(is_orderer ? fabric::OrderedBlocks::has_import(*store) : false);
  kv::put_format(batch, has_import ? kv::kImportedBlocksFormatVersion : kv::kPackedFormatVersion);
  TRY(store->write(batch, true));
  return store;
}

failover::Attachments channel_attachments(const ChannelFiles& files, bool is_peer, const kv::StoreMemory& memory,
                                          const Log& log) {
  return {std::bind_front(list_replicas, files, is_peer),
          [=](const std::string& name) { return open_replica(files, memory, name, ""); },
          std::bind_front(discard_replica, files, log)};
}

fabric::Replication channel_replication(failover::Pair& pair) {
  const auto mutex = std::make_shared<std::mutex>();  // The peer and the orderer call from their own threads.
  return {[&pair, mutex](const std::string& path) -> Result<std::shared_ptr<kv::KvStore>> {
            const std::lock_guard lock(*mutex);
            return pair.attach(replica_name_of(path));
          },
          [&pair, mutex](const std::string& path) {
            const std::lock_guard lock(*mutex);
            pair.detach(replica_name_of(path));
          },
          std::bind_front(&failover::Pair::when_replicated, &pair)};
}

Result<PackageReplica> PackageReplica::open(const ChannelFiles& files, failover::Pair& pair) {
  PackageReplica replica;
  replica.files_ = files;
  replica.store_ = TRY(pair.attach(kPackagesDatabase));
  const auto rows = replica.store_->snapshot();
  fabric::RowReader reader(*rows);
  reader.scan(kCompletePrefix, [&](std::string_view key, std::string_view) {
    replica.names_.insert(fs::path(key.substr(1)).filename());
    return true;
  });
  TRY(reader.status());
  for (const std::string& name : replica.names_)
    if (!path_exists(files.packages_folder() + "/" + name)) TRY(replica.restore(name));
  return replica;
}

Result<void> PackageReplica::restore(const std::string& name) const {
  const auto rows = store_->snapshot();
  fabric::RowReader reader(*rows);
  std::string bytes;
  reader.scan(kChunkPrefix + name + "/", [&](std::string_view, std::string_view chunk) {
    bytes += chunk;
    return true;
  });
  TRY(reader.status());
  std::error_code ignored;
  fs::create_directories(files_.install_folder(), ignored);
  return write_small_file(files_.install_folder() + "/" + name, bytes, kSecretMode);
}

Result<void> PackageReplica::update() {
  for (const fs::path& file : fabric::packages_in(files_.packages_folder()))
    if (!names_.contains(file.filename())) TRY(add(file.filename()));
  return {};
}

// A package's name contains its hash, so a second attempt writes the same chunks.
Result<void> PackageReplica::add(const std::string& name) {
  const std::string path = files_.packages_folder() + "/" + name;
  std::ifstream file(path, std::ios::binary);
  std::string chunk(kPackageChunkBytes, 0);
  for (unsigned number = 0; !file.eof(); ++number) {
    if (!file.read(chunk.data(), kPackageChunkBytes) && !file.eof()) return fail(Code::io, "cannot read {}", path);
    kv::WriteBatch batch;
    batch.put(as_bytes(fmt::format("{}{}/{:06}", kChunkPrefix, name, number)),
              as_bytes(chunk).first(static_cast<std::size_t>(file.gcount())));
    if (file.eof()) batch.put(as_bytes(kCompletePrefix + name), {});
    TRY(store_->write(batch, file.eof()));
  }
  names_.insert(name);
  return {};
}

}  // namespace hanse::node
