// SPDX-License-Identifier: Apache-2.0
// Copyright the Hanse authors
// Where a node keeps what belongs to Fabric's channels (docs/FABRIC.md, "On the disk"). A backup has the same layout.
// The name of a channel may have dots and be nearly as long as that of a file, so nothing is named after a store.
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
  std::string folder;  // the node's

  std::string settings_file() const { return folder + "/fabric.ini"; }
  std::string data_folder() const { return folder + "/fabric"; }
  std::string role_folder(std::string_view role) const { return data_folder() + "/" + std::string(role); }
  std::string folder_of(const ChannelStore& store) const { return data_folder() + "/" + store.name(); }
  std::string packages_folder() const { return data_folder() + "/packages"; }
  std::string join_folder() const { return data_folder() + "/join"; }
  std::string install_folder() const { return data_folder() + "/install"; }
  std::string copy_name() const { return data_folder() + "/stores"; }  // of all of them, for copy_request.hpp

  // A mark says that the node has joined. It lies outside the data folder, so as to outlast it.
  std::string marks_folder() const { return folder + "/fabric.joined"; }
  std::string mark_of(const ChannelStore& store) const { return marks_folder() + "/" + store.name(); }

  bool has_settings() const;
  std::vector<ChannelStore> stores() const;  // whole or not; those of the peer first
  std::vector<ChannelStore> lost() const;    // that have a mark and no folder
};

}  // namespace hanse::node
