// SPDX-License-Identifier: Apache-2.0
// Copyright the Hanse authors
// The other peers of a channel. Each second a peer tells every address that it knows how far it is and which chaincodes
// it runs, and hears the same, with the addresses that the other knows. It begins with the anchor peers.
//
// All that peers send each other is an envelope that the sender's MSP identity signed, bound to its TLS certificate. A
// peer's address is the one that it signed, so private data goes to nobody who only claims to be of an organisation.
#pragma once
#include <set>

#include "fabric/peer/peer_context.hpp"

namespace hanse::fabric {

inline constexpr const char* kProbePeer = "/hanse.Peer/Meet";

struct PeerStatus {
  std::string address;
  std::uint64_t height = 0;
  std::vector<std::string> chaincodes, others;
  bool waits = false;  // of a question: it is answered at its height
  std::uint32_t protocol_version = 0;
  static void fields(auto& self, auto&& field) {
    field(1, self.address), field(2, self.height), field(3, self.chaincodes), field(4, self.others);
    field(5, self.waits);
    field(6, self.protocol_version);
  }
};

struct RemotePeer {
  IdentityPtr identity;
  PeerStatus status;
  ClientPtr client;
};

class PeerDiscovery {
 public:
  PeerDiscovery(PeerContext& context, Log log, std::function<PeerStatus()> own)
      : context_(context), log_(std::move(log)), own_(std::move(own)) {}

  void set_config(ConfigPtr config);
  // `then` comes when all have answered or failed. They answer once they have as many blocks as this peer.
  void probe_all(std::function<void()> then = {});
  std::string answer(const IdentityPtr& peer, const PeerStatus& reported);

  std::vector<RemotePeer> alive() const;
  std::string signed_message(std::string data) const;

  // The sender and the data of another peer's message; no sender: it is refused. `shown` is the hash of the certificate
  // of the connection that it came on, where it is a request.
  using Opened = std::move_only_function<void(IdentityPtr, std::string data)>;
  void open(std::string_view message, const Hash* shown, Opened then) const;

 private:
  struct Contact {
    RemotePeer remote;          // without an identity while it does not answer
    unsigned pending_count = 0;  // that are open
    bool is_self = false;
    TimeMs heard_of_ms = 0;
    std::string problem;
  };

  void learn(const std::string& address);
  void probe(const std::string& address, Contact& contact, const std::function<void()>& then = {});
  void on_probe_result(const std::string& address, const IdentityPtr& peer, std::string_view status, const std::string& problem);

  PeerContext& context_;
  const Log log_;
  const std::function<PeerStatus()> own_;
  ConfigPtr config_;
  std::string authorities_;
  std::set<std::string> seeds_;
  std::map<std::string, Contact> contacts_;  // by address
};

}  // namespace hanse::fabric
