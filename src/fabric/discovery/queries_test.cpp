// SPDX-License-Identifier: Apache-2.0
// Copyright the Hanse authors
#include "fabric/discovery/queries.hpp"

#include <fmt/ranges.h>
#include <gtest/gtest.h>

#include <algorithm>

#include "fabric/discovery/test_scope.hpp"

namespace hanse::fabric {
namespace {

DiscoveryResult result_of(const DiscoveryQuery& query, const DiscoveryScope& scope = test_scope()) {
  return answer_queries({&query, 1}, scope).results.at(0);
}

std::string error_in(const DiscoveryResult& result) { return result.error.value_or(DiscoveryError()).content; }

std::string names_of(const DiscoveredPeers& group) {
  std::string names;
  for (const DiscoveredPeer& peer : group.peers) {
    const GossipMessage message = decode<GossipMessage>(peer.membership_info.payload).value();
    names += message.alive_msg.value_or(AliveMessage()).membership.endpoint.at(0);
  }
  return names;
}

// Returns the layouts in a form such as "Aa+B | Aa+C", or the error.
std::string plan_for(std::vector<ChaincodeCall> calls, std::string_view peers) {
  const DiscoveryResult result =
      result_of({.channel = "channel", .cc_query = ChaincodeQuery{{{std::move(calls)}}}}, test_scope(peers));
  if (!result.cc_query_res) return error_in(result);
  const EndorsementDescriptor& descriptor = result.cc_query_res->content.at(0);
  std::set<std::string> layouts;
  for (const EndorsementLayout& layout : descriptor.layouts) {
    std::multiset<std::string> groups;
    for (const auto& [group, quantity] : layout.quantities_by_group)
      for (std::uint32_t i = 0; i < quantity; ++i) groups.insert(names_of(descriptor.endorsers_by_groups.at(group)));
    layouts.insert(fmt::format("{}", fmt::join(groups, "+")));
  }
  return fmt::format("{}", fmt::join(layouts, " | "));
}

TEST(DiscoveryQueries, PlansCoverChaincodesCollectionsAndKeys) {
  struct Case {
    std::vector<ChaincodeCall> calls;
    std::string plan;
    std::string_view peers = "AaBC";
  };
  const auto both_of_a = parse_policy("AND('A.member', 'A.member')").value();
  const std::string failed = R"(failed constructing descriptor for chaincodes:{name:"assets"}: )";
  const std::vector<Case> cases = {
      {{{"assets"}}, "Aa+B | Aa+C | B+C"},
      {{{"assets"}}, "B+C", "BC"},
      {{{"_lifecycle"}}, "Aa+B"},
      {{{"assets", {"ab"}}}, "Aa+B"},
      {{{.name = "assets", .collections = {"ab"}, .no_private_reads = true}}, "Aa+B | Aa+C | B+C"},
      {{{"assets", {"by-b"}}}, "B"},
      {{{"assets", {"by-b"}}, {"assets"}}, "Aa+B"},
      {{{.name = "assets", .key_policies = {both_of_a}}}, "Aa+Aa+B | Aa+Aa+C"},
      {{{.name = "assets", .key_policies = {both_of_a}, .disregard_namespace_policy = true}}, "Aa+Aa"},
      {{{"audit"}}, "C"},
      {{{"assets"}, {"audit"}},
       failed + "no peer combination can satisfy the endorsement policy 'C.member' and OutOf(2, 'A.member', "
                "'B.member', 'C.member'); organisations with a running peer that has the chaincodes and "
                "collections: [C]"},
      {{{"assets"}, {"other"}}, failed + "No metadata was found for chaincode other in channel channel"},
      {{{"assets", {"other"}}},
       failed + "collection other doesn't exist in collection config for chaincode assets in channel channel"},
      {{{.name = "assets", .disregard_namespace_policy = true}},
       failed + "disregard_namespace_policy requires a key policy or a collection"},
      {{}, "chaincode interest must contain at least one chaincode"},
      {{ChaincodeCall()}, "chaincode name in interest cannot be empty"},
  };
  for (const Case& test : cases) EXPECT_EQ(plan_for(test.calls, test.peers), test.plan);
}

TEST(DiscoveryQueries, FiltersPeersByChaincodeAndCollection) {
  const std::vector<std::pair<std::vector<ChaincodeCall>, std::string>> cases = {
      {{}, "AaBC"}, {{{"audit"}}, "C"}, {{{"assets", {"ab"}}}, "AaB"}};
  for (const auto& [calls, expected] : cases) {
    const PeerMembershipResult members = result_of({.channel = "channel", .peer_query = PeerMembershipQuery{{calls}}})
                                             .members.value_or(PeerMembershipResult());
    std::string names;
    for (const auto& [msp_id, peers] : members.peers_by_org) names += names_of(peers);
    EXPECT_EQ(names, expected);
  }
}

TEST(DiscoveryQueries, ReportsTheSequenceAsAChaincodesVersion) {
  const PeerMembershipResult members =
      result_of({.channel = "channel", .peer_query = PeerMembershipQuery()}).members.value_or(PeerMembershipResult());
  const Envelope envelope = members.peers_by_org.at("B").peers.at(0).state_info.value_or(Envelope());
  const StateInfo info = decode<GossipMessage>(envelope.payload).value().state_info.value_or(StateInfo());
  EXPECT_EQ(encode(info.properties), encode(PeerProperties{7, {{"assets", "3"}, {"_lifecycle", "1"}}}));
}

TEST(DiscoveryQueries, DeniesWhatIsOutsideTheScope) {
  EXPECT_EQ(error_in(result_of({.channel = "other", .config_query = Empty()})), "access denied");
  EXPECT_EQ(error_in(result_of({.local_peers = Empty()})), "access denied");
  EXPECT_EQ(error_in(result_of({.channel = "channel", .local_peers = Empty()})), "unknown or missing request type");
  EXPECT_EQ(error_in(result_of({.config_query = Empty()}, {.local_peers = std::vector<LivePeer>()})),
            "unknown or missing request type");
}

TEST(DiscoveryQueries, RejectsRequestsThatAreAnonymousOrTooLarge) {
  const AuthInfo client{"identity"};
  const auto problem_of = [](const DiscoveryRequest& request) {
    const auto opened = open_discovery_request(encode(request));
    return opened ? "" : opened.error().text;
  };
  const DiscoveryQuery many{.cc_query = ChaincodeQuery{std::vector<ChaincodeInterest>(kDiscoveryQueriesMax)}};
  EXPECT_EQ(problem_of({client, {many}}), "");
  EXPECT_EQ(problem_of({client, {many, {}}}), "the request has 101 queries and interests; the limit is 100");
  EXPECT_TRUE(problem_of({client, {{std::string(kDiscoveryRequestBytesMax, 'c')}}}).ends_with("is 262144"));
  EXPECT_EQ(problem_of({}), "access denied, no authentication info in request");
  EXPECT_EQ(problem_of({AuthInfo()}), "access denied, client identity wasn't supplied");
}

}  // namespace
}  // namespace hanse::fabric
