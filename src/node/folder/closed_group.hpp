// SPDX-License-Identifier: Apache-2.0
// Copyright the Hanse authors
// Lets commands open a group of a stopped node.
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

// Opens the ledger, which verifies that the database is complete and belongs to this genesis.
Result<std::unique_ptr<ledger::Ledger>> open_ledger(const std::string& data, const Genesis& genesis,
                                                    BlockNumber history_blocks);

// Fails with not_supported if the ledger is in TiKV. Call it before working on a database's files.
Result<void> check_ledger_is_local(const NodeConfig& config);

}  // namespace hanse::node
