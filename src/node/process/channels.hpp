// SPDX-License-Identifier: Apache-2.0
// Copyright the Hanse authors
// What the process and the commands do with a node's folder where Fabric's channels are a part of it.
#pragma once

#include "node/folder/channel_reports.hpp"
#include "node/folder/recovery/restore_backup.hpp"

namespace hanse::fabric {
class Service;
}

namespace hanse::node {

Result<void> check_channels_have_no_standby(const NodeConfig& config);  // Errors: bad_config

// For the node, from time to time. `running` is null where it has no fabric.ini.
void answer_channels_copy_request(const ChannelFiles& files, const fabric::Service* running, const Log& log);

ChannelDiagnosis diagnose_node_channels(const std::string& node_folder, TimeMs now_ms);

struct BackedUp {
  BackedUpGroups groups;
  BackedUpChannels channels;
  std::vector<std::string> kept = {}, missing = {};  // as in RestoredGroups
};

// As write_backup() and restore_backup(), with the channels. A node that runs is asked for copies of its stores.
Result<BackedUp> back_up_node(const NodeConfig& config, const std::string& to, bool is_running);
Result<BackedUp> restore_node(const std::string& from, const NodeConfig& config, const RestoreOptions& options);

}  // namespace hanse::node
