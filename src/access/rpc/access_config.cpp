// SPDX-License-Identifier: Apache-2.0
// Copyright the Hanse authors
#include "access/rpc/access_config.hpp"

#include "access/auth/policy/policy_file.hpp"
#include "access/rpc/facades.hpp"
#include "net/client/server_url.hpp"

namespace hanse::rpc {

Result<void> load_policy(auth::Gate& gate, const RpcConfig& config) {
  if (config.access_policy_file.empty()) return {};
  return gate.set_policy(auth::read_policy_files(config.access_policy_file), method_names());
}

void update_access_settings(RpcConfig& current, const RpcConfig& read) {
  if (!read.access_policy_file.empty()) current.access_policy_file = read.access_policy_file;
  if (read.web3_cert_file.empty()) return;
  current.web3_ca_file = read.web3_ca_file;
  current.web3_cert_file = read.web3_cert_file;
  current.web3_key_file = read.web3_key_file;
  current.web3_plain = read.web3_plain;
}

net::OriginPolicy origin_policy_of(const RpcConfig& config) {
  std::vector<std::string> hosts = config.allowed.hosts.value_or(std::vector<std::string>());
  hosts.push_back(config.listen_host);
  return {.origins = config.allowed.origins, .hosts = std::move(hosts)};
}

bool must_secure_clients(const RpcConfig& config) {
  return config.secures_remote_clients.value_or(true) && !net::is_loopback_host(config.listen_host) &&
         (config.web3_port || config.native_port || config.wasm_port);
}

Result<void> check_clients_secured(const RpcConfig& config, bool has_policy, bool has_web3_tls) {
  if (!must_secure_clients(config)) return {};
  std::vector<std::string_view> missing;
  if (!has_policy) missing.emplace_back("an access policy (run `hanse client init`)");
  // With `web3_plain = all`, the operator has chosen to terminate TLS in a proxy.
  if (config.web3_port && !has_web3_tls && config.web3_plain != net::Plain::all)
    missing.emplace_back("TLS on the Web3 port (run `hanse certificate web3`)");
  if (missing.empty()) return {};
  return fail(Code::bad_config,
              "[rpc] listen_host = {} accepts clients from other machines, which requires {}; to let anyone who can "
              "connect read the ledger, set [rpc] remote_clients = open",
              config.listen_host, fmt::join(missing, " and "));
}

}  // namespace hanse::rpc
