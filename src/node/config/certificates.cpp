// SPDX-License-Identifier: Apache-2.0
// Copyright the Hanse authors
#include "node/config/certificates.hpp"

#include <algorithm>

#include "crypto/x509/x509_revocation.hpp"
#include "keys/certificate_files.hpp"
#include "net/tls/tls.hpp"
#include "node/config/paths.hpp"

namespace hanse::node {
namespace {

using Certificate = NetworkFacts::Certificate;
using Kind = Certificate::Kind;

// Merges a CA and its SM2 counterpart into one entry with the earlier expiry.
void add_once(Certificate one, std::vector<Certificate>& out) {
  const auto twin = std::ranges::find_if(out, [&](const Certificate& other) {
    return other.kind == one.kind && other.file == one.file && other.name == one.name;
  });
  if (twin == out.end()) out.push_back(std::move(one));
  else if (one.until_ms < twin->until_ms) *twin = std::move(one);
}

// Adds the revocation lists, and marks the node's certificates that they revoke.
Result<void> add_lists(const std::string& file, const std::string& folder, std::vector<Certificate>& out) {
  if (!path_exists(file)) return {};
  const auto lists = TRY(x509::load_revocation_lists(file));
  for (const x509::RevocationList& one : lists) {
    for (Certificate& listed : out)
      if (listed.kind == Kind::own)
        if (const auto own = x509::load_own_certificates(listed.file))
          for (const x509::Certificate& each : *own) listed.revoked |= x509::revokes(one, each);
    if (one.next_s != 0) add_once({file, one.next_s * 1000, Kind::revocation_list, one.issuer, folder}, out);
  }
  return {};
}

}  // namespace

Result<Certificate> own_certificate(const std::string& file, const std::string& folder) {
  const auto own = TRY(x509::load_own_certificates(file));
  const x509::Certificate first = std::ranges::min(own, {}, &x509::Certificate::valid_until_s);
  return Certificate{file, first.valid_until_s * 1000, Kind::own, first.name, folder, first.valid_from_s * 1000};
}

Result<std::vector<Certificate>> certificates_of(const NodeConfig& config) {
  const rpc::RpcConfig clients = served_rpc(config);
  std::vector<Certificate> out;
  const auto is_new = [&](const std::string& file) {
    return std::ranges::find(out, file, &Certificate::file) == out.end();
  };
  for (const std::string& file : {config.gateway.cert_file, clients.cert_file})
    if (is_new(file)) out.push_back(TRY(own_certificate(file, config.folder)));
  for (const std::string& file : {config.gateway.ca_file, clients.ca_file, clients.web3_ca_file}) {
    if (file.empty() || !is_new(file)) continue;
    const auto authorities = TRY(x509::load_certificates(file));
    for (const x509::Certificate& one : authorities)
      add_once({file, one.valid_until_s * 1000, Kind::authority, one.name, config.folder, one.valid_from_s * 1000},
               out);
    const std::string lists = net::revocation_file(file);
    if (!is_new(lists)) continue;
    TRY(add_lists(lists, config.folder, out));
  }
  // It comes after the revocation lists, which Web3 clients do not read.
  if (const std::string& file = clients.web3_cert_file; !file.empty() && is_new(file))
    out.push_back(TRY(own_certificate(file, config.folder)));
  return out;
}

}  // namespace hanse::node
