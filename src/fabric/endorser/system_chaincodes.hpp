// SPDX-License-Identifier: Apache-2.0
// Copyright the Hanse authors
// The chaincodes that every peer has: `_lifecycle`, `qscc` for blocks, `cscc` for channels, one query of `lscc`, and
// `_proofs`, by which a channel and a group prove results to each other.
#pragma once
#include "fabric/peer/peer.hpp"

namespace hanse::fabric {

void invoke_system_chaincode(Peer& peer, const Invocation& invocation, Completed completed);

// These are internal to the module. An error becomes status 500, or 404 if `_lifecycle` returns not_found.
void call_lifecycle(Peer& peer, const Invocation& invocation, std::move_only_function<void(Result<std::string>)> then);
Result<std::string> call_proofs(const Peer& peer, const Invocation& invocation);
// Fails unless the proposal's creator has this role in the peer's local MSP.
Result<void> check_local(const Peer& peer, const Invocation& invocation, Role role);
Result<void> check_in(const Peer& peer, const std::string& channel_id, const std::string& resource,
                      const char* fallback, const Invocation& invocation);

}  // namespace hanse::fabric
