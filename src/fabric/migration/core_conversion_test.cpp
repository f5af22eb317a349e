// SPDX-License-Identifier: Apache-2.0
// Copyright the Hanse authors
#include "fabric/migration/core_conversion.hpp"

#include <gtest/gtest.h>

#include <fstream>

#include "base/temporary_folder.hpp"
#include "fabric/migration/history_check.hpp"

namespace hanse::fabric {
namespace {

constexpr const char* kCoreYaml = R"(
peer:
  listenAddress: 0.0.0.0:7051
  localMspId: Org1MSP
  mspConfigPath: msp
  gossip: {externalEndpoint: "peer0:7051", bootstrap: "127.0.0.1:7051 peer1:7051", pullInterval: 4s}
  tls: {enabled: true, cert: {file: /tls/server.crt}, key: {file: /tls/server.key}}
vm:
  endpoint: unix:///var/run/docker.sock
chaincode:
  executetimeout: 1m30s
  externalBuilders:
    - {name: ccaas_builder, path: /opt/hyperledger/ccaas_builder}
    - {Name: k8s, Path: builders/k8s, propagateEnvironment: [A, B]}
)";

class CoreConversion : public testing::Test {
 protected:
  CoreConversion() { core_.add_yaml(kCoreYaml, "core.yaml").value(); }
  Result<ConvertedSettings> convert() { return convert_core_values(core_, "/etc/fabric", "peer9:7051"); }

  CoreValues core_;
};

TEST_F(CoreConversion, WritesTheSettingsAndNamesThoseThatItIgnores) {
  EXPECT_EQ(convert().value().text,
            "[fabric]\nlisten_host = 0.0.0.0\n\n[peer]\nport = 7051\nmsp_id = Org1MSP\nmsp = /etc/fabric/msp\n"
            "tls_cert = /tls/server.crt\ntls_key = /tls/server.key\naddress = peer0:7051\nbootstrap = peer1:7051\n"
            "compare_with = peer9:7051\n\n[chaincode]\ntimeout_ms = 90000\n\n"
            "[builder.k8s]\npath = /etc/fabric/builders/k8s\npropagate_environment = A, B\n");
  EXPECT_EQ(core_.ignored(), (std::vector<std::string>{"peer.gossip.pullInterval", "vm.*"}));
}

TEST_F(CoreConversion, NamesTheTlsCaIfItExistsAndTheMspHasNone) {
  const TemporaryFolder folder("conversion");
  const auto names_ca = [&] {
    const std::string text = convert_core_values(core_, folder.path(), "").value().text;
    return text.contains(fmt::format("tls_ca = {}/the root.pem\n", folder.path().string()));
  };
  ASSERT_TRUE(core_.add_assignment("peer.tls.rootcert.file=the root.pem"));
  std::filesystem::create_directories(folder.path() / "msp/tlscacerts");
  EXPECT_FALSE(names_ca());
  std::ofstream(folder.path() / "the root.pem") << "CA";
  EXPECT_TRUE(names_ca());
  std::ofstream(folder.path() / "msp/tlscacerts/ca.pem") << "CA";
  EXPECT_FALSE(names_ca());
}

TEST_F(CoreConversion, VariablesReplaceKeys) {
  ASSERT_TRUE(core_.add_environment(
      "# peer\nexport CORE_PEER_LOCALMSPID=\"Org2MSP\"\n  - CORE_LEDGER_STATE_STATEDATABASE=CouchDB\nHOME=/root\n"
      "CHAINCODE_AS_A_SERVICE_BUILDER_CONFIG={\"peerName\":\"peer0\"}\n",
      "env"));
  const std::string text = convert().value().text;
  for (const char* line :
       {"msp_id = Org2MSP\n", "couchdb_rules = true\ncouchdb_reads = true\n", "[variables]\npeerName = peer0\n"})
    EXPECT_TRUE(text.contains(line)) << line;
}

TEST_F(CoreConversion, IgnoresCommentsOutsideQuotes) {
  ASSERT_TRUE(core_.add_environment(
      "CORE_PEER_LOCALMSPID=Org#2 # ours\ndeclare -x CORE_PEER_MSPCONFIGPATH=\"/a #1\" # new\n", "env"));
  EXPECT_EQ(core_.text("peer.localMspId"), "Org#2");
  EXPECT_EQ(core_.text("peer.mspConfigPath"), "/a #1");
}

TEST_F(CoreConversion, ReplacesInvalidCharactersInABuilderName) {
  ASSERT_TRUE(core_.add_assignment("chaincode.externalBuilders=[{name: my builder, path: /builder}]"));
  EXPECT_TRUE(convert().value().text.contains("[builder.my-builder]\n"));
}

TEST_F(CoreConversion, NamesTheSettingThatItCannotConvert) {
  const CoreValues original = core_;
  for (const auto& [assignment, words] : {std::pair("peer.tls.enabled=false", "peer.tls.enabled is not true"),
                                          {"chaincode.executetimeout=30", "must be a duration"},
                                          {"peer.localMspId=", "peer.localMspId is not set"},
                                          {"peer.localMspId=${MSP}", "refers to a variable"},
                                          {"peer.localMspId=a\n[orderer]", "has a line break"},
                                          {"chaincode.externalBuilders=[1]", "must be a list of mappings"}}) {
    core_ = original;
    ASSERT_TRUE(core_.add_assignment(assignment));
    const auto converted = convert();
    ASSERT_FALSE(converted) << assignment;
    EXPECT_TRUE(converted.error().text.contains(words)) << converted.error().text;
  }
}

TEST_F(CoreConversion, RejectsAliasesThatExpandWithoutEnd) {
  EXPECT_FALSE(core_.add_yaml("a: &a {b: *a}", "core.yaml"));
}

TEST(OrdererConversion, ReadsTheFileAndItsVariables) {
  CoreValues values("ORDERER_");
  ASSERT_TRUE(values.add_yaml(R"(
General:
  ListenAddress: 127.0.0.1
  ListenPort: 7050
  TLS: {Enabled: false, Certificate: tls/server.crt, PrivateKey: tls/server.key}
  Cluster: {ListenPort: 7051}
  LocalMSPDir: msp
  LocalMSPID: OrdererMSP
Admin: {ListenAddress: "127.0.0.1:9443", TLS: {Enabled: true}}
)",
                              "orderer.yaml"));
  ASSERT_TRUE(values.add_environment(
      "ORDERER_GENERAL_TLS_ENABLED=true\nORDERER_ADMIN_TLS_CLIENTROOTCAS=[/tls/ca.crt]\nCORE_PEER_ID=x\n", "env"));
  const ConvertedSettings converted = convert_orderer_values(values, "/etc/fabric").value();
  EXPECT_EQ(converted.text,
            "[fabric]\nlisten_host = 127.0.0.1\n\n[orderer]\nport = 7050\nmsp_id = OrdererMSP\nmsp = /etc/fabric/msp\n"
            "tls_cert = /etc/fabric/tls/server.crt\ntls_key = /etc/fabric/tls/server.key\nadmin_port = 9443\n"
            "admin_ca = /tls/ca.crt\n");
  ASSERT_EQ(converted.warnings.size(), 1U);
  EXPECT_TRUE(converted.warnings.front().starts_with("General.Cluster.ListenPort"));
  EXPECT_TRUE(values.ignored().empty());
}

TEST_F(CoreConversion, WarnsOfEachChangedSettingThatItDoesNotConvert) {
  ASSERT_TRUE(core_.add_yaml("peer: {tls: {clientRootCAs: {files: [tls/ca.crt]}}, gateway: {enabled: True}}", "more"));
  for (const char* assignment : {"chaincode.externalBuilders=", "peer.gossip.pullInterval=9s", "CORE_VM_NEW=secret",
                                 "chaincode.node.runtime=$(DOCKER_NS)/fabric-nodeenv:2.5"})
    ASSERT_TRUE(core_.add_assignment(assignment));
  EXPECT_EQ(
      convert().value().warnings,
      (std::vector<std::string>{"peer.gossip.pullInterval differs from Fabric's sample file, but is not converted",
                                "CORE_VM_NEW differs from Fabric's sample file, but is not converted"}));
}

TEST_F(CoreConversion, KeepsTheAddressesOfPeersAndChaincodeAndThePushTimeout) {
  for (const char* assignment : {"peer.address=inside:7051", "peer.gossip.pvtData.pushAckTimeout=10s",
                                 "peer.chaincodeListenAddress=0.0.0.0:7052", "peer.chaincodeAddress=service:7052"})
    ASSERT_TRUE(core_.add_assignment(assignment));
  const std::string text = convert().value().text;
  for (const char* lines :
       {"address = peer0:7051\ninternal_address = inside:7051\n", "private_push_timeout_ms = 10000\n",
        "port = 7055\nbuilder_listen_host = 0.0.0.0\nbuilder_address = service:7052\n"})
    EXPECT_TRUE(text.contains(lines)) << lines << text;
}

TEST(EnvelopeLimit, IsReportedIfTheChannelAllowsMore) {
  EXPECT_EQ(envelope_limit_warning({.absolute_max_bytes = 16u << 20}), "");
  EXPECT_TRUE(envelope_limit_warning({.absolute_max_bytes = 99u << 20}).contains("16 MiB"));
}

}  // namespace
}  // namespace hanse::fabric
