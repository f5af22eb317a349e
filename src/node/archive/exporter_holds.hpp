// SPDX-License-Identifier: Apache-2.0
// Copyright the Hanse authors
// Finds the blocks that exporters still need, from the /status page of their monitoring ports.
#pragma once

#include <span>

#include "node/archive/archiver.hpp"

namespace hanse::node::archive {

// Returns nothing if the page shows that the exporter reads another ledger. Any other page holds all blocks, unless it
// names the last exported one.
std::optional<Hold> hold_in_status(const std::string& address, std::string_view page, const std::string& ledger_id);

// Requests each exporter's page, and blocks meanwhile. An exporter that does not respond holds all blocks.
std::vector<Hold> exporter_holds(std::span<const std::string> addresses, const std::string& ledger_id,
                                 const std::stop_token& stop);

}  // namespace hanse::node::archive
