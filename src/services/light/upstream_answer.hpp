// SPDX-License-Identifier: Apache-2.0
// Copyright the Hanse authors
// Parses upstream responses other than proofs. The values are not yet verified. Errors: bad_encoding, too_large.
#pragma once

#include "access/rpc/answer.hpp"
#include "protocol/block.hpp"

namespace hanse::light {

// Returns the result's JSON text, or the node's error with its message truncated and its data removed.
Result<rpc::Outcome> read_outcome(std::string_view body);

// Converts a node's error and sets its cause. The code is not_found if the node knows no such transaction or block,
// not_current if it is stale, and refused otherwise.
Error error_of(const rpc::RpcError& refusal);

Result<Bytes> read_hex(std::string_view result);
Result<BlockNumber> read_block_number(std::string_view result);  // of either API
Result<std::vector<Hash>> read_transaction_hashes(std::string_view block);

struct ClaimedReceipts {
  std::vector<Hash> transactions;
  std::vector<Receipt> receipts;  // Only the fields of a trie leaf: status, cumulative gas and logs.
};
Result<ClaimedReceipts> read_receipts(std::string_view result);  // of eth_getBlockReceipts

}  // namespace hanse::light
