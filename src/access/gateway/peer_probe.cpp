// SPDX-License-Identifier: Apache-2.0
// Copyright the Hanse authors
#include "access/gateway/peer_probe.hpp"

#include <chrono>
#include <future>

#include "net/address.hpp"
#include "net/link/link.hpp"

namespace hanse::gateway {
namespace {

constexpr auto kProbeTimeout = std::chrono::seconds(3);

std::vector<NodeId> proved_node_ids(const net::Link& link, BytesView body) {
  const auto hello = decode_hello(body);
  if (!hello) return {};
  const SessionView view{link.session_key(), link.role(), link.own_certificate(), link.peer().certificate_hash};
  std::vector<NodeId> ids;
  for (const GroupClaim& claim : hello->claims)
    if (verify(claim.suite, claim.node_id, claim_digest(view.seen_by_peer(), *hello, claim), claim.proof))
      ids.push_back(claim.node_id);
  return ids;
}

}  // namespace

std::map<NodeId, bool> probe_peers(const std::vector<std::string>& addresses,
                                   const std::shared_ptr<const net::TlsContext>& current,
                                   const std::shared_ptr<const net::TlsContext>& next) {
  if (addresses.empty()) return {};
  // Only the loop's thread uses these until io.stop().
  std::map<NodeId, bool> accepted;
  std::size_t remaining = addresses.size();
  std::promise<void> finished;
  const auto finish_one = [&] {
    if (--remaining == 0) finished.set_value();
  };
  net::IoPool io(1);
  std::vector<std::shared_ptr<net::Link>> links;  // second owners: their pending operations
  const auto on_dialed = [&](Result<std::shared_ptr<net::Link>> dialed) {
    if (!dialed) {
      finish_one();
      return;
    }
    net::Link* const link = links.emplace_back(std::move(*dialed)).get();
    const auto on_frame = [&, link](const net::Frame& frame) {
      const bool is_accepted = link->judge_by(next).has_value();
      for (const NodeId& id : proved_node_ids(*link, frame.body)) accepted[id] = is_accepted;
      link->close({Code::unreachable, "the probe is complete"});
    };
    link->start({on_frame, [&](const Error&) { finish_one(); }});
  };
  const std::future<void> all_finished = finished.get_future();
  io.at(0).post([&] {
    for (const std::string& address : addresses) {
      const auto peer = net::parse_host_port(address);
      if (peer) net::Link::dial(io.at(0), peer->host, peer->port, {.tls = current}, on_dialed);
      else finish_one();
    }
  });
  all_finished.wait_for(kProbeTimeout);
  io.stop();
  return accepted;
}

}  // namespace hanse::gateway
