// SPDX-License-Identifier: Apache-2.0
// Copyright the Hanse authors
// An operator's decision that a process leads its pair although etcd does not say so, or that it runs alone from now
// on. It is a file in the process's folder with the life of the primary that etcd named then, so it lapses when another
// process leads first.
#pragma once

#include <optional>
#include <string>
#include <vector>

#include "access/net/address.hpp"
#include "base/log.hpp"
#include "node/folder/node_config.hpp"

namespace hanse::node {

std::vector<net::HostPort> etcd_endpoints(const FailoverSettings& failover);
Result<std::uint64_t> life_in_etcd(const FailoverSettings& failover);  // 0: there is no row. Errors: unreachable

Result<void> check_tikv_answers(const NodeConfig& config);  // where the ledger is there. Errors: unreachable

// Of two processes that do not run: by the marks of their stores the first has led after the second, in some group. A
// store that is gone or cannot be read has not.
bool has_led_later(const NodeConfig& one, const NodeConfig& other);

// Whether one member of a pair has the node's newest blocks and votes.
enum class Freshness : std::uint8_t { current, stale, unknown };
// Compares the databases of the groups that `config` runs, which must be closed, with the pair's key in etcd. Returns
// `unknown` if the member led when it stopped and etcd cannot say whether the other member has taken over since.
Freshness check_freshness(const NodeConfig& config);
// Returns true if the closed database of a group that `config` runs is marked as belonging to a pair.
bool has_pair_marks(const NodeConfig& config);

// Of a process that does not run. Without `has_votes` it is silent at first, as after a lost disk.
// Errors: refused (its stores cannot lead), unreachable, those of open_store().
Result<void> promote(const NodeConfig& config, bool has_votes);

std::string promotion_file(const std::string& folder);
Result<std::optional<std::uint64_t>> read_promotion(const std::string& folder);  // errors: io, bad_config
Result<void> remove_promotion(const std::string& folder);                        // durably

// For a process without [failover], before it opens its stores.
Result<void> leave_pair_if_promoted(const NodeConfig& config, const Log& log);

}  // namespace hanse::node
