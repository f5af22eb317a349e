// SPDX-License-Identifier: Apache-2.0
// Copyright the Hanse authors
#include "apps/deploy/file/fabric_layout.hpp"

#include <algorithm>
#include <set>

#include "admin/channels/remote_network.hpp"

namespace hanse::deploy {
namespace {

constexpr const char *kMspKeyFile = "/keystore/priv_sk", *kMspCertificateFile = "/signcerts/cert.pem";

std::string signing_authority(const std::string& role) { return kFabricDirectory + role + "/ca"; }
std::string tls_authority(const std::string& role) { return kFabricDirectory + role + "/tlsca"; }

fabric::RemoteNetwork remote_network(const Deployment& deployment) {
  fabric::RemoteNetwork network{deployment.organisation, deployment.peer_msp_id, deployment.orderer_msp_id};
  for (const Process& node : deployment.processes) {
    if (node.role == Role::removed || fabric_roles(node).empty()) continue;
    const fabric::SettingsSummary& settings = node.fabric_settings;
    fabric::RemoteNode remote{node.name, deployment.find_host(node.host)->address, settings.peer_port,
                              settings.orderer_port, settings.chaincode_timeout_ms};
    for (const Channel& channel : deployment.channels)
      if (std::ranges::count(channel.nodes, node.name) > 0) remote.channels.push_back(channel.name);
    network.nodes.push_back(std::move(remote));
  }
  return network;
}

}  // namespace

std::vector<std::string> fabric_roles(const Process& process) {
  std::vector<std::string> roles;
  if (process.has_peer()) roles.emplace_back(kPeer);
  if (process.has_orderer()) roles.emplace_back(kOrderer);
  return roles;
}

std::vector<std::string> fabric_roles(const Deployment& deployment) {
  std::set<std::string> roles;
  for (const Process& process : deployment.processes)
    if (process.role != Role::removed) std::ranges::copy(fabric_roles(process), std::inserter(roles, roles.end()));
  return {roles.begin(), roles.end()};
}

std::string public_msp_directory(const std::string& role) { return kFabricDirectory + role + "/msp"; }
std::string node_msp_directory(const std::string& role) { return "fabric-keys/" + role + "/msp"; }

CertificateSpec signing_certificate(const std::string& role) {
  return {.key_file = node_msp_directory(role) + kMspKeyFile,
          .file = node_msp_directory(role) + kMspCertificateFile,
          .authority = signing_authority(role),
          .use = CertificateUse::fabric,
          .unit = role};
}

CertificateSpec tls_certificate(const std::string& role) {
  return {.key_file = "fabric-keys/" + role + "/tls/server.key",
          .file = "fabric-keys/" + role + "/tls/server.crt",
          .authority = tls_authority(role),
          .use = CertificateUse::fabric};
}

std::vector<CertificateSpec> administrator_certificates(const Deployment& deployment) {
  std::vector<CertificateSpec> certificates;
  const std::string name = deployment.organisation + "-admin";
  for (const std::string& role : fabric_roles(deployment)) {
    const std::string user = fabric::administrator_directory(role, deployment.organisation);
    certificates.push_back({.key_file = user + "/msp" + kMspKeyFile,
                            .file = user + "/msp" + kMspCertificateFile,
                            .name = name,
                            .authority = signing_authority(role),
                            .use = CertificateUse::fabric,
                            .unit = "admin"});
    certificates.push_back({.key_file = user + "/" + fabric::kClientKeyFile,
                            .file = user + "/" + fabric::kClientCertificateFile,
                            .name = name,
                            .authority = tls_authority(role),
                            .use = CertificateUse::client});
  }
  return certificates;
}

MspFiles msp_files(const std::string& role, const std::string& directory) {
  return {{{directory + "/config.yaml", fabric::node_units_text("ca.crt")}},
          {{directory + "/cacerts/ca.crt", signing_authority(role)},
           {directory + "/tlscacerts/ca.crt", tls_authority(role)}}};
}

MspFiles operator_files(const Deployment& deployment) {
  MspFiles all;
  for (const std::string& role : fabric_roles(deployment))
    for (const std::string& directory :
         {public_msp_directory(role), fabric::administrator_directory(role, deployment.organisation) + "/msp"}) {
      MspFiles msp = msp_files(role, directory);
      all.files.merge(msp.files);
      all.authority_files.merge(msp.authority_files);
    }
  if (!all.files.empty()) all.files[fabric::kRemoteNetworkFile] = remote_network_text(remote_network(deployment));
  return all;
}

std::map<std::string, std::string> consenter_copies(const Process& node) {
  if (!node.has_orderer() || node.role == Role::removed) return {};
  const std::string directory = std::string(kFabricDirectory) + "orderer/consenters/" + node.name;
  return {{directory + "/identity.crt", signing_certificate(kOrderer).file},
          {directory + "/tls.crt", tls_certificate(kOrderer).file}};
}

std::string genesis_path(const Deployment& deployment, const Channel& channel) {
  return channel.is_shared() ? channel.block_file : deployment.directory + "/" + own_genesis_file(channel);
}

std::string own_genesis_file(const Channel& channel) { return kFabricDirectory + channel.name + ".block"; }

}  // namespace hanse::deploy
