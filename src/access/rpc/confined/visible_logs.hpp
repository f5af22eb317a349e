// SPDX-License-Identifier: Apache-2.0
// Copyright the Hanse authors
// Log queries of a confined reader. The node searches only for logs that are visible, so neither a limit on the number
// of results nor the range that such an error suggests depends on hidden logs.
#pragma once

#include "access/auth/confinement.hpp"
#include "access/port/caller.hpp"
#include "protocol/ports/node_port.hpp"

namespace hanse::rpc::confined {

// Replies with the visible logs that match `query`, in the order of the chain. The node is queried once for each topic
// position that can hold an account, and the query's limit applies to each position separately.
void find_visible_logs(port::Caller<port::NodePort> node, const auth::Confinement& confinement,
                       const port::GetLogs& query, port::ReplyTo<port::GetLogs> reply);

}  // namespace hanse::rpc::confined
