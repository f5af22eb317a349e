// SPDX-License-Identifier: Apache-2.0
// Copyright the Hanse authors
// Reads a [signer NAME] section. The section lists the callers by the hashes of their tokens. The operator adds the
// signing keys and their password on the host.
#pragma once

#include "apps/deploy/file/process_section.hpp"

namespace hanse::deploy {

Process read_signer(const Section& section, const Deployment& deployment);

}  // namespace hanse::deploy
