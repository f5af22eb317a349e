// SPDX-License-Identifier: Apache-2.0
// Copyright the Hanse authors
#include "fabric/discovery/discovery_service.hpp"

#include <algorithm>

#include "fabric/discovery/queries.hpp"

namespace hanse::fabric {
namespace {

// A peer that several addresses or channels lead to is listed once.
void add_live_peer(std::vector<LivePeer>& all, IdentityPtr identity, PeerStatus status) {
  if (!identity->is_valid()) return;
  const auto is_same = [&](const LivePeer& known) { return known.identity->fingerprint == identity->fingerprint; };
  if (std::ranges::none_of(all, is_same))
    all.push_back({std::move(identity), std::move(status.address), status.height, std::move(status.chaincodes)});
}

void add_remote_peers(std::vector<LivePeer>& all, const PeerChannel& channel) {
  for (RemotePeer& remote : channel.discovery().alive())
    if (!remote.is_internal) add_live_peer(all, std::move(remote.identity), std::move(remote.status));
}

ChannelView capture_channel(const Peer& peer, const PeerChannel& channel) {
  ChannelView view{channel.config(), channel.state().definitions};
  if (const auto own = view.config->msps->identify(peer.context().signer.identity().serialized))
    add_live_peer(view.peers, *own, channel.status());
  add_remote_peers(view.peers, channel);
  return view;
}

std::vector<LivePeer> peers_of_all_channels(const Peer& peer) {
  std::vector<LivePeer> all;
  if (const auto own = peer.own_msp().identify(peer.context().signer.identity().serialized))
    add_live_peer(all, *own, {.address = peer.context().address});
  for (const auto& [id, channel] : peer.channels()) add_remote_peers(all, *channel);
  return all;
}

// As in Fabric, a channel's queries need its Writers policy, and no ACL can change that.
DiscoveryScope authorise(const Peer& peer, const SignedDiscoveryRequest& signed_request,
                         const DiscoveryRequest& request) {
  const auto& [payload, signature] = signed_request;
  const std::string& client = request.authentication->client_identity;
  std::set<std::string> channel_ids;
  for (const DiscoveryQuery& query : request.queries) channel_ids.insert(query.channel);
  DiscoveryScope scope{.time = {.inc_num = 1, .seq_num = static_cast<std::uint64_t>(wall_ms())}};
  for (const std::string& id : channel_ids) {
    if (id.empty()) {
      if (peer.is_signed_by_admin(client, payload, signature)) scope.local_peers = peers_of_all_channels(peer);
    } else if (const PeerChannel* channel = peer.find(id)) {
      const ConfigPtr config = channel->config();
      const IdentityPtr signer =
          signer_of(*config, peer.context().service.signatures.cache(), client, {payload}, signature);
      if (peer.context().service.is_current(signer) && config->check(kWriters, signer))
        scope.channels[id] = capture_channel(peer, *channel);
    }
  }
  return scope;
}

void discover(const Peer& peer, node::Jobs& jobs, const GrpcStreamPtr& stream,
              const SignedDiscoveryRequest& signed_request) {
  auto request = open_discovery_request(signed_request.payload);
  if (!request) {
    stream->finish({GrpcCode::unknown, request.error().text});
    return;
  }
  DiscoveryScope scope = authorise(peer, signed_request, *request);
  // A client without any access must not be able to delay the jobs of others.
  if (scope.channels.empty()) {
    net::answer(*stream, encode(answer_queries(request->queries, scope)));
    return;
  }
  jobs.post([&loop = peer.context().service.loop, stream = stream, queries = std::move(request->queries),
             scope = std::move(scope)]() mutable {
    loop.post([stream = std::move(stream), response = encode(answer_queries(queries, scope))]() mutable {
      net::answer(*stream, std::move(response));
    });
  });
}

}  // namespace

net::GrpcMethods discovery_methods(Peer& peer, node::Jobs& jobs) {
  return {{kDiscover, with_decoded<SignedDiscoveryRequest>(
                          [&peer, &jobs](const GrpcStreamPtr& stream, const SignedDiscoveryRequest& request) {
                            discover(peer, jobs, stream, request);
                          })}};
}

}  // namespace hanse::fabric
