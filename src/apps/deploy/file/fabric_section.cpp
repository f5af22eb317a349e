// SPDX-License-Identifier: Apache-2.0
// Copyright the Hanse authors
#include "apps/deploy/file/fabric_section.hpp"

#include <algorithm>
#include <set>

#include "apps/deploy/agent/messages.hpp"
#include "apps/deploy/file/fabric_layout.hpp"
#include "base/lower_case.hpp"
#include "crypto/x509/x509_server.hpp"
#include "net/address.hpp"
#include "node/config/config_edit.hpp"

namespace hanse::deploy {
namespace {

constexpr std::uint16_t kOrdererPort = 7050, kPeerPort = 7051;
constexpr std::size_t kFabricSettingCountMax = 200, kMspIdSizeMax = 64;
constexpr std::size_t kChannelNameSizeMax = 200;  // File names add a suffix to it.

struct FabricSetting {
  Section section;
  std::string key;
  node::ConfigEdit edit;
};

// Returns "BankA" for "bank-a".
std::string in_camel_case(std::string_view name) {
  std::string text;
  bool starts_word = true;
  for (const unsigned char c : name) {
    if (std::isalnum(c) != 0) text += static_cast<char>(starts_word ? std::toupper(c) : c);
    starts_word = std::isalnum(c) == 0;
  }
  return text;
}

// Fabric's policy language allows only these characters.
std::string read_msp_id(Section& section, std::string_view key, const std::string& fallback) {
  std::string id = section.text(key, fallback);
  const auto is_allowed = [](unsigned char c) { return std::isalnum(c) != 0 || c == '-' || c == '.'; };
  if (id.size() > kMspIdSizeMax || !std::ranges::all_of(id, is_allowed))
    section.reject(key, fmt::format("must have up to {} letters, digits, dots and dashes", kMspIdSizeMax));
  return id;
}

std::set<std::string> read_roles(Section& section) {
  std::set<std::string> roles;
  for (const std::string& given : section.list("fabric")) {
    std::string role = in_lower_case(given);
    if (role == kPeer || role == kOrderer) roles.insert(std::move(role));
    else section.reject("fabric", fmt::format("has the unknown role {}; expected peer, orderer or both", given));
  }
  return roles;
}

// `fabric.KEY` sets a key of [fabric], and `fabric.SECTION.KEY` one of another section. The keys of [addresses] contain
// dots, so the first dot ends the section.
node::ConfigEdit edit_for(std::string_view key, std::string value) {
  key.remove_prefix(kFabricPrefix.size());
  const std::size_t dot = key.find('.');
  if (dot == key.npos) return {"fabric", std::string(key), std::move(value)};
  return {std::string(key.substr(0, dot)), std::string(key.substr(dot + 1)), std::move(value)};
}

// A shared setting is skipped if the node lacks the role that it concerns.
void read_fabric_settings(Section& section, bool is_shared, const std::set<std::string>& roles,
                          std::vector<FabricSetting>& settings) {
  constexpr std::array<std::string_view, 5> kManagedKeys{"msp_id", "msp", "tls_cert", "tls_key", "address"};
  for (const std::string& key : section.keys()) {
    if (!key.starts_with(kFabricPrefix)) continue;
    node::ConfigEdit edit = edit_for(key, section.text(key));
    const bool is_role = edit.section == kPeer || edit.section == kOrderer;
    const bool needs_peer = edit.section == "chaincode" || edit.section == "variables";
    const std::string role = is_role ? edit.section : needs_peer ? kPeer : "";
    if (is_role && std::ranges::count(kManagedKeys, edit.key) > 0)
      section.reject(key, "is managed by hanse deploy; remove this line");
    else if (settings.size() == kFabricSettingCountMax)
      section.reject(key, fmt::format("exceeds the limit of {} Fabric settings for one node", kFabricSettingCountMax));
    else if (role.empty() ? !roles.empty() : roles.contains(role)) settings.push_back({section, key, std::move(edit)});
    else if (!is_shared)
      section.reject(key, fmt::format("needs `fabric = {}` in this section", role.empty() ? kPeer : role));
  }
}

std::string fabric_text(std::vector<node::ConfigEdit> edits, const std::vector<FabricSetting>& settings,
                        const FabricSetting* omitted = nullptr) {
  for (const FabricSetting& setting : settings)
    if (&setting != omitted) edits.push_back(setting.edit);
  return node::edit_config("# Written by `hanse deploy`. Edit deploy.ini instead.\n", "", edits).value_or("");
}

// Returns why the text is invalid, or an empty string.
std::string fabric_error(const std::string& text) {
  const auto summary = fabric::summarise_settings(text);
  return summary ? "" : summary.error().text;
}

void reject_invalid_setting(ProcessDraft& node, const std::vector<node::ConfigEdit>& defaults,
                            std::vector<FabricSetting>& settings) {
  const std::string reason = fabric_error(fabric_text(defaults, settings));
  for (FabricSetting& setting : settings)
    if (fabric_error(fabric_text(defaults, settings, &setting)) != reason)
      setting.section.reject(setting.key, "is invalid: " + reason);
  node.section.reject("fabric", "is invalid: " + reason);
}

// Tools on the host itself, and ssh tunnels, use the loopback names.
std::vector<std::string> tls_hosts(Section& section, const std::string& address) {
  const auto host = x509::normalise_host(address);
  if (!host) section.reject("fabric", "needs a certificate for the host's address, but " + host.error().text);
  std::vector<std::string> hosts{host.value_or(address)};
  for (const char* name : {"localhost", "127.0.0.1"})
    if (hosts.front() != name) hosts.emplace_back(name);
  return hosts;
}

void add_role(ProcessDraft& node, const std::string& role, const Deployment& deployment,
              std::vector<node::ConfigEdit>& defaults) {
  Process& process = node.process;
  CertificateSpec signing = signing_certificate(role), tls = tls_certificate(role);
  signing.name = tls.name = deployment.organisation + "-" + process.name;
  tls.hosts = tls_hosts(node.section, deployment.find_host(process.host)->address);
  defaults.insert(defaults.end(),
                  {{role, "port", std::to_string((role == kPeer ? kPeerPort : kOrdererPort) + node.port_offset)},
                   {role, "msp_id", role == kPeer ? deployment.peer_msp_id : deployment.orderer_msp_id},
                   {role, "msp", node_msp_directory(role)},
                   {role, "tls_cert", tls.file},
                   {role, "tls_key", tls.key_file}});
  process.certificates.insert(process.certificates.end(), {signing, tls});
  MspFiles msp = msp_files(role, node_msp_directory(role));
  process.files.merge(msp.files);
  process.authority_files.merge(msp.authority_files);
}

void add_fabric_ports(Process& process) {
  const fabric::SettingsSummary& settings = process.fabric_settings;
  if (process.has_peer()) {
    process.ports.push_back({"fabric.peer.port", settings.listen_host, settings.peer_port});
    process.ports.push_back({"fabric.chaincode.port", "127.0.0.1", settings.chaincode_port});
  }
  if (process.has_orderer()) {
    process.ports.push_back({"fabric.orderer.port", settings.listen_host, settings.orderer_port});
    process.ports.push_back({"fabric.orderer.admin_port", settings.listen_host, settings.admin_port});
  }
}

std::vector<std::string> read_channel_nodes(Section& section, const Deployment& deployment) {
  const std::vector<std::string> listed = section.list("nodes");
  for (const std::string& name : listed)
    if (const Process* node = deployment.find_process(name); node == nullptr || fabric_roles(*node).empty())
      section.reject("nodes", fmt::format("lists {}, which is not a [node] with `fabric = peer, orderer`", name));
  std::vector<std::string> nodes;
  for (const Process& node : deployment.processes)
    if (!fabric_roles(node).empty() && node.role != Role::removed &&
        (listed.empty() || std::ranges::count(listed, node.name) > 0))
      nodes.push_back(node.name);
  return nodes;
}

Channel read_channel(Section& section, const Deployment& deployment) {
  Channel channel{.name = section.name(), .block_file = section.path("block")};
  if (!fabric::is_channel_name(channel.name) || channel.name.size() > kChannelNameSizeMax)
    section.reject("", fmt::format("needs a name of up to {} lower-case letters, digits, dots and dashes that starts "
                                   "with a letter",
                                   kChannelNameSizeMax));
  if (std::ranges::count(deployment.channels, channel.name, &Channel::name) > 0) section.reject("", "is defined twice");
  channel.nodes = read_channel_nodes(section, deployment);
  if (!section.text("consensus").empty())
    channel.consensus = section.choice("consensus", {"pbft", "raft"}) == 0 ? ConsensusKind::pbft : ConsensusKind::raft;
  channel.block_size = static_cast<std::uint32_t>(section.number("block_size", 500, 1, 100'000));
  for (const char* key : {"consensus", "block_size"})
    if (channel.is_shared() && !section.text(key).empty())
      section.reject(key, "cannot be combined with `block`, because the genesis block already contains this setting");
  const auto has = [&](bool (Process::*role)() const) {
    return std::ranges::any_of(channel.nodes,
                               [&](const std::string& name) { return (deployment.find_process(name)->*role)(); });
  };
  if (channel.nodes.empty() || (!channel.is_shared() && !(has(&Process::has_peer) && has(&Process::has_orderer))))
    section.reject("", fmt::format("needs a peer {} an orderer; add `fabric = peer, orderer` to a [node] section",
                                   channel.is_shared() ? "or" : "and"));
  return channel;
}

}  // namespace

void read_fabric(Section section, Deployment& deployment) {
  const std::string name = in_camel_case(deployment.organisation);
  deployment.peer_msp_id = read_msp_id(section, "peer_msp_id", name + "MSP");
  deployment.orderer_msp_id = read_msp_id(section, "orderer_msp_id", name + "OrdererMSP");
  if (deployment.peer_msp_id == deployment.orderer_msp_id)
    section.reject("orderer_msp_id", "must differ from peer_msp_id, because the two MSPs have different CAs");
}

void add_fabric_roles(ProcessDraft& node, Section settings, const Deployment& deployment) {
  const std::set<std::string> roles = read_roles(node.section);
  std::vector<FabricSetting> given;
  read_fabric_settings(settings, true, roles, given);
  read_fabric_settings(node.section, false, roles, given);
  const Host* host = deployment.find_host(node.process.host);
  if (roles.empty() || host == nullptr) return;
  std::vector<node::ConfigEdit> defaults{{"fabric", "listen_host", host->address.contains(':') ? "::" : "0.0.0.0"}};
  for (const std::string& role : roles) add_role(node, role, deployment, defaults);
  const auto summary = fabric::summarise_settings(fabric_text(defaults, given));
  if (!summary) {
    reject_invalid_setting(node, defaults, given);
    return;
  }
  if (roles.contains(kPeer)) defaults.push_back({kPeer, "address", net::to_text({host->address, summary->peer_port})});
  node.process.files[kFabricFile] = fabric_text(defaults, given);
  node.process.fabric_settings = *summary;
  add_fabric_ports(node.process);
}

void read_channels(SectionList& sections, Deployment& deployment) {
  for (Section& section : sections.named("channel")) deployment.channels.push_back(read_channel(section, deployment));
  for (const Channel& channel : deployment.channels)
    for (Process& node : deployment.processes)
      if (std::ranges::count(channel.nodes, node.name) > 0)
        node.ready_paths.push_back(kChannelReadyPath + channel.name);
}

}  // namespace hanse::deploy
