// SPDX-License-Identifier: Apache-2.0
// Copyright the Hanse authors
// Reads an [exporter NAME] section. An exporter reads from its node over loopback, or else with a client certificate,
// so the source needs no token. The operator places the sink's password on the host.
#pragma once

#include "apps/deploy/file/process_section.hpp"

namespace hanse::deploy {

// `deployment` must already contain the nodes and their services. The exporter's own parser reads the ABI files from
// the operator's disk.
Process read_exporter(const Section& section, const Deployment& deployment);

}  // namespace hanse::deploy
