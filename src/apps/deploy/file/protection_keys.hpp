// SPDX-License-Identifier: Apache-2.0
// Copyright the Hanse authors
// Reads the keys of a node that protect its data: encryption at rest, key devices and the directories for backups. They
// name files on the node's host, and never contain a secret.
#pragma once

#include "apps/deploy/file/process_section.hpp"

namespace hanse::deploy {

// Sets `encryption`, `key_uris` and `writable_directories`, given the node's finished config.ini. The node's own
// section takes precedence over `settings`.
void read_protection(Section own, Section settings, const Deployment& deployment, Process& node);

}  // namespace hanse::deploy
