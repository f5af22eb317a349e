// SPDX-License-Identifier: Apache-2.0
// Copyright the Hanse authors
#include "node/stores/store_state.hpp"

#include "node/config/paths.hpp"
#include "node/stores/store_directory.hpp"
#include "os/files.hpp"

namespace hanse::node {

StoreState store_state(const std::string& folder) {
  if (path_exists(importing_file(folder))) return StoreState::importing;
  if (is_incomplete(folder)) return StoreState::incomplete;
  if (path_exists(lost_file(folder))) return StoreState::lost;
  if (path_exists(folder + "/CURRENT")) return StoreState::present;
  return path_exists(owner_file(folder)) ? StoreState::missing : StoreState::unused;
}

Result<std::optional<std::string>> read_store_owner(const std::string& folder) {
  if (!path_exists(owner_file(folder))) return std::nullopt;
  return TRY(read_small_file(owner_file(folder)));
}

bool is_tikv_data_lost(const std::string& folder) { return path_exists(lost_tikv_file(folder)); }

Result<void> write_store_owner(const std::string& folder, const std::string& node_id) {
  return write_small_file(owner_file(folder), node_id, kPublicMode);
}

Result<void> give_up_store(const std::string& folder, const std::string& why) {
  return write_small_file(lost_file(folder), why, kPublicMode);
}

Result<void> give_up_tikv_data(const std::string& folder, const std::string& why) {
  TRY(write_small_file(lost_tikv_file(folder), why, kPublicMode));
  return give_up_store(folder, why);
}

}  // namespace hanse::node
