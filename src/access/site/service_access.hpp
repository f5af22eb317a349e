// SPDX-License-Identifier: Apache-2.0
// Copyright the Hanse authors
// The access control of an RPC service. It uses the service's own policy and Web3 certificate if they are configured,
// and otherwise those of the first node that has them. Only a restart turns access control off, so neither a lost
// link nor a standby without a policy can open a port. Until the first node has linked, a service without a policy of
// its own rejects all requests. Not thread-safe, except for gate().
#pragma once

#include "access/auth/gate.hpp"
#include "access/rpc/server.hpp"
#include "access/site/config.hpp"
#include "access/site/messages.hpp"

namespace hanse::site {

class ServiceAccess {
 public:
  ServiceAccess(const ServiceConfig& config, Registry& metrics, const Log& log);

  auth::Gate& gate() { return gate_; }
  // Reads the service's own files. Errors leave the previous settings in force.
  Result<void> load_own();
  // Applies a node's settings. After an error, the service must not forward calls to that node.
  Result<void> set_node(std::size_t node, ClientAccess access);
  void lose_node(std::size_t node);
  void apply_tls(rpc::Server& server) const;
  std::shared_ptr<const net::TlsContext> web3_tls() const;  // Returns null if the port has no TLS.

 private:
  struct FromNode {
    ClientAccess access;
    std::shared_ptr<const net::TlsContext> web3_tls;  // second owner: the server
    bool is_linked = true;
  };
  // Returns the first linked node that has the setting, else the first other one, else null. A null `has` matches
  // every node.
  const FromNode* first_with(bool (ClientAccess::*has)() const) const;
  Result<void> follow_nodes();
  // Returns the stricter of the two settings, unless the service has its own certificate.
  std::optional<net::Plain> web3_plain_with(const ClientAccess& node) const;

  const rpc::RpcConfig config_;
  const Log log_;
  auth::Gate gate_;
  std::shared_ptr<const net::TlsContext> own_tls_;  // second owner: the server
  std::map<std::size_t, FromNode> nodes_;
};

}  // namespace hanse::site
