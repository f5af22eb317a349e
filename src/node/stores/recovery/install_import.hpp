// SPDX-License-Identifier: Apache-2.0
// Copyright the Hanse authors
// Gives a group that has never had a block the genesis and the ledger of an imported chain.
#pragma once

#include "base/progress.hpp"
#include "node/config/node_config.hpp"
#include "protocol/genesis.hpp"

namespace hanse::node {

// The caller of both functions must hold the node's lock, and that of its standby if it is local (admin::lock_pair).

// Changes nothing. Fails with refused if the group has a block, may have had one, or has another import, and with
// not_supported if the node keeps its blocks in memory. Call it for all nodes before installing in any.
Result<void> check_can_install_import(const NodeConfig& config, const GroupFolder& group, const Genesis& genesis);

// Installs `genesis` and a copy of the closed database in `ledger_folder`, which HistoryWriter::finish() has completed.
// The copy uses hard links where possible; for an encrypted node or TiKV, it copies each entry. The previous genesis
// and database are set aside. If it is interrupted, the group does not start until it is called again. Returns false,
// and changes nothing, if the group already has this genesis and its ledger.
//
// For a pair, call it for both members. A standby gets only the genesis, and copies the ledger from its primary.
Result<bool> install_import(const NodeConfig& config, const GroupFolder& group, const Genesis& genesis,
                            const std::string& ledger_folder, const OnProgress& on_progress = {});

}  // namespace hanse::node
