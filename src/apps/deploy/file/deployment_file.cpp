// SPDX-License-Identifier: Apache-2.0
// Copyright the Hanse authors
#include "apps/deploy/file/deployment_file.hpp"

#include <fmt/ranges.h>

#include <algorithm>
#include <filesystem>
#include <set>
#include <sstream>

#include "admin/chain/node_request.hpp"
#include "admin/layout/chain_config.hpp"
#include "admin/pki/lifetimes.hpp"
#include "apps/deploy/file/exporter_section.hpp"
#include "apps/deploy/file/fabric_section.hpp"
#include "apps/deploy/file/node_section.hpp"
#include "apps/deploy/file/service_section.hpp"
#include "apps/deploy/file/signer_section.hpp"
#include "apps/deploy/file/standby_section.hpp"
#include "base/hex.hpp"
#include "base/lower_case.hpp"
#include "base/text_encoding.hpp"
#include "net/address.hpp"
#include "protocol/chain_name.hpp"

namespace hanse::deploy {
namespace {

constexpr std::array<std::string_view, 4> kSingleSections{"deployment", "chain", "settings", "fabric"};
constexpr std::array<std::string_view, 12> kNamedSections{"host",     "node",    "rpc",      "gateway",
                                                          "executor", "signer",  "exporter", "organisation",
                                                          "channel",  "standby", "group",    "ca"};
constexpr std::size_t kCertificateNameSizeMax = 64;

void check_headers(SectionList& sections) {
  for (Section& section : sections.all()) {
    const bool is_single = std::ranges::count(kSingleSections, section.kind()) > 0;
    if (!is_single && std::ranges::count(kNamedSections, section.kind()) == 0)
      section.reject("", fmt::format("is an unknown section; expected [{}] or [{} NAME]",
                                     fmt::join(kSingleSections, "], ["), fmt::join(kNamedSections, " NAME], [")));
    else if (is_single && !section.name().empty())
      section.reject("", fmt::format("takes no name; write [{}]", section.kind()));
    else if (!is_single && section.kind() != "organisation" && section.kind() != "channel" && section.kind() != "ca" &&
             !is_plain_name(section.name()))
      section.reject("", "needs a name of 1 to 32 letters, digits, dashes and underscores");
  }
}

std::optional<int> parse_minute_of_day(std::string_view text) {
  const std::size_t colon = text.find(':');
  if (colon == text.npos) return std::nullopt;
  const auto hour = number_in(text.substr(0, colon), 0, 23), minute = number_in(text.substr(colon + 1), 0, 59);
  return hour && minute ? std::optional(static_cast<int>(*hour * 60 + *minute)) : std::nullopt;
}

std::optional<TimeWindow> read_window(Section& section) {
  const std::string text = section.text("upgrade_window");
  if (text.empty()) return std::nullopt;
  const std::size_t dash = text.find('-');
  const auto from = parse_minute_of_day(trimmed(std::string_view(text).substr(0, dash)));
  const auto until = parse_minute_of_day(trimmed(std::string_view(text).substr(dash + 1)));
  if (dash != text.npos && from && until && from != until) return TimeWindow{*from, *until};
  section.reject("upgrade_window", "must be a range of UTC times, such as 02:00-04:00");
  return std::nullopt;
}

std::string read_directory(Section& section, std::string_view key, const std::string& fallback) {
  std::string path = section.text(key, fallback);
  if (path.ends_with('/')) path.pop_back();
  if (!path.empty() && (!path.starts_with('/') || !is_plain_path(path)))
    section.reject(key, "must be an absolute path of letters, digits, dots, dashes and underscores");
  return path;
}

// Reads the keys that [deployment] sets for all hosts and that a host may override.
Host read_host_defaults(Section& section, Host host, Deployment& deployment) {
  host.release = section.path("release", host.release);
  if (const std::string digest = in_lower_case(section.text("release_sha256")); !digest.empty()) {
    if (digest.size() != 2 * Hash::kSize || !from_hex(digest))
      section.reject("release_sha256", "must be the 64 hex digits that sha256sum prints");
    deployment.expected_digests[host.release] = digest;
  }
  host.uses_sudo = section.flag("sudo", host.uses_sudo);
  host.install_directory = read_directory(section, "install_directory", host.install_directory);
  host.data_directory = read_directory(section, "data_directory", host.data_directory);
  for (const auto& [key, directory] :
       {std::pair("install_directory", host.install_directory), {"data_directory", host.data_directory}})
    if (host.uses_sudo && is_hidden_by_sandbox(directory))
      section.reject(key,
                     "must not be in /home, /root, /tmp or /var/tmp, which the unit's sandbox hides; choose another "
                     "directory");
  return host;
}

// An empty value or file is rejected, because it would turn verification off unnoticed.
std::vector<std::string> read_release_keys(Section& section) {
  constexpr std::string_view kKey = "release_key";
  if (std::ranges::count(section.keys(), kKey) == 0) return {};
  if (section.required(kKey, "the path of the packager's public key, or remove this line").empty()) return {};
  std::vector<std::string> keys;
  std::istringstream lines(section.public_file(kKey));
  for (std::string line; std::getline(lines, line);)
    if (const std::string_view key = trimmed(line); !key.empty() && !key.starts_with('#')) keys.emplace_back(key);
  const auto is_public_key = [](std::string_view key) {
    return key.starts_with("ssh-") || key.starts_with("ecdsa-") || key.starts_with("sk-");
  };
  if (keys.empty() || !std::ranges::all_of(keys, is_public_key))
    section.reject(kKey, "must name a file with one OpenSSH public key on each line, such as `ssh-ed25519 AAAA...`");
  return keys;
}

// Returns the host name in USER@HOST or ssh://USER@HOST:PORT.
std::string host_in_destination(std::string_view destination) {
  const bool is_uri = destination.starts_with("ssh://");
  if (is_uri) destination.remove_prefix(6);
  destination.remove_prefix(destination.rfind('@') + 1);
  const auto with_port = net::parse_host_port(destination);
  return is_uri && with_port ? with_port->host : std::string(destination);
}

// Returns true if the hosts share an address, or an ssh destination apart from the user.
bool is_same_machine(const Host& a, const Host& b) {
  const auto destination = [](const Host& host) {
    std::string_view text = host.ssh;
    if (text.starts_with("ssh://")) text.remove_prefix(6);
    text.remove_prefix(text.rfind('@') + 1);
    if (text.ends_with(":22")) text.remove_suffix(3);
    return in_lower_case(text);
  };
  return in_lower_case(a.address) == in_lower_case(b.address) || destination(a) == destination(b);
}

Host read_host(Section& section, const Host& defaults, Deployment& deployment) {
  Host host = read_host_defaults(section, defaults, deployment);
  host.name = section.name();
  host.ssh = section.text("ssh", host.name);
  const auto is_allowed = [](char c) {
    return std::isalnum(static_cast<unsigned char>(c)) != 0 || std::string_view("@.:/_-[]").contains(c);
  };
  if (host.ssh.starts_with('-') || host_in_destination(host.ssh).starts_with('-') ||
      !std::ranges::all_of(host.ssh, is_allowed) || std::ranges::count(host_in_destination(host.ssh), ':') == 1)
    section.reject("ssh", "must be HOST, USER@HOST or ssh://USER@HOST:PORT; put other ssh options in ssh_config");
  host.address = section.text("address", host_in_destination(host.ssh));
  if (std::ranges::count(host.address, ':') == 1 || net::reachable_host(host.address) != host.address ||
      !admin::check_address(net::to_text({host.address, 1})))
    section.reject("address", "must be the name or IP address at which other hosts reach this one, without a port");
  host.zone = section.text("zone");
  if (std::ranges::count(deployment.hosts, host.name, &Host::name) > 0) section.reject("", "is defined twice");
  for (const Host& other : deployment.hosts)
    if (other.zone != host.zone && is_same_machine(other, host))
      section.reject("", fmt::format("has the address or ssh destination of {}, but another zone; correct one of them",
                                     other.name));
  return host;
}

// Unless new certificates are short-lived too, they are renewed before `doctor --production` asks for it.
void read_lifetimes(Section& section, Deployment& deployment) {
  constexpr std::uint64_t kRenewDays = admin::kCertificateDaysMin + 30;
  const std::uint64_t days = section.number("certificate_days", 820, 2, 36'500);
  const std::uint64_t renew_days = section.number("renew_days", std::min(kRenewDays, days * 3 / 4), 1, 800);
  if (renew_days >= days) section.reject("renew_days", "must be less than certificate_days");
  deployment.certificate_days = static_cast<std::int64_t>(days);
  deployment.renew_days =
      std::max(static_cast<std::int64_t>(renew_days), days > kRenewDays ? admin::kCertificateDaysMin : 0);
}

void read_deployment_and_hosts(SectionList& sections, Deployment& deployment) {
  Section section = sections.single("deployment");
  const Host defaults = read_host_defaults(section, {}, deployment);
  deployment.release_keys = read_release_keys(section);
  deployment.ssh_config = section.path("ssh_config");
  read_lifetimes(section, deployment);
  deployment.ready_seconds = static_cast<std::uint32_t>(section.number("ready_seconds", 120, 1, 86'400));
  deployment.upgrade_window = read_window(section);
  for (Section& host : sections.named("host")) {
    deployment.hosts.push_back(read_host(host, defaults, deployment));
    if (deployment.hosts.back().release.empty())
      section.reject("release", "is missing; set it to the path of a Hanse tarball");
  }
}

void read_groups(Section& section, admin::ChainPlan& chain) {
  for (const std::string& text : section.list("groups", "group0")) {
    const auto group = admin::parse_group(text, Suite::standard);
    if (group && is_plain_name(group->id)) chain.groups.push_back(*group);
    else section.reject("groups", fmt::format("has the invalid entry {}; expected ID or ID:sm", text));
  }
  std::ranges::sort(chain.groups, {}, &admin::GroupPlan::id);
  if (const auto valid = admin::check_plan(chain); !valid)
    section.reject("groups", "is invalid: " + valid.error().text);
}

ConsensusKind read_consensus(Section& section) {
  constexpr std::array kKinds{ConsensusKind::pbft, ConsensusKind::rpbft, ConsensusKind::raft};
  return kKinds.at(section.choice("consensus", {"pbft", "rpbft", "raft"}));
}

void read_chain(Section section, Deployment& deployment) {
  admin::ChainPlan& chain = deployment.chain;
  chain.chain_id = chain_name_of(section.text("id", chain.chain_id));
  if (!is_plain_name(chain.chain_id)) section.reject("id", "must have 1 to 32 letters, digits, dashes and underscores");
  read_groups(section, chain);
  chain.consensus.kind = read_consensus(section);
  section.choice("execution", {"v2"});
  chain.native_rules = section.flag("native_rules", false);
  chain.fisco_permissions = section.flag("fisco_permissions", false);
  chain.fund_test_accounts = section.flag("fund_test_accounts", false);
  chain.web3_chain_id = section.number("web3_chain_id", chain.web3_chain_id, 1, 1ULL << 52);
  chain.governed = true;
  deployment.invitation = section.path("invitation");
  for (const std::string& name : section.list("founders")) {
    if (const auto valid = admin::check_organisation_name(name); !valid)
      section.reject("founders", "must list organisation names: " + valid.error().text);
    if (name != deployment.organisation && std::ranges::count(deployment.founders, name) == 0)
      deployment.founders.push_back(name);
  }
  if (!deployment.invitation.empty() && !deployment.founders.empty())
    section.reject("invitation", "cannot be combined with founders; an organisation either founds a chain or joins it");
}

void read_members(SectionList& sections, Deployment& deployment) {
  for (Section& section : sections.named("organisation")) {
    if (const auto valid = admin::check_organisation_name(section.name()); !valid)
      section.reject("", "has an invalid name: " + valid.error().text);
    if (section.name() == deployment.organisation)
      section.reject("", "is your own organisation; set the role of each [node NAME] instead");
    section.required("role", "observer, sealer or removed");
    deployment.members.push_back(
        {section.name(), static_cast<Role>(section.choice("role", {"sealer", "observer", "removed"}))});
  }
}

AddedGroup read_added_group(Section& section, const Deployment& deployment) {
  const std::vector<admin::GroupPlan>& founded = deployment.chain.groups;
  AddedGroup group{.id = section.name(), .suite = founded.empty() ? Suite::standard : founded.front().suite};
  if (std::ranges::count(founded, group.id, &admin::GroupPlan::id) > 0)
    section.reject("", "is also in [chain] groups, which lists only the groups that the chain was founded with");
  if (!section.text("suite").empty())
    group.suite = section.choice("suite", {"standard", "sm"}) == 0 ? Suite::standard : Suite::sm;
  const auto with_keys = std::ranges::find(founded, group.suite, &admin::GroupPlan::suite);
  if (with_keys == founded.end())
    section.reject("suite", "must be that of a group in [chain], whose keys the nodes reuse");
  else group.key_group = with_keys->id;
  group.consensus = section.text("consensus").empty() ? deployment.chain.consensus.kind : read_consensus(section);
  group.members = section.list("members");
  std::erase(group.members, deployment.organisation);
  for (const std::string& name : group.members)
    if (std::ranges::count(deployment.founders, name) + std::ranges::count(deployment.members, name, &Member::name) ==
        0)
      section.reject("members", fmt::format("lists {0}, which is neither a founder nor an [organisation {0}]", name));
  if (section.text("genesis").empty()) return group;
  group.genesis = section.public_file("genesis");
  if (group.genesis.empty()) section.reject("genesis", "names an empty file");
  if (!group.members.empty() || !section.text("consensus").empty())
    section.reject("genesis", "cannot be combined with members or consensus, which that file already contains");
  return group;
}

void read_chain_changes(SectionList& sections, Deployment& deployment) {
  for (Section& section : sections.named("group"))
    deployment.added_groups.push_back(read_added_group(section, deployment));
  for (Section& section : sections.named("ca")) {
    section.required("stage", "trust, renew or retire");
    deployment.replaced_authorities[section.name()] =
        static_cast<AuthorityStage>(section.choice("stage", {"trust", "renew", "retire"}));
  }
}

void add_process(Section section, Process process, Deployment& deployment) {
  if (deployment.find_process(process.name) != nullptr) section.reject("", "has the same name as another process");
  for (const CertificateSpec& certificate : process.certificates)
    if (certificate.name.size() > kCertificateNameSizeMax)
      section.reject("",
                     fmt::format("needs a shorter name, because {} is too long for a certificate", certificate.name));
  const Host* const host = deployment.find_host(process.host);
  const auto shares_machine = [&](const Process& other) {
    const Host* const other_host = deployment.find_host(other.host);
    return host != nullptr && other_host != nullptr && is_same_machine(*host, *other_host);
  };
  std::map<std::uint16_t, const Process*> users;
  // A reinstalled host can give a removed node's ports to its replacement.
  for (const Process& other : deployment.processes)
    if (other.role != Role::removed && process.role != Role::removed && shares_machine(other))
      for (const Port& port : other.ports) users[port.number] = &other;
  for (const Port& port : process.ports) {
    if (port.number == 0) section.reject(port.purpose, "must be a fixed port, not 0");
    const auto [entry, is_free] = users.try_emplace(port.number, &process);
    if (is_free) continue;
    const Process& user = *entry->second;
    const std::string remedy =
        user.host == process.host
            ? fmt::format("; set port_offset or {}", port.purpose)
            : fmt::format(" on {}; the two hosts have the same address or ssh destination, so correct one of them",
                          user.host);
    section.reject(
        "", fmt::format("needs port {} on {}, which {} already uses{}", port.number, process.host, user.name, remedy));
  }
  deployment.processes.push_back(std::move(process));
}

void read_processes(SectionList& sections, Deployment& deployment) {
  std::vector<ProcessDraft> nodes;
  for (const Section& section : sections.named("node")) nodes.push_back(draft_node(section, deployment));
  std::vector<ProcessDraft> services = draft_services(sections, nodes, deployment);
  std::vector<ProcessDraft> standbys = draft_standbys(sections, nodes, services, deployment);
  for (const ProcessDraft& node : nodes) {
    Process process = finish_node(node, sections.single("settings"), deployment);
    const auto standby = std::ranges::find(standbys, process.name, [](const auto& one) { return one.process.node; });
    if (standby != standbys.end()) direct_services(*standby, process, services, deployment);
    finish_site(node, process, services, deployment);
    add_process(node.section, process, deployment);
    if (standby != standbys.end())
      add_process(standby->section, finish_standby(*standby, process, deployment), deployment);
  }
  for (ProcessDraft& service : services) add_process(service.section, std::move(service.process), deployment);
  for (const Section& section : sections.named("signer"))
    add_process(section, read_signer(section, deployment), deployment);
  for (const Section& section : sections.named("exporter"))
    add_process(section, read_exporter(section, deployment), deployment);
}

}  // namespace

Result<Deployment> parse_deployment(std::string_view saved, const std::string& path, const std::string& organisation,
                                    const ReadFile& read_file) {
  auto file = TRY(ConfigFile::parse(saved, path));
  if (file.sections().size() > kSectionCountMax)
    return fail(Code::bad_config, "{} has more than {} sections", path, kSectionCountMax);
  const auto text = TRY(decode_text(saved, path));
  SectionList sections(std::move(file), text, path, read_file);
  const std::filesystem::path parent = std::filesystem::path(path).parent_path();
  Deployment deployment{
      .file = path, .directory = parent.empty() ? "." : parent.string(), .organisation = organisation};
  deployment.text = text;
  check_headers(sections);
  read_deployment_and_hosts(sections, deployment);
  read_chain(sections.single("chain"), deployment);
  read_members(sections, deployment);
  read_chain_changes(sections, deployment);
  read_fabric(sections.single("fabric"), deployment);
  TRY(sections.check());
  read_processes(sections, deployment);
  read_channels(sections, deployment);
  TRY(sections.check());
  if (std::ranges::count(deployment.processes, Kind::node, &Process::kind) == 0)
    return fail(Code::bad_config, "{} defines no node; add a [host NAME] section and a [node NAME] section", path);
  TRY(sections.finish());
  return deployment;
}

}  // namespace hanse::deploy
