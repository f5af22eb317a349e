// SPDX-License-Identifier: Apache-2.0
// Copyright the Hanse authors
// The built-in contracts and the rules for frames of a group with Feature::fisco2_rules.
#pragma once

#include "computing/vm/evm.hpp"
#include "protocol/group_config.hpp"

namespace hanse::precompiled::fisco2 {

// Puts the 2.x address map in front of `contracts`, which are those of precompiled::contracts(config). It also makes
// calls to addresses without code fail, and enforces the list of deployers. `config` must outlive `contracts`.
void install(const GroupConfig& config, vm::Contracts& contracts);

}  // namespace hanse::precompiled::fisco2
