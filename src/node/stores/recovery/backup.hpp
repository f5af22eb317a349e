// SPDX-License-Identifier: Apache-2.0
// Copyright the Hanse authors
// A node's backup contains a point-in-time copy of each group's database, checksums, and the node's identity.
// The directory layout is:
//
//   backup.ini              chain, time, node id and last block of each group
//   SHA256SUMS              of all files, as sha256sum(1) reads it; written last
//   groups/<id>/genesis, groups/<id>/data/…
//   fabric.ini, fabric/…, fabric.joined/…   of a node with channels (fabric/service/backup.hpp)
//   files/…, keys/…, and more               the rest of the node (admin/storage/backup_files.hpp)
#pragma once

#include <chrono>
#include <functional>
#include <string>
#include <vector>

#include "base/config_file.hpp"
#include "base/progress.hpp"
#include "base/result.hpp"
#include "node/config/node_config.hpp"

namespace hanse::node {

struct BackedUpGroup {
  std::string id;
  BlockNumber number = 0;  // the last block
  Hash block;
  bool silent = false;             // restored: it does not vote at first
  bool waits_for_members = false;  // restored: it votes once it has the blocks of all other members
};
using BackedUpGroups = std::vector<BackedUpGroup>;

// Backs up data that belongs to no group. It runs after the groups, and adds its sections of backup.ini to `facts`.
using BackUpMore = std::function<Result<void>(std::string& facts)>;

// Writes a backup, and opens each copy to verify it. `copy_store` must copy a group's database to copy_folder().
// Errors: io (such as a full disk), bad_config (`to` contains anything but an interrupted backup), and those of opening
// a database.
Result<BackedUpGroups> write_backup(const NodeConfig& config, const std::string& to,
                                    const std::function<Result<void>(const GroupFolder&)>& copy_store,
                                    const BackUpMore& more = {}, const OnProgress& on_progress = {});

// Checks all files against their checksums, and returns backup.ini. Errors: corrupt (names the file), io.
Result<ConfigFile> verify_backup(const std::string& folder, const OnProgress& on_progress = {});

// Copies a database that no process has open to copy_folder().
Result<void> copy_closed_store(const GroupFolder& group);

// Lets a command request a database copy from a running node, since only the node can read an open database
// consistently. A request requires write access to the node's directory.
//
//   data.copy.wanted     the request
//   data.copy            a point-in-time copy, which uses more disk space as the node continues
//   data.copy.refused    the reason, if no copy was made
std::string copy_folder(const std::string& data_folder);

// Serves a pending request, if any. The node calls it periodically. Fails if the requested copy could not be made.
Result<void> answer_copy_request(const std::string& data_folder,
                                 const std::function<Result<void>(const std::string& to)>& copy);

// Requests a copy and waits until copy_folder() exists. Errors: timeout, or the failure that the node reports.
Result<void> request_copy(const std::string& data_folder, std::chrono::seconds within);
// Removes an unanswered request and any copy.
void withdraw_copy_request(const std::string& data_folder);

}  // namespace hanse::node
