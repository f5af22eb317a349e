// SPDX-License-Identifier: Apache-2.0
// Copyright the Hanse authors
// A backup of a node: the stores of its groups, each as of one moment, and what shows that they are whole and whose
// they are. Keys are not in it. A folder:
//
//   backup.ini              chain, node id and last block of each group
//   SHA256SUMS              of all files, as sha256sum(1) reads it; written last
//   groups/<id>/genesis, groups/<id>/data/…
//   fabric.ini, fabric/…, fabric.joined/…   of a node with channels (fabric/service/backup.hpp)
//
// A node that begins again from a backup does not know what it voted for since. Where the others are a quorum without
// it, it is silent until that does not matter any more, as after a lost disk (docs/STORAGE.md §5).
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
  bool silent = false;  // restored: it does not vote at first
};
using BackedUpGroups = std::vector<BackedUpGroup>;

// What is no group's: written after the groups, with sections of its own in backup.ini; restored before any group is
// put in its place.
using BackUpMore = std::function<Result<void>(std::string& facts)>;
using RestoreMore = std::function<Result<void>(ConfigFile& facts)>;

// `copy_store` puts a copy of a group's store into copy_folder(). Each copy is opened before it counts. Errors: io
// (`to` exists, the disk is full), and what opening a store says.
Result<BackedUpGroups> write_backup(const NodeConfig& config, const std::string& to,
                                    const std::function<Result<void>(const GroupFolder&)>& copy_store,
                                    const BackUpMore& more = {});

// Into the folder of a node that does not run and has no stores. `votes`: at once, because every member of the group is
// restored and nobody remembers what was voted. Errors: corrupt (names the file), bad_config (it is of another chain,
// group or node, or there is a store), and what opening a store says; then nothing has changed. With `more` the node
// may also have the stores of all groups, which then stay.
Result<BackedUpGroups> restore_backup(const std::string& from, const NodeConfig& config, bool votes,
                                      const RestoreMore& more = {});

// Of a store that nobody has open.
Result<void> copy_closed_store(const GroupFolder& group);

}  // namespace hanse::node
