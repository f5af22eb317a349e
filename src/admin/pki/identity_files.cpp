// SPDX-License-Identifier: Apache-2.0
// Copyright the Hanse authors
#include "admin/pki/identity_files.hpp"

#include "admin/layout/client_files.hpp"
#include "admin/pki/certificate_files.hpp"
#include "keys/password.hpp"
#include "keys/pem_file.hpp"
#include "node/journal/change_journal.hpp"
#include "os/files.hpp"

namespace hanse::admin {

Result<x509::Identity> write_authority(node::FolderWriter& writer, std::string_view name, x509::Validity validity,
                                       Suite suite, x509::KeyType type) {
  auto authority = TRY(x509::create_authority(name, validity, suite, type));
  writer.file("ca/ca.crt", authority.certificate, kPublicMode);
  writer.file("ca/ca.key", authority.key, kSecretMode);
  auto sdk = TRY(x509::issue(authority, "sdk", x509::Usage::client, validity));
  if (const auto copy = issued_file_name(sdk.certificate)) writer.file("ca/" + *copy, sdk.certificate, kPublicMode);
  for (const ClientFile& file : client_files(authority.certificate, sdk.certificate, sdk.key))
    writer.file("sdk/" + file.name, file.text, file.mode);
  return authority;
}

Result<x509::Identity> load_authority(const std::string& folder) {
  TRY(node::recover_journaled_files(folder));
  auto certificate = read_pem_file(folder + "/ca/ca.crt"), key = read_pem_file(folder + "/ca/ca.key");
  if (!certificate || !key)
    return fail(Code::io, "{}; the chain's CA is needed to issue a certificate for a new node",
                (certificate ? key : certificate).error().text);
  if (key->contains("ENCRYPTED")) {
    const auto password = read_password("", false);
    key = password ? x509::open_key(*key, password->text)
                   : fail(Code::bad_key, "the key is encrypted; run the command in a terminal to enter its password");
    if (!key) return fail(key.error(), "{}/ca/ca.key: {}", folder, key.error().text);
  }
  return x509::Identity{std::move(*certificate), std::move(*key)};
}

Result<void> write_node_identity(node::FolderWriter& writer, const std::string& node, const x509::Identity& authority,
                                 std::string_view name, std::string_view trusted, x509::Validity validity) {
  const auto own = TRY(x509::issue(authority, name, x509::Usage::node, validity));
  const std::string at = node.empty() ? "conf/" : node + "/conf/";
  writer.file(at + "ca.crt", trusted, kPublicMode);
  writer.file(at + "tls.crt", own.certificate, kPublicMode);
  if (const auto copy = issued_file_name(own.certificate); copy && !node.empty())
    writer.file("ca/" + *copy, own.certificate, kPublicMode);
  writer.file(at + "tls.key", own.key, kSecretMode);
  return {};
}

std::optional<std::string> issued_file_name(std::string_view certificate) {
  const auto parsed = x509::parse_certificate(certificate);
  if (!parsed || parsed->name.empty() || parsed->name.contains('/')) return std::nullopt;
  return fmt::format("issued/{}-{}.crt", parsed->name, parsed->serial);
}

Result<void> record_node_certificate(const std::string& folder, const std::string& node_folder) {
  const auto certificate = TRY(read_pem_file(node_folder + "/conf/tls.crt"));
  CertificateChange change;
  if (const auto name = issued_file_name(certificate)) change.write(folder + "/ca/" + *name, certificate, kPublicMode);
  return change.apply({});
}

}  // namespace hanse::admin
