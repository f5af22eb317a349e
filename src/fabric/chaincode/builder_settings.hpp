// SPDX-License-Identifier: Apache-2.0
// Copyright the Hanse authors
// The settings of external builders in fabric.ini (docs/operate/fabric-builders.md).
#pragma once
#include <chrono>
#include <string>
#include <vector>

#include "base/config_file.hpp"

namespace hanse::fabric {

struct ExternalBuilder {
  std::string name;
  std::string path;  // The directory that contains bin/.
  std::vector<std::string> propagated_variables;
};

struct BuilderSettings {
  std::vector<ExternalBuilder> builders;                          // In the order in which they are tried.
  std::chrono::milliseconds timeout = std::chrono::seconds(300);  // For all steps of one installation.
  // Where chaincode that a builder started connects to. Port 0 means any free port.
  std::string listen_host = "127.0.0.1", advertised_host = "localhost";
  std::uint16_t port = 0;
};

// Reads the [builder.NAME] sections and the builder_* keys of [chaincode]. Errors: bad_config.
Result<BuilderSettings> read_builder_settings(ConfigFile& file, const std::string& node_folder);

}  // namespace hanse::fabric
