// SPDX-License-Identifier: Apache-2.0
// Copyright the Hanse authors
// Distributes private data. An endorser pushes it to some members of the collection before it responds. A peer that
// lacks it at commit fetches it, and periodically retries what is still missing. The data goes only to peers that
// satisfy the collection's member policy, and is accepted only if it matches the hashes in the block.
#pragma once
#include "fabric/peer/discovery.hpp"
#include "fabric/validator/committer.hpp"
#include "fabric/wire/gossip.hpp"

namespace hanse::fabric {

inline constexpr const char* kPushPrivate = "/hanse.Peer/Keep";
inline constexpr const char* kFetchPrivate = "/hanse.Peer/Fetch";

struct PrivateValues {
  std::vector<PrivateValue> values;
  static void fields(auto& self, auto&& field) { field(1, self.values); }
};

struct PrivateRefs {
  std::vector<PrivateRef> refs;
  static void fields(auto& self, auto&& field) { field(1, self.refs); }
};

class PrivateData {
 public:
  using Done = std::move_only_function<void(Result<void>)>;

  // All references must outlive this object. The caller keeps `state` up to date.
  PrivateData(PeerContext& context, const ChannelState& state, PeerDiscovery& discovery, Committer& committer)
      : context_(context), state_(state), discovery_(discovery), committer_(committer) {}

  // Calls `done` when the values are durable here and at as many other peers as their collections require, or on
  // failure.
  void distribute(const std::vector<PrivateValue>& values, const Definitions& definitions, Done done);
  void fetch_for_block(std::vector<PrivateRef> refs);
  void reconcile();
  // Returns, for each collection, the number of keys whose current value is known to be missing.
  const std::map<Scope, std::size_t>& missing_counts() const { return missing_counts_; }

  // These handle the kPushPrivate and kFetchPrivate requests of an authenticated peer.
  void handle_push(std::string_view values, Done done);
  std::string handle_fetch(const IdentityPtr& peer, std::string_view refs) const;
  // These handle the same requests of a Fabric peer.
  void handle_push(const PrivatePayload& payload, Done done);
  RemotePvtDataResponse handle_fetch(const IdentityPtr& peer, RemotePvtDataRequest request) const;

 private:
  struct Search;
  struct Round {  // The progress of one scan through a collection's missing values.
    std::string up_to, counted_key;
    std::size_t key_count = 0;
  };

  void scan_missing(const Scope& scope, RowReader& reader, std::vector<PrivateRef>& refs);
  void store(std::vector<PrivateValue> values, Done done);
  void store_pushed(std::vector<PrivateValue> values, Done done);
  void push_to_fabric(const RemotePeer& peer, const PrivateValues& part, const Collection& collection,
                      std::function<void(const net::GrpcAnswer&)> then);
  void search(std::vector<PrivateRef> refs, std::function<void(Committer::Reconciled)> then);
  void fetch_from(const std::shared_ptr<Search>& search, const RemotePeer& remote);
  void fetch_from_fabric(const std::shared_ptr<Search>& search, const RemotePeer& remote, const PrivateRefs& asked);

  PeerContext& context_;
  const ChannelState& state_;
  PeerDiscovery& discovery_;
  Committer& committer_;
  std::map<Scope, Round> rounds_;
  std::map<Scope, std::size_t> missing_counts_;
  std::size_t rotation_ = 0;
  bool is_reconciling_ = false;
};

}  // namespace hanse::fabric
