// SPDX-License-Identifier: Apache-2.0
// Copyright the Hanse authors
// A node's channels in its backup (node/folder/recovery/backup.hpp): each store as of one moment, the marks, the packages and
// fabric.ini. Builds are left out: a restored package waits in fabric/install, and the peer installs it again.
#pragma once
#include <map>

#include "base/config_file.hpp"
#include "node/folder/channel_reports.hpp"
#include "node/folder/recovery/restore_backup.hpp"
#include "storage/kv/kv_store.hpp"

namespace hanse::fabric {

using OpenStores = std::map<node::ChannelStore, std::shared_ptr<kv::KvStore>>;  // shared with their channels

// All stores into a new folder on the same disk. Those that are not open are opened for it.
Result<void> copy_stores(const node::ChannelFiles& files, const OpenStores& open, const std::string& to);

// `copy` puts the stores into the copy_folder() of ChannelFiles::copy_name(). Adds a section to `facts` for each.
Result<node::BackedUpChannels> back_up_channels(const node::NodeConfig& config, const node::ChannelFiles& backup,
                                                const std::function<Result<void>()>& copy, std::string& facts);

bool lacks_any_of(const node::ChannelFiles& backup, const node::ChannelFiles& files);

// Restores only what the node lacks. An orderer returns to voting as a group's sealer does (restore_backup.hpp). No
// database is marked as complete before all are ready.
Result<node::BackedUpChannels> restore_channels(const node::ChannelFiles& backup, ConfigFile& facts,
                                                const node::NodeConfig& config, const node::RestoreOptions& options);

}  // namespace hanse::fabric
