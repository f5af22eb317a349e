// SPDX-License-Identifier: Apache-2.0
// Copyright the Hanse authors
// Backs up and restores a node's channels: a snapshot of each database, the marks, the packages and fabric.ini. Build
// output is omitted, so a restore puts the packages into fabric/install, and the peer installs them again.
#pragma once
#include <map>

#include "base/config_file.hpp"
#include "node/stores/channel_reports.hpp"
#include "node/stores/recovery/restore_backup.hpp"
#include "storage/kv/kv_store.hpp"

namespace hanse::fabric {

using OpenStores = std::map<node::ChannelStore, std::shared_ptr<kv::KvStore>>;  // Shared with the channels.

// Copies all databases into a new directory on the same disk. Temporarily opens those that are not in `open`.
Result<void> copy_stores(const node::ChannelFiles& files, const OpenStores& open, const std::string& to);

// Backs up the channels and appends a section for each database to `facts`. `copy` must put the databases into the
// copy_folder() of ChannelFiles::copy_name().
Result<node::BackedUpChannels> back_up_channels(const node::NodeConfig& config, const node::ChannelFiles& backup,
                                                const std::function<Result<void>()>& copy, std::string& facts,
                                                const OnProgress& on_progress = {});

// Checks every table, and the hash chain and data hashes of all stored blocks, in a disposable copy of a backup.
// Returns the last block. Errors: corrupt, io, and key errors.
Result<node::BackedUpChannel> verify_channel_copy(const node::ChannelFiles& copy, const node::ChannelStore& store);

bool lacks_any_of(const node::ChannelFiles& backup, const node::ChannelFiles& files);

// Restores only what the node lacks. An orderer returns to voting as a group's sealer does (restore_backup.hpp). No
// database is marked as complete before all are ready.
Result<node::BackedUpChannels> restore_channels(const node::ChannelFiles& backup, ConfigFile& facts,
                                                const node::NodeConfig& config, const node::RestoreOptions& options);

// Makes a stopped orderer resume as after a restore, because its databases may lack votes that it has sent.
// Fails with `refused`, before any change, if a channel has only one consenter.
Result<void> forget_votes(const node::ChannelFiles& files);

}  // namespace hanse::fabric
