// SPDX-License-Identifier: Apache-2.0
// Copyright the Hanse authors
// What commands and a failover pair must know about a key of config.ini. The tables of keys declare it, so that no
// other code lists keys by name.
#pragma once

#include <cstdint>
#include <string>
#include <string_view>
#include <vector>

namespace hanse::node {

enum KeyTrait : std::uint8_t {
  kReloads = 1,       // SIGHUP applies a change.
  kReloadsIfSet = 2,  // SIGHUP applies a new value, but unsetting the key needs a restart.
  kMayLag = 4,        // Commands change it while the process runs, and it can wait for the next restart.
  kAtTakeover = 8,    // A standby reads it again when it takes over.
  kPerProcess = 16,   // The processes of a pair do not share it. Paths are never shared, and need not say so.
  kPerService = 32,   // Each RPC service has its own value, which applies instead of the node's.
  kAdmits = 64,       // It decides who may connect, so both processes of a pair must have the same value.
};

struct ConfigKey {
  std::string section, key;
  unsigned traits = 0;

  std::string name() const { return "[" + section + "] " + key; }
  bool has(KeyTrait trait) const { return (traits & trait) != 0; }
};

// Returns the keys of a node's config.ini, in the order of the file.
const std::vector<ConfigKey>& config_keys();
// `name` is as in ConfigKey::name(). An unknown key has no traits.
bool has_trait(std::string_view name, KeyTrait trait);

}  // namespace hanse::node
