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

struct GivenId {
  std::optional<std::string> id;
  std::uint64_t deadline_s = 0;
};

// Reads the ID and the deadline of the transaction object in the first parameter. `header_key` is the Idempotency-Key
// header. Records errors in `params`.
GivenId read_payment_id(const std::optional<std::string>& header_key, rpc::Params& params);

// Records invalid parameters and missing permissions in `params`.
PaymentRequest read_payment_request(const Caller& caller, TransactionKind kind, std::string_view method,
                                    const std::optional<std::string>& header_key, rpc::Params& params);

// Lists a caller's own payments, or all of them for an approver or an unlimited caller.
std::string render_payments(const Caller& caller, std::span<const outbox::Payment> held,
                            std::span<const outbox::Payment> pending);
rpc::Outcome render_payment(SenderRequest::Kind kind, const Result<void>& result, const outbox::Payment& outcome);

// Returns true for a node's methods that change nothing, and therefore pass through to it.
bool is_read_method(std::string_view method);

}  // namespace hanse::signer
