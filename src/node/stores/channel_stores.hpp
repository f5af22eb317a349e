// SPDX-License-Identifier: Apache-2.0
// Copyright the Hanse authors
// The paths of a node's Fabric data (docs/internals/storage/fabric.md). A backup has the same layout. A channel name
// may contain dots and nearly reach the file name limit, so no path is formed by adding a suffix to a database's name.
#pragma once

#include <array>
#include <string>
#include <string_view>
#include <vector>

namespace hanse::node {

inline constexpr std::string_view kPeerRole = "peer", kOrdererRole = "orderer";
inline constexpr std::array kChannelRoles{kPeerRole, kOrdererRole};

struct ChannelStore {
  std::string_view role;  // one of kChannelRoles
  std::string id;

  std::string name() const { return std::string(role) + "/" + id; }
  auto operator<=>(const ChannelStore&) const = default;
};

struct ChannelFiles {
  std::string folder;  // The node's directory.

  std::string settings_file() const { return folder + "/fabric.ini"; }
  std::string data_folder() const { return folder + "/fabric"; }
  std::string role_folder(std::string_view role) const { return data_folder() + "/" + std::string(role); }
  std::string folder_of(const ChannelStore& store) const { return data_folder() + "/" + store.name(); }
  std::string packages_folder() const { return data_folder() + "/packages"; }
  std::string join_folder() const { return data_folder() + "/join"; }
  std::string install_folder() const { return data_folder() + "/install"; }
  std::string snapshots_folder() const { return data_folder() + "/snapshots"; }
  std::string left_folder() const { return folder + "/fabric.left"; }  // Databases of channels that the peer has left.
  std::string copy_name() const { return data_folder() + "/stores"; }  // Names all databases in recovery/backup.hpp.

  // A marker file records that the node joined a channel. It is outside the data directory, so as to survive its loss.
  std::string marks_folder() const { return folder + "/fabric.joined"; }
  std::string mark_of(const ChannelStore& store) const { return marks_folder() + "/" + store.name(); }

  bool has_settings() const;
  std::vector<ChannelStore> stores() const;  // Lists all databases, even incomplete ones, the peer's first.
  std::vector<ChannelStore> lost() const;    // Lists the databases that have a marker but no directory.
};

}  // namespace hanse::node
