// SPDX-License-Identifier: Apache-2.0
// Copyright the Hanse authors
// The Fabric nodes in a chain's folder, or the one of a node's, and a client that calls them as their administrators.
// Every call waits for its answer.
#pragma once
#include "fabric/orderer/voters.hpp"
#include "fabric/service/settings.hpp"
#include "fabric/wire/lifecycle.hpp"

namespace hanse::fabric {

struct LocalNode {
  std::string folder;
  Settings settings;
};

struct Call {
  std::string channel_id, chaincode;
  std::vector<std::string> args;
  bool is_init = false;
  std::optional<std::chrono::milliseconds> timeout;  // for ask(); the default allows for building a package
};

struct ChannelPeers {
  ConfigPtr config;                       // the newest configuration that a local peer has
  const LocalNode* current = nullptr;     // a peer that has `config`
  std::vector<const LocalNode*> members;  // the local peers that have joined and whose organisations are in `config`
};

struct Committed {
  std::string tx_id, result;
  std::uint64_t block_number = 0;
};

// An MSP folder's neighbour users/NAME@…/msp, as cryptogen and the test network have it. Errors: not_found, and
// read_signer's.
Result<Signer> user_beside(const RoleSettings& node, std::string_view name);

// Whoever dials checks the host against the certificate: `wanted` if it names that, else its first name.
std::string certified_host(const std::string& pem, const std::string& wanted);

// Up to the size of a message. Errors: io, too_large.
Result<std::string> read_whole_file(const std::string& path);

class LocalNetwork {
 public:
  static Result<std::unique_ptr<LocalNetwork>> open(const std::string& folder);  // Errors: not_found, bad_config
  ~LocalNetwork() { loop_.stop(); }

  const std::vector<LocalNode>& nodes() const { return nodes_; }
  std::vector<const LocalNode*> peers() const;
  // Returns a peer of that organisation, or of any if `msp_id` is empty. Prefers one that has joined the channel and
  // responds to its administrator.
  Result<const LocalNode*> peer_of(const std::string& msp_id, const std::string& channel_id);
  // Queries all local peers of the channel. Fails with the first peer's error if none responds.
  Result<ChannelPeers> channel_peers(const std::string& channel_id);

  // Errors: what the chaincode, a peer or an orderer answered, in words.
  Result<std::string> query_peer(const LocalNode& peer, const Call& call);  // that peer alone
  Result<std::string> evaluate(const LocalNode& peer, const Call& call);
  Result<Committed> submit(const LocalNode& peer, const Call& call, const std::vector<std::string>& endorsers = {});
  Result<ConfigPtr> config(const LocalNode& peer, const std::string& channel_id);
  Result<std::uint64_t> height(const LocalNode& node, const std::string& channel_id);  // at its peer, else its orderer
  Result<void> broadcast(const LocalNode& from, const ChannelConfig& config, const Envelope& envelope);
  Result<std::string> query_address(const LocalNode& from, const std::string& address, const std::string& authorities,
                             const Call& call);
  // Errors: unreachable, not_supported (the orderer runs an older version), refused (it has not joined, for example).
  Result<VotersResponse> voters_at(const LocalNode& from, const ChannelConfig& config, const std::string& address);

 private:
  std::vector<const LocalNode*> joined_peers(const std::string& msp_id, const std::string& channel_id) const;

  struct Target {
    std::string address, authorities;  // empty: the node's own peer, else its orderer
    std::optional<std::chrono::milliseconds> timeout;
  };
  Result<std::string> call(const LocalNode& from, const Target& to, const std::string& path, const std::string& request,
                           const std::string& if_slow = "");

  net::IoLoop loop_;
  std::string folder_;
  std::vector<LocalNode> nodes_;
  std::map<const LocalNode*, Dialer> dialers_;
};

}  // namespace hanse::fabric
