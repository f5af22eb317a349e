// SPDX-License-Identifier: Apache-2.0
// Copyright the Hanse authors
// Sends a command's transaction through the outbox, and waits for its outcome.
#pragma once

#include "client/outbox/outbox.hpp"
#include "client/requests/group_client.hpp"

namespace hanse::client {

std::string default_outbox_directory();  // Returns $HOME/.hanse/outbox.

outbox::Connect connector_of(const Endpoint& endpoint);
outbox::Sign signer_of(const KeyPair& key);
// Opens the user's outbox for an account. Without `key`, it can only be read, and no file is created.
Result<outbox::Outbox> open_outbox(const Endpoint& endpoint, const Address& account, const KeyPair* key);

// Drives one stored payment until it has left the queue. Errors: not_found, and timeout, which means that the outcome
// is unknown and says how to finish or cancel the payment.
Result<outbox::Payment> finish_payment(outbox::Outbox& outbox, const std::string& id);

// Implements GroupClient::send(). Outcome::receipt is the node's JSON; the fields that only it has are left empty.
// Errors: timeout as above; in_use if the ID belongs to another payment; and for a payment that was not sent, the
// cause.
Result<Outcome> send_through_outbox(const outbox::Connect& connect, const KeyPair& key, const Order& order);

}  // namespace hanse::client
