// SPDX-License-Identifier: Apache-2.0
// Copyright the Hanse authors
#include "fabric/service/credentials.hpp"

#include <filesystem>
#include <map>

#include "crypto/x509/x509.hpp"
#include "fabric/msp/msp_folder.hpp"
#include "fabric/wire/envelopes.hpp"
#include "keys/certificate_files.hpp"
#include "keys/pem_file.hpp"

namespace hanse::fabric {

namespace fs = std::filesystem;

namespace {

Result<std::string> read_client_cas(const RoleSettings& role) {
  std::vector<std::string> skipped;
  const auto config = TRY(read_node_msp(role.msp_id, role.msp_folder, role.tls_cert_file, role.tls_ca_file, &skipped));
  const auto msp = TRY(Msp::from(config));
  if (role.client_ca_file.empty()) return msp.tls_authorities();
  const auto named = TRY(read_pem_file(role.client_ca_file));
  if (!x509::read_certificates(named)) return fail(Code::bad_config, "{} has no PEM certificate", role.client_ca_file);
  return msp.tls_authorities() + named + "\n";
}

}  // namespace

Result<Credentials> read_credentials(const RoleSettings& role) {
  std::vector<std::string> warnings;
  auto config = TRY(read_msp_folder(role.msp_id, role.msp_folder, &warnings));
  auto msp = TRY(Msp::from(std::move(config)));
  const auto signer = TRY(read_signer(role.msp_id, role.msp_folder));
  const auto tls = TRY(read_tls(role));
  const auto server_tls = TRY(net::grpc_server_tls(tls.certificate, tls.key));
  const auto own = msp.identify(decode<SerializedIdentity>(signer.identity().serialized)->certificate);
  if (!own || !own->is_valid())
    return fail(Code::bad_certificate, "{}: the MSP rejects its own certificate in signcerts/: {}", role.msp_folder,
                own ? own->problem : own.error().text);
  if (signer.identity().signs_with_sm2 && !msp.uses_sm3())
    return fail(Code::bad_certificate, "{}: an SM2 identity requires an SM2 CA in cacerts/", role.msp_folder);
  if (!role.requires_client_auth) return Credentials{std::move(msp), signer, tls, server_tls, "", warnings};
  const auto cas = TRY(read_client_cas(role));
  const auto mutual_tls =
      TRY(net::grpc_mutual_tls({role.msp_folder + "/tlscacerts and client_ca", cas}, tls.certificate, tls.key));
  return Credentials{std::move(msp), signer, tls, mutual_tls, cas, warnings};
}

Result<OrdererCredentials> read_orderer_credentials(const Settings& settings) {
  auto own = TRY(read_credentials(*settings.orderer));
  const auto by_tls = Signer::from_tls(own.tls.certificate.text, own.tls.key.text);
  if (!by_tls) return within(settings.orderer->tls_key_file, by_tls.error());
  const auto admins =
      TRY(settings.admin_ca_file.empty() ? own.msp.tls_authorities() : read_pem_file(settings.admin_ca_file));
  if (admins.empty())
    return fail(Code::bad_config, "{}/tlscacerts has no certificate; set admin_ca to the CA of the osnadmin clients",
                settings.orderer->msp_folder);
  const net::PemFile authorities{
      settings.admin_ca_file.empty() ? settings.orderer->msp_folder + "/tlscacerts" : settings.admin_ca_file, admins};
  const auto admin_tls = TRY(net::TlsContext::from(
      {.authorities = authorities, .certificate = own.tls.certificate, .key = own.tls.key}, net::TlsPeers::clients));
  return OrdererCredentials{std::move(own), *by_tls, admin_tls};
}

std::vector<CertificateValidity> certificate_validities(const Settings& settings) {
  std::map<std::string, bool> is_own{{settings.admin_ca_file, false}};  // by file
  for (const auto& role : {settings.peer, settings.orderer}) {
    if (!role) continue;
    is_own[role->tls_cert_file] = true;
    is_own.try_emplace(role->client_ca_file, false);
    is_own.try_emplace(role->tls_ca_file, false);
    const fs::path msp(role->msp_folder);
    const auto files = msp_files_in(msp / "signcerts");
    const auto own = std::ranges::find_if(files, [](const fs::path& file) { return read_pem_file(file).has_value(); });
    if (own != files.end()) is_own[*own] = true;
    for (const char* kind : {"cacerts", "intermediatecerts", "tlscacerts", "tlsintermediatecerts"})
      for (const fs::path& file : msp_files_in(msp / kind)) is_own.try_emplace(file, false);
  }
  std::vector<CertificateValidity> lives;
  for (const auto& [file, own] : is_own)
    if (const auto all = x509::load_certificates(file)) {
      const x509::Certificate first = std::ranges::min(*all, {}, &x509::Certificate::valid_until_s);
      lives.push_back({file, first.valid_from_s, first.valid_until_s, own});
    }
  return lives;
}

}  // namespace hanse::fabric
