// SPDX-License-Identifier: Apache-2.0
// Copyright the Hanse authors
// The Fabric nodes in a chain's or a node's directory, and a client that calls them as their administrators. Every call
// blocks until it has a response. The directory of a deployed organisation works too (remote_network.hpp): its nodes
// have no local files, and their settings name the administrators' keys in place of their own.
#pragma once
#include "fabric/orderer/voters.hpp"
#include "fabric/service/settings.hpp"
#include "fabric/wire/lifecycle.hpp"

namespace hanse::fabric {

struct LocalNode {
  std::string folder;
  Settings settings;  // `files` and `listen_host` are those of the node's standby while that is the primary.

  bool is_serving() const;
  // Returns the files of the process that is the primary or, in a stopped pair, will be. Fails with `refused` if that
  // process is on another machine.
  Result<node::ChannelFiles> primary_files() const;
};

struct Call {
  std::string channel_id, chaincode;
  std::vector<std::string> args;
  bool is_init = false;
  std::optional<std::chrono::milliseconds> timeout;  // For query_peer(). The default allows for a build.
};

struct ChannelPeers {
  ConfigPtr config;                       // The newest configuration that a local peer has.
  const LocalNode* current = nullptr;     // A peer that has `config`.
  std::vector<const LocalNode*> members;  // The joined local peers whose organisations are in `config`.
};

struct Committed {
  std::string tx_id, result;
  std::uint64_t block_number = 0;
};

// Loads users/NAME@…/msp of the node's organisation, in cryptogen's layout. Errors: not_found, those of read_signer().
Result<Signer> user_beside(const RoleSettings& node, std::string_view name);

// Loads the administrator that --sign names for the node's organisation, or else the user Admin. Errors: as above.
Result<Signer> administrator_of(const RoleSettings& node);

// Returns a host name that passes TLS verification: `wanted` if the certificate names it, else its first name.
std::string certified_host(const std::string& pem, const std::string& wanted);

// Returns any host that the certificate covers, even by a wildcard. Use it only to verify a node at a known address.
std::string verifiable_host(const std::string& pem);

// Reads a file that fits into one gRPC message. Errors: io, too_large.
Result<std::string> read_whole_file(const std::string& path);

class LocalNetwork {
 public:
  // Loads the settings of all nodes without connecting to them. `signers` has the values of --sign, as MSPID=DIR.
  // Errors: not_found, bad_config, bad_request.
  static Result<std::unique_ptr<LocalNetwork>> open(const std::string& folder,
                                                    const std::vector<std::string>& signers = {});
  ~LocalNetwork() { loop_.stop(); }

  const std::vector<LocalNode>& nodes() const { return nodes_; }
  std::vector<const LocalNode*> peers() const;
  // Call this if Fabric's nodes may serve the ports. Errors then do not advise starting a stopped Hanse node.
  void expect_fabric_nodes() { expects_fabric_nodes_ = true; }
  bool is_remote() const { return !remote_channels_.empty(); }
  // Returns the channels that the node has joined in this role or, if it is remote, should have joined.
  std::vector<std::string> channels_of(const LocalNode& node, std::string_view role) const;
  // Returns a peer of that organisation, or of any if `msp_id` is empty. Prefers one that has joined the channel and
  // responds to its administrator.
  Result<const LocalNode*> peer_of(const std::string& msp_id, const std::string& channel_id);
  // Queries all local peers of the channel. Fails with the first peer's error if none responds.
  Result<ChannelPeers> channel_peers(const std::string& channel_id);

  // query_peer() calls only that peer's endorser, while evaluate() and submit() use its gateway. Errors carry the
  // message of the chaincode, peer or orderer.
  Result<std::string> query_peer(const LocalNode& peer, const Call& call);
  Result<std::string> evaluate(const LocalNode& peer, const Call& call);
  Result<Committed> submit(const LocalNode& peer, const Call& call, const std::vector<std::string>& endorsers = {});
  Result<ConfigPtr> config(const LocalNode& peer, const std::string& channel_id);
  // Returns the channel's height at the node's peer, or at its orderer if it has no peer.
  Result<std::uint64_t> height(const LocalNode& node, const std::string& channel_id);
  // These two call the orderer of a node whose settings have no peer. It may be a Fabric orderer at the same address.
  // orderer_block() fails with timeout while the orderer has no leader.
  Result<Block> orderer_block(const LocalNode& node, const std::string& channel_id, const SeekInfo& seek);
  Result<BroadcastResponse> broadcast_at(const LocalNode& node, const Envelope& envelope);
  // Calls a method of the peer's snapshot service, such as kGenerateSnapshot.
  Result<std::string> call_snapshot_service(const LocalNode& peer, const char* path, const std::string& channel_id,
                                            std::uint64_t block_number = 0);
  Result<void> broadcast(const LocalNode& from, const ChannelConfig& config, const Envelope& envelope);
  Result<std::string> query_address(const LocalNode& from, const std::string& address, const std::string& authorities,
                                    const Call& call);
  // Queries an orderer. Errors: unreachable, refused (it has not joined, for
  // example).
  Result<VotersResponse> voters_at(const LocalNode& from, const ChannelConfig& config, const std::string& address);

 private:
  Result<void> load_local_nodes();
  Result<void> load_remote_nodes(const std::string& file);
  std::vector<const LocalNode*> joined_peers(const std::string& msp_id, const std::string& channel_id) const;

  struct Target {
    std::string address, authorities;  // If empty, the node's own peer is called, or else its orderer.
    std::optional<std::chrono::milliseconds> timeout;
  };
  Result<std::string> call(const LocalNode& from, const Target& to, const std::string& path, const std::string& request,
                           const std::string& if_slow = "");

  net::IoLoop loop_;
  std::string folder_;
  bool expects_fabric_nodes_ = false;
  std::vector<LocalNode> nodes_;
  std::map<std::string, std::vector<std::string>> remote_channels_;  // by LocalNode::folder
  std::map<const LocalNode*, Dialer> dialers_;
};

}  // namespace hanse::fabric
