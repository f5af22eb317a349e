// SPDX-License-Identifier: Apache-2.0
// Copyright the Hanse authors
// Each query of a request gets a result or an error, and the peers of an endorsement plan can fill all of its layouts.
#include "base/fuzz_target.hpp"
#include "fabric/discovery/test_scope.hpp"

FUZZ_TARGET(fabric_discovery, .per_byte = 512, .fixed = 16U << 20) {
  using namespace hanse::fabric;
  static const DiscoveryScope kScope = test_scope();
  // Appending a message merges its fields, so the input needs only queries.
  const std::string authentication = encode(DiscoveryRequest{AuthInfo{"client"}});
  const auto request = open_discovery_request(authentication + std::string(hanse::as_text(input)));
  if (!request) return;
  const DiscoveryResponse response = answer_queries(request->queries, kScope);
  CHECK(response.results.size() == request->queries.size());
  for (const DiscoveryResult& result : response.results) {
    CHECK(result.error || result.config_result || result.members || result.cc_query_res);
    if (!result.cc_query_res) continue;
    for (const EndorsementDescriptor& descriptor : result.cc_query_res->content)
      for (const EndorsementLayout& layout : descriptor.layouts)
        for (const auto& [group, quantity] : layout.quantities_by_group)
          CHECK(quantity > 0 && quantity <= descriptor.endorsers_by_groups.at(group).peers.size());
  }
}
