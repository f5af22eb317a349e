// SPDX-License-Identifier: Apache-2.0
// Copyright the Hanse authors
#include "admin/governance/group_lifecycle.hpp"

#include <gtest/gtest.h>

namespace hanse::admin {
namespace {

TEST(GroupLifecycle, ANodeKeepsItsBlocksAndItsLastGroup) {
  using enum node::GroupStatus;
  const struct {
    const char* name;
    GroupVerb verb;
    node::GroupStatus before, other_group;
    bool is_in_memory;
    std::optional<node::GroupStatus> after;  // empty: rejected
  } cases[] = {
      {"stop one of two groups", GroupVerb::stop, running, running, false, stopped},
      {"stop the last group", GroupVerb::stop, running, stopped, false, {}},
      {"remove the last group", GroupVerb::remove, running, removed, false, {}},
      {"stop a removed group", GroupVerb::stop, removed, running, false, removed},
      {"start a removed group", GroupVerb::start, removed, running, false, {}},
      {"recover a removed group", GroupVerb::recover, removed, running, false, stopped},
      {"recover a running group", GroupVerb::recover, running, running, false, running},
      {"stop in memory", GroupVerb::stop, running, running, true, {}},
      {"leave in memory", GroupVerb::leave, running, running, true, {}},
      {"remove in memory", GroupVerb::remove, running, running, true, removed},
      {"recover in memory", GroupVerb::recover, removed, running, true, {}},
  };
  for (const auto& one : cases) {
    LocalNode local{{.name = "node0", .pid = 1}};
    local.config.storage = one.is_in_memory ? node::StorageEngine::memory : node::StorageEngine::rocksdb;
    local.config.groups = {{.id = "trade", .status = one.before}, {.id = "other", .status = one.other_group}};
    const auto after = next_group_status(one.verb, local, local.config.groups.front());
    EXPECT_EQ(after ? std::optional(*after) : std::nullopt, one.after) << one.name;
  }
}

TEST(GroupLifecycle, DeparturesLeaveAQuorum) {
  const NodeId a{{1}}, b{{2}}, c{{3}}, d{{4}}, observer{{5}}, outsider{{6}};
  const struct {
    const char* name;
    std::set<NodeId> responding, leaving;
    bool accepts_outage;
    std::optional<std::size_t> departures;  // empty: rejected
  } cases[] = {
      {"all sealers respond", {a, b, c, d}, {a}, false, 1},
      {"the unresponsive sealer leaves", {a, b, c}, {d}, false, 1},
      {"too few would respond", {a, b, c}, {a, b}, false, {}},
      {"too few would respond, accepting an outage", {a, b, c}, {a, b}, true, 2},
      {"no sealer would remain, accepting an outage", {a, b, c, d}, {a, b, c, d}, true, {}},
      {"an observer leaves", {a}, {observer}, false, 1},
      {"a node that is no member", {a, b, c, d}, {outsider}, false, 0},
  };
  for (const auto& one : cases) {
    const GroupMembers members{{{a, 1}, {b, 1}, {c, 1}, {d, 1}}, {observer}, one.responding};
    const auto order = plan_departures({.id = "trade", .accepted = one.accepts_outage ? Risks{Risk::outage} : Risks()},
                                       members, one.leaving);
    EXPECT_EQ(order ? std::optional(order->size()) : std::nullopt, one.departures) << one.name;
  }
}

}  // namespace

}  // namespace hanse::admin
