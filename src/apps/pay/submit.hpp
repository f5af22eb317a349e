// SPDX-License-Identifier: Apache-2.0
// Copyright the Hanse authors
// The two ways to get payments signed and sent. Neither decides an outcome; only the ledger does.
#pragma once

#include <map>

#include "client/outbox/node.hpp"
#include "client/requests/group_client.hpp"

namespace hanse::pay {

// By ID, the payments that it is useless to wait for, with the reason. They were not sent, or need an approval.
using Refusals = std::map<std::string, std::string>;

// Returns when the payments have been executed, or when they make no progress. It can be called again with the same
// ones. An error says nothing about their outcomes.
using Submit = std::function<Result<void>(std::vector<outbox::Payment> payments, Refusals& refusals)>;

Result<Submit> submit_with_key(const client::Endpoint& endpoint, const KeyPair& key);
// Errors: also bad_request, if the caller may not use the account.
Result<Submit> submit_to_signer(const net::ServerUrl& signer, const Address& account);

}  // namespace hanse::pay
