// SPDX-License-Identifier: Apache-2.0
// Copyright the Hanse authors
// Covers the sections of services, signers and exporters.
#include "apps/deploy/file/service_section.hpp"

#include <gtest/gtest.h>

#include "apps/deploy/file/deployment_file.hpp"
#include "node/config/service_config.hpp"
#include "os/files.hpp"
#include "services/signer/signer_config.hpp"

namespace hanse::deploy {
namespace {

using testing::IsSubstring;
using Texts = std::vector<std::string>;

// The text that a test appends starts on line 9, inside [node n].
constexpr const char* kTwoHosts = R"([deployment]
release = hanse.tar.gz
[host a]
ssh = 10.0.0.1
[host b]
ssh = 10.0.0.2
[node n]
host = a
)";

Result<Deployment> parse_with_services(const std::string& text) {
  return parse_deployment(kTwoHosts + text, "deploy.ini", "bank", [](const std::string& path) -> Result<std::string> {
    if (path == "policy.ini") return "[role admin]\nclasses = *\n";
    if (path.starts_with('/')) return read_text_file(path);
    return fail(Code::not_found, "absent");
  });
}

class ServiceSections : public testing::Test {
 protected:
  void read(const std::string& text) {
    auto parsed = parse_with_services(text);
    ASSERT_TRUE(parsed) << parsed.error().text;
    deployment_ = std::move(*parsed);
  }

  const Process& process(const std::string& name) const {
    const Process* found = deployment_.find_process(name);
    if (found == nullptr) throw std::out_of_range("there is no process " + name);
    return *found;
  }

  node::NodeConfig node() const { return node::parse_node_config(process("n").files.at(kConfigFile), "d").value(); }

  site::ServiceConfig service(const std::string& name) const {
    return node::parse_service_config(process(name).files.at(kConfigFile), "d").value();
  }

  Deployment deployment_;
};

TEST_F(ServiceSections, AnAirNodeHasNoSite) {
  read("");
  EXPECT_PRED_FORMAT2(testing::IsNotSubstring, "[site]", process("n").files.at(kConfigFile));
  EXPECT_EQ(process("n").certificates.size(), 1u);
}

TEST_F(ServiceSections, LocalServicesTakeOverTheNodesPorts) {
  read("port_offset = 3\nrpc.web3_port = 9000\n[rpc r]\nhost = a\nnode = n\n[gateway g]\nhost = a\nnode = n\n");
  EXPECT_EQ(service("r").rpc.native_port, 20'203);
  EXPECT_EQ(service("r").rpc.web3_port, 9'000);
  EXPECT_EQ(service("r").nodes, (Texts{"127.0.0.1:30503"}));
  EXPECT_EQ(service("g").p2p_ports, std::vector<std::uint16_t>{30'303});
  EXPECT_EQ(service("g").nodes, (Texts{"127.0.0.1:30528"}));
  EXPECT_EQ(process("n").p2p_addresses, (Texts{"10.0.0.1:30303"}));
  EXPECT_EQ(node().site.listen_host, "127.0.0.1");
  EXPECT_EQ(node().rpc.listen_host, "127.0.0.1");
  EXPECT_EQ(node().rpc.native_port, 30'578);
  EXPECT_EQ(node().rpc.web3_port, std::nullopt);
}

TEST_F(ServiceSections, RemoteServicesDialTheAddressOfTheNodesHost) {
  read(
      "[gateway g]\nhost = b\nnode = n\n[gateway h]\nhost = b\nnode = n\nport_offset = 1\n"
      "[executor e]\nhost = a\nnode = n\nexecutor.threads = 3\n");
  EXPECT_EQ(node().site.listen_host, "0.0.0.0");
  EXPECT_EQ(service("g").nodes, (Texts{"10.0.0.1:30525"}));
  EXPECT_EQ(service("e").nodes, (Texts{"127.0.0.1:30550"}));
  EXPECT_EQ(service("e").threads, 3u);
  EXPECT_EQ(service("g").p2p_host, "0.0.0.0");
  EXPECT_EQ(process("n").p2p_addresses, (Texts{"10.0.0.2:30300", "10.0.0.2:30301"}));
  EXPECT_EQ(process("h").monitoring, "127.0.0.1:8651");
  EXPECT_EQ(node().rpc.web3_port, 8'545) << "a node without RPC services keeps its client ports";
}

TEST_F(ServiceSections, SiteCertificatesNameTheRoleAndComeFromTheSitesCa) {
  read("[rpc rpc0]\nhost = b\nnode = n\n[gateway front]\nhost = b\nnode = n\n");
  for (const auto& [name, certified] : {std::pair("n", "node-n"), {"rpc0", "rpc0"}, {"front", "gateway-front"}}) {
    EXPECT_EQ(process(name).certificates.back().name, certified);
    EXPECT_EQ(process(name).certificates.back().authority, "sites/n");
    EXPECT_EQ(process(name).authority_files.at("site/ca.crt"), "sites/n");
  }
}

TEST_F(ServiceSections, AnRpcServiceInheritsTheNodesSettings) {
  read(
      "access_policy = policy.ini\nweb3_hosts = rpc.example\nrpc.listen_host = 10.0.0.1\n"
      "rpc.body_bytes_max = 2048\nlog.file = /var/log/n.log\n[settings]\nlog.level = debug\n"
      "[rpc r]\nhost = b\nnode = n\n[rpc s]\nhost = b\nnode = n\nport_offset = 1\nlog.level = warn\n");
  const site::ServiceConfig config = service("r");
  EXPECT_EQ(config.rpc.listen_host, "10.0.0.2");
  EXPECT_EQ(config.rpc.body_bytes_max, 2048u);
  EXPECT_EQ(config.rpc.secures_remote_clients, true);
  EXPECT_EQ(config.rpc.allowed.origins, Texts());
  EXPECT_EQ(config.rpc.allowed.hosts, Texts({"localhost", "10.0.0.1", "10.0.0.2"}));
  EXPECT_EQ(config.rpc.access_policy_file, "") << "the running node sends its policy";
  EXPECT_EQ(config.rpc.web3_key_file, "");
  EXPECT_EQ(config.log.file, "d/log/node.log");
  EXPECT_EQ(config.log.level, node().log.level);
  EXPECT_NE(service("s").log.level, node().log.level);
}

TEST_F(ServiceSections, AnRpcServiceChangesWhenItsNodeLosesThePolicy) {
  read("access_policy = policy.ini\n[rpc r]\nhost = b\nnode = n\nrpc.listen_host = 0.0.0.0\nweb3_hosts = r.example\n");
  EXPECT_EQ(service("r").rpc.web3_key_file, "d/conf/web3.key");
  read("access_policy = policy.ini\n[rpc r]\nhost = b\nnode = n\n");
  const Files with_policy = process("r").files;
  read("[rpc r]\nhost = b\nnode = n\n");
  EXPECT_NE(process("r").files, with_policy);
}

TEST_F(ServiceSections, AnRpcServiceOfAnSmChainHasNoWeb3Port) {
  read("[chain]\ngroups = g:sm\n[rpc r]\nhost = b\nnode = n\n");
  EXPECT_EQ(service("r").groups, std::vector{std::pair(std::string("g"), Suite::sm)});
  EXPECT_EQ(service("r").rpc.web3_port, std::nullopt);
}

TEST_F(ServiceSections, ASignerListsItsCallersAndReadsThePasswordOnItsHost) {
  read("[signer s]\nhost = b\ntls_hosts = signer.example\nsigner.listen_host = 0.0.0.0\ncaller.pay.token_sha256 = " +
       std::string(64, 'a') + "\ncaller.pay.accounts = 0x" + std::string(40, '1') + "\n");
  const auto config = signer::parse_signer_config(process("s").files.at("signer.ini"), "d").value();
  ASSERT_EQ(config.callers.size(), 1u);
  EXPECT_EQ(config.callers.front().name, "pay");
  EXPECT_EQ(config.key_file, "d/conf/signer.key");
  EXPECT_EQ(process("s").command,
            (Texts{"signer", "run", "{directory}", "--password-file", "{directory}/password.txt"}));
  EXPECT_EQ(process("s").monitoring, "127.0.0.1:8700");
}

TEST_F(ServiceSections, AnExporterPrefersLoopback) {
  read("[rpc r]\nhost = b\nnode = n\n[exporter x]\nhost = a\nnode = n\n[exporter y]\nhost = b\nnode = n\n");
  EXPECT_EQ(process("x").source, "n");
  EXPECT_PRED_FORMAT2(IsSubstring, "url = http://127.0.0.1:30575\n", process("x").files.at("export.ini"));
  EXPECT_EQ(process("y").source, "r");
  EXPECT_PRED_FORMAT2(IsSubstring, "url = http://127.0.0.1:20200\n", process("y").files.at("export.ini"));
  EXPECT_TRUE(process("y").certificates.empty());
  EXPECT_FALSE(process("y").files.at("export.ini").contains("token_file"));
}

TEST_F(ServiceSections, UnderAPolicyALocalExporterReadsItsSourcesToken) {
  read(
      "access_policy = policy.ini\n[rpc r]\nhost = b\nnode = n\n[exporter x]\nhost = a\nnode = n\n"
      "[exporter y]\nhost = b\nnode = n\n");
  EXPECT_PRED_FORMAT2(IsSubstring, "token_file = ../n/rpc.token\n", process("x").files.at("export.ini"));
  EXPECT_PRED_FORMAT2(IsSubstring, "token_file = ../r/rpc.token\n", process("y").files.at("export.ini"));
}

TEST_F(ServiceSections, ARemoteExporterGetsAClientCertificate) {
  read(
      "rpc.listen_host = 0.0.0.0\nrpc.remote_clients = open\n[exporter x]\nhost = b\nnode = n\n"
      "sink.type = kafka\nsink.brokers = k:9092\nsink.kafka.security.protocol = ssl\n");
  EXPECT_PRED_FORMAT2(IsSubstring, "url = https://10.0.0.1:20200\n", process("x").files.at("export.ini"));
  EXPECT_PRED_FORMAT2(IsSubstring, "\nkafka.security.protocol = ssl\n", process("x").files.at("export.ini"));
  ASSERT_EQ(process("x").certificates.size(), 1u);
  EXPECT_EQ(process("x").certificates.front().name, "bank-x");
  EXPECT_EQ(process("x").certificates.front().use, CertificateUse::client);
}

TEST_F(ServiceSections, AnExportersAbiIsCheckedAndInstalled) {
  const std::string abi = testing::TempDir() + fmt::format("exporter abi {}.json", ::getpid());
  const std::string text = "[exporter x]\nhost = a\nnode = n\ncontract.t.abi = conf/T.json\nfile.conf/T.json = " + abi +
                           "\ncontract.t.address = 0x" + std::string(40, '1') + "\n";
  ASSERT_TRUE(write_small_file(abi, R"([{"type": "event", "name": "Paid", "inputs": []}])", kPublicMode));
  read(text);
  ASSERT_TRUE(write_small_file(abi, "[{", kPublicMode));
  const auto damaged = parse_with_services(text);
  std::remove(abi.c_str());
  EXPECT_PRED_FORMAT2(IsSubstring, "abi = conf/T.json\n", process("x").files.at("export.ini"));
  EXPECT_PRED_FORMAT2(IsSubstring, "Paid", process("x").files.at("conf/T.json"));
  ASSERT_FALSE(damaged);
  EXPECT_TRUE(damaged.error().text.starts_with("deploy.ini:12:")) << damaged.error().text;
}

TEST_F(ServiceSections, ErrorsNameTheLineAndTheFix) {
  struct Case {
    std::string text;
    int line;
    const char* fix;
  };
  const std::string rpc = "[rpc r]\nhost = b\nnode = n\n", exporter = "[exporter x]\nhost = a\n";
  const std::vector<Case> cases{
      {"[rpc r]\nhost = b\n", 9, "set it to the name of a [node NAME] section"},
      {"[gateway g]\nhost = b\nnode = m\n", 11, "add a [node m] section"},
      {"[executor e]\nhost = c\nnode = n\n", 10, "add a [host c] section"},
      {"[rpc n]\nhost = b\nnode = n\n", 9, "same name"},
      {"failover.port = 1\n", 9, "add a [standby NAME] section"},
      {"[settings]\nfailover.etcd = e:1\n", 10, "add a [standby NAME] section"},
      {"site.gateway_port = 1\n" + rpc, 9, "add a [gateway NAME] section with node = n"},
      {"site.listen_host = 127.0.0.1\n" + rpc, 11, "remove that setting"},
      {"storage.engine = tikv\n", 9, "endpoints"},
      {rpc + "site.nodes = x:1\n", 12, "is managed by hanse deploy"},
      {rpc + "access_policy = policy.ini\n", 12, "belongs in [node n]"},
      {rpc + "rpc.listen_host = 0.0.0.0\n", 12, "run `hanse client init` and set web3_hosts"},
      {rpc + "executor.threads = 2\n", 12, "threads"},
      {rpc + "rpc.web3_port = 0\n", 12, "must be a fixed port"},
      {rpc + "[rpc s]\nhost = b\nnode = n\n", 12, "set port_offset"},
      {"[signer s]\nhost = b\nsigner.listen_host = 0.0.0.0\n", 11, "set tls_hosts"},
      {"[signer s]\nhost = b\npassword_file = a b\n", 11, "must be a path on the host"},
      {"[signer s]\nhost = b\ncaller.c.token_sha256 = SECRET\n", 11, "64 hex digits"},
      {exporter, 9, "or set source.url"},
      {exporter + "node = m\n", 11, "add a [node m] section"},
      {"[exporter x]\nhost = b\nnode = n\n", 10, "set rpc.listen_host"},
      {exporter + "node = n\nsource.url = http://h:1\n", 11, "remove one of them"},
      {exporter + "source.url = https://h:1/key/SECRET\n", 11, "set source.token_file"},
      {exporter + "node = n\nsink.password = SECRET\nsink.type = mysql\nsink.database = d\n", 12, "set password_file"},
      {exporter + "node = n\ncontract.t.abi = T.json\n", 12, "file.conf/Token.json"},
  };
  for (const Case& one : cases) {
    const auto parsed = parse_with_services(one.text);
    ASSERT_FALSE(parsed) << one.text;
    EXPECT_TRUE(parsed.error().text.starts_with(fmt::format("deploy.ini:{}:", one.line))) << parsed.error().text;
    EXPECT_PRED_FORMAT2(IsSubstring, one.fix, parsed.error().text);
    EXPECT_PRED_FORMAT2(testing::IsNotSubstring, "SECRET", parsed.error().text);
  }
}

}  // namespace
}  // namespace hanse::deploy
