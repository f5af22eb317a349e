// SPDX-License-Identifier: Apache-2.0
// Copyright the Hanse authors
// A backup of a node: the stores of its groups, each as of one moment, and what shows that they are whole and whose
// they are. Keys are not in it. A folder:
//
//   backup.ini              chain, node id and last block of each group
//   SHA256SUMS              of all files, as sha256sum(1) reads it; written last
//   groups/<id>/genesis, groups/<id>/data/…
//   fabric.ini, fabric/…, fabric.joined/…   of a node with channels (fabric/service/backup.hpp)
#pragma once

#include <functional>
#include <string>
#include <vector>

#include "base/config_file.hpp"
#include "node/folder/node_config.hpp"

namespace hanse::node {

struct BackedUpGroup {
  std::string id;
  BlockNumber number = 0;  // the last block
  Hash block;
  bool silent = false;             // restored: it does not vote at first
  bool waits_for_members = false;  // restored: it votes once it has the blocks of all other members
};
using BackedUpGroups = std::vector<BackedUpGroup>;

// What is no group's: written after the groups, with sections of its own in backup.ini.
using BackUpMore = std::function<Result<void>(std::string& facts)>;

// `copy_store` puts a copy of a group's store into copy_folder(). Each copy is opened before it counts. Errors: io
// (the disk is full), bad_config (`to` has other contents than an interrupted backup), and what opening a store says.
Result<BackedUpGroups> write_backup(const NodeConfig& config, const std::string& to,
                                    const std::function<Result<void>(const GroupFolder&)>& copy_store,
                                    const BackUpMore& more = {});

// Checks all files against their checksums, and returns backup.ini. Errors: corrupt (names the file), io.
Result<ConfigFile> verify_backup(const std::string& folder);

// Of a store that nobody has open.
Result<void> copy_closed_store(const GroupFolder& group);

}  // namespace hanse::node
