// SPDX-License-Identifier: Apache-2.0
// Copyright the Hanse authors
// Queries the leader of PD, the cluster's placement driver. All functions are thread-safe and make one attempt.
//
// The leader is found by asking all known members concurrently, so an unresponsive member costs nothing. The errors are
// those of retry.hpp.
#pragma once

#include "storage/kv/tikv/client/connections.hpp"
#include "storage/kv/tikv/client/messages.hpp"

namespace hanse::kv::tikv {

class PlacementDriver {
 public:
  PlacementDriver(Connections& connections, const TikvCluster& cluster);

  Result<wire::LedRegion> region(std::string key, Clock::time_point deadline);
  // Returns the first regions that overlap the range. There may be gaps between them.
  Result<std::vector<wire::LedRegion>> regions(std::string first, std::string last, Clock::time_point deadline);
  Result<TikvStoreInfo> store(std::uint64_t id, Clock::time_point deadline);
  Result<std::vector<wire::Store>> stores(Clock::time_point deadline);
  Result<std::uint32_t> keyspace_id(const std::string& name, Clock::time_point deadline);

 private:
  struct Leader {
    std::string address;
    std::uint64_t cluster_id = 0;
  };

  template <class Response, class Request>
  Result<Response> ask(const char* method, Request request, Clock::time_point deadline);
  Result<Leader> leader(Clock::time_point deadline);
  Error explain(const std::vector<Call>& calls, const std::vector<Reply>& replies, bool is_first) const;

  Connections& connections_;
  const std::vector<std::string> endpoints_;
  const bool uses_tls_;

  std::mutex mutex_;
  std::set<std::string> members_;  // The endpoints, and the members that PD listed last.
  Leader leader_;  // The address is empty while unknown. The first cluster ID is kept, and other clusters are ignored.
};

}  // namespace hanse::kv::tikv
