// SPDX-License-Identifier: Apache-2.0
// Copyright the Hanse authors
#include "admin/pki/tls_replacement.hpp"

#include <algorithm>

#include "admin/pki/certificate_trust.hpp"
#include "admin/pki/identity_files.hpp"
#include "admin/pki/node_certificates.hpp"
#include "admin/pki/web3_certificates.hpp"
#include "crypto/x509/x509_keys.hpp"
#include "keys/pem_file.hpp"
#include "node/config/paths.hpp"

namespace hanse::admin {
namespace {

// Returns the CA's copies of the node's certificates for earlier keys. A renewal keeps the key, so a thief may have a
// certificate that the node has long stopped using.
Result<std::vector<std::string>> files_of_earlier_keys(const node::NodeConfig& node, const TlsReplacement& request) {
  const auto authority = TRY(Authority::open(request.authority, request.folder));
  const auto current = TRY(read_pem_file(node.gateway.cert_file));
  const auto web3 = TRY(pem_if_present(node.rpc.web3_cert_file));
  std::vector<std::string> files;
  for (const std::string& name : {TRY(x509::parse_certificate(current)).name, web3_certificate_name(node.name)}) {
    const auto issued = TRY(authority.issued_to(name));
    for (const std::string& one : issued)
      if (!x509::certify_same_key(one, current) && !x509::certify_same_key(one, web3))
        files.push_back(authority.file(issued_file_name(one).value_or("")));
  }
  return files;
}

Result<bool> rejects_certificate(const node::NodeConfig& node, const std::string& pem) {
  const auto certificate = TRY(x509::parse_certificate(pem));
  const auto text = TRY(pem_if_present(net::revocation_file(node.gateway.ca_file)));
  if (text.empty()) return false;
  const auto lists = TRY(x509::parse_revocation_lists(text));
  return std::ranges::any_of(lists, [&](const x509::RevocationList& list) { return x509::revokes(list, certificate); });
}

Result<bool> check_remote_replacement(const node::NodeConfig& node, const std::string& old_certificate,
                                      bool has_new_key, CertificateReport& report) {
  const bool is_revoked = TRY(rejects_certificate(node, old_certificate));
  if (!is_revoked)
    report.next.push_back(fmt::format(
        "on the CA's machine, run: hanse certificate revoke DIR {}; then here and at every other organisation: hanse "
        "certificate install DIR crl.pem",
        node.name));
  if (!is_revoked || !has_new_key)
    report.next.push_back(fmt::format(
        "once the old certificate is revoked, get a new one, starting with: hanse certificate request {} node.csr",
        node.folder));
  return is_revoked && has_new_key;
}

}  // namespace

Result<bool> replace_tls_key(const node::NodeConfig& node, const TlsReplacement& request, CertificateReport& report) {
  const bool has_new_key = !x509::certify_same_key(TRY(read_pem_file(node.gateway.cert_file)), request.old_certificate);
  const std::string ca = authority_folder(request.folder);
  if (!node::path_exists(ca + "/ca.key"))
    return check_remote_replacement(node, request.old_certificate, has_new_key, report);
  if (!has_new_key) {
    const auto renewed =
        TRY(renew_node_certificates({.folder = node.folder, .authority = request.authority, .new_key = true}));
    report.done.insert(report.done.end(), renewed.done.begin(), renewed.done.end());
  }
  // No member uses these certificates, so revoking them cannot cost a quorum.
  const auto files = TRY(files_of_earlier_keys(node, request));
  const auto revoked = TRY(revoke_certificates(
      {.folder = request.folder, .who = files, .authority = request.authority, .accepted = {Risk::outage}}));
  if (!revoked.unconfirmed.empty())
    return fail(Code::timeout, "{} may still accept the old certificate; for the cause, run: hanse doctor {}",
                fmt::join(revoked.unconfirmed, ", "), request.folder);
  report.done.push_back(
      fmt::format("{}: has a new TLS key; the certificates of its earlier keys are revoked", node.name));
  report.next.push_back(fmt::format(
      "on your other machines and at other organisations, run: hanse certificate install DIR {}/crl.pem", ca));
  return true;
}

}  // namespace hanse::admin
