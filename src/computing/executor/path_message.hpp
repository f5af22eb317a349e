// SPDX-License-Identifier: Apache-2.0
// Copyright the Hanse authors
// Turns a transaction or call that names a BFS path into a message for the EVM (docs/develop/liquid.md).
#pragma once

#include "computing/vm/evm.hpp"

namespace hanse::executor {

// Owns the bytes that the message refers to, so it must outlive the message's use.
class PathMessage {
 public:
  PathMessage() = default;
  PathMessage(const PathMessage&) = delete;
  PathMessage& operator=(const PathMessage&) = delete;

  // Directs the message to the contract at `path`, or to the path's own address if there is none. An error in reading
  // the state stays in the journal.
  void prepare_call(const GroupConfig& config, std::string_view path, state::Journal& journal, vm::Message& message);
  // Converts a deployment at a path to WebAssembly init code, which runs at the path's address. Without a path, adds
  // `tx.abi` to WebAssembly init code that has no ABI, and leaves any other input unchanged.
  void prepare_deployment(Suite suite, const Transaction& tx, vm::Message& message);

 private:
  std::string path_;
  Bytes init_code_;
};

// Returns the address that a call to `path` reaches in this state.
Result<Address> address_at_path(const GroupConfig& config, std::string_view path, const state::StateReader& state);

}  // namespace hanse::executor
