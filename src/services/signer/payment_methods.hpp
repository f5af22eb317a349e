// SPDX-License-Identifier: Apache-2.0
// Copyright the Hanse authors
// The signer's JSON-RPC methods for payments (docs/develop/exactly-once.md): their parameters, results and errors.
#pragma once

#include "access/rpc/params.hpp"
#include "services/signer/sender.hpp"
#include "services/signer/signer_config.hpp"

namespace hanse::signer {

bool is_payment_method(std::string_view method);

struct PaymentRequest {
  Address account;
  SenderRequest request;  // without its reply
};

// Records invalid parameters and missing permissions in `params`. `header_key` is the Idempotency-Key header.
PaymentRequest read_payment_request(const Caller& caller, TransactionKind kind, std::string_view method,
                                    const std::optional<std::string>& header_key, rpc::Params& params);

rpc::Outcome render_payment(SenderRequest::Kind kind, const Result<void>& result, const outbox::Payment& payment);

// Returns true for a node's methods that change nothing, and therefore pass through to it.
bool is_read_method(std::string_view method);

}  // namespace hanse::signer
