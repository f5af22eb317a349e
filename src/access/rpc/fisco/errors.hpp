// SPDX-License-Identifier: Apache-2.0
// Copyright the Hanse authors
// Errors of the native façade. A rejected transaction has its TransactionStatus as the code and that status' name as the
// message, as FISCO BCOS clients know them; the node's own text is beside it in `data`.
#pragma once

#include "access/rpc/answer.hpp"
#include "base/result.hpp"

namespace hanse::rpc::fisco {

enum : int {
  kServiceNotReady = -32004,
  kGroupNotExist = -32005,
  kNoSuchNumber = 3006,  // no block has the number that was asked for
  kLedgerError = 3008,   // anything else that was asked for is not there
};

RpcError node_error(const Error& error);

// No node of the group stands behind this port at present.
inline bool is_away(const Error& error) {
  return error.code == Code::unreachable || error.code == Code::group_not_found;
}

}  // namespace hanse::rpc::fisco
