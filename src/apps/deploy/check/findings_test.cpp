// SPDX-License-Identifier: Apache-2.0
// Copyright the Hanse authors
#include <gtest/gtest.h>

#include "apps/deploy/check/survey.hpp"
#include "apps/deploy/file/deployment_file.hpp"
#include "apps/deploy/file/test_files.hpp"

namespace hanse::deploy {
namespace {

using FindingLabels = std::vector<std::string>;

// Hosts h1, h2, ... at 10.0.0.1, ... with nodes n1, n2, ..., which have nothing wrong with them.
struct CheckedFleet {
  // `extra` has further lines by section name.
  explicit CheckedFleet(int count = 4, std::map<std::string, std::string> extra = {}) {
    std::string text =
        fmt::format("[deployment]\nrelease = a.tar.gz\n{}\n[chain]\n{}\n", extra["deployment"], extra["chain"]);
    for (int i = 1; i <= count; ++i)
      text += fmt::format("[host h{0}]\nssh = 10.0.0.{0}\n{1}\n[node n{0}]\nhost = h{0}\n{2}\n", i,
                          extra[fmt::format("h{}", i)], extra[fmt::format("n{}", i)]);
    deployment = parse_deployment(text, "deploy.ini", "bank-a", read_no_file).value();
    for (const Process& process : deployment.processes) {
      HostSurvey& survey = surveys[process.host];
      survey.login = {.kernel = "Linux", .machine = "x86_64", .user = "admin", .has_sudo = true};
      survey.release_machine = "x86_64";
      survey.facts =
          HostFacts{.page_bytes = 4096,
                    .memory_bytes = 8ull << 30,
                    .systemd_version = 239,
                    .lowest_unprivileged_port = 1024,
                    .disks = {{.directory = "/data", .free_bytes = 5ull << 30, .free_files = 1000, .sync_us = 10'000}},
                    .open_files_max = {{process.name, 65'536}},
                    .can_linger = true};
      survey.clock = ClockOffset{0, 1};
      for (const Port& port : process.ports) survey.ports[port.number] = {PortUse::agent, ""};
      observations[process.host];
    }
  }

  CheckReport report() const { return make_check_report(deployment, local, surveys, observations); }

  // Returns "SEVERITY HOST SUBJECT" for each finding.
  FindingLabels labels() const {
    FindingLabels all;
    for (const CheckFinding& one : report().findings)
      all.push_back(fmt::format("{} {} {}", one.is_error ? "error" : "warning", one.host, one.subject));
    return all;
  }

  FindingLabels texts() const {
    FindingLabels all;
    for (const CheckFinding& one : report().findings) all.push_back(one.text);
    return all;
  }

  Deployment deployment;
  LocalState local;
  Surveys surveys;
  Observations observations;
};

TEST(DeployCheck, HostsAtEveryThresholdHaveNoFindings) {
  const CheckedFleet fleet;
  EXPECT_EQ(fleet.texts(), FindingLabels());
  EXPECT_FALSE(fleet.report().has_errors());
}

TEST(DeployCheck, NamesEachFaultOfAHost) {
  struct Case {
    const char *label, *text;
    void (*inject)(HostSurvey&);
  };
  const Case cases[] = {
      {"error h2 ssh", "No route", [](auto& s) { s = {.login_error = Error{Code::unreachable, "No route"}}; }},
      {"error h2 privileges", "admin cannot use sudo", [](auto& s) { s.login.has_sudo = false; }},
      {"error h2 system", "runs FreeBSD", [](auto& s) { s.login.kernel = "FreeBSD"; }},
      {"error h2 system", "is aarch64, but the release is for x86_64", [](auto& s) { s.login.machine = "aarch64"; }},
      {"error h2 system", "missing: tar, gzip", [](auto& s) { s.login.missing_tools = {"tar", "gzip"}; }},
      {"error h2 system", "agent: too old", [](auto& s) { s.agent_error = Error{Code::unknown_method, "too old"}; }},
      {"error h2 system", "systemd is not running", [](auto& s) { s.facts->systemd_version = 0; }},
      {"error h2 system", "systemd 238 is too old", [](auto& s) { s.facts->systemd_version = 238; }},
      {"warning h2 system", "64 KiB pages", [](auto& s) { s.facts->page_bytes = 64 << 10; }},
      {"error h2 system", "256 KiB pages", [](auto& s) { s.facts->page_bytes = 256 << 10; }},
      {"warning h2 system", "SELinux", [](auto& s) { s.facts->enforces_selinux = true; }},
      {"warning h2 disk", "5119 MiB", [](auto& s) { --s.facts->disks[0].free_bytes; }},
      {"error h2 disk", "1023 MiB", [](auto& s) { s.facts->disks[0].free_bytes = (1 << 30) - 1; }},
      {"error h2 disk", "999 inodes", [](auto& s) { --s.facts->disks[0].free_files; }},
      {"warning h2 disk", "tmpfs", [](auto& s) { s.facts->disks[0].kind = 0x01021994; }},
      {"warning h2 disk", "network file system", [](auto& s) { s.facts->disks[0].kind = 0x6969; }},
      {"warning h2 disk", "takes 10 ms", [](auto& s) { ++s.facts->disks[0].sync_us; }},
      {"error h2 disk", "/data: Read-only", [](auto& s) { s.facts->disks[0].error = "Read-only"; }},
      {"warning h2 limits", "n2 is limited to 1024", [](auto& s) { s.facts->open_files_max["n2"] = 1024; }},
      {"error h2 memory", "128 MiB of memory", [](auto& s) { s.facts->memory_bytes = 128 << 20; }},
      {"warning h2 memory", "add up to 384 MiB", [](auto& s) { s.facts->memory_bytes = 256 << 20; }},
      {"error h2 port", "8545 (rpc.web3_port of n2) is in use by geth",
       [](auto& s) { s.ports[8545] = {PortUse::foreign, "geth"}; }},
      {"error h2 port", "by another program", [](auto& s) { s.ports[30300] = {PortUse::foreign, ""}; }},
      {"error h2 port", "Cannot assign", [](auto& s) { s.ports[8600] = {PortUse::unusable, "Cannot assign"}; }},
      {"error h2 port", "8545 (rpc.web3_port of n2) needs privileges",
       [](auto& s) { s.facts->lowest_unprivileged_port = 8600; }},
      {"warning h2 network", "was not tested", [](auto& s) { s.ports[30300] = {PortUse::free, ""}; }},
      {"error h2 network", "not checked: locked", [](auto& s) { s.network_error = Error{Code::in_use, "locked"}; }},
      {"error h3 network", "cannot be reached from h2: timed out",
       [](auto& s) { s.probe_failures["10.0.0.3:30300"] = "timed out"; }},
  };
  for (const Case& one : cases) {
    SCOPED_TRACE(one.text);
    CheckedFleet fleet;
    one.inject(fleet.surveys.at("h2"));
    ASSERT_EQ(fleet.labels(), FindingLabels{one.label});
    const CheckReport report = fleet.report();
    EXPECT_TRUE(report.findings[0].text.contains(one.text)) << report.findings[0].text;
    EXPECT_FALSE(report.findings[0].fix.empty());
    EXPECT_EQ(report.has_errors(), std::string_view(one.label).starts_with("error"));
  }
}

TEST(DeployCheck, UserUnitsNeedLingeringInsteadOfSudo) {
  CheckedFleet fleet(4, {{"h1", "sudo = no"}, {"h2", "sudo = no"}, {"h3", "sudo = no"}});
  fleet.surveys["h1"].login.has_sudo = false;
  fleet.surveys["h2"].facts->can_linger = false;
  fleet.surveys["h3"].facts->user_manager_error = "no bus";
  fleet.surveys["h4"].facts->can_linger = false;
  EXPECT_EQ(fleet.labels(), (FindingLabels{"error h2 privileges", "error h3 privileges"}));
}

TEST(DeployCheck, AHostWhoseNodeIsRemovedOnlyGetsWarnings) {
  CheckedFleet fleet(5, {{"n5", "role = removed"}});
  fleet.surveys["h5"] = {.login_error = Error{Code::unreachable, "No route"}};
  EXPECT_EQ(fleet.labels(), FindingLabels{"warning h5 ssh"});
  EXPECT_FALSE(fleet.report().hosts[4].is_checked);
}

TEST(DeployCheck, BlamesTheClocksThatDifferFromTheRest) {
  const std::vector<std::pair<std::vector<ClockOffset>, FindingLabels>> cases{
      {{{0, 0}, {999, 0}, {0, 0}}, {}},
      {{{0, 0}, {-1'000, 0}, {0, 0}}, {"warning h2 clock"}},
      {{{5'000, 0}, {0, 0}, {0, 0}}, {"error h1 clock"}},
      {{{0, 100}, {1'500, 450}, {0, 100}}, {}},  // A slow link explains the difference.
      {{{60'000, 0}, {0, 0}}, {"error h1 clock"}},
      {{{4'000, 0}, {4'000, 0}, {4'000, 0}}, {}},
      {{{60'000, 0}, {60'000, 0}, {60'000, 0}}, {"error  clock"}},
      {{{-3'000, 0}, {0, 0}, {3'000, 0}}, {"warning h1 clock", "warning h3 clock"}},
  };
  for (const auto& [clocks, expected] : cases) {
    CheckedFleet fleet;
    for (std::size_t i = 0; i < 4; ++i)
      fleet.surveys[fmt::format("h{}", i + 1)].clock = i < clocks.size() ? std::optional(clocks[i]) : std::nullopt;
    EXPECT_EQ(fleet.labels(), expected) << clocks[0].ahead_ms << " " << clocks[1].ahead_ms;
  }
}

TEST(DeployCheck, PredictsWhichFailureStallsANewChain) {
  const FindingLabels single{"group0 stalls if a single sealer fails"};
  EXPECT_EQ(CheckedFleet(3).texts(), single);
  EXPECT_EQ(CheckedFleet(3, {{"chain", "consensus = raft"}}).texts(), FindingLabels());
  EXPECT_EQ(CheckedFleet(4, {{"n1", "weight = 2"}}).texts(), single);
  EXPECT_EQ(CheckedFleet(4, {{"n1", "role = observer"}}).texts(), single);
  EXPECT_EQ(CheckedFleet(4, {{"h1", "zone = a"}, {"h2", "zone = a"}}).texts(),
            FindingLabels{"group0 stalls if zone a fails"});
  EXPECT_EQ(CheckedFleet(7, {{"h1", "zone = a"}, {"h2", "zone = a"}}).texts(), FindingLabels());
  EXPECT_EQ(CheckedFleet(1, {{"chain", "founders = b, c, d"}}).texts(), FindingLabels());
  CheckedFleet shared;
  shared.deployment.processes[1].host = "h1";
  EXPECT_EQ(quorum_findings(shared.deployment, shared.local, shared.observations).at(0).text,
            "group0 stalls if host h1 fails");
}

TEST(DeployCheck, NamesBothHostsThatShareAnAddress) {
  CheckedFleet fleet;
  fleet.deployment.hosts[0].address = "10.0.0.2";
  ASSERT_EQ(fleet.labels(), (FindingLabels{"error h1 network", "error h2 network"}));
  EXPECT_EQ(fleet.texts()[0], "n1 has the same address as n2: 10.0.0.2:30300");
}

TEST(DeployCheck, ProbesTheLinksOfServicesAndExporters) {
  const CheckedFleet fleet(3, {{"n3",
                                "rpc.listen_host = 0.0.0.0\nrpc.remote_clients = open\n[exporter x]\nhost = h1\n"
                                "node = n3\n[gateway g1]\nhost = h2\nnode = n1\nport_offset = 1\n"
                                "[gateway g2]\nhost = h1\nnode = n1\n"}});
  std::map<std::string, std::set<std::string>> sources;
  for (const NeededPort& needed : network_needs(fleet.deployment, fleet.local).ports)
    sources[needed.process + " " + needed.port.purpose] = needed.sources;
  const decltype(sources) expected{{"n1 site.gateway_port", {"h2"}},     {"g1 p2p.listen_port", {"h2", "h3"}},
                                   {"g2 p2p.listen_port", {"h2", "h3"}}, {"n2 p2p.listen_port", {"h1", "h2", "h3"}},
                                   {"n3 p2p.listen_port", {"h1", "h2"}}, {"n3 rpc.native_port", {"h1"}}};
  EXPECT_EQ(sources, expected);
}

TEST(DeployCheck, ProbesTheFabricPortsThatNodesUse) {
  CheckedFleet fleet(3);
  std::vector<Process>& nodes = fleet.deployment.processes;
  nodes[0].fabric_settings.orderer_port = 7050;
  nodes[0].ports = {{"fabric.orderer.port", "0.0.0.0", 7050}, {"fabric.orderer.admin_port", "0.0.0.0", 7053}};
  nodes[1].fabric_settings.peer_port = 7051;
  nodes[1].ports = {{"fabric.peer.port", "0.0.0.0", 7051}, {"fabric.chaincode.port", "127.0.0.1", 7052}};
  const NetworkNeeds needs = network_needs(fleet.deployment, fleet.local);
  ASSERT_EQ(needs.ports.size(), 1u);
  EXPECT_EQ(needs.ports[0].address, "10.0.0.1:7050");
  EXPECT_EQ(needs.ports[0].sources, std::set<std::string>{"h2"});
}

TEST(DeployCheck, ProbesPeersAndOtherMembersButNotClientPorts) {
  CheckedFleet fleet(5, {{"n1", "p2p.peers = 10.0.0.2:30300, extra:1"}, {"n5", "role = removed"}});
  fleet.local.requests["b"].push_back({.address = "b:30300"});
  fleet.local.requests["gone"].push_back({.address = "gone:30300"});
  fleet.deployment.members.push_back({"gone", Role::removed});
  const NetworkNeeds needs = network_needs(fleet.deployment, fleet.local);
  ASSERT_EQ(needs.ports.size(), 4u);
  EXPECT_EQ(needs.ports[0].address, "10.0.0.1:30300");
  EXPECT_EQ(needs.ports[0].sources, (std::set<std::string>{"h2", "h3", "h4"}));
  EXPECT_EQ(needs.member_addresses, (std::set<std::string>{"b:30300", "extra:1"}));
  fleet.surveys["h3"].probe_failures["b:30300"] = "refused";
  EXPECT_EQ(fleet.labels(), FindingLabels{"warning h3 network"});
}

}  // namespace
}  // namespace hanse::deploy
