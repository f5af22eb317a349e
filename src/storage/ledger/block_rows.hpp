// SPDX-License-Identifier: Apache-2.0
// Copyright the Hanse authors
// Reads a block's stored entries of one kind: its payload, its transactions or its receipts.
#pragma once

#include "storage/ledger/ledger_view.hpp"

namespace hanse::ledger {

using RowVisitor = std::function<Result<void>(BytesView key, BytesView value)>;

// Visits the entries of a decided block in key order. It fails only if an entry that the block needs is unreadable.
Result<void> each_block_row(const LedgerView& view, Tag tag, BlockNumber number, const RowVisitor& visit);

// Visits the payload and the transactions that are stored for a proposal, which need not be decided.
Result<void> each_proposal_row(const kv::Snapshot& stored, const ProposalHead& head, const RowVisitor& visit);

}  // namespace hanse::ledger
