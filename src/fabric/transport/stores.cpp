// SPDX-License-Identifier: Apache-2.0
// Copyright the Hanse authors
#include "fabric/transport/stores.hpp"

#include <algorithm>
#include <filesystem>
#include <mutex>

#include "fabric/wire/envelopes.hpp"
#include "os/directories.hpp"
#include "os/files.hpp"

namespace hanse::fabric {
namespace {

Result<void> copy_store(const std::string& from, const std::string& to) {
  const auto store = TRY(kv::open_rocksdb(from));
  return store->copy_to(to);
}

}  // namespace

std::vector<std::string> channels_in(const std::string& folder) {
  std::vector<std::string> ids;
  std::error_code absent;
  for (const auto& entry : std::filesystem::directory_iterator(folder, absent))
    if (const std::string name = entry.path().filename(); entry.is_directory(absent) && is_channel_id(name))
      ids.push_back(name);
  std::ranges::sort(ids);
  return ids;
}

Result<std::shared_ptr<kv::KvStore>> open_channel_store(const std::string& path, const kv::StoreMemory& memory) {
  TRY(make_directories(path));
  return kv::open_rocksdb(path, memory);
}

Result<void> check_store_name(const std::string& name, const std::string& channel_id) {
  if (name == channel_id) return {};
  return fail(Code::bad_config, "directory {} contains channel {}; move it out of fabric/ and restart the node", name,
              channel_id);
}

Result<void> rename_channel_store(const std::string& folder, const std::string& name, const std::string& channel_id) {
  return publish_path(folder + "/" + name, folder + "/" + channel_id);
}

struct ChannelDatabases::LoopHandle {
  net::IoLoop* loop;  // Null once the ChannelDatabases is destroyed.
  std::mutex mutex;
};

ChannelDatabases::ChannelDatabases(net::IoLoop& loop, ChannelMemory memory, std::optional<Replication> replication)
    : memory_(memory), replication_(std::move(replication)), handle_(std::make_shared<LoopHandle>(&loop)) {}

ChannelDatabases::~ChannelDatabases() {
  const std::lock_guard lock(handle_->mutex);
  handle_->loop = nullptr;
}

Result<std::shared_ptr<kv::KvStore>> ChannelDatabases::open(const std::string& folder,
                                                            const std::string& channel_id) const {
  const std::string path = folder + "/" + channel_id;
  return replication_ ? replication_->open(path) : open_channel_store(path, memory_.database);
}

void ChannelDatabases::when_replicated(std::move_only_function<void()> then) {
  if (!replication_) {
    then();
    return;
  }
  waiting_.push_back(std::move(then));
  replication_->when_replicated([this, handle = handle_] {
    const std::lock_guard lock(handle->mutex);
    if (!handle->loop) return;
    handle->loop->post([this] {
      auto next = std::move(waiting_.front());
      waiting_.pop_front();
      next();
    });
  });
}

Result<void> ChannelDatabases::set_aside(const std::string& folder, const std::string& channel_id,
                                         const std::string& to) const {
  const std::string path = folder + "/" + channel_id;
  if (replication_) replication_->close(path);
  std::error_code error;
  std::filesystem::rename(path, to, error);
  if (error == std::errc::cross_device_link) {  // The databases have a volume of their own.
    TRY(copy_store(path, to));
    return remove(folder, channel_id);
  }
  if (error) return fail(Code::io, "cannot move {} to {}: {}", path, to, error.message());
  return sync_path(std::filesystem::path(to).parent_path());
}

// Renames the directory first, so that a crash cannot leave a partial database.
Result<void> ChannelDatabases::remove(const std::string& folder, const std::string& channel_id) const {
  const std::string path = folder + "/" + channel_id, removed = folder + "/_removed";
  if (replication_) replication_->close(path);
  std::error_code error;
  std::filesystem::remove_all(removed, error);
  std::filesystem::rename(path, removed, error);
  if (!error) std::filesystem::remove_all(removed, error);
  if (error) return fail(Code::io, "cannot remove {}: {}", path, error.message());
  return {};
}

}  // namespace hanse::fabric
