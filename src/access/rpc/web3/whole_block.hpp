// SPDX-License-Identifier: Apache-2.0
// Copyright the Hanse authors
// Fetches what a block's answer is written from: three calls of the node port, one after the other.
#pragma once

#include "access/rpc/params.hpp"
#include "access/rpc/web3/group.hpp"
#include "access/rpc/web3/shapes.hpp"

namespace hanse::rpc::web3 {

// Answers null when there is no such block.
void with_whole_block(const port::Caller<port::NodePort>& node, port::BlockRef block, bool with_transactions, Reply reply,
                      std::move_only_function<std::string(const WholeBlock&)> write);

// The block to come, as far as it is known: the transactions that wait for it. The block is empty for a client that
// may not list the pool, because wallets need its header.
void with_pending_block(const port::Caller<port::NodePort>& node, const Params& params, Reply reply,
                        std::move_only_function<std::string(const WholeBlock&)> write);

}  // namespace hanse::rpc::web3
