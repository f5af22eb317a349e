// SPDX-License-Identifier: Apache-2.0
// Copyright the Hanse authors
// Updates the configuration of a channel: fetches it, edits it, computes the update, signs it and sends it.
#pragma once
#include "admin/channels/local_network.hpp"
#include "base/notify.hpp"
#include "fabric/config/channel_config.hpp"

namespace hanse::fabric {

using Assignments = std::vector<std::string>;  // "MSPID=VALUE"

struct UpdateOptions {
  std::string channel_id, folder, from_file, out_file, added_consenter, removed_consenter;
  std::string validation;  // "fabric" enables Fabric's validation rules.
  Assignments added, anchors, revocations, signers;
  std::vector<std::string> removed;
  std::optional<std::uint32_t> block_size;
  std::string batch_timeout;  // Empty keeps the current one.
  bool enables_fabric_peers = false;
  Risks accepted = {};
};

struct UpdateOutcome {
  Result<ConfigPtr> config;  // Only with `out_file` can this be an error: the reason why the signatures do not suffice.
  std::vector<std::string> changes;  // As from preview_update().
  std::size_t signature_count = 0;
  bool was_already_applied = false;
};

// Returns the signers in `directories`, and the administrators whose keys are stored alongside the local nodes' keys.
Result<std::vector<Signer>> administrators(const LocalNetwork& network, const ChannelConfig& config,
                                           const Assignments& directories);
// Returns the number of distinct signers that the update has afterwards.
std::size_t add_signatures(ConfigUpdateEnvelope& update, const std::vector<Signer>& signers);

// Signs the update as each available administrator. Writes it to `out_file` if that is set. Otherwise sends it and
// waits until a local peer has committed it. Repeating the channel's latest update succeeds without sending anything.
Result<UpdateOutcome> update_channel(const UpdateOptions& options, const Notify& warn);

}  // namespace hanse::fabric
