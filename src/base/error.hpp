// SPDX-License-Identifier: Apache-2.0
// Copyright the Hanse authors
// The value that every fallible function returns on failure. Callers branch on its code, cause and fields, never on
// its text. README.md lists the few functions that must derive a cause from the text of another program.
#pragma once

#include <cstdint>
#include <string>
#include <utility>

#include "base/errors.hpp"
#include "base/risk.hpp"

namespace hanse {

// Tells apart errors that share a Code. Codes reach clients and therefore never change. A cause is sent only within a
// site, so one can be appended wherever a caller needs the distinction.
enum class Cause : std::uint8_t {
  unspecified,
  // Storage
  tikv_failure,  // TiKV failed or lost data, as opposed to the local disk.
  // Gateway sessions
  redundant_session,   // The two processes already have a session, or are one process. Nothing is wrong.
  duplicate_node_key,  // Two processes run with the same node key.
  unexplained_bye,     // Release 0.4.0 ended the session. It sends no reason code, not even for a redundant session.
  // JSON-RPC responses
  unknown_method,     // The port does not serve the method.
  request_too_large,  // The server or a proxy rejected the HTTP request for its size.
  web3_pool_full,     // A Web3 port rejected a transaction because the pool is full.
  unknown_hash,       // No transaction or block has the hash for which a proof was requested.
  chain_at_genesis,   // There is no proof yet, because nobody signs block 0.
  too_many_epochs,    // The proof would be too large. Request the proof of Error::block_number first.
  // Fabric chaincode
  init_required,  // The chaincode must be initialised before it is invoked.
  init_rejected,  // The chaincode is already initialised, or needs no initialisation.
};

struct Error {
  Code code = Code::internal;
  std::string text;  // For a person: names the cause and, where there is one, the fix.
  Cause cause = Cause::unspecified;
  Risks risks = {};               // The same request succeeds if the operator accepts these.
  std::int32_t rpc_code = 0;      // The code of the JSON-RPC error that a server returned, or 0.
  std::int64_t block_number = 0;  // Set only for the causes that mention it.
  // The wording that groups without Feature::messages_v2 hash. Empty if it equals `text`. See released_wording.hpp.
  std::string released_text = {};

  // Returns this error with another text. Use it to add context without losing the cause and the fields.
  Error with_text(std::string new_text) const {
    return {code, std::move(new_text), cause, risks, rpc_code, block_number};
  }
};

}  // namespace hanse
