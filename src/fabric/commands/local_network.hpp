// SPDX-License-Identifier: Apache-2.0
// Copyright the Hanse authors
// The Fabric nodes in a chain's folder, or the one of a node's, and a client that calls them as their administrators.
// Every call waits for its answer.
#pragma once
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
  Result<const LocalNode*> peer_of(const std::string& msp_id) const;  // empty: of any; the first that runs

  // Errors: what the chaincode, a peer or an orderer answered, in words.
  Result<std::string> ask(const LocalNode& peer, const Call& call);  // that peer alone
  Result<std::string> evaluate(const LocalNode& peer, const Call& call);
  Result<Committed> submit(const LocalNode& peer, const Call& call, const std::vector<std::string>& endorsers = {});
  Result<ConfigPtr> config(const LocalNode& peer, const std::string& channel_id);
  Result<std::uint64_t> height(const LocalNode& node, const std::string& channel_id);  // at its peer, else its orderer
  Result<void> broadcast(const LocalNode& from, const ChannelConfig& config, const Envelope& envelope);
  Result<std::string> ask_at(const LocalNode& from, const std::string& address, const std::string& authorities,
                             const Call& call);

 private:
  struct Target {
    std::string address, authorities;  // empty: the node's own peer, else its orderer
  };
  Result<std::string> call(const LocalNode& from, const Target& to, const std::string& path, const std::string& request,
                           const std::string& if_slow = "");

  net::IoLoop loop_;
  std::string folder_;
  std::vector<LocalNode> nodes_;
  std::map<const LocalNode*, Dialer> dialers_;
};

}  // namespace hanse::fabric
