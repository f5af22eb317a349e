// SPDX-License-Identifier: Apache-2.0
// Copyright the Hanse authors
// A promotion is an operator's decision that a process becomes primary against etcd's record, or leaves its pair. It is
// stored as a file in the process's directory, with the PairRow::life of the primary at that time, so it expires if
// another process becomes primary first.
#pragma once

#include <optional>
#include <string>
#include <vector>

#include "base/log.hpp"
#include "node/config/node_config.hpp"
#include "node/failover/etcd.hpp"

namespace hanse::node {

// Creates a client without connecting. Errors: bad_config, and those of EtcdClient::open().
Result<std::unique_ptr<failover::EtcdClient>> open_etcd(const FailoverSettings& failover, std::uint32_t timeout_ms);
// Returns the primary's PairRow::life, or 0 if the key does not exist. It also checks that etcd accepts writes, without
// which no process can become primary. Errors: those of open_etcd() and EtcdClient::exchange().
Result<std::uint64_t> life_in_etcd(const FailoverSettings& failover);

// Fails with unreachable if the ledger is in TiKV and TiKV does not respond.
Result<void> check_tikv_answers(const NodeConfig& config);

// Returns true if the database marks show that `one` was primary more recently than `other` in some group. Both must be
// stopped. A missing or unreadable database counts as never having been primary. If only one of the two has confirmed
// writes that the other lacks, the other was rolled back, and its terms do not count.
bool has_led_later(const NodeConfig& one, const NodeConfig& other);
// Returns a database of a group or channel in which `one` has confirmed writes that `other` lacks. Both must be
// stopped.
std::optional<std::string> find_newer_database(const NodeConfig& one, const NodeConfig& other);
// Erases the history of a closed database that an operator has restored, so that its age does not stop the process.
Result<void> forget_pair_history(const std::string& folder);

// Whether one member of a pair has the node's newest blocks and votes.
enum class Freshness : std::uint8_t { current, stale, unknown };
// Compares the databases of the groups that `config` runs, which must be closed, with the pair's key in etcd. Returns
// `unknown` if the member led when it stopped and etcd cannot say whether the other member has taken over since.
Freshness check_freshness(const NodeConfig& config);
// Fails with refused if the database in `folder` is empty, or is a standby's unfinished first copy.
Result<void> check_has_ledger(const std::string& folder, const kv::KvStore& store);
// Returns true if the closed database of a group that `config` runs is marked as belonging to a pair.
bool has_pair_marks(const NodeConfig& config);

// Promotes a stopped process. Without `has_votes` it starts as non-voting, as after a disk loss. Errors: refused (its
// databases are unfit for a primary), unreachable, and those of open_store() and of `prepare_channels`, which runs
// after the groups have been checked and before any is changed.
Result<void> promote(const NodeConfig& config, bool has_votes, const std::function<Result<void>()>& prepare_channels);

std::string promotion_file(const std::string& folder);
Result<std::optional<std::uint64_t>> read_promotion(const std::string& folder);  // errors: io, bad_config
Result<void> remove_promotion(const std::string& folder);                        // durably

// Erases the pair marks if the process was promoted. A process without [failover] calls it before opening databases.
Result<void> leave_pair_if_promoted(const NodeConfig& config, const Log& log);

}  // namespace hanse::node
