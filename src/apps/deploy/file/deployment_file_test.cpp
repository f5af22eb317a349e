// SPDX-License-Identifier: Apache-2.0
// Copyright the Hanse authors
#include "apps/deploy/file/deployment_file.hpp"

#include <gtest/gtest.h>

#include "testing/saved_text.hpp"

namespace hanse::deploy {
namespace {

// The node's section starts on line 7, so the first line added to it is line 9.
const std::string kOneNode =
    "[deployment]\nrelease = hanse.tar.gz\n\n[host alpha]\nssh = admin@10.0.0.1\n\n[node node0]\nhost = alpha\n";

Result<Deployment> parse_file(const std::string& text) {
  return parse_deployment(text, "org/deploy.ini", "bank-a", [](const std::string& path) -> Result<std::string> {
    if (path == "org/policy.ini") return "[role admin]\nclasses = *\n";
    if (path == "org/secret.pem") return "-----BEGIN PRIVATE KEY-----\n";
    return fail(Code::not_found, "no such file");
  });
}

TEST(DeploymentFile, DerivesAddressesAndPortsFromTheSshDestination) {
  const Deployment deployment = parse_file(kOneNode + "port_offset = 2\n").value();
  EXPECT_EQ(deployment.hosts.at(0).release, "org/hanse.tar.gz");
  EXPECT_EQ(deployment.processes.at(0).p2p_addresses, std::vector<std::string>{"10.0.0.1:30302"});
  EXPECT_EQ(deployment.processes.at(0).monitoring, "127.0.0.1:8602");
}

TEST(DeploymentFile, TreatsHostsWithOneAddressOrDestinationAsOneMachine) {
  const auto with = [](const std::string& host, const std::string& node = "") {
    return parse_file(kOneNode + "[host beta]\n" + host + "[node node1]\nhost = beta\n" + node);
  };
  for (const std::string same : {"ssh = other@10.0.0.1\n", "ssh = 10.0.0.2\naddress = 10.0.0.1\n",
                                 "ssh = ssh://10.0.0.1:22\naddress = 10.0.0.2\n"}) {
    EXPECT_TRUE(with(same).error().text.contains("the same address or ssh destination")) << same;
    EXPECT_TRUE(with(same + "zone = b\n", "port_offset = 1\n").error().text.contains("another zone")) << same;
    EXPECT_TRUE(with(same, "port_offset = 1\n")) << same;
  }
  EXPECT_TRUE(with("ssh = ssh://10.0.0.1:2202\naddress = 10.0.0.2\nzone = b\n"));
}

TEST(DeploymentFile, PrefersANodesOwnSettingToTheSharedOne) {
  const auto deployment =
      parse_file(kOneNode + "log.level = debug\n[settings]\nlog.level = warn\nstorage.join = snapshot\n");
  const std::string config = deployment.value().processes.at(0).files.at(kConfigFile);
  EXPECT_TRUE(config.contains("level = debug\n")) << config;
  EXPECT_TRUE(config.contains("join = snapshot\n")) << config;
}

TEST(DeploymentFile, AcceptsRemoteClientsWithAPolicyAndACertificate) {
  const auto deployment =
      parse_file(kOneNode + "rpc.listen_host = 0.0.0.0\naccess_policy = policy.ini\nweb3_hosts = rpc.example\n");
  ASSERT_TRUE(deployment) << deployment.error().text;
  EXPECT_EQ(deployment->processes.at(0).certificates.back().hosts.front(), "rpc.example");
}

TEST(DeploymentFile, UsesTheDirectorysPolicyAndFailsIfThatIsUnreadable) {
  const auto with = [](const Result<std::string>& policy) {
    return parse_deployment(kOneNode, "deploy.ini", "bank-a", [&](const std::string&) { return policy; });
  };
  EXPECT_TRUE(with("[access]\n").value().processes.at(0).files.contains("conf/access.ini"));
  EXPECT_FALSE(with(fail(Code::io, "permission denied")));
}

TEST(DeploymentFile, IsTheSameHoweverItWasSaved) {
  const Files expected = parse_file(kOneNode).value().processes.at(0).files;
  for (const auto& [how, bytes] : saved_by_all(kOneNode)) {
    EXPECT_EQ(parse_file(bytes).value().processes.at(0).files, expected) << how;
    EXPECT_TRUE(parse_file(bytes).value().hosts.at(0).uses_sudo) << how;
  }
  for (const auto& [how, bytes] : saved_by_all(kOneNode + "[hots beta]\n"))
    EXPECT_TRUE(parse_file(bytes).error().text.starts_with("org/deploy.ini:9: ")) << how;
}

TEST(DeploymentFile, NamesTheLineAndTheFixOfEachMistake) {
  struct Mistake {
    const char* added;
    int line;
    const char* fix;
  };
  for (const auto& [added, line, fix] : std::initializer_list<Mistake>{
           {"rol = observer\n", 9, "check its spelling"},
           {"role = boss\n", 9, "sealer, observer, removed"},
           {"log.levle = debug\n", 9, "unknown key"},
           {"log.level = info\nlimits.view_timeout_ms = 1\n", 10, "50"},
           {"rpc.listen_host = 0.0.0.0\n", 9, "and set web3_hosts"},
           {"p2p.key = /etc/key\n", 9, "remove this line"},
           {"p2p.listen_port = 0\n", 9, "fixed port"},
           {"file.conf/a.pem = secret.pem\n", 9, "contains a private key"},
           {"file.conf/../../etc/passwd = policy.ini\n", 9, "must name a file in conf/"},
           {"access_policy = absent.ini\n", 9, "cannot be read"},
           {"[node node0]\n", 9, "already appears on line 7"},
           {"[node node1]\n", 9, "host is missing"},
           {"[node node1]\nhost = beta\n", 10, "add a [host beta] section"},
           {"[node node1]\nhost = alpha\n", 9, "set port_offset"},
           {"[node a/b]\nhost = alpha\n", 9, "letters, digits"},
           {"[host beta]\nssh = -oProxyCommand=x\n", 10, "USER@HOST"},
           {"[host beta]\nssh = a b\n", 10, "USER@HOST"},
           {"[host beta]\naddress = 10.0.0.2:30300\n", 10, "without a port"},
           {"[host beta]\ndata_directory = /srv/my data\n", 10, "absolute path"},
           {"[host beta]\nsudo = maybe\n", 10, "yes, no"},
           {"[chain]\ngroups = a, a\n", 10, "twice"},
           {"[chain]\nfounders = bank-b\ninvitation = x\n", 11, "cannot be combined"},
           {"[organisation bank-b]\n", 9, "observer, sealer or removed"},
           {"[organisation bank-a]\nrole = sealer\n", 9, "your own organisation"},
       }) {
    const auto deployment = parse_file(kOneNode + added);
    ASSERT_FALSE(deployment) << added;
    EXPECT_TRUE(deployment.error().text.starts_with(fmt::format("org/deploy.ini:{}: ", line)))
        << deployment.error().text;
    EXPECT_TRUE(deployment.error().text.contains(fix)) << deployment.error().text;
  }
}

}  // namespace
}  // namespace hanse::deploy
