// SPDX-License-Identifier: Apache-2.0
// Copyright the Hanse authors
// The copies that a standby keeps of its databases before its primary overwrites them. They share the databases' table
// files through hard links, so they use more disk space only as compaction replaces those files.
//
//                       with confirmed writes; kept        otherwise; the latest only, and it expires
//   a group's database  groups/ID/data.replaced-TIME       groups/ID/data.previous
//   a channel's         fabric.replaced/TIME-ROLE/CHANNEL  fabric.replaced/previous-ROLE/CHANNEL
#pragma once

#include "base/log.hpp"
#include "node/config/node_config.hpp"
#include "node/failover/history.hpp"
#include "storage/kv/kv_store.hpp"

namespace hanse::node {

// Implements failover::PairConfig::set_aside. Fails with io only if the database would lose confirmed writes.
Result<void> keep_replaced_store(const NodeConfig& config, const Log& log, const std::string& name,
                                 const kv::KvStore& store, failover::Loss loss);

// Deletes the `previous` copies that are a week old, or all of them if the disk is low on space.
void expire_previous_stores(const NodeConfig& config, bool is_disk_low, const Log& log);

}  // namespace hanse::node
