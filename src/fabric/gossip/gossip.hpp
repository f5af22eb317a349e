// SPDX-License-Identifier: Apache-2.0
// Copyright the Hanse authors
// Keeps one authenticated stream to each of Fabric's peers, whichever side has opened it. It does nothing until it is
// given an address or a peer connects. Use it only on the loop.
#pragma once
#include "fabric/gossip/membership.hpp"
#include "fabric/transport/transport.hpp"

namespace hanse::fabric {

struct GossipRoutes {
  std::function<std::vector<GossipChannel>()> channels;
  std::function<void(const std::string& address)> found_hanse_peer;
  // Receives private_data and private_req. The receiver must check identity_in() for the message's channel.
  std::function<void(const std::string& pki_id, GossipMessage)> private_message;
};

class Gossip {
 public:
  using Reply = std::function<void(Result<GossipMessage>)>;

  // `service` and `dialer` must outlive this object.
  Gossip(const ServiceContext& service, Dialer& dialer, Signer signer, std::string address,
         std::string internal_address, GossipRoutes routes);

  net::GrpcMethods methods();
  void tick();                               // Must be called four times per second.
  void connect(const std::string& address);  // Keeps trying until the address has not been named for ten minutes.

  std::vector<GossipPeer> peers_of(const ChannelConfig& config) const;
  // Returns null unless the peer is connected and is a peer of that channel.
  IdentityPtr identity_in(const std::string& pki_id, const ChannelConfig& config) const;
  void send(const std::string& pki_id, const GossipMessage& message);  // Drops the message if there is no connection.
  // Sends the message with a new nonce, and later calls `reply` once. Errors: unreachable, timeout.
  void request(const std::string& pki_id, GossipMessage message, std::chrono::milliseconds timeout, Reply reply);

 private:
  struct Link {
    GrpcStreamPtr stream;
    std::string dialled;  // The address, if this peer has opened the stream.
    std::string pki_id;   // Empty until the stream is authenticated.
    std::int64_t heard_ms = 0;
  };
  struct Target {
    std::int64_t named_ms = 0;
    std::string pki_id;  // Of the peer that was last found at this address.
    std::string problem;
  };

  void refresh();
  void dial(const std::string& address);
  void add_link(const GrpcStreamPtr& stream, const std::string& dialled);
  void on_message(net::GrpcStream* stream, const std::string& bytes);
  void authenticate(Link& link, const GossipEnvelope& envelope);
  void close(net::GrpcStream* stream, const std::string& why);
  void announce(const Link& link);
  void finish_request(const std::string& pki_id, std::uint64_t nonce, Result<GossipMessage> response);

  const ServiceContext& service_;
  Dialer& dialer_;
  const GossipRoutes routes_;
  Membership membership_;
  std::string introduction_, authorities_;
  std::map<net::GrpcStream*, Link> links_;
  std::map<std::string, net::GrpcStream*> streams_;  // By PKI-ID. Has exactly the members.
  std::map<std::string, Target> targets_;            // By address.
  std::map<std::pair<std::string, std::uint64_t>, Reply> requests_;
  std::uint64_t nonce_ = 0;
  std::int64_t now_ms_ = 0;  // Counts the ticks.
  std::optional<std::int64_t> refreshed_ms_;
};

}  // namespace hanse::fabric
