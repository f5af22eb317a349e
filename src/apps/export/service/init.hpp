// SPDX-License-Identifier: Apache-2.0
// Copyright the Hanse authors
// Writes the commented configuration file of a new export.
#pragma once

#include "apps/export/service/config.hpp"

namespace hanse::exporter {

struct InitOptions {
  std::string path = kDefaultConfigPath;
  SourceOverride node;
  std::string sink = "sqlite";
  std::vector<std::string> abis;  // Each is FILE or FILE=ADDRESS,ADDRESS. Without any, the node is queried.
  bool without_contracts = false;
};

struct InitResult {
  std::vector<std::string> contracts;  // the names of the sections
  std::vector<std::string> warnings;
};

// Returns the valid values of InitOptions::sink.
std::vector<std::string> sink_types();

// ABIs from the chain are saved in the directory abis next to the file. No existing file is ever replaced.
Result<InitResult> init_export(const InitOptions& options);

}  // namespace hanse::exporter
