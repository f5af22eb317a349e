// SPDX-License-Identifier: Apache-2.0
// Copyright the Hanse authors
#include "fabric/discovery/queries.hpp"

#include <fmt/ranges.h>

#include <algorithm>

#include "base/text_encoding.hpp"
#include "fabric/gossip/gossip_identity.hpp"
#include "fabric/lifecycle/requirement.hpp"
#include "fabric/planner/layouts.hpp"
#include "fabric/wire/envelopes.hpp"
#include "net/address.hpp"

namespace hanse::fabric {
namespace {

// The envelopes are unsigned. Clients parse them, but trust the peer that they asked.
DiscoveredPeer describe_member(const LivePeer& peer, const PeerTime& time) {
  const GossipMessage alive{.tag = kGossipTagEmpty,
                            .alive_msg = AliveMessage{{peer.address, pki_id_of(peer.identity->serialized)}, time}};
  return {.membership_info = {encode(alive)}, .identity = peer.identity->serialized};
}

DiscoveredPeer describe_in_channel(const LivePeer& peer, const ChannelView& channel, const PeerTime& time) {
  const std::string pki_id = pki_id_of(peer.identity->serialized);
  StateInfo info{time, pki_id, channel_mac_of(pki_id, channel.config->id),
                 properties_of(peer.height, peer.chaincodes, *channel.definitions)};
  DiscoveredPeer described = describe_member(peer, time);
  described.state_info =
      Envelope{encode(GossipMessage{.tag = kGossipTagChannelOrOrganisation, .state_info = std::move(info)})};
  return described;
}

ConfigResult describe_config(const ChannelConfig& config) {
  ConfigResult result;
  for (const Organisation& one : config.peers) result.msps[one.msp_id] = config.msps->find(one.msp_id)->config();
  for (const Organisation& one : config.orderers) {
    result.msps[one.msp_id] = config.msps->find(one.msp_id)->config();
    Endpoints& endpoints = result.orderers[one.msp_id];
    for (const std::string& address : one.addresses)
      if (const auto parsed = net::parse_host_port(address)) endpoints.endpoint.push_back({parsed->host, parsed->port});
  }
  return result;
}

// A client that sets no_private_reads accepts endorsers outside the collection.
Result<Requirement> requirement_for(const ChaincodeInterest& interest, const ChannelView& channel) {
  auto requirement = requirement_of(interest, *channel.definitions);
  if (!requirement) return fail(Code::not_found, "{} in channel {}", requirement.error().text, channel.config->id);
  requirement->blind_write_memberships.clear();
  return requirement;
}

Result<void> check_interests(const ChaincodeQuery& query) {
  if (query.interests.empty())
    return fail(Code::bad_request, "chaincode query must have at least one chaincode interest");
  for (const ChaincodeInterest& interest : query.interests) {
    if (interest.calls.empty())
      return fail(Code::bad_request, "chaincode interest must contain at least one chaincode");
    if (std::ranges::count(interest.calls, "", &ChaincodeCall::name) > 0)
      return fail(Code::bad_request, "chaincode name in interest cannot be empty");
  }
  return {};
}

std::unexpected<Error> explain_no_layout(std::span<const PolicyPtr> policies, std::span<const IdentityPtr> eligible) {
  std::set<std::string> texts;
  for (const PolicyPtr& policy : policies) texts.insert(policy ? policy->text() : "a malformed policy");
  std::set<std::string> organisations;
  for (const IdentityPtr& peer : eligible) organisations.insert(peer->msp_id);
  return fail(Code::not_found,
              "no peer combination can satisfy the endorsement policy {:.2000}; organisations with a running peer that "
              "has the chaincodes and collections: [{}]",
              fmt::format("{}", fmt::join(texts, " and ")), fmt::join(organisations, ", "));
}

// Answers the queries of one request, which share one search budget.
class QueryRunner {
 public:
  explicit QueryRunner(const DiscoveryScope& scope) : scope_(scope) {}

  Result<DiscoveryResult> run(const DiscoveryQuery& query) {
    const auto channel = scope_.channels.find(query.channel);
    if (query.channel.empty() ? !scope_.local_peers : channel == scope_.channels.end())
      return fail(Code::refused, "access denied");
    if (query.channel.empty()) {
      if (query.local_peers) return DiscoveryResult{.members = list_local_peers(*scope_.local_peers)};
    } else if (query.config_query) {
      return DiscoveryResult{.config_result = describe_config(*channel->second.config)};
    } else if (query.peer_query) {
      return list_peers(query.peer_query->filter, channel->second);
    } else if (query.cc_query) {
      return plan_all(*query.cc_query, channel->second);
    }
    return fail(Code::bad_request, "unknown or missing request type");
  }

 private:
  PeerMembershipResult list_local_peers(std::span<const LivePeer> peers) const {
    PeerMembershipResult result;
    for (const LivePeer& peer : peers)
      result.peers_by_org[peer.identity->msp_id].peers.push_back(describe_member(peer, scope_.time));
    return result;
  }

  Result<DiscoveryResult> list_peers(const ChaincodeInterest& filter, const ChannelView& channel) const {
    const Requirement requirement = TRY(requirement_for(filter, channel));
    PeerMembershipResult result;
    for (const LivePeer& peer : channel.peers)
      if (requirement.admits(peer.identity, peer.chaincodes))
        result.peers_by_org[peer.identity->msp_id].peers.push_back(describe_in_channel(peer, channel, scope_.time));
    return DiscoveryResult{.members = std::move(result)};
  }

  Result<DiscoveryResult> plan_all(const ChaincodeQuery& query, const ChannelView& channel) {
    TRY(check_interests(query));
    ChaincodeQueryResult result;
    for (const ChaincodeInterest& interest : query.interests) {
      auto descriptor = plan(interest, channel);
      if (!descriptor)
        return fail(descriptor.error().code, "failed constructing descriptor for chaincodes:{{name:\"{}\"}}: {}",
                    printable(interest.calls.front().name.substr(0, 200)), descriptor.error().text);
      result.content.push_back(std::move(*descriptor));
    }
    return DiscoveryResult{.cc_query_res = std::move(result)};
  }

  Result<EndorsementDescriptor> plan(const ChaincodeInterest& interest, const ChannelView& channel) {
    const Requirement requirement = TRY(requirement_for(interest, channel));
    if (requirement.policies.empty())
      return fail(Code::bad_request, "disregard_namespace_policy requires a key policy or a collection");
    std::vector<const LivePeer*> peers;
    std::vector<IdentityPtr> identities;
    for (const LivePeer& peer : channel.peers) {
      if (!requirement.admits(peer.identity, peer.chaincodes)) continue;
      peers.push_back(&peer);
      identities.push_back(peer.identity);
    }
    const EndorsementPlan found = find_layouts(identities, requirement.policies, budget_);
    if (found.layouts.empty() && budget_.is_spent())
      return fail(Code::bad_request,
                  "the policies are too complex to compute an endorsement plan; send fewer interests or key policies");
    if (found.layouts.empty()) return explain_no_layout(requirement.policies, identities);

    EndorsementDescriptor descriptor{interest.calls.front().name};
    for (const EndorsementPlan::Layout& layout : found.layouts) {
      EndorsementLayout& named = descriptor.layouts.emplace_back();
      for (std::size_t group = 0; group < layout.size(); ++group) {
        if (layout[group] == 0) continue;
        const std::string name = fmt::format("G{}", group);
        named.quantities_by_group[name] = static_cast<std::uint32_t>(layout[group]);
        if (descriptor.endorsers_by_groups.contains(name)) continue;
        for (const std::size_t peer : found.groups[group])
          descriptor.endorsers_by_groups[name].peers.push_back(describe_in_channel(*peers[peer], channel, scope_.time));
      }
    }
    return descriptor;
  }

  const DiscoveryScope& scope_;
  SearchBudget budget_;
};

}  // namespace

Result<DiscoveryRequest> open_discovery_request(std::string_view payload) {
  if (payload.size() > kDiscoveryRequestBytesMax)
    return fail(Code::bad_request, "the request has {} bytes; the limit is {}", payload.size(),
                kDiscoveryRequestBytesMax);
  auto request = decode<DiscoveryRequest>(payload);
  if (!request) return fail(Code::bad_request, "failed parsing request: {}", request.error().text);
  const std::optional<AuthInfo>& client = request->authentication;
  if (!client) return fail(Code::bad_request, "access denied, no authentication info in request");
  if (client->client_identity.empty()) return fail(Code::bad_request, "access denied, client identity wasn't supplied");
  std::size_t count = 0;
  for (const DiscoveryQuery& query : request->queries)
    count += std::max<std::size_t>(1, query.cc_query ? query.cc_query->interests.size() : 0);
  if (count > kDiscoveryQueriesMax)
    return fail(Code::bad_request, "the request has {} queries and interests; the limit is {}", count,
                kDiscoveryQueriesMax);
  return request;
}

DiscoveryResponse answer_queries(std::span<const DiscoveryQuery> queries, const DiscoveryScope& scope) {
  QueryRunner runner(scope);
  DiscoveryResponse response;
  for (const DiscoveryQuery& query : queries) {
    auto result = runner.run(query);
    response.results.push_back(result ? std::move(*result) : DiscoveryResult{DiscoveryError{result.error().text}});
  }
  return response;
}

}  // namespace hanse::fabric
