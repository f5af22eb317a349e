// SPDX-License-Identifier: Apache-2.0
// Copyright the Hanse authors
// A group of a node that does not run, as commands open it.
#pragma once

#include <memory>
#include <string>

#include "node/folder/node_config.hpp"
#include "protocol/genesis.hpp"
#include "storage/ledger/ledger.hpp"

namespace hanse::node {

struct GroupIdentity {
  Genesis genesis;
  KeyPair key;
};

Result<GroupIdentity> identity_of(const GroupFolder& group, const std::string& genesis_file);

// Shows that the store is whole and of this genesis.
Result<std::unique_ptr<ledger::Ledger>> open_ledger(const std::string& data, const Genesis& genesis,
                                                    BlockNumber history_blocks);

// For work on the files of a store. Errors: not_supported, where the ledger is in TiKV.
Result<void> check_ledger_is_local(const NodeConfig& config);

}  // namespace hanse::node
