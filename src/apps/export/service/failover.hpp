// SPDX-License-Identifier: Apache-2.0
// Copyright the Hanse authors
// Chooses among the nodes that [source] url lists. A current node is better than a stale one, which is better than one
// that is unreachable, has another chain, or lacks the cursor's blocks. A node is kept until another is better. These
// functions query the nodes one after another, and do nothing if the source has no fallbacks.
#pragma once

#include "apps/export/service/config.hpp"
#include "apps/export/service/cursor.hpp"

namespace hanse::exporter {

bool has_better_node(const SourceConfig& source, const Cursor& cursor);
// Makes the best node the source's own. With `has_timed_out`, the source's node counts as unreachable without a query,
// which would probably take as long again.
void choose_node(SourceConfig& source, const Cursor& cursor, bool has_timed_out = false);

}  // namespace hanse::exporter
