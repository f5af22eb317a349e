// SPDX-License-Identifier: Apache-2.0
// Copyright the Hanse authors
// How a configuration changes: an update names the versions that it read and the elements that it writes, and each
// changed element's own policy must have signed.
#pragma once
#include "fabric/config/channel_config.hpp"

namespace hanse::fabric {

// What an envelope of type CONFIG_UPDATE makes of the configuration. Errors: bad_request, in Fabric's words.
Result<ConfigPtr> apply_update(const ChannelConfig& config, const Envelope& update, SignatureCache& cache);

// What a ConfigUpdate would do with enough signatures, a line for each element: "adds /Channel/Application/Org3MSP".
// Errors: those of apply_update() that no signature would mend.
Result<std::vector<std::string>> preview_update(const ChannelConfig& config, std::string_view config_update);

// The data of an envelope of type CONFIG, which must follow from its own last update.
Result<ConfigPtr> next_config(const ChannelConfig& config, std::string_view config_envelope, SignatureCache& cache);

// The update that leads from one tree to another, whose versions do not count. None: they are equal.
std::optional<ConfigUpdate> compute_update(const std::string& channel_id, const ConfigGroup& from,
                                           const ConfigGroup& to);

}  // namespace hanse::fabric
