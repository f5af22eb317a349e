// SPDX-License-Identifier: Apache-2.0
// Copyright the Hanse authors
// Converts the settings of a Fabric peer into a fabric.ini. Keys and certificates stay where they are.
#pragma once
#include "fabric/migration/core_values.hpp"

namespace hanse::fabric {

struct ConvertedSettings {
  std::string text;                   // Of fabric.ini.
  std::vector<std::string> warnings;  // Each describes a setting that works differently, and what to do about it.
};

// Relative paths are resolved against `directory`, which must be absolute. `reference_peer` may be empty. Errors:
// bad_config.
Result<ConvertedSettings> convert_core_values(CoreValues& core, const std::string& directory,
                                              const std::string& reference_peer);
// Like convert_core_values(), for the values of an orderer.yaml.
Result<ConvertedSettings> convert_orderer_values(CoreValues& values, const std::string& directory);

}  // namespace hanse::fabric
