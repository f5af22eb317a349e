// SPDX-License-Identifier: Apache-2.0
// Copyright the Hanse authors
#include "node/stores/channel_stores.hpp"

#include <filesystem>
#include <set>

#include "node/config/paths.hpp"
#include "node/stores/store_directory.hpp"
#include "storage/kv/store_encryption.hpp"

namespace hanse::node {
namespace {

namespace fs = std::filesystem;

std::vector<ChannelStore> listed_in(const std::string& folder) {
  std::vector<ChannelStore> all;
  for (const std::string_view role : kChannelRoles) {
    std::set<std::string> ids;
    std::error_code failed;
    for (fs::directory_iterator at(fs::path(folder) / role, failed), end; !failed && at != end; at.increment(failed))
      ids.insert(at->path().filename());
    for (const std::string& id : ids) all.push_back({role, id});
  }
  return all;
}

}  // namespace

bool ChannelFiles::has_settings() const { return entry_exists(settings_file()); }

std::vector<ChannelStore> ChannelFiles::stores() const {
  std::vector<ChannelStore> all = listed_in(data_folder());
  std::erase_if(all, [this](const ChannelStore& store) { return !kv::contains_store(folder_of(store)); });
  return all;
}

std::vector<ChannelStore> ChannelFiles::lost() const {
  std::vector<ChannelStore> all = listed_in(marks_folder());
  std::erase_if(all, [&](const ChannelStore& store) { return !is_vacant(folder_of(store)); });
  return all;
}

}  // namespace hanse::node
