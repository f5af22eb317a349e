// SPDX-License-Identifier: Apache-2.0
// Copyright the Hanse authors
// Creates the directory of a chain whose nodes all run on one machine.
#pragma once

#include "admin/layout/chain_files.hpp"

namespace hanse::admin {

// Errors: bad_config (counts, ids, ports that overlap), io. The folder must be absent or empty; it appears whole or not
// at all.
Result<void> write_chain(ChainPlan plan, const std::string& folder, const node::TikvSettings& tikv_tls = {});

}  // namespace hanse::admin
