// SPDX-License-Identifier: Apache-2.0
// Copyright the Hanse authors
#include "fabric/msp/msp_folder.hpp"

#include <yaml-cpp/yaml.h>

#include <algorithm>

#include "fabric/msp/msp.hpp"
#include "fabric/wire/envelopes.hpp"
#include "keys/device/library_trust.hpp"
#include "keys/device/pkcs11_pin.hpp"
#include "keys/pem_file.hpp"
#include "os/files.hpp"

namespace hanse::fabric {
namespace {

namespace fs = std::filesystem;

// Recognises the metadata files that file managers and browsers create.
bool is_os_metadata(const std::string& name) {
  return name.starts_with('.') || name == "Thumbs.db" || name == "desktop.ini" || name.ends_with(":Zone.Identifier");
}

Result<void> check_folder(const std::string& folder) {
  if (std::error_code error; !fs::is_directory(folder, error))
    return fail(Code::io, "{} is not an MSP directory: {}", folder, error ? error.message() : "it is a file");
  return {};
}

Result<void> read_all(const fs::path& folder, std::vector<std::string>& texts, std::vector<std::string>* warnings) {
  for (const fs::path& file : msp_files_in(folder)) {
    auto pem = read_pem_file(file);
    if (pem) {
      texts.push_back(std::move(*pem));
      continue;
    }
    const bool is_revocation_list = folder.filename() == "crls" && is_der(read_small_file(file).value_or(""));
    if (warnings == nullptr || pem.error().code != Code::bad_encoding || is_revocation_list) return pass(pem);
    warnings->push_back("skipped a file: " + pem.error().text);
  }
  return {};
}

std::string text_in(const YAML::Node& node, const char* key) {
  return !node || !node[key] || node[key].IsNull() ? "" : node[key].as<std::string>();
}

Result<UnitIdentifier> unit_in(const YAML::Node& node, const fs::path& folder, std::vector<std::string>* warnings) {
  std::string file = text_in(node, "Certificate");
  std::ranges::replace(file, '\\', '/');  // as cryptogen writes it on Windows
  const auto certificate = file.empty() ? Result<std::string>() : read_pem_file(folder / file);
  const std::string unit = text_in(node, "OrganizationalUnitIdentifier"), name = folder / "config.yaml";
  if (certificate) return UnitIdentifier{*certificate, unit};
  if (warnings == nullptr || certificate.error().code != Code::io) return within(name, certificate.error());
  warnings->push_back(
      fmt::format("{}: any CA of the MSP may issue the OU {}: {}", name, unit, certificate.error().text));
  return UnitIdentifier{"", unit};
}

Result<void> read_units(const fs::path& folder, FabricMspConfig& config, std::vector<std::string>* warnings) try {
  const auto text = TRY(read_text_file(folder / "config.yaml"));
  const YAML::Node root = YAML::Load(text);
  for (const YAML::Node& node : root["OrganizationalUnitIdentifiers"])
    config.units.push_back(TRY(unit_in(node, folder, nullptr)));
  const YAML::Node nodes = root["NodeOUs"];
  bool is_enabled = false;
  if (!text_in(nodes, "Enable").empty() && !YAML::convert<bool>::decode(nodes["Enable"], is_enabled))
    return fail(Code::bad_config, "{}: NodeOUs.Enable must be true or false", (folder / "config.yaml").string());
  if (!is_enabled) return {};
  NodeUnits& units = config.node_units.emplace(NodeUnits{.enable = true});
  for (const auto& [key, into] : {std::pair("ClientOUIdentifier", &units.client),
                                  {"PeerOUIdentifier", &units.peer},
                                  {"AdminOUIdentifier", &units.admin},
                                  {"OrdererOUIdentifier", &units.orderer}}) {
    if (text_in(nodes[key], "OrganizationalUnitIdentifier").empty()) continue;
    *into = TRY(unit_in(nodes[key], folder, warnings));
  }
  return {};
} catch (const YAML::Exception& problem) {
  return fail(Code::bad_config, "{}: {}; indent YAML with spaces, not tabs", (folder / "config.yaml").string(),
              problem.what());
}

// A CA for TLCP has an SM2 certificate after its P-256 one, but an MSP reads only the first certificate of a file.
bool is_sm2_certificate(const std::string& pem) {
  const auto all = x509::read_certificates(pem);
  return all && x509::is_sm2(X509_get0_pubkey(all->front().get()));
}

Result<Signer> signer_in_token(const std::string& msp_id, const std::string& certificate, const fs::path& uri_file) {
  if (auto refusal = reason_to_distrust(uri_file)) return std::unexpected(std::move(*refusal));
  const std::string uri = TRY(read_text_file(uri_file));
  add_pin_record_directory_of(uri_file);
  auto signer = Signer::from_token(msp_id, certificate, uri);
  if (!signer) return within(uri_file.string(), signer.error());
  return signer;
}

}  // namespace

std::set<fs::path> msp_files_in(const fs::path& folder) {
  std::set<fs::path> files;
  std::error_code absent;
  for (const auto& entry : fs::directory_iterator(folder, absent))
    if (entry.is_regular_file(absent) && !is_os_metadata(entry.path().filename())) files.insert(entry.path());
  return files;
}

Result<FabricMspConfig> read_msp_folder(const std::string& msp_id, const std::string& folder,
                                        std::vector<std::string>* warnings) {
  TRY(check_folder(folder));
  FabricMspConfig config{.name = msp_id, .crypto = CryptoConfig{"SHA2", "SHA256"}};
  for (const auto& [name, into] : {std::pair("cacerts", &config.root_certs),
                                   {"intermediatecerts", &config.intermediate_certs},
                                   {"admincerts", &config.admins},
                                   {"crls", &config.revocation_lists},
                                   {"tlscacerts", &config.tls_root_certs},
                                   {"tlsintermediatecerts", &config.tls_intermediate_certs}})
    TRY(read_all(fs::path(folder) / name, *into, warnings));
  if (config.root_certs.empty())
    TRY(read_all(fs::path(folder) / "cacerts", config.root_certs, nullptr));  // Names the cause.
  if (config.root_certs.empty())
    return fail(Code::bad_config, "{} is not an MSP directory: no certificate in cacerts/", folder);
  if (std::ranges::any_of(config.root_certs, is_sm2_certificate)) config.crypto = {kSm3Family, "SHA256"};
  std::error_code absent;
  if (fs::exists(fs::path(folder) / "config.yaml", absent)) TRY(read_units(folder, config, warnings));
  return config;
}

Result<FabricMspConfig> read_node_msp(const std::string& msp_id, const std::string& folder,
                                      const std::string& tls_cert_file, const std::string& tls_ca_file,
                                      std::vector<std::string>* warnings) {
  auto config = read_msp_folder(msp_id, folder, warnings);
  if (!config || !config->tls_root_certs.empty()) return config;
  if (!tls_ca_file.empty()) {
    config->tls_root_certs.push_back(TRY(read_pem_file(tls_ca_file)));
    return config;
  }
  fs::path tls = fs::path(tls_cert_file).parent_path();
  if (tls.filename() == "signcerts") tls = tls.parent_path();
  TRY(read_all(tls / "tlscacerts", config->tls_root_certs, warnings));
  TRY(read_all(tls / "tlsintermediatecerts", config->tls_intermediate_certs, warnings));
  if (!config->tls_root_certs.empty()) return config;
  const auto copied = read_pem_file(tls / "ca.crt");
  if (!copied)
    return fail(Code::bad_config, "{}/tlscacerts/ or the file in tls_ca must contain the CA that issued {} ({})",
                folder, tls_cert_file, copied.error().text);
  config->tls_root_certs = {*copied};
  return config;
}

// Enrolling again leaves the earlier keys in the keystore.
Result<Signer> read_signer(const std::string& msp_id, const std::string& folder) {
  TRY(check_folder(folder));
  std::vector<std::string> certificates, skipped;
  TRY(read_all(fs::path(folder) / "signcerts", certificates, &skipped));
  if (certificates.empty()) TRY(read_all(fs::path(folder) / "signcerts", certificates, nullptr));  // Names the cause.
  if (certificates.empty()) return fail(Code::bad_config, "{} has no certificate in signcerts/", folder);
  const fs::path uri_file = fs::path(folder) / "keystore/pkcs11.uri";
  if (std::error_code absent; fs::exists(uri_file, absent))
    return signer_in_token(msp_id, certificates.front(), uri_file);
  Result<Signer> signer = fail(Code::bad_key, "no private key found");
  for (const fs::path& file : msp_files_in(fs::path(folder) / "keystore")) {
    const auto key = read_open_key_file(file);
    signer = key ? Signer::from(msp_id, certificates.front(), *key) : pass(key);
    if (signer) return signer;
  }
  return fail(signer.error(), "{}/keystore: {}", folder, signer.error().text);
}

}  // namespace hanse::fabric
