// SPDX-License-Identifier: Apache-2.0
// Copyright the Hanse authors
// Operations on a node's directory that also cover its Fabric channels, for the node process and for commands.
#pragma once

#include "node/stores/channel_reports.hpp"
#include "node/stores/recovery/restore_backup.hpp"

namespace hanse::fabric {
class Service;
}

namespace hanse::node {

Result<void> promote_node(const NodeConfig& config, bool has_votes);  // Extends promote() to channels.

// Serves a pending copy request. The node calls it periodically. `running` is null if there is no fabric.ini.
void answer_channels_copy_request(const ChannelFiles& files, const fabric::Service* running, const Log& log);

std::size_t count_channels(const ChannelFiles& files);  // Counts those that the peer or the orderer has joined.

ChannelDiagnosis diagnose_node_channels(const std::string& node_folder, TimeMs now_ms);

struct BackedUp {
  BackedUpGroups groups;
  BackedUpChannels channels;
  std::vector<std::string> kept = {}, missing = {};  // as in RestoredGroups
  bool has_policy = false;
  std::vector<std::string> audit_logs = {};  // The names of their processes.
  std::vector<std::string> parts = {};       // Further parts, such as "console data".
  std::vector<std::string> kept_parts = {};  // Parts that a restore left alone, because the node has its own.
  std::vector<std::string> left_out = {};    // Files that the operator must copy separately.
};

struct RestoredNode {
  PendingOperation operation;  // as in RestoredGroups
  BackedUp contents;
};

// Copies further files. It runs after the channels, while the backup or the restore is still marked as incomplete.
using CopyMore = std::function<Result<void>()>;

// These extend write_backup() and restore_backup() to channels. A running node copies its databases on request.
Result<BackedUp> back_up_node(const NodeConfig& config, const std::string& to, bool is_running, const CopyMore& more,
                              const OnProgress& on_progress);
// With `lacks_more`, the restore succeeds even if no database is missing.
Result<RestoredNode> restore_node(const std::string& from, const NodeConfig& config, const RestoreOptions& options,
                                  const CopyMore& more, bool lacks_more);

// See fabric::verify_channel_copy().
Result<BackedUpChannel> verify_channel(const ChannelFiles& copy, const ChannelStore& store);

}  // namespace hanse::node
