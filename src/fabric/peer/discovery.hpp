// SPDX-License-Identifier: Apache-2.0
// Copyright the Hanse authors
// Discovers the other peers of a channel, starting from the anchor peers. Every second a peer sends its height and
// chaincodes to each known address. The response has the other peer's status and the addresses that it knows.
//
// Every message between peers is an envelope signed by the sender's MSP identity and bound to its TLS certificate. A
// peer signs its own address, so private data never goes to a host that merely claims to belong to an organisation.
//
// Peers of one organisation also exchange their internal addresses, and use those wherever a probe succeeds there.
//
// A peer that does not implement the probe runs Fabric, and is reached through fabric/gossip instead.
#pragma once
#include <set>

#include "fabric/lifecycle/definitions.hpp"
#include "fabric/peer/head_tracker.hpp"
#include "fabric/peer/peer_context.hpp"

namespace hanse::fabric {

inline constexpr const char* kProbePeer = "/hanse.Peer/Meet";

// Whether a peer currently gets its blocks from an orderer, and from which kind.
// NOLINTNEXTLINE(performance-enum-size): the wire may bring any number of 32 bits
enum class OrdererLink : std::int32_t { none = 0, remote = 1, local = 2 };

struct PeerStatus {
  std::string address;
  std::uint64_t height = 0;
  std::vector<std::string> chaincodes, others;
  bool waits = false;  // In a request, tells the receiver to reach `height` before it responds.
  std::uint32_t protocol_version = 0;
  std::string commit_hash;  // Of block `height` - 1.
  OrdererLink orderer_link = OrdererLink::none;
  std::string internal_address = {};  // Sent only to peers of the sender's organisation.
  bool reads_as_couchdb = false;
  std::optional<HeadReport> head = {};
  static void fields(auto& self, auto&& field) {
    field(1, self.address), field(2, self.height), field(3, self.chaincodes), field(4, self.others);
    field(5, self.waits);
    field(6, self.protocol_version);
    field(7, self.orderer_link);
    field(8, self.internal_address);
    field(9, self.reads_as_couchdb);
    field(10, self.head);
    field(15, self.commit_hash);
  }
};

struct RemotePeer {
  IdentityPtr identity;
  PeerStatus status;
  ClientPtr client;
  std::string gossip_id = {};                     // The PKI-ID of a peer that runs Fabric. Empty for a Hanse peer.
  bool is_internal = false;                       // True if other organisations must not learn of it.
  std::optional<Confirmation> confirmation = {};  // From its last response. A request may have waited in a buffer.

  bool runs_fabric() const { return !gossip_id.empty(); }
};

class PeerDiscovery {
 public:
  // The caller keeps `state` up to date.
  PeerDiscovery(PeerContext& context, const ChannelState& state, Log log, std::function<PeerStatus()> own)
      : context_(context), state_(state), log_(std::move(log)), own_(std::move(own)) {}

  void set_config(ConfigPtr config);
  void learn(const std::string& address);  // Starts to probe the address.
  // Exchanges status with all peers. If `then` is set, each peer first catches up with this one, and `then` is called
  // once all have responded or failed.
  void probe_all(std::function<void()> then = {});
  std::string answer(const IdentityPtr& peer, const PeerStatus& reported);

  std::vector<RemotePeer> alive() const;
  std::string signed_message(std::string data) const;

  // open() authenticates a peer's message and passes on its sender and data. The sender is null if it is rejected. For
  // a request, `shown` is the hash of the connection's client certificate; for a response it is null.
  using Opened = std::move_only_function<void(IdentityPtr, std::string data)>;
  void open(std::string_view message, const Hash* shown, Opened then) const;

 private:
  struct Contact {
    RemotePeer remote;           // Its identity is null while the peer is unresponsive.
    unsigned pending_count = 0;  // Counts the probes in progress.
    bool is_self = false, is_own_organisation = false;
    bool runs_fabric = false;  // True if a Fabric peer responded to the last probe.
    TimeMs heard_of_ms = 0;
    std::string problem;
  };

  void refresh_fabric_peers();
  void probe(const std::string& address, Contact& contact, const std::function<void()>& then = {});
  void on_probe_result(const std::string& address, const IdentityPtr& peer, std::string_view status,
                       const std::string& problem, TimeMs sent_ms);

  PeerContext& context_;
  const ChannelState& state_;
  const Log log_;
  const std::function<PeerStatus()> own_;
  ConfigPtr config_;
  std::string authorities_;
  std::set<std::string> seeds_;
  std::map<std::string, Contact> contacts_;  // By address.
  std::vector<RemotePeer> fabric_peers_;
};

}  // namespace hanse::fabric
