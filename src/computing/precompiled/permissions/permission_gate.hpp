// SPDX-License-Identifier: Apache-2.0
// Copyright the Hanse authors
// The only place that enforces permissions. It runs before every frame: a transaction's first, a contract's call or
// creation, and a client's read-only call (docs/reference/permissions.md). A read error denies access. For an
// unrestricted account it reads only what the frame needs anyway, and it caches nothing between frames.
#pragma once

#include "computing/vm/evm.hpp"
#include "protocol/features.hpp"

namespace hanse::precompiled {

vm::Permission permission_of(const vm::Callee& frame, bool creates, vm::Evm& evm);

// Records a new contract. With Feature::explicit_grants, its administrator is the zero address, which nobody controls.
// Otherwise it is `deployer`, the signer of the creating transaction.
void record_contract(Features features, state::Journal& journal, const Address& contract, const Address& deployer);

// Encodes revert data as Error(string), with the suite's selector.
Bytes error_output(Suite suite, std::string_view why);

}  // namespace hanse::precompiled
