// SPDX-License-Identifier: Apache-2.0
// Copyright the Hanse authors
#include "fabric/msp/msp_folder.hpp"

#include <yaml-cpp/yaml.h>

#include <filesystem>
#include <set>

#include "crypto/pem_file.hpp"

namespace hanse::fabric {
namespace {

namespace fs = std::filesystem;

std::set<fs::path> files_in(const fs::path& folder) {
  std::set<fs::path> files;
  std::error_code absent;
  for (const auto& entry : fs::directory_iterator(folder, absent))
    if (entry.is_regular_file(absent) && !entry.path().filename().string().starts_with('.')) files.insert(entry.path());
  return files;
}

Result<void> read_all(const fs::path& folder, std::vector<std::string>& texts) {
  for (const fs::path& file : files_in(folder)) {
    auto text = read_pem_file(file);
    if (!text) return pass(text);
    texts.push_back(std::move(*text));
  }
  return {};
}

Result<UnitIdentifier> unit_in(const YAML::Node& node, const fs::path& folder) {
  const auto file = node["Certificate"].as<std::string>("");
  const auto certificate = file.empty() ? Result<std::string>() : read_pem_file(folder / file);
  if (!certificate) return pass(certificate);
  return UnitIdentifier{*certificate, node["OrganizationalUnitIdentifier"].as<std::string>()};
}

Result<void> read_units(const fs::path& folder, FabricMspConfig& config) try {
  const auto text = read_text_file(folder / "config.yaml");
  if (!text) return pass(text);
  const YAML::Node root = YAML::Load(*text);
  for (const YAML::Node& node : root["OrganizationalUnitIdentifiers"]) {
    const auto unit = unit_in(node, folder);
    if (!unit) return pass(unit);
    config.units.push_back(*unit);
  }
  const YAML::Node nodes = root["NodeOUs"];
  if (!nodes || !nodes["Enable"].as<bool>(false)) return {};
  NodeUnits& units = config.node_units.emplace(NodeUnits{.enable = true});
  for (const auto& [key, into] : {std::pair("ClientOUIdentifier", &units.client),
                                  {"PeerOUIdentifier", &units.peer},
                                  {"AdminOUIdentifier", &units.admin},
                                  {"OrdererOUIdentifier", &units.orderer}}) {
    if (!nodes[key]) continue;
    const auto unit = unit_in(nodes[key], folder);
    if (!unit) return pass(unit);
    *into = *unit;
  }
  return {};
} catch (const YAML::Exception& problem) {
  return fail(Code::bad_config, "{}: {}", (folder / "config.yaml").string(), problem.what());
}

}  // namespace

Result<FabricMspConfig> read_msp_folder(const std::string& msp_id, const std::string& folder) {
  FabricMspConfig config{.name = msp_id, .crypto = CryptoConfig{"SHA2", "SHA256"}};
  for (const auto& [name, into] : {std::pair("cacerts", &config.root_certs),
                                   {"intermediatecerts", &config.intermediate_certs},
                                   {"admincerts", &config.admins},
                                   {"crls", &config.revocation_lists},
                                   {"tlscacerts", &config.tls_root_certs},
                                   {"tlsintermediatecerts", &config.tls_intermediate_certs}})
    if (const auto read = read_all(fs::path(folder) / name, *into); !read) return pass(read);
  if (config.root_certs.empty())
    return fail(Code::bad_config, "{} is no MSP folder: it has no certificate in cacerts/", folder);
  std::error_code absent;
  if (fs::exists(fs::path(folder) / "config.yaml", absent))
    if (const auto read = read_units(folder, config); !read) return pass(read);
  return config;
}

// Enrolling again leaves the earlier keys in the keystore.
Result<Signer> read_signer(const std::string& msp_id, const std::string& folder) {
  std::vector<std::string> certificates;
  if (const auto read = read_all(fs::path(folder) / "signcerts", certificates); !read) return pass(read);
  if (certificates.empty()) return fail(Code::bad_config, "{} has no certificate in signcerts/", folder);
  Result<Signer> signer = fail(Code::bad_key, "there is no key");
  for (const fs::path& file : files_in(fs::path(folder) / "keystore")) {
    const auto key = read_open_key_file(file);
    signer = key ? Signer::from(msp_id, certificates.front(), *key) : pass(key);
    if (signer) return signer;
  }
  return fail(signer.error().code, "{}/keystore: {}", folder, signer.error().text);
}

}  // namespace hanse::fabric
