// SPDX-License-Identifier: Apache-2.0
// Copyright the Hanse authors
// Blocks, transactions and receipts in the JSON shapes of FISCO BCOS 3: most numbers are integers, gas used is decimal
// text, times are milliseconds, addresses in logs have no 0x. What is hashed stands in exactly the text that was hashed.
#pragma once

#include "access/rpc/fisco/wasm_port.hpp"
#include "codec/json_writer.hpp"
#include "protocol/block.hpp"
#include "protocol/ports/node_port.hpp"

namespace hanse::rpc::fisco {

// Proofs are flat lists of hex: for each level the count of its nodes as 8 digits, then the nodes
// (docs/internals/wire.md).
using Proof = std::vector<std::string>;
Proof proof_of(Suite suite, const std::vector<Hash>& leaves, std::size_t index);

struct Proofs {
  Proof transaction, receipt;
};

// `chain_id` and `group_id` are the group's, for a web3 transaction, which names neither.
struct GroupNames {
  std::string chain_id, group_id;
};

// The import time is what the client sent; where it sent none, the time of the block, or 0 while the transaction waits.
void write_transaction(JsonWriter& json, const Transaction& tx, const GroupNames& names, TimeMs block_time_ms,
                       const Proofs* proofs);
// Contracts in `paths` are shown by their paths. The receipt's hash covers their addresses in any case.
void write_receipt(JsonWriter& json, Suite suite, const Transaction& tx, const Receipt& receipt, const Proofs* proofs,
                   const ContractPaths& paths = {});

struct BlockShape {
  bool only_header = true, only_hashes = true;
};
void write_block(JsonWriter& json, const port::BlockView& block, const GroupNames& names, BlockShape shape);

}  // namespace hanse::rpc::fisco
