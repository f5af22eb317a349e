// SPDX-License-Identifier: Apache-2.0
// Copyright the Hanse authors
#include "node/stores/incoming_stores.hpp"

#include <unistd.h>

#include <algorithm>
#include <filesystem>
#include <thread>

#include "node/config/paths.hpp"
#include "node/stores/channel_stores.hpp"
#include "node/stores/store_directory.hpp"
#include "os/directories.hpp"
#include "os/files.hpp"
#include "storage/kv/verify_store.hpp"

namespace hanse::node {
namespace {

namespace fs = std::filesystem;

constexpr const char* kIncomingSuffix = "/HANSE-INCOMING";  // keys_file_of() knows this name too.
constexpr const char* kMovingSuffix = "/HANSE-MOVING";

std::string commit_marker(const NodeConfig& config) { return config.folder + "/incoming-complete"; }

// Lists CURRENT last.
Result<std::vector<fs::path>> list_directory(const std::string& directory) {
  std::vector<fs::path> paths;
  std::error_code error;
  for (fs::directory_iterator at(directory, error), end; !error && at != end; at.increment(error))
    paths.push_back(at->path());
  if (error && error != std::errc::no_such_file_or_directory)
    return fail(Code::io, "cannot read {}: {}", directory, error.message());
  std::ranges::partition(paths, [](const fs::path& path) { return path.filename() != "CURRENT"; });
  return paths;
}

// Returns the directories of the databases that have a copy.
Result<std::vector<std::string>> list_copied(const NodeConfig& config) {
  std::vector<std::string> folders;
  folders.reserve(config.groups.size());
  for (const GroupFolder& group : config.groups) folders.push_back(group.data_folder);
  for (const std::string_view role : kChannelRoles) {
    const auto channels = TRY(list_directory(ChannelFiles{config.folder}.role_folder(role)));
    folders.insert(folders.end(), channels.begin(), channels.end());
  }
  std::erase_if(folders, [](const std::string& folder) {
    return !path_exists(folder + kIncomingSuffix) && !path_exists(folder + kMovingSuffix);
  });
  return folders;
}

Result<void> replace_with_copy(const std::string& folder) {
  const std::string moving = folder + kMovingSuffix;
  if (!path_exists(moving)) {
    TRY(remove_tree(folder + "/CURRENT"));
    TRY(sync_path(folder));
    const auto old = TRY(list_directory(folder));
    for (const fs::path& path : old)
      if (std::error_code ignored; !fs::is_directory(path, ignored)) TRY(remove_tree(path));
    TRY(sync_path(folder));
    TRY(publish_path(folder + kIncomingSuffix, moving));
  }
  const auto files = TRY(list_directory(moving));
  for (const fs::path& path : files) {
    if (path.filename() == "CURRENT") TRY(sync_path(folder));
    TRY(rename_path(path, folder / path.filename()));
  }
  TRY(remove_tree(moving));
  return sync_path(folder);
}

// An open database finds its files by name, so it would delete those of its replacement.
void close_stores(failover::Stores& stores) {
  for (const auto& [name, store] : stores)
    while (store.use_count() > 1) std::this_thread::sleep_for(std::chrono::milliseconds(1));
  stores.clear();
}

Result<failover::Stores> install_copies(const NodeConfig& config, const OpenStore& open, failover::Stores old,
                                        failover::Stores created) {
  failover::Stores installed;
  for (const auto& [name, store] : created) installed[name] = nullptr;
  close_stores(created);
  close_stores(old);
  const auto folders = TRY(list_copied(config));
  for (const std::string& folder : folders) {
    TRY(kv::inspect_rocksdb(folder + kIncomingSuffix));
    for (const char* above : {"", "/.."}) TRY(sync_path(folder + above));
  }
  TRY(write_small_file(commit_marker(config), "", kPublicMode));
  TRY(finish_incoming_stores(config));
  for (auto& [name, store] : installed) store = TRY(open(name, ""));
  return installed;
}

}  // namespace

failover::Staging staging_of(const NodeConfig& config, const OpenStore& open) {
  return {.create = [open](const std::string& name) { return open(name, kIncomingSuffix); },
          .discard =
              [config](failover::Stores created) {
                close_stores(created);
                return finish_incoming_stores(config);
              },
          .install = std::bind_front(install_copies, config, open),
          .verify_next = kv::verify_next_table};
}

Result<void> finish_incoming_stores(const NodeConfig& config) {
  const bool is_committed = path_exists(commit_marker(config));
  const auto folders = TRY(list_copied(config));
  for (const std::string& folder : folders) {
    TRY(is_committed ? replace_with_copy(folder) : remove_tree(folder + kIncomingSuffix));
    ::rmdir(folder.c_str());  // It is empty only if the channel was new.
  }
  if (!is_committed) return {};
  TRY(remove_tree(commit_marker(config)));
  return sync_path(config.folder);
}

}  // namespace hanse::node
