// SPDX-License-Identifier: Apache-2.0
// Copyright the Hanse authors
// The connections between the consenters of a channel. Each consenter opens one outgoing stream to every other, at the
// address in the configuration. The key of the TLS client certificate identifies the sender.
#pragma once
#include "fabric/consenter/ordered_blocks.hpp"
#include "fabric/transport/transport.hpp"
#include "protocol/types.hpp"

namespace hanse::fabric {

// The client sends the channel's id, then messages. The server responds once, with a LinkResponse.
inline constexpr const char* kStep = "/hanse.Orderer/Step";
// A consenter whose link is rejected sends a HistoryProof, and receives a HistoryRequest.
inline constexpr const char* kProveHistory = "/hanse.Orderer/History";

// Returns the key of the client's TLS certificate, in the form of ConsenterEntry::tls_key.
PublicKey tls_key_of(const net::TlsPeer& peer);

struct LinkResponse {
  std::uint32_t protocol_version = 0;
  std::uint64_t base_number = 0;
  std::string base_hash;
  static void fields(auto& self, auto&& field) {
    field(1, self.protocol_version);
    field(2, self.base_number);
    field(3, self.base_hash);
  }
};

struct ReportedBase {
  ChannelBase base;
  std::vector<std::string> addresses;  // Of the consenters that report it.
};

// A link to a consenter with another base never counts as connected, and carries no messages.
class ConsenterLinks {
 public:
  ConsenterLinks(Dialer& dialer, Log log, const ChannelBase& base,
                 std::function<void(const NodeId&, bool is_connected)> on_peer)
      : dialer_(dialer), log_(std::move(log)), base_(base), on_peer_(std::move(on_peer)) {}
  ConsenterLinks(const ConsenterLinks&) = delete;
  ~ConsenterLinks();

  // Keeps links to exactly the consenters of these configurations, and redials broken links whose delay has passed.
  void update(const std::vector<ConfigPtr>& configs, const NodeId& self, TimeMs now_ms);
  void send(const std::optional<NodeId>& to, BytesView message);
  // Returns the clients of the consenters that have rejected this orderer's key. Each is returned at most every 2 s.
  std::vector<ClientPtr> take_rejecting(TimeMs now_ms);

  std::optional<NodeId> consenter_with(const net::TlsPeer& peer) const;
  void dial_soon(const NodeId& consenter);  // Skips the redial delay. Call it when that consenter connects.
  std::size_t connected_count() const;
  // Returns the latest base above this orderer's that so many of the consenters in `config` report that one of them
  // must be honest.
  std::optional<ReportedBase> later_base(const ChannelConfig& config) const;

 private:
  struct Link {
    ConsenterEntry entry;
    std::string channel_id, authorities;
    ClientPtr client;
    GrpcStreamPtr stream;
    bool is_connected = false;
    TimeMs due_ms = 0;
    std::string problem;  // The error that was logged last.
    ChannelBase base;
    bool was_rejected = false;
    TimeMs rejection_due_ms = 0;
  };

  void dial(Link& link);
  void on_response(Link& link, const LinkResponse& response);
  void report_problem(Link& link, const std::string& problem);
  static void hang_up(Link& link);

  Dialer& dialer_;
  const Log log_;
  const ChannelBase base_;
  const std::function<void(const NodeId&, bool)> on_peer_;
  std::vector<ConfigPtr> configs_;
  std::map<NodeId, Link> links_;
};

}  // namespace hanse::fabric
