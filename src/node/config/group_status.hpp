// SPDX-License-Identifier: Apache-2.0
// Copyright the Hanse authors
// Controls which groups a node runs. The file `status` in a group's directory contains "stopped" or "removed"; without
// it the group runs. The files are authoritative: a command changes them, then requests a reload from the running node.
// A request requires write access to the node's directory.
//
//   groups.wanted    a new token for each request
//   groups.report    the last token handled and the status of each group; exists while the node runs
#pragma once

#include <map>

#include "node/config/node_config.hpp"

namespace hanse::node {

std::string_view name_of(GroupStatus status);
std::string folder_of(const GroupFolder& group);
// Fails if the group's directory is missing. Deleting it also deletes `status`, so a removed group that is still listed
// would appear to be one to run.
Result<void> check_has_folder(const GroupFolder& group);
Result<GroupStatus> read_status(const GroupFolder& group);  // Errors: io, bad_encoding, bad_config
std::string status_file(const GroupFolder& group);

const GroupFolder* find_group(const NodeConfig& config, std::string_view id);  // null: it is not listed
bool runs_group(const NodeConfig& config, std::string_view id);
const GroupFolder& first_running_group(const NodeConfig& config);  // Falls back to the first group if none runs.
std::size_t kept_group_count(const NodeConfig& config);  // at least 1: a stopped group keeps its share of memory

struct GroupsReport {
  std::string token;
  std::string error;                          // why the node could not read its folder
  std::map<std::string, std::string> groups;  // Each group that should run, with its error; empty if it runs.
};

// For commands.
Result<std::string> request_groups(const std::string& node_folder);  // Requests a reload and returns its token.
Result<GroupsReport> read_groups_report(const std::string& node_folder);

// For the node.
std::string requested_token(const std::string& node_folder);  // Empty if there has been no request.
Result<void> write_groups_report(const std::string& node_folder, const GroupsReport& report);
void remove_groups_report(const std::string& node_folder);

}  // namespace hanse::node
