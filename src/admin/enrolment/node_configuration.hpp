// SPDX-License-Identifier: Apache-2.0
// Copyright the Hanse authors
// Prepares the directory of a node that generated its own keys. It runs before each start of the node, installs the
// node's part of the approval (approval_files.hpp) and writes config.ini.
//
// Later sources of config.ini take precedence: a config.ini that this code did not write, which it keeps as
// config.ini.original; the settings; and the node's name, chain, groups and peers. A key that is removed from the
// settings therefore returns to its original value or its default.
#pragma once

#include <cstdint>
#include <string>

#include "base/result.hpp"

namespace hanse::admin {

struct ConfigureRequest {
  std::string folder, name;
  std::string settings_file;    // keys of config.ini; its [p2p] peers are added to those of the approval
  std::string approval_folder;  // may be missing or empty
};

enum class Configured : std::uint8_t {
  from_approval,
  from_own_files,  // The approval does not cover the node, which keeps the certificates and genesis that it has.
  not_yet,         // The node needs an approval. Nothing was written.
};

// Errors: in_use (the node is running), bad_config, wrong_genesis (the node has blocks of another chain),
// bad_certificate, io. Invalid settings and policies are rejected before anything is written.
Result<Configured> configure_node(const ConfigureRequest& request);

// Repeats configure_node() until its result is other than not_yet. Errors: also unreachable (SIGINT or SIGTERM).
Result<Configured> configure_node_when_approved(const ConfigureRequest& request);

}  // namespace hanse::admin
