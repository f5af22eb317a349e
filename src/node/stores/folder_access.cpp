// SPDX-License-Identifier: Apache-2.0
// Copyright the Hanse authors
#include "node/stores/folder_access.hpp"

#include <sys/stat.h>
#include <unistd.h>

#include <vector>

#include "node/config/node_config.hpp"
#include "node/stores/channel_stores.hpp"
#include "node/stores/encrypted_node.hpp"
#include "node/stores/store_state.hpp"
#include "storage/kv/access_check.hpp"

namespace hanse::node {
namespace {

struct Part {
  std::string path;
  bool is_written = false;
};

uid_t user_of(const std::string& folder) {
  struct stat found{};
  return ::geteuid() == 0 && ::stat(folder.c_str(), &found) == 0 ? found.st_uid : ::geteuid();
}

std::vector<Part> parts_of(const NodeConfig& config) {
  std::vector<Part> parts{{config.folder + "/node.pid", true}, {config.log.file, true}, {keys_file_in(config.folder)}};
  for (const std::string& file : {config.gateway.ca_file, config.gateway.cert_file, config.gateway.key_file,
                                  config.rpc.ca_file, config.rpc.cert_file, config.rpc.key_file})
    parts.push_back({file});
  for (const GroupFolder& group : config.groups)
    for (const std::string& path :
         {group.genesis_file, group.key_file, group.data_folder, owner_file(group.data_folder)})
      parts.push_back({path});
  const ChannelFiles channels{config.folder};
  for (const std::string& path : {channels.settings_file(), channels.data_folder(), channels.packages_folder(),
                                  channels.join_folder(), channels.install_folder(), channels.marks_folder()})
    parts.push_back({path});
  for (const std::string_view role : kChannelRoles) parts.push_back({channels.role_folder(role)});
  for (const ChannelStore& store : channels.stores()) parts.push_back({channels.folder_of(store)});
  std::erase_if(parts, [](const Part& part) { return part.path.empty(); });
  return parts;
}

}  // namespace

Result<void> check_folder_access(const std::string& folder) {
  const uid_t user = user_of(folder);
  TRY(kv::check_access(folder + "/config.ini", user, folder, false));
  const auto config = load_node_config(folder);
  if (!config) return {};  // not a permission problem
  for (const Part& part : parts_of(*config)) TRY(kv::check_access(part.path, user, folder, part.is_written));
  return {};
}

Error explain(const Error& error, const std::string& folder) {
  const auto usable = check_folder_access(folder);
  return usable ? error : usable.error();
}

}  // namespace hanse::node
