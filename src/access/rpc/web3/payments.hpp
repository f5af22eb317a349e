// SPDX-License-Identifier: Apache-2.0
// Copyright the Hanse authors
// hanse_getPayment, which the FISCO BCOS API and the light client share (docs/reference/payment-ids.md).
#pragma once

#include "access/rpc/params.hpp"
#include "protocol/ports/node_port.hpp"

namespace hanse::rpc::web3 {

// Reads an account and an ID.
port::GetPayment read_payment_query(Params& params);
// A group without payment IDs responds like a release without the method.
Outcome payment_outcome(const std::string& id, const Result<port::GetPayment::Reply>& found);

}  // namespace hanse::rpc::web3
