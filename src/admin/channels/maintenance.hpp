// SPDX-License-Identifier: Apache-2.0
// Copyright the Hanse authors
// Starts and ends maintenance mode. Peers get no blocks while it lasts, so this talks only to an orderer: whichever
// listens at the Hanse orderer's address, which during a migration may be Fabric's.
#pragma once
#include "admin/channels/channel_update.hpp"
#include "admin/channels/snapshots.hpp"

namespace hanse::fabric {

struct MaintenanceOptions {
  PeerChoice node;
  bool is_on = false;
  std::vector<std::string> channel_ids;  // If empty, all channels that the Hanse orderer has a database for.
  Assignments signers;
};

struct MaintenanceChange {
  std::string channel_id;
  std::uint64_t height = 0;
  bool was_already_applied = false;
};

// Returns once the orderer has each channel's new configuration block. It retries while the orderers elect a leader.
// Errors: not_found, unreachable, refused (the signatures do not suffice, or resuming would fork the channel), timeout.
Result<std::vector<MaintenanceChange>> set_maintenance(const MaintenanceOptions& options);

}  // namespace hanse::fabric
