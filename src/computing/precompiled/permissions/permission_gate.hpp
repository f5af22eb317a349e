// SPDX-License-Identifier: Apache-2.0
// Copyright the Hanse authors
// The one place where permissions are enforced: before a frame runs, be it a transaction's first, a call or creation by
// a contract, or a question of a client (docs/GOVERNANCE.md, "Permissions"). What cannot be read is refused. An account
// of which nothing is restricted costs one look at what the frame needs anyway; nothing is remembered between frames.
#pragma once

#include "computing/vm/evm.hpp"

namespace hanse::precompiled {

vm::Permission permission_of(const vm::Callee& frame, bool creates, vm::Evm& evm);

// Whoever signed the transaction administers the contracts that it makes.
void record_contract(state::Journal& journal, const Address& contract, const Address& admin);

// Error(string), as contracts of the suite revert.
Bytes error_output(Suite suite, std::string_view why);

}  // namespace hanse::precompiled
