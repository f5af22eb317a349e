// SPDX-License-Identifier: Apache-2.0
// Copyright the Hanse authors
// Which addresses and topics the logs of a block may have: a Bloom filter of ten bits for each distinct item and five
// probes (one false answer in a hundred), stored per block. A query over a range reads these rows, a few bytes a log,
// and only then the receipts of blocks that may match.
#pragma once

#include <span>

#include "protocol/ports/block_requests.hpp"

namespace hanse::ledger {

// What a log can be asked for, as a number of 64 bits: an address (`place` 0), or a topic by its place from 1 on.
std::uint64_t log_item(BytesView address_or_topic, std::size_t place);
std::vector<std::uint64_t> log_items(std::span<const Receipt> receipts);  // distinct, rising

Bytes make_log_filter(std::span<const Receipt> receipts);            // empty: the block has no logs
bool may_match(BytesView filter, const port::GetLogs& query);

}  // namespace hanse::ledger
