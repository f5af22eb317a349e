// SPDX-License-Identifier: Apache-2.0
// Copyright the Hanse authors
// Opens and checks a group that is not running.
#pragma once

#include <memory>
#include <string>

#include "node/config/node_config.hpp"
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
                                                    ledger::HistoryLimit history);

// Checks that keep a node from starting a second history beside a ledger that it already has. They change nothing.
//
// Errors: bad_config, if [storage] engine or the group's line in [groups] leads away from the group's ledger.
Result<void> check_ledger_location(const NodeConfig& config, const GroupFolder& group);

// Errors: bad_config, if `hanse restore` was interrupted in this node's directory.
Result<void> check_no_partial_restore(const NodeConfig& config);

}  // namespace hanse::node
