// SPDX-License-Identifier: Apache-2.0
// Copyright the Hanse authors
// Replicates a node's Fabric data to its standby. Each channel database is attached to the failover pair under its
// name, such as "peer/mychannel". Chaincode packages are files, so they are copied into one more attached database.
#pragma once

#include <set>

#include "fabric/transport/stores.hpp"
#include "node/failover/pair.hpp"
#include "node/stores/channel_stores.hpp"

namespace hanse::node {

// A standby does not delete a database that its primary lacks, because the primary may have lost it by accident. It
// moves the database to fabric.replaced/ instead.
failover::Attachments channel_attachments(const ChannelFiles& files, bool is_peer, const kv::StoreMemory& memory,
                                          const Log& log);
// Implements OpenStore (incoming_stores.hpp) for the attached databases.
Result<failover::SharedStore> open_replica(const ChannelFiles& files, const kv::StoreMemory& memory,
                                           const std::string& name, const std::string& suffix);
fabric::Replication channel_replication(failover::Pair& pair);  // The pair must be the primary, and outlive the result.

// The primary's copy of its peer's packages. Use it from one thread.
class PackageReplica {
 public:
  // Queues the replicated packages that this process lacks for installation. Call it before the peer starts.
  // Errors: io, corrupt.
  static Result<PackageReplica> open(const ChannelFiles& files, failover::Pair& pair);

  Result<void> update();  // Replicates newly installed packages. Errors: io.

 private:
  Result<void> restore(const std::string& name) const;
  Result<void> add(const std::string& name);

  ChannelFiles files_;
  std::unique_ptr<kv::KvStore> store_;
  std::set<std::string> names_;  // The file names of the packages that are complete in the database.
};

}  // namespace hanse::node
