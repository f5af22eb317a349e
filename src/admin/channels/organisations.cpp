// SPDX-License-Identifier: Apache-2.0
// Copyright the Hanse authors
#include "admin/channels/organisations.hpp"

#include <openssl/pem.h>
#include <openssl/x509v3.h>

#include "admin/channels/provisioning.hpp"
#include "admin/layout/local_node.hpp"
#include "admin/pki/clock_check.hpp"
#include "admin/pki/reload.hpp"
#include "admin/site/site_standby.hpp"
#include "base/check.hpp"
#include "base/utc_time.hpp"
#include "crypto/openssl_key.hpp"
#include "crypto/x509/x509_text.hpp"
#include "fabric/service/settings.hpp"
#include "node/journal/folder_writer.hpp"
#include "os/files.hpp"

namespace hanse::fabric {
namespace {

namespace fs = std::filesystem;

using node::FolderWriter;
using Certified = x509::Identity;
using Pairs = std::vector<std::pair<int, std::string>>;

constexpr long kValidDays = 3650, kClockSlackS = 3600;
constexpr unsigned kPortsApart = 2000;

std::string generate_key(Suite suite) {
  if (suite == Suite::standard) return x509::create_key();
  const x509::Pkey key(EVP_PKEY_Q_keygen(nullptr, nullptr, "SM2"));
  CHECK(key);
  return to_pem(key.get(), "");
}

// Creates a key and a certificate, which is self-signed if `issuer` is null.
Certified certify(Suite suite, const Certified* issuer, const Pairs& subject, const Pairs& extensions) {
  Certified made{.key = generate_key(suite)};
  const auto key = x509::read_keys(made.key), signing = x509::read_keys(issuer ? issuer->key : made.key);
  const x509::X509Handle certificate(X509_new());
  X509* const own = certificate.get();
  const auto above = issuer ? x509::read_certificates(issuer->certificate) : Result<std::vector<x509::X509Handle>>();
  X509* const authority = issuer ? above->front().get() : own;
  const OpensslHandle<BIGNUM, BN_free> serial(BN_new());
  CHECK(BN_rand(serial.get(), 127, BN_RAND_TOP_ONE, BN_RAND_BOTTOM_ANY) == 1 &&
        BN_to_ASN1_INTEGER(serial.get(), X509_get_serialNumber(own)));
  CHECK(X509_set_version(own, X509_VERSION_3) == 1 && X509_set_pubkey(own, key->front().get()) == 1);
  CHECK(X509_gmtime_adj(X509_getm_notBefore(own), -kClockSlackS) &&
        X509_gmtime_adj(X509_getm_notAfter(own), kValidDays * 86'400));
  for (const auto& [field, text] : subject)
    CHECK(X509_NAME_add_entry_by_NID(X509_get_subject_name(own), field, MBSTRING_UTF8, as_bytes(text).data(),
                                     static_cast<int>(text.size()), -1, 0) == 1);
  CHECK(X509_set_issuer_name(own, X509_get_subject_name(authority)) == 1);
  X509V3_CTX context;
  X509V3_set_ctx(&context, authority, own, nullptr, nullptr, 0);
  for (const auto& [kind, text] : extensions) {
    const OpensslHandle<X509_EXTENSION, X509_EXTENSION_free> extension(
        X509V3_EXT_conf_nid(nullptr, &context, kind, text.c_str()));
    CHECK(extension && X509_add_ext(own, extension.get(), -1) == 1);
  }
  const x509::Bio pem(BIO_new(BIO_s_mem()));
  CHECK(X509_sign_ctx(own, x509::signing_context(signing->front().get()).get()) > 0);
  CHECK(PEM_write_bio_X509(pem.get(), own) == 1);
  made.certificate = x509::text_of(pem);
  return made;
}

class OrganisationWriter {
 public:
  OrganisationWriter(FolderWriter& files, const std::string& kind, const std::string& domain, Suite suite)
      : files_(files),
        suite_(suite),
        root_(kind + "/" + domain + "/"),
        domain_(domain),
        authority_(add_authority("ca", suite)),
        tls_authority_(add_authority("tlsca", Suite::standard)) {
    add_msp(root_ + "msp/");
  }

  // Writes an identity and returns its directory. TLS files are named "server" for hosts and "client" for users.
  std::string add(const std::string& location, const std::string& name, const std::string& role) {
    const Pairs usual{{NID_basic_constraints, "critical,CA:FALSE"},
                      {NID_key_usage, "critical,digitalSignature"},
                      {NID_authority_key_identifier, "keyid"}};
    const bool is_user = location == "users";
    Pairs for_tls = usual;
    for_tls.emplace_back(NID_ext_key_usage, "serverAuth,clientAuth");
    if (!is_user) for_tls.emplace_back(NID_subject_alt_name, "DNS:" + name + ",DNS:localhost,IP:127.0.0.1");
    const Certified signer =
        certify(suite_, &authority_, {{NID_organizationalUnitName, role}, {NID_commonName, name}}, usual);
    const Certified tls = certify(Suite::standard, &tls_authority_, {{NID_commonName, name}}, for_tls);
    const std::string folder = root_ + location + "/" + name + "/",
                      tls_name = folder + (is_user ? "tls/client" : "tls/server");
    add_msp(folder + "msp/");
    write(signer, folder + "msp/signcerts/" + name + "-cert.pem", folder + "msp/keystore/priv_sk");
    write(tls, tls_name + ".crt", tls_name + ".key");
    files_.file(folder + "tls/ca.crt", tls_authority_.certificate, kPublicMode);
    return folder;
  }

 private:
  void write(const Certified& identity, const std::string& certificate_file, const std::string& key_file) {
    files_.file(certificate_file, identity.certificate, kPublicMode);
    files_.file(key_file, identity.key, kSecretMode);
  }

  std::string file_of(const std::string& authority) const { return fmt::format("{}.{}-cert.pem", authority, domain_); }

  Certified add_authority(const std::string& name, Suite suite) {
    Certified made = certify(suite, nullptr, {{NID_organizationName, domain_}, {NID_commonName, name + "." + domain_}},
                             {{NID_basic_constraints, "critical,CA:TRUE"},
                              {NID_key_usage, "critical,digitalSignature,keyCertSign,cRLSign"},
                              {NID_subject_key_identifier, "hash"}});
    write(made, root_ + name + "/" + file_of(name), root_ + name + "/priv_sk");
    return made;
  }

  void add_msp(const std::string& folder) {
    files_.file(folder + "config.yaml", node_units_text(file_of("ca")), kPublicMode);
    files_.file(folder + "cacerts/" + file_of("ca"), authority_.certificate, kPublicMode);
    files_.file(folder + "tlscacerts/" + file_of("tlsca"), tls_authority_.certificate, kPublicMode);
  }

  FolderWriter& files_;
  const Suite suite_;
  const std::string root_, domain_;
  const Certified authority_, tls_authority_;
};

std::string section(std::string_view name, unsigned port, const std::string& msp_id, const std::string& folder) {
  return fmt::format(
      "[{0}]\nport = {1}\nmsp_id = {2}\nmsp = ../organizations/{3}msp\ntls_cert = ../organizations/{3}tls/server.crt\n"
      "tls_key = ../organizations/{3}tls/server.key\n\n",
      name, port, msp_id, folder);
}

fs::path staging_folder(const std::string& chain_folder) {
  return fs::path(chain_folder) / "organizations" / kStagedSettings;
}

Result<void> copy_settings_to_standby(const std::string& node_folder) {
  if (!admin::other_member(node_folder)) return {};
  const auto node = TRY(admin::load_node(node_folder));
  admin::CertificateReport report;
  return admin::copy_files_to_standby(node.config, report);
}

Result<void> install_settings(const fs::path& staging, std::span<const std::string> node_folders, bool is_durable) {
  for (const std::string& folder : node_folders) {
    const fs::path staged = staging / fs::path(folder).filename();
    if (std::error_code absent; has_settings(folder) || !fs::exists(staged, absent)) continue;
    const auto text = TRY(read_small_file(staged));
    TRY(write_small_file(settings_file_in(folder), text, kPublicMode, is_durable));
  }
  for (const std::string& folder : node_folders) TRY(copy_settings_to_standby(folder));
  std::error_code error;
  fs::remove_all(staging, error);
  if (error) return fail(Code::io, "cannot remove {}: {}", staging.string(), error.message());
  return {};
}

// The keys and the staged settings appear in one rename.
Result<void> create_organisations(const std::string& chain_folder, std::span<const std::string> node_folders,
                                  const NetworkPlan& plan) {
  if (plan.first_port + kPortsApart * (node_folders.size() - 1) + 3 > 65535)
    return fail(Code::bad_config,
                "ports for {} nodes, spaced {} apart from {}, would exceed 65535; lower --fabric-port",
                node_folders.size(), kPortsApart, plan.first_port);
  if (!plan.is_development) TRY(admin::check_issuing_clock(chain_folder, wall_clock_ms()));
  const Suite suite = plan.uses_sm2 ? Suite::sm : Suite::standard;
  return node::write_folder(chain_folder + "/organizations", !plan.is_development, [&](FolderWriter& files) {
    OrganisationWriter orderers(files, "ordererOrganizations", "example.com", suite);
    orderers.add("users", "Admin@example.com", "admin");
    for (unsigned i = 0; i < node_folders.size(); ++i) {
      const std::string domain = fmt::format("org{}.example.com", i + 1);
      const unsigned port = plan.first_port + kPortsApart * i;
      OrganisationWriter peers(files, "peerOrganizations", domain, suite);
      peers.add("users", "Admin@" + domain, "admin");
      peers.add("users", "User1@" + domain, "client");
      files.file(
          kStagedSettings / fs::path(node_folders[i]).filename(),
          section("orderer", port, "OrdererMSP",
                  orderers.add("orderers", fmt::format("orderer{}.example.com", i == 0 ? "" : std::to_string(i + 1)),
                               "orderer")) +
              section("peer", port + 1, fmt::format("Org{}MSP", i + 1), peers.add("peers", "peer0." + domain, "peer")) +
              fmt::format("[chaincode]\nbuild = {0}\ndevelopment = {0}\n", plan.is_development),
          kPublicMode);
    }
    return Result<void>();
  });
}

}  // namespace

bool needs_organisations(const std::string& chain_folder, std::span<const std::string> node_folders) {
  std::error_code absent;
  return std::ranges::none_of(node_folders, has_settings) || fs::exists(staging_folder(chain_folder), absent);
}

Result<void> write_organisations(const std::string& chain_folder, std::span<const std::string> node_folders,
                                 const NetworkPlan& plan) {
  const fs::path staging = staging_folder(chain_folder);
  if (std::error_code absent; !fs::exists(staging, absent)) TRY(create_organisations(chain_folder, node_folders, plan));
  return install_settings(staging, node_folders, !plan.is_development);
}

}  // namespace hanse::fabric
