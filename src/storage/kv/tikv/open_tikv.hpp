// SPDX-License-Identifier: Apache-2.0
// Copyright the Hanse authors
// A database whose entries are in a TiKV cluster, behind a small local journal (docs/internals/storage/tikv.md).
//
// The journal receives every write before TiKV does, and identifies the database's keys in the cluster. An `owner`
// names one node's copy of one ledger; the cluster records it, so that the database can be found without the journal.
//
// Errors: bad_config, io (naming the endpoints), corrupt (the journal and the cluster do not match) and newer_data.
// They have Cause::tikv_failure if the cluster is at fault rather than the journal.
#pragma once

#include "base/log.hpp"
#include "storage/kv/erase_ranges.hpp"
#include "storage/kv/tikv/tikv_cluster.hpp"

namespace hanse::kv {

struct TikvOptions {
  StoreMemory memory = {};
  std::string owner = {};  // If set, this becomes the owner's current database.
  Log log = {};
  bool filters_keys = false;  // Scans the keys in the background, so that reads of absent keys need no request.
  bool is_reader = false;     // Never writes to the cluster.
  // Lets a reader use a copy of a running node's journal, which the cluster has since overtaken. It must be
  // TikvHold::announced() of a hold that was placed before the copy was made.
  std::optional<std::uint64_t> held_at = {};
};

// Opens the database. An empty journal starts a new one, but fails with corrupt if the owner already has a database.
// The journal gets one non-empty batch at a time, from either of two threads, and syncs and when_replicated() may be
// concurrent. copy_to() of the result copies only the journal.
Result<std::unique_ptr<KvStore>> open_tikv(const TikvCluster& cluster, std::unique_ptr<KvStore> journal,
                                           const TikvOptions& options = {});

enum class TikvStart : std::uint8_t { new_database, rebuild };

// Tells the next open_tikv() how to start from an empty journal, without contacting the cluster now: a standby must not
// disturb its primary. A rebuild starts a new database if the owner has none.
Result<void> plan_tikv_start(KvStore& journal, TikvStart start);

// Prepares an empty journal for a new database. It replaces the owner's current one once it is opened with that owner.
Result<void> begin_tikv_database(const TikvCluster& cluster, KvStore& journal, const std::string& owner);

// Prepares an empty journal for the owner's database, as of its last complete flush. Later writes and the consensus log
// are lost. A process that still has the old journal stops. Fails with not_found if there is no such database, and with
// refused if there are several and `prefix` does not choose one.
Result<void> rebuild_tikv_journal(const TikvCluster& cluster, KvStore& journal, const std::string& owner,
                                  const std::string& prefix = {});

// Flushes the journal, and deletes the ranges with all their versions. This is not atomic, but can be repeated.
Result<void> erase_tikv_ranges(const TikvCluster& cluster, std::unique_ptr<KvStore> journal,
                               std::span<const KeyRange> ranges);

// Calls `read` with the database under `prefix` as of its last complete flush. It needs no journal and writes nothing.
// A process that has the database open may delete versions that `read` needs.
Result<void> read_tikv(const TikvCluster& cluster, const std::string& prefix,
                       const std::function<Result<void>(const Snapshot&)>& read);

// Returns the prefix of the database's keys in the cluster. Fails with not_found if the journal is empty.
Result<std::string> tikv_prefix(const KvStore& journal);
// Returns the sequence number of the journal's last batch, whether or not that has been flushed.
Result<std::uint64_t> tikv_last_batch(const KvStore& journal);

}  // namespace hanse::kv
