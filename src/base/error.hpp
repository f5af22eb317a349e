// SPDX-License-Identifier: Apache-2.0
// Copyright the Hanse authors
// The value that every fallible function returns on failure. Callers branch on its code, cause and fields, never on
// its text. README.md lists the few functions that must derive a cause from the text of another program.
#pragma once

#include <cstdint>
#include <string>
#include <utility>

#include "base/errors.hpp"

namespace hanse {

// Tells apart errors that share a Code. Codes reach clients and other processes and therefore never change. A cause is
// neither sent nor stored, so one can be added wherever a caller needs the distinction.
enum class Cause : std::uint8_t {
  unspecified,
  // Storage
  tikv_failure,  // TiKV failed or lost data, as opposed to the local disk.
  // Gateway sessions
  redundant_session,   // The two processes already have a session, or are one process. Nothing is wrong.
  duplicate_node_key,  // Two processes run with the same node key.
  // JSON-RPC responses
  unknown_method,    // The port does not serve the method.
  unknown_group,     // The group is not among those that the port serves.
  web3_pool_full,    // A Web3 port rejected a transaction because the pool is full.
  chain_at_genesis,  // There is no proof yet, because nobody signs block 0.
  too_many_epochs,   // The proof would be too large. Request the proof of Error::block_number first.
  // Fabric chaincode
  init_required,  // The chaincode must be initialised before it is invoked.
  init_rejected,  // The chaincode is already initialised, or needs no initialisation.
};

struct Error {
  Code code = Code::internal;
  std::string text;  // For a person: names the cause and, where there is one, the fix.
  Cause cause = Cause::unspecified;
  std::int32_t rpc_code = 0;      // The code of the JSON-RPC error that a server returned, or 0.
  std::int64_t block_number = 0;  // Set only for the causes that mention it.
  // The wording that groups without Feature::messages_v2 hash. Empty if it equals `text`. See released_wording.hpp.
  std::string released_text = {};

  // Returns this error with another text. Use it to add context without losing the cause and the fields.
  Error with_text(std::string new_text) const { return {code, std::move(new_text), cause, rpc_code, block_number}; }
};

}  // namespace hanse
