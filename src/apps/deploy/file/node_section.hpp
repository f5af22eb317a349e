// SPDX-License-Identifier: Apache-2.0
// Copyright the Hanse authors
// Reads a [node NAME] section in two steps, so that the sections of its services can add to the draft in between.
#pragma once

#include "apps/deploy/file/process_section.hpp"

namespace hanse::deploy {

ProcessDraft draft_node(const Section& section, const Deployment& deployment);

// Applies the [settings] section and the node's own settings, and derives the ports from the result.
Process finish_node(ProcessDraft draft, const Section& settings, const Deployment& deployment);

}  // namespace hanse::deploy
