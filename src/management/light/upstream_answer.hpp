// SPDX-License-Identifier: Apache-2.0
// Copyright the Hanse authors
// What upstreams answer beside proofs, as values that nobody has checked yet. Errors: bad_encoding, too_large.
#pragma once

#include "access/rpc/answer.hpp"
#include "protocol/block.hpp"

namespace hanse::light {

// The JSON text of the result, or the node's error with a message that is cut short and without its data.
Result<rpc::Outcome> read_outcome(std::string_view body);

// Converts a node's error and sets its cause. The code is not_found if the node knows no such transaction or block, and
// refused otherwise.
Error error_of(const rpc::RpcError& refusal);

Result<Bytes> read_hex(std::string_view result);
Result<std::vector<Hash>> read_transaction_hashes(std::string_view block);

struct ClaimedReceipts {
  std::vector<Hash> transactions;
  std::vector<Receipt> receipts;  // with what a leaf holds: status, cumulative gas and logs
};
Result<ClaimedReceipts> read_receipts(std::string_view result);  // of eth_getBlockReceipts

}  // namespace hanse::light
