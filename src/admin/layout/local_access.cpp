// SPDX-License-Identifier: Apache-2.0
// Copyright the Hanse authors
#include "admin/layout/local_access.hpp"

#include <algorithm>

#include "access/auth/policy/api_key.hpp"
#include "access/auth/policy/policy_file.hpp"
#include "access/auth/tokens/jwt.hpp"
#include "admin/layout/site_folder.hpp"
#include "base/text_encoding.hpp"
#include "base/utc_time.hpp"
#include "crypto/x509/x509.hpp"
#include "keys/pem_file.hpp"
#include "net/client/owner_token.hpp"
#include "node/config/node_config.hpp"
#include "os/files.hpp"

namespace hanse::admin {
namespace {

bool listens_on_loopback(const rpc::RpcConfig& config) {
  return net::is_loopback_host(net::reachable_host(config.listen_host));
}

bool allows_plain(const rpc::RpcConfig& config, net::Plain plain) {
  return plain == net::Plain::all || (plain == net::Plain::loopback && listens_on_loopback(config));
}

Result<auth::Policy> load_access_policy(const rpc::RpcConfig& node) {
  if (node.access_policy_file.empty()) return fail(Code::not_found, "the node has no access policy");
  return auth::parse_policy(TRY(auth::read_policy_files(node.access_policy_file)));
}

// An API key is listed by its hash. A JWT names the issuer and the audience that it is meant for.
bool is_meant_for(const auth::Policy& policy, std::string_view token) {
  const Hash hash = auth::hash_of_key(token);
  for (const auto& [name, client] : policy.clients)
    if (std::ranges::count(client.keys, hash, &auth::KeyEntry::hash) > 0) return true;
  const auto jwt = auth::Jwt::parse(token);
  return jwt && std::ranges::any_of(policy.issuers, [&](const auth::IssuerEntry& issuer) {
           return jwt->check_claims(issuer.settings.issuer, issuer.settings.audience, wall_clock_ms()).has_value();
         });
}

// The token is passed on as a value, because the file could be replaced by one for another node.
std::string token_for(const auth::Policy& policy, const net::ClientCredentials& offered) {
  const std::string text = offered.token_file.empty() ? offered.token : read_text_file(offered.token_file).value_or("");
  const std::string_view token = trimmed(text);
  return !token.empty() && is_meant_for(policy, token) ? std::string(token) : "";
}

std::string certificate_name(const std::string& path) {
  const auto certificate = x509::parse_certificate(read_pem_file(path).value_or(""));
  return certificate ? certificate->name : "";
}

void add_client_certificate(net::ClientCredentials& chosen, const rpc::RpcConfig& node,
                            const net::ClientCredentials& offered) {
  chosen.sdk_directory = offered.sdk_directory;
  chosen.certificate_file = offered.certificate_file;
  chosen.key_file = offered.key_file;
  chosen.tls_protocol = offered.tls_protocol;
  if (chosen.sdk_directory.empty()) chosen.ca_file = node.ca_file;
  if (chosen.sdk_directory.empty() || chosen.has_token()) chosen.server_name = certificate_name(node.cert_file);
}

}  // namespace

bool native_port_allows_plain(const rpc::RpcConfig& config) { return allows_plain(config, config.plain); }

bool web3_port_allows_plain(const rpc::RpcConfig& config) {
  return config.web3_cert_file.empty() || allows_plain(config, config.web3_plain.value_or(net::Plain::loopback));
}

rpc::RpcConfig with_inherited_web3_tls(rpc::RpcConfig ports, const std::string& folder) {
  if (!ports.web3_cert_file.empty()) return ports;
  const auto config = node::load_node_config(site_of(folder));
  if (!config) return ports;
  ports.web3_cert_file = config->rpc.web3_cert_file;
  ports.web3_plain = std::max(ports.web3_plain, config->rpc.web3_plain);
  return ports;
}

std::string local_url(const rpc::RpcConfig& config, std::uint16_t port, bool is_plain) {
  return fmt::format("{}://{}", is_plain ? "http" : "https",
                     net::to_text({net::reachable_host(config.listen_host), port}));
}

net::ServerUrl local_native_url(const std::string& folder, const rpc::RpcConfig& listener, const rpc::RpcConfig& node,
                                const net::ClientCredentials& offered) {
  net::ClientCredentials chosen{.token_file = net::current_owner_token_file(folder),
                                .source = net::CredentialSource::environment};
  const bool is_loopback = listens_on_loopback(listener);
  bool needs_tls = !native_port_allows_plain(listener);
  if (offered.has_token() || offered.has_certificate())
    if (const auto policy = load_access_policy(node)) {
      chosen.token = token_for(*policy, offered);
      if (!chosen.token.empty()) chosen.token_file.clear();
      needs_tls = needs_tls || !is_loopback || !chosen.has_token();
    }
  const bool uses_tls = needs_tls && offered.has_certificate() && !node.cert_file.empty();
  if (uses_tls) add_client_certificate(chosen, node, offered);
  else if (!is_loopback) chosen = {.source = chosen.source};  // A token must not cross a network in plain text.
  return {local_url(listener, listener.native_port.value_or(0), !uses_tls), std::move(chosen)};
}

}  // namespace hanse::admin
