// SPDX-License-Identifier: Apache-2.0
// Copyright the Hanse authors
// Prefetches the keys that fetched blocks are likely to read into the store's cache. With a remote store, each small
// block would otherwise need several round trips, and a node that is behind would hardly catch up. No result depends on
// the prefetch, and a read error shows when the blocks are executed.
#pragma once

#include "node/group/body_store.hpp"
#include "storage/ledger/ledger.hpp"

namespace hanse::node {

void read_ahead(std::span<const CertifiedBlock> blocks, std::span<const Body> bodies, const ledger::Ledger& ledger);

}  // namespace hanse::node
