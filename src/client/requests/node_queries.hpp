// SPDX-License-Identifier: Apache-2.0
// Copyright the Hanse authors
// The requests that contract calls need in addition to those of GroupClient.
#pragma once

#include "client/requests/group_client.hpp"

namespace hanse::client {

Result<Bytes> query_code(const Endpoint& endpoint, const Address& address);

// Runs a call on the latest block's state. On the Web3 port, the contract sees the node's current time, if the node
// reports that time. The native port always uses the latest block's time.
Result<Bytes> call_at_current_time(const Endpoint& endpoint, GroupClient& group, const Order& order);

// Repeats a call that reverted, because an Error has no field for its output. Returns no bytes if that fails.
Bytes query_revert_output(const Endpoint& endpoint, const Order& order);

// Returns a transaction's output, or nothing if the node cannot trace the transaction.
std::optional<Bytes> query_output(const Endpoint& endpoint, const Outcome& outcome);

}  // namespace hanse::client
