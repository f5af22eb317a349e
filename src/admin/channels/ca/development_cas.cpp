// SPDX-License-Identifier: Apache-2.0
// Copyright the Hanse authors
#include "admin/channels/ca/development_cas.hpp"

#include <yaml-cpp/yaml.h>

#include <nlohmann/json.hpp>

#include "admin/channels/ca/ca_folder.hpp"
#include "admin/channels/provisioning.hpp"
#include "fabric/ca/server.hpp"
#include "keys/pem_file.hpp"
#include "node/journal/folder_writer.hpp"
#include "os/files.hpp"

namespace hanse::fabric {
namespace {

namespace fs = std::filesystem;

using OrderedJson = nlohmann::ordered_json;

struct DevelopmentOrganisation {
  const LocalNode* node = nullptr;  // its peer, or its first orderer
  bool has_peer = false;
  std::string name;  // org1, or orderer
  std::int64_t ca_port = 0;

  const RoleSettings& role() const { return has_peer ? *node->settings.peer : *node->settings.orderer; }
  fs::path root() const { return (fs::path(role().msp_folder) / "../../../.").lexically_normal().parent_path(); }
  std::string domain() const { return root().filename(); }
};

bool is_present(const fs::path& path) {
  std::error_code absent;
  return fs::exists(path, absent);
}

// With the default ports, the CAs are at 7054 (org1), 8054 (org2), 9054 (orderers), 11054 (org3), and so on.
std::vector<DevelopmentOrganisation> organisations_of(const LocalNetwork& network) {
  const Settings& first = network.nodes().front().settings;
  const std::int64_t base = (first.orderer ? first.orderer->port : first.peer->port - 1) + 4;
  std::vector<DevelopmentOrganisation> all;
  for (const LocalNode* peer : network.peers()) {
    const std::int64_t index = std::ssize(all);
    DevelopmentOrganisation organisation{peer, true, "", base + index * (index < 2 ? 1000 : 2000)};
    organisation.name = organisation.domain().substr(0, organisation.domain().find('.'));
    all.push_back(organisation);
  }
  if (first.orderer) all.push_back({&network.nodes().front(), false, "orderer", base + 2000});
  return all;
}

Result<void> create_development_ca(const DevelopmentOrganisation& organisation, const fs::path& folder) {
  const fs::path keys = organisation.root() / "ca";
  x509::Identity identity;
  identity.certificate = TRY(read_pem_file(keys / fmt::format("ca.{}-cert.pem", organisation.domain())));
  identity.key = TRY(read_open_key_file(keys / "priv_sk"));
  ca::NewAuthority plan{{.folder = folder, .name = "ca-" + organisation.name, .port = organisation.ca_port}};
  plan.settings.hosts.push_back("ca." + organisation.domain());
  plan.settings.password_cost = 4;  // The passwords are public anyway.
  plan.settings.allows_identity_removal = true;
  plan.settings.allows_affiliation_removal = true;
  plan.settings.pseudonyms_max = 1000;
  plan.admin_id = kDevelopmentAdmin;
  plan.admin_password = kDevelopmentPassword;
  plan.affiliations = {"org1.department1", "org1.department2", "org2.department1", organisation.name + ".department1"};
  if (!organisation.has_peer) plan.affiliations.pop_back();
  plan.existing = identity;
  plan.is_durable = false;
  TRY(ca::create_authority(plan));
  // Some of Fabric's samples verify the server with this file.
  return write_small_file(folder / "tls-cert.pem", identity.certificate, kPublicMode, false);
}

void emit_yaml(YAML::Emitter& out, const OrderedJson& value) {
  if (value.is_object()) {
    out << YAML::BeginMap;
    for (const auto& [key, member] : value.items()) emit_yaml(out << YAML::Key << key << YAML::Value, member);
    out << YAML::EndMap;
  } else if (value.is_array()) {
    out << YAML::BeginSeq;
    for (const OrderedJson& item : value) emit_yaml(out, item);
    out << YAML::EndSeq;
  } else if (value.is_boolean()) {
    out << value.get<bool>();
  } else {
    const auto text = value.get<std::string>();
    out << (text.contains('\n') ? YAML::Literal : YAML::DoubleQuoted) << text;
  }
}

Result<OrderedJson> connection_profile(const DevelopmentOrganisation& organisation, const DevelopmentCa& authority,
                                       const std::string& ca_certificate) {
  const RoleSettings& role = organisation.role();
  const std::string title = role.msp_id.substr(0, role.msp_id.rfind("MSP"));
  const std::string peer = "peer0." + organisation.domain(), ca_host = "ca." + organisation.domain();
  const auto tls_authority = TRY(read_pem_file(fs::path(role.tls_cert_file).parent_path() / "ca.crt"));
  OrderedJson profile{{"name", "test-network-" + organisation.name}, {"version", "1.0.0"}};
  profile["client"]["organization"] = title;
  profile["client"]["connection"]["timeout"]["peer"]["endorser"] = "300";
  profile["organizations"][title] = {{"mspid", role.msp_id},
                                     {"peers", OrderedJson::array({peer})},
                                     {"certificateAuthorities", OrderedJson::array({ca_host})}};
  profile["peers"][peer] = {{"url", "grpcs://" + organisation.node->settings.peer_address},
                            {"tlsCACerts", {{"pem", tls_authority}}},
                            {"grpcOptions", {{"ssl-target-name-override", peer}, {"hostnameOverride", peer}}}};
  profile["certificateAuthorities"][ca_host] = {{"url", authority.url},
                                                {"caName", authority.name},
                                                {"tlsCACerts", {{"pem", OrderedJson::array({ca_certificate})}}},
                                                {"httpOptions", {{"verify", true}}}};
  return profile;
}

// Returns the path of the JSON file.
Result<std::string> write_profiles(const DevelopmentOrganisation& organisation, const OrderedJson& profile) {
  const std::string stem = organisation.root() / ("connection-" + organisation.name);
  YAML::Emitter yaml;
  emit_yaml(yaml, profile);
  TRY(write_small_file(stem + ".yaml", std::string(yaml.c_str()) + "\n", kPublicMode, false));
  const std::string json = profile.dump(2, ' ', false, OrderedJson::error_handler_t::replace);
  TRY(write_small_file(stem + ".json", json + "\n", kPublicMode, false));
  return stem + ".json";
}

// The format is that of the file system wallets of fabric-network and fabric-gateway-java.
void add_to_wallet(node::FolderWriter& files, const std::string& label, const std::string& msp_id,
                   const x509::Identity& identity) {
  const OrderedJson entry{{"credentials", {{"certificate", identity.certificate}, {"privateKey", identity.key}}},
                          {"mspId", msp_id},
                          {"type", "X.509"},
                          {"version", 1}};
  files.file(label + ".id", entry.dump(-1, ' ', false, OrderedJson::error_handler_t::replace), kSecretMode);
}

// Fabric's samples use the organisation's directory as the home of fabric-ca-client, with the registrar enrolled. They
// also copy its config.yaml into MSPs whose CA file has another name, so that file must not name one.
Result<void> write_client_home(const fs::path& root, const ca::Settings& settings, const x509::Identity& registrar) {
  std::error_code ignored;
  for (const char* directory : {"msp/signcerts", "msp/keystore"}) fs::create_directories(root / directory, ignored);
  TRY(write_small_file(root / "msp/signcerts/cert.pem", registrar.certificate, kPublicMode, false));
  TRY(write_small_file(root / "msp/keystore/priv_sk", registrar.key, kSecretMode, false));
  TRY(write_small_file(root / "msp/config.yaml", node_units_text(""), kPublicMode, false));
  const std::string config = fmt::format("url: https://localhost:{}\nmspdir: msp\n", settings.port);
  return write_small_file(root / "fabric-ca-client-config.yaml", config, kPublicMode, false);
}

Result<void> write_wallet(const DevelopmentOrganisation& organisation, const ca::Settings& settings,
                          const std::string& folder) {
  return node::write_folder(folder, false, [&](node::FolderWriter& files) -> Result<void> {
    const std::string& msp_id = organisation.role().msp_id;
    for (const char* user : {"Admin", "User1"}) {
      const std::string label = fmt::format("{}@{}", user, organisation.domain());
      const fs::path msp = organisation.root() / "users" / label / "msp";
      x509::Identity identity;
      identity.certificate = TRY(read_pem_file(msp / "signcerts" / (label + "-cert.pem")));
      identity.key = TRY(read_open_key_file(msp / "keystore/priv_sk"));
      add_to_wallet(files, label, msp_id, identity);
    }
    x509::Identity registrar{.key = x509::create_key()};
    const auto request = TRY(x509::make_request(kDevelopmentAdmin, registrar.key));
    ca::Authority authority = TRY(ca::Authority::open(settings));
    registrar.certificate = TRY(authority.issue_as_operator(kDevelopmentAdmin, request));
    add_to_wallet(files, kDevelopmentAdmin, msp_id, registrar);
    return write_client_home(organisation.root(), settings, registrar);
  });
}

Result<DevelopmentCa> start_development_ca(const fs::path& home, const DevelopmentOrganisation& organisation) {
  const fs::path folder = home / "organizations/fabric-ca" / (organisation.has_peer ? organisation.name : "ordererOrg");
  if (!is_present(folder)) TRY(create_development_ca(organisation, folder));
  const ca::Settings settings = TRY(ca::load_settings(folder));
  const Log log = TRY(Log::open({.file = folder / "ca.log"}));
  DevelopmentCa started{organisation.role().msp_id, settings.name};
  started.server = TRY(ca::Server::start(settings, log.with("ca")));
  started.url = started.server->url();
  if (!organisation.has_peer) return started;
  const auto certificate = TRY(read_pem_file(settings.path(ca::kCertificateFile)));
  const OrderedJson profile = TRY(connection_profile(organisation, started, certificate));
  started.profile_file = TRY(write_profiles(organisation, profile));
  started.wallet_folder = home / "wallet" / organisation.name;
  if (!is_present(started.wallet_folder)) TRY(write_wallet(organisation, settings, started.wallet_folder));
  std::error_code ignored;  // The link may exist already, and only the console needs it.
  const fs::path node = organisation.node->folder;
  fs::create_directory_symlink(fs::relative(folder, node, ignored), node / ca::kLinkInNode, ignored);
  return started;
}

}  // namespace

std::vector<DevelopmentCa> start_development_cas(const std::string& home, const LocalNetwork& network,
                                                 const Notify& notify) {
  std::vector<DevelopmentCa> all;
  for (const DevelopmentOrganisation& organisation : organisations_of(network)) {
    if (!is_present(organisation.root() / "ca/priv_sk")) continue;  // The organisation has its own CA.
    auto started = start_development_ca(home, organisation);
    if (started) all.push_back(std::move(*started));
    else
      notify(fmt::format("warning: cannot start the CA of {}: {}", organisation.role().msp_id, started.error().text));
  }
  return all;
}

}  // namespace hanse::fabric
