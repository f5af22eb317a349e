// SPDX-License-Identifier: Apache-2.0
// Copyright the Hanse authors
#include "apps/deploy/page/topology.hpp"

#include <gtest/gtest.h>

namespace hanse::deploy::page {
namespace {

using enum Link::State;
using Links = std::vector<Link>;

// Node N has the ID "idN", and the members are a, b and another organisation's x.
ProcessStatus node_status(const std::string& name, const char* state, std::set<std::string> peers = {}) {
  const GroupState group{.node_id = "id" + name, .sealers = {{"ida", 1}, {"idb", 1}}, .observers = {"idx"}};
  return {.name = name,
          .kind = "node",
          .node = name,
          .state = state,
          .groups = {{"group0", group}},
          .connected_peers = std::move(peers)};
}

Topology topology_of(std::vector<ProcessStatus> processes) {
  return make_topology({}, {.processes = std::move(processes), .node_names = {{"idx", "bank-x/node0"}}});
}

TEST(Topology, ShowsSessionsWithOtherOrganisations) {
  const Topology topology =
      topology_of({node_status("a", "ready", {"idb", "idx"}), node_status("b", "ready", {"ida"})});
  EXPECT_EQ(topology.links,
            (Links{{"a", "b", true, up}, {"a", "bank-x/node0", true, up}, {"b", "bank-x/node0", true, down}}));
  ASSERT_EQ(topology.foreign_nodes.size(), 1U);
  EXPECT_EQ(topology.foreign_nodes[0].organisation, "bank-x");
}

TEST(Topology, JudgesALinkByTheEndsThatCanBeObserved) {
  const auto state = [](const ProcessStatus& a, const char* b) {
    return topology_of({a, node_status("b", b)}).links[0].state;
  };
  EXPECT_EQ(state(node_status("a", "ready", {"idb"}), "unknown"), up);
  EXPECT_EQ(state(node_status("a", "ready"), "unknown"), down);
  EXPECT_EQ(state(node_status("a", "ready", {"idb"}), "stopped"), down);
  EXPECT_EQ(state(node_status("a", "unknown"), "unknown"), unknown);
  EXPECT_EQ(state(node_status("a", "ready"), "absent"), planned);
}

TEST(Topology, RoutesThroughTheGatewayThatHasTheSession) {
  const ProcessStatus idle{.name = "g0", .kind = "gateway", .node = "a", .state = "ready", .site_links = {{"a", 0}}};
  ProcessStatus busy = idle;
  busy.name = "g1";
  busy.connected_peers = {"idb", "idx"};
  busy.site_links = {{"a", 1}};
  const Links expected{{"g1", "b", true, up},
                       {"g1", "bank-x/node0", true, up},
                       {"b", "bank-x/node0", true, down},
                       {"g0", "a", false, down},
                       {"g1", "a", false, up}};
  EXPECT_EQ(topology_of({node_status("a", "ready"), node_status("b", "ready", {"ida"}), idle, busy}).links, expected);
}

}  // namespace
}  // namespace hanse::deploy::page
