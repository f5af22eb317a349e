// SPDX-License-Identifier: Apache-2.0
// Copyright the Hanse authors
// Moves the ledgers of a stopped node between RocksDB and TiKV. The caller must hold the node's lock.
//
// All groups are copied and verified first. Rewriting config.ini then decides the move, and the old databases are
// renamed. After an interruption at any point, repeating the call completes the move.
#pragma once

#include "node/config/node_config.hpp"
#include "storage/kv/copy_store.hpp"
#include "storage/ledger/verify_ledger.hpp"

namespace hanse::node {

struct MovedLedger {
  std::string group;
  ledger::VerifiedLedger verified;
  kv::StoreDigest digest;
};

struct MoveReport {
  std::vector<MovedLedger> ledgers;    // Empty if there was nothing left to copy.
  std::vector<std::string> leftovers;  // The old local databases, which can be deleted.
  bool is_unencrypted = false;         // The node encrypts its disk, but that does not cover TiKV.
};

// `to` is the target cluster, or nothing for RocksDB. Fails with bad_config if the node has a standby or uses another
// cluster, with corrupt if a ledger fails verification, and with the errors of opening a database.
Result<MoveReport> move_ledgers(const NodeConfig& config, const std::optional<TikvSettings>& to,
                                const OnProgress& on_progress = {});

}  // namespace hanse::node
