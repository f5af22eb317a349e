// SPDX-License-Identifier: Apache-2.0
// Copyright the Hanse authors
#include "node/stores/replaced_stores.hpp"

#include <fmt/chrono.h>

#include <ctime>

#include "node/config/group_status.hpp"
#include "node/config/paths.hpp"
#include "node/stores/channel_stores.hpp"
#include "node/stores/store_directory.hpp"

namespace hanse::node {
namespace {

constexpr std::chrono::days kPreviousKeptFor{7};

// A channel's copy stays at the same depth as its database, so that it still finds the node's encryption.ini.
std::string replaced_channel_path(const NodeConfig& config, std::string_view label, std::string_view name) {
  return fmt::format("{}/fabric.replaced/{}-{}", config.folder, label, name);
}

std::string previous_path(const NodeConfig& config, const std::string& name) {
  const GroupFolder* group = find_group(config, name);
  return group ? group->data_folder + ".previous" : replaced_channel_path(config, "previous", name);
}

std::string unused_replaced_path(const NodeConfig& config, const std::string& name) {
  const GroupFolder* group = find_group(config, name);
  for (std::time_t time = std::time(nullptr);; ++time) {
    const std::string stamp = fmt::format("{:%Y%m%dT%H%M%SZ}", fmt::gmtime(time));
    std::string path =
        group ? fmt::format("{}.replaced-{}", group->data_folder, stamp) : replaced_channel_path(config, stamp, name);
    if (!entry_exists(path)) return path;
  }
}

Result<void> copy_open_store(const kv::KvStore& store, const std::string& to) {
  auto copied = begin_filling(to);
  if (copied) copied = store.copy_to(to);
  if (copied) copied = finish_filling(to);
  if (!copied) abandon_filling(to);
  return copied;
}

}  // namespace

Result<void> keep_replaced_store(const NodeConfig& config, const Log& log, const std::string& name,
                                 const kv::KvStore& store, failover::Loss loss) {
  if (loss == failover::Loss::confirmed) {
    const std::string to = unused_replaced_path(config, name);
    if (const auto copied = copy_open_store(store, to); !copied)
      return fail(copied.error(), "cannot set the database of {} aside before the primary overwrites it: {}", name,
                  copied.error().text);
    log.warn("the database of {} may have writes that the primary lacks; kept a copy in {}", name, to);
    return {};
  }
  // Hard links cannot leave a volume, and a full copy could fill the disk around it.
  if (const GroupFolder* group = find_group(config, name); group && is_own_volume(group->data_folder)) return {};
  if (const auto copied = copy_open_store(store, previous_path(config, name)); !copied)
    log.warn("cannot keep the previous database of {}: {}", name, copied.error().text);
  return {};
}

void expire_previous_stores(const NodeConfig& config, bool is_disk_low, const Log& log) {
  std::vector<std::string> paths;
  paths.reserve(config.groups.size());
  for (const GroupFolder& group : config.groups) paths.push_back(previous_path(config, group.id));
  for (const std::string_view role : kChannelRoles) {
    std::error_code failed;
    const std::string folder = replaced_channel_path(config, "previous", role);
    for (std::filesystem::directory_iterator at(folder, failed), end; !failed && at != end; at.increment(failed))
      paths.push_back(at->path());
  }
  for (const std::string& path : paths) {
    std::error_code missing;
    const auto written = std::filesystem::last_write_time(path, missing);
    if (missing) continue;
    const bool is_old = std::filesystem::file_time_type::clock::now() - written >= kPreviousKeptFor;
    if (!is_old && (!is_disk_low || is_incomplete(path))) continue;  // An incomplete one may still be being written.
    if (const auto removed = remove_tree(path); removed) log.info("deleted {}", path);
    else log.warn("{}", removed.error().text);
  }
}

}  // namespace hanse::node
