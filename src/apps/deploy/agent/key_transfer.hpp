// SPDX-License-Identifier: Apache-2.0
// Copyright the Hanse authors
// Copies a node's consensus key to another host. The receiving agent generates a key that it never stores, and the
// sender encrypts for that key (keys/recovery_key.hpp). Between the hosts of a pair, the operator's machine relays only
// the certificate and the envelope. It is trusted to relay the right certificate, as it is trusted with a login on
// both.
//
// Call seal_node_key() and store_node_key() through run_as_owner().
#pragma once

#include "apps/deploy/agent/messages.hpp"
#include "crypto/x509/x509.hpp"

namespace hanse::deploy {

Result<x509::Identity> create_key_recipient();

// Returns the envelope in base64. Errors: those of load_key_file(); refused (a device has the key); bad_certificate.
Result<std::string> seal_node_key(const std::string& directory, const SealKeyRequest& request);

// It never replaces a key. Errors: bad_key (the envelope is damaged or for another recipient, or the key has another
// node ID), io, and those of the key service and the device.
Result<void> store_node_key(const std::string& directory, const StoreKeyRequest& request,
                            const x509::Identity& recipient);

}  // namespace hanse::deploy
