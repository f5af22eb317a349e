// SPDX-License-Identifier: Apache-2.0
// Copyright the Hanse authors
// Proves the result of a channel's transaction to a contract of a group.
#pragma once
#include "management/channels/local_network.hpp"

namespace hanse::fabric {

struct TransactionProof {
  std::string statement;                                         // An ABI-encoded Statement.
  std::vector<std::pair<IdentityPtr, RawSignature>> signatures;  // Every signer has a P-256 key.
};

// Requests the statement from a local peer, and signatures of the same statement from the anchor peers. Fails with
// unreachable if the signers do not satisfy the chaincode's endorsement policy.
Result<TransactionProof> prove_transaction(LocalNetwork& network, const std::string& channel_id,
                                           const std::string& tx_id);

}  // namespace hanse::fabric
