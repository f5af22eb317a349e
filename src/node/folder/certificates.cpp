// SPDX-License-Identifier: Apache-2.0
// Copyright the Hanse authors
#include "node/folder/certificates.hpp"

#include <algorithm>
#include <filesystem>

#include "access/net/tls.hpp"
#include "crypto/x509_revocation.hpp"

namespace hanse::node {
namespace {

using Certificate = NetworkFacts::Certificate;
using Kind = Certificate::Kind;

// Also marks the own certificates that one of them names.
Result<void> add_lists(const std::string& file, const std::string& folder, std::vector<Certificate>& out) {
  std::error_code ignored;
  if (!std::filesystem::exists(file, ignored)) return {};
  const auto lists = x509::load_revocation_lists(file);
  if (!lists) return pass(lists);
  for (const x509::RevocationList& one : *lists) {
    for (Certificate& listed : out)
      if (listed.kind == Kind::own)
        if (const auto own = x509::load_certificate(listed.file)) listed.revoked |= x509::revokes(one, *own);
    if (one.next_s != 0) out.push_back({file, one.next_s * 1000, Kind::revocation_list, one.issuer, folder});
  }
  return {};
}

}  // namespace

Result<std::vector<Certificate>> certificates_of(const NodeConfig& config) {
  const rpc::RpcConfig clients = served_rpc(config);
  std::vector<Certificate> out;
  const auto is_new = [&](const std::string& file) {
    return std::ranges::find(out, file, &Certificate::file) == out.end();
  };
  for (const std::string& file : {config.gateway.cert_file, clients.cert_file}) {
    if (!is_new(file)) continue;
    const auto own = x509::load_certificate(file);
    if (!own) return pass(own);
    out.push_back({file, own->valid_until_s * 1000, Kind::own, own->name, config.folder, own->valid_from_s * 1000});
  }
  for (const std::string& file : {config.gateway.ca_file, clients.ca_file}) {
    if (!is_new(file)) continue;
    const auto authorities = x509::load_certificates(file);
    if (!authorities) return pass(authorities);
    for (const x509::Certificate& one : *authorities)
      out.push_back(
          {file, one.valid_until_s * 1000, Kind::authority, one.name, config.folder, one.valid_from_s * 1000});
    const std::string lists = net::revocation_file(file);
    if (!is_new(lists)) continue;
    if (const auto added = add_lists(lists, config.folder, out); !added) return pass(added);
  }
  return out;
}

}  // namespace hanse::node
