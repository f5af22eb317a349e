// SPDX-License-Identifier: Apache-2.0
// Copyright the Hanse authors
#include "admin/layout/service_settings.hpp"

namespace hanse::admin {

site::ServiceConfig inherit_service_settings(const node::NodeConfig& node, site::Role role) {
  site::ServiceConfig service{.role = role,
                              .chain_id = node.chain_id,
                              .link = node.site.link,
                              .p2p_host = node.gateway.listen_host,
                              .log = node.log};
  rpc::RpcConfig& rpc = service.rpc;
  if (role == site::Role::rpc) rpc = node.rpc;
  rpc.listen_host = node.rpc.listen_host;
  rpc.monitoring_clients = node.rpc.monitoring_clients;
  for (std::string* file : {&rpc.ca_file, &rpc.cert_file, &rpc.key_file, &rpc.access_policy_file, &rpc.web3_ca_file,
                            &rpc.web3_cert_file, &rpc.web3_key_file})
    file->clear();
  return service;
}

}  // namespace hanse::admin
