// SPDX-License-Identifier: Apache-2.0
// Copyright the Hanse authors
// Which of its groups a node is to run. The file `status` in a group's folder says "stopped" or "removed"; without it
// the group runs. The folder is the truth: a command changes it and then asks a running node to read it again. Whoever
// may write into the node's folder may ask, and nobody else.
//
//   groups.wanted    a token that is new with each request
//   groups.report    the last token that the node has answered, and how its groups stand; there while it runs
#pragma once

#include <map>

#include "node/folder/node_config.hpp"

namespace hanse::node {

std::string_view name_of(GroupStatus status);
std::string folder_of(const GroupFolder& group);
// The file `status` goes with the folder, so a removed group that was deleted but is still listed looks like one to
// run.
Result<void> check_has_folder(const GroupFolder& group);
Result<GroupStatus> read_status(const GroupFolder& group);  // Errors: io, bad_encoding, bad_config
std::string status_file(const GroupFolder& group);

const GroupFolder* find_group(const NodeConfig& config, std::string_view id);  // null: it is not listed
bool runs_group(const NodeConfig& config, std::string_view id);
const GroupFolder& first_running_group(const NodeConfig& config);  // or the first, where none runs
std::size_t kept_group_count(const NodeConfig& config);  // at least 1: a stopped group keeps its share of memory

struct GroupsReport {
  std::string token;
  std::string error;                          // why the node could not read its folder
  std::map<std::string, std::string> groups;  // those that are to run, and why they do not; empty: it runs
};

// For commands.
Result<std::string> request_groups(const std::string& node_folder);  // answers the token
Result<GroupsReport> read_groups_report(const std::string& node_folder);

// For the node.
std::string requested_token(const std::string& node_folder);  // empty: nobody has asked
Result<void> write_groups_report(const std::string& node_folder, const GroupsReport& report);
void remove_groups_report(const std::string& node_folder);

}  // namespace hanse::node
