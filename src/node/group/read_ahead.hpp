// SPDX-License-Identifier: Apache-2.0
// Copyright the Hanse authors
// Where the store is on other machines, each small block would wait for it several times, and a node that is behind
// would hardly gain on the others. So the rows that fetched blocks are likely to read are asked for together, which
// leaves them in the store's cache. No result depends on it, and a failure shows when the blocks are run.
#pragma once

#include "node/group/body_store.hpp"
#include "storage/ledger/ledger.hpp"

namespace hanse::node {

void read_ahead(std::span<const CertifiedBlock> blocks, std::span<const Body> bodies, const ledger::Ledger& ledger);

}  // namespace hanse::node
