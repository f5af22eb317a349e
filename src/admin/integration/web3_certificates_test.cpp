// SPDX-License-Identifier: Apache-2.0
// Copyright the Hanse authors
#include "admin/pki/web3_certificates.hpp"

#include "admin/access/test_access_chain.hpp"
#include "admin/pki/certificate_trust.hpp"
#include "admin/pki/node_certificates.hpp"
#include "crypto/x509/x509_server.hpp"
#include "keys/certificate_files.hpp"

namespace hanse::admin {
namespace {

using testing::IsSubstring;

constexpr const char* kFirstWeb3Certificate = "node0/conf/web3.crt";

TEST(Web3Certificate, KeepsItsHostsThroughACaRotation) {
  const TestAccessChain chain;
  EXPECT_PRED_FORMAT2(IsSubstring, "pass --host", error_text_of(issue_web3_certificates({chain.at()})));
  chain.enable_tls();
  rotate_authority({.folder = chain.at()}).value();
  renew_node_certificates({.folder = chain.at()}).value();
  const auto rows = list_certificates(chain.at("node1")).value();
  const auto web3 = std::ranges::find(rows, "web3", &CertificateEntry::kind);
  ASSERT_NE(web3, rows.end());
  EXPECT_EQ(web3->issuer, "chain0-ca-2");
  EXPECT_EQ(web3->hosts, (std::vector<std::string>{"rpc.example.com", "127.0.0.1", "localhost", "::1"}));
  const x509::Certificate renewed = x509::load_certificate(web3->file).value();
  EXPECT_LT(renewed.valid_until_s - renewed.valid_from_s, 825 * 86'400);
  EXPECT_NE(rpc::read_web3_tls(chain.config("node1").rpc).value(), nullptr);
  EXPECT_EQ(chain.mode_of("node1/conf/web3.key"), kSecretMode);
}

TEST(Web3Certificate, LeavesThatOfAnotherCaAlone) {
  const TestAccessChain chain;
  chain.enable_tls();
  const auto other = x509::create_authority("public-ca", x509::Validity::days(9)).value();
  const std::vector<std::string> hosts{"public.example.com"};
  const auto server = x509::issue_server(other, "public-web3", hosts, x509::Validity::days(9)).value();
  chain.write(kFirstWeb3Certificate, server.certificate);
  chain.write("node0/conf/web3.key", server.key);
  EXPECT_PRED_FORMAT2(IsSubstring, "was not renewed", renew_node_certificates({.folder = chain.at()}).value().text());
  EXPECT_PRED_FORMAT2(IsSubstring, "--accept overwrite", error_text_of(issue_web3_certificates({chain.at()})));
  EXPECT_EQ(chain.read(kFirstWeb3Certificate), server.certificate);
  issue_web3_certificates({.folder = chain.at(), .accepted = {Risk::overwrite}}).value();
  EXPECT_EQ(x509::load_certificate(chain.at(kFirstWeb3Certificate)).value().issuer, "chain0-ca");
}

TEST(Web3Certificate, AReloadChecksItEvenWithoutAPolicy) {
  const TestAccessChain chain;
  EXPECT_FALSE(reload_policy(chain.at()));
  chain.enable_tls();
  EXPECT_TRUE(reload_policy(chain.at()).value().is_complete);
  chain.write(kFirstWeb3Certificate, chain.read("node1/conf/web3.crt"));
  EXPECT_FALSE(reload_policy(chain.at()).value().is_complete);
}

TEST(Web3Certificate, AnInvalidHostChangesNothing) {
  const TestAccessChain chain;
  for (const char* host : {"0.0.0.0", "https://rpc.example.com", "rpc.example.com:8545"})
    EXPECT_FALSE(issue_web3_certificates({chain.at(), {host}})) << host;
  EXPECT_FALSE(chain.has(kFirstWeb3Certificate));
}

TEST(Web3Certificate, CanBeIssuedWhereOnlyTheCaIsKept) {
  const TestAccessChain chain;
  for (const char* name : {"node0", "node1"}) std::filesystem::remove_all(chain.at(name));
  issue_web3_certificates({chain.at(), {"*.example.com"}, chain.at("out")}).value();
  EXPECT_EQ(load_web3_hosts(chain.at("out/web3.crt")).value().front(), "*.example.com");
  EXPECT_EQ(chain.mode_of("out/web3.key"), kSecretMode);
}

}  // namespace
}  // namespace hanse::admin
