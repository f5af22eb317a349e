// SPDX-License-Identifier: Apache-2.0
// Copyright the Hanse authors
#include "node/config/server_tls.hpp"

#include <fmt/ranges.h>

#include <filesystem>

#include "net/address.hpp"
#include "net/client/server_ca.hpp"

namespace hanse::node {
namespace {

Result<void> check_endpoints(const std::vector<std::string>& endpoints, const std::string& ca_file,
                             std::string_view key, std::string_view option) {
  for (const std::string& endpoint : endpoints)
    if (!net::may_connect(TRY(net::parse_host_port(endpoint)).host, ca_file))
      return fail(Code::bad_config,
                  "{0} is not a loopback address, and needs TLS; set {1}, or pass {2}. To do without TLS on a private "
                  "network, set `{1} =` with an empty value, or pass `{2} none`",
                  endpoint, key, option);
  return {};
}

}  // namespace

Result<void> check_server_tls(const FailoverSettings& failover) {
  return check_endpoints(failover.etcd, failover.etcd_credentials.ca_file, "[failover] etcd_ca", "--etcd-ca");
}

Result<void> check_server_tls(const TikvSettings& tikv) {
  const bool uses_tls = net::uses_tls(tikv.ca_file);
  if (uses_tls == tikv.cert_file.empty() || uses_tls == tikv.key_file.empty())
    return fail(Code::bad_config, "TLS for TiKV requires all three files: CA, certificate and key");
  return check_endpoints(tikv.endpoints, tikv.ca_file, "[tikv] ca", "--tikv-ca");
}

Result<void> check_server_tls(const NodeConfig& config) {
  TRY(check_server_tls(config.failover));
  return check_server_tls(config.tikv);
}

TikvSettings with_absolute_paths(TikvSettings tikv) {
  std::error_code ignored;
  if (net::uses_tls(tikv.ca_file))
    for (std::string* file : {&tikv.ca_file, &tikv.cert_file, &tikv.key_file})
      if (!file->empty()) *file = std::filesystem::absolute(*file, ignored).lexically_normal();
  return tikv;
}

std::vector<ConfigEdit> engine_edits(const std::optional<TikvSettings>& to) {
  const auto unless_empty = [](const std::string& value) {
    return value.empty() ? std::nullopt : std::optional(value);
  };
  const TikvSettings tikv = to.value_or(TikvSettings());
  std::vector<ConfigEdit> edits{
      {"storage", "engine", to ? "tikv" : "rocksdb"},
      {"tikv", "endpoints", unless_empty(fmt::to_string(fmt::join(tikv.endpoints, ", ")))},
      {"tikv", "keyspace", unless_empty(tikv.keyspace)},
      {"tikv", "ca", tikv.ca_file == net::kNoTls ? std::string() : unless_empty(tikv.ca_file)},
      {"tikv", "certificate", unless_empty(tikv.cert_file)},
      {"tikv", "key", unless_empty(tikv.key_file)}};
  if (!to) edits.push_back({"tikv", "timeout_ms", std::nullopt});
  return edits;
}

}  // namespace hanse::node
