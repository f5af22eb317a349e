// SPDX-License-Identifier: Apache-2.0
// Copyright the Hanse authors
// Operations on a TiKV cluster that need no open database. See open_tikv.hpp for owners and errors.
#pragma once

#include <memory>

#include "base/result.hpp"
#include "storage/kv/tikv/tikv_cluster.hpp"

namespace hanse::kv {

namespace tikv {
class SweepHold;
}

// Checks that a store responds to a read.
Result<void> check_tikv(const TikvCluster& cluster);
Result<std::vector<TikvStoreInfo>> tikv_stores(const TikvCluster& cluster);

struct TikvDatabase {
  std::string prefix;
  bool is_current = false;  // It is the one that a directory of the owner has opened most recently.
  bool is_partial = false;  // An interrupted command left it partly written or partly deleted.
};
Result<std::vector<TikvDatabase>> tikv_databases(const TikvCluster& cluster, const std::string& owner);
// Returns the sequence number of the last batch that any process has started to flush to the database.
Result<std::uint64_t> tikv_announced_batch(const TikvCluster& cluster, const std::string& prefix);
// Watches the databases for `period`, and returns the prefix of one that a process has open as soon as it is seen. An
// idle process is seen every 10 s.
Result<std::optional<std::string>> find_open_tikv_database(const TikvCluster& cluster,
                                                           const std::vector<TikvDatabase>& databases,
                                                           std::chrono::milliseconds period = std::chrono::seconds(20));
// Deletes all keys of one of the owner's databases. Fails with not_found if the owner has none with that prefix.
Result<void> delete_tikv_database(const TikvCluster& cluster, const std::string& owner, const std::string& prefix);

// While this exists, a database keeps every version that a later copy of its journal can refer to.
class TikvHold {
 public:
  static Result<TikvHold> place(const TikvCluster& cluster, const std::string& prefix);
  // Returns the last batch whose flush had started when the hold was placed. A current journal has that batch.
  std::uint64_t announced() const { return announced_; }
  // Call this after reading. Fails if the hold may have expired.
  Result<void> check() const;

 private:
  TikvHold(std::shared_ptr<tikv::SweepHold> hold, std::uint64_t announced)
      : hold_(std::move(hold)), announced_(announced) {}

  std::shared_ptr<tikv::SweepHold> hold_;  // Shared only with copies of this object.
  std::uint64_t announced_;
};

}  // namespace hanse::kv
