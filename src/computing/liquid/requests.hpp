// SPDX-License-Identifier: Apache-2.0
// Copyright the Hanse authors
#pragma once

#include "computing/vm/evm.hpp"
#include "computing/vm/wasm.hpp"
#include "protocol/group_config.hpp"

namespace hanse::liquid {

// Implements vm::Contracts::wasm.
vm::Answer handle_request(const GroupConfig& config, const vm::WasmRequest& request, vm::Evm& evm);

}  // namespace hanse::liquid
