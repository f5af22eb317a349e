// SPDX-License-Identifier: Apache-2.0
// Copyright the Hanse authors
// Configuration updates. An update lists the versions that it read and the elements that it writes. Its signatures must
// satisfy the mod_policy of every element that it changes.
#pragma once
#include "fabric/config/channel_config.hpp"

namespace hanse::fabric {

// Returns the configuration that results from a CONFIG_UPDATE envelope, if Hanse's orderers can order it. Errors:
// bad_request, with Fabric's message, and those of ChannelConfig::from().
Result<ConfigPtr> apply_update(const ChannelConfig& config, const Envelope& update, SignatureCache& cache);

// Describes a ConfigUpdate as describe_changes() does. Fails like apply_update(), except that it checks no signatures.
Result<std::vector<std::string>> preview_update(const ChannelConfig& config, std::string_view config_update);

// Returns the configuration in a ConfigEnvelope. Fails unless applying its last_update to `config` produces it.
Result<ConfigPtr> next_config(const ChannelConfig& config, std::string_view config_envelope, SignatureCache& cache);
// Like next_config(), but without the rules that concern only orderers, such as how many consenters may change at once.
Result<ConfigPtr> next_peer_config(const ChannelConfig& config, std::string_view config_envelope,
                                   SignatureCache& cache);

// Returns the update that turns `from` into `to`, or nothing if they are equal. Ignores the versions in `to`.
std::optional<ConfigUpdate> compute_update(const std::string& channel_id, const ConfigGroup& from,
                                           const ConfigGroup& to);

}  // namespace hanse::fabric
