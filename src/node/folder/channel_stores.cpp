// SPDX-License-Identifier: Apache-2.0
// Copyright the Hanse authors
#include "node/folder/channel_stores.hpp"

#include <filesystem>

#include "storage/kv/store_encryption.hpp"

namespace hanse::node {

namespace fs = std::filesystem;

std::set<std::string> channel_stores_in(const std::string& node_folder) {
  std::set<std::string> stores;
  std::error_code absent;
  for (const char* role : {"/fabric/peer", "/fabric/orderer"})
    for (const auto& entry : fs::directory_iterator(node_folder + role, absent))
      if (kv::holds_store(entry.path())) stores.insert(entry.path().lexically_normal());
  return stores;
}

bool is_channel_store(const std::string& store) {
  const fs::path role = fs::path(store).parent_path();
  return role.parent_path().filename() == "fabric" && (role.filename() == "peer" || role.filename() == "orderer");
}

}  // namespace hanse::node
