// SPDX-License-Identifier: Apache-2.0
// Copyright the Hanse authors
#include "admin/enrolment/node_approval.hpp"

#include <gtest/gtest.h>

#include <filesystem>

#include "admin/access/policy_commands.hpp"
#include "admin/chain/consortium.hpp"
#include "admin/chain/new_chain.hpp"
#include "admin/enrolment/enrolment_bundle.hpp"
#include "admin/enrolment/node_configuration.hpp"
#include "admin/pki/certificate_trust.hpp"
#include "base/hex.hpp"
#include "base/temporary_folder.hpp"
#include "keys/certificate_files.hpp"
#include "node/config/paths.hpp"
#include "os/files.hpp"

namespace hanse::admin {
namespace {

#define ASSERT_SUCCEEDS(expression)               \
  do {                                            \
    const auto outcome = (expression);            \
    ASSERT_TRUE(outcome) << outcome.error().text; \
  } while (false)

constexpr const char* kSecuredSettings =
    "[rpc]\nlisten_host = 0.0.0.0\nnative_port = 20200\nweb3_port = 8545\nremote_clients = secured\n"
    "access_policy = conf/access.ini\nweb3_certificate = conf/web3.crt\nweb3_key = conf/web3.key\n";

template <class T>
std::optional<Code> code_of(const Result<T>& result) {
  return result ? std::nullopt : std::optional(result.error().code);
}

struct ApprovedNodes : testing::Test {
  std::string at(const std::string& name) const { return root.path() / name; }
  std::string read(const std::string& name) const { return read_small_file(at(name)).value(); }
  void write(const std::string& name, const std::string& text) const {
    ASSERT_TRUE(write_small_file(at(name), text, kPublicMode, false));
  }

  EnrolRequest enrol_request(const std::string& organisation, const std::string& name) const {
    if (!node::path_exists(at(organisation))) {
      EXPECT_TRUE(write_organisation(at(organisation), organisation, {Suite::standard}));
    }
    const KeyPair governor = load_governor(at(organisation), Suite::standard).value();
    return {.folder = at(name),
            .name = name,
            .address = name + ".example:30300",
            .ca_file = at(organisation + "/ca/ca.crt"),
            .governor = to_hex0x(address_of(Suite::standard, governor.public_key)),
            .sm_governor = {},
            .chain_id = "chain0",
            .groups = {{"group0", Suite::standard}},
            .web3_hosts = {"rpc.example"}};
  }
  // Returns the file that contains the bundle.
  std::string enrol(const EnrolRequest& request) {
    write(request.name + ".log", to_text(create_bundle(request, ++now_ms).value()));
    return at(request.name + ".log");
  }
  std::string enrol(const std::string& organisation, const std::string& name) {
    return enrol(enrol_request(organisation, name));
  }
  Result<Approval> approve(const std::string& organisation, ApprovalRequest request) const {
    request.folder = at(organisation);
    return approve_nodes(request);
  }
  Result<Approval> create(const std::string& organisation, const std::string& name) {
    return approve(organisation, {.bundle_files = {enrol(organisation, name)}, .chain = {.creates = true}});
  }
  Result<Configured> configure(const std::string& organisation, const std::string& name,
                               const std::string& settings = kSecuredSettings) const {
    write("settings.ini", settings);
    return configure_node({at(name), name, at("settings.ini"), at(organisation + "/approval")});
  }
  node::NodeConfig config(const std::string& name) const { return node::load_node_config(at(name)).value(); }

  TemporaryFolder root{"approval"};
  TimeMs now_ms = 1'700'000'000'000;
};

TEST_F(ApprovedNodes, WaitForCertificatesAndAChain) {
  const std::string log = enrol("bank-a", "a0");
  EXPECT_EQ(configure("bank-a", "a0").value(), Configured::not_yet);
  ASSERT_SUCCEEDS(approve("bank-a", {.bundle_files = {log}}));
  EXPECT_EQ(configure("bank-a", "a0").value(), Configured::not_yet);
  ASSERT_SUCCEEDS(approve("bank-a", {.chain = {.creates = true}}));
  ASSERT_SUCCEEDS(configure("bank-a", "a0"));
  EXPECT_TRUE(Genesis::load(config("a0").groups.at(0).genesis_file));
  for (const auto& entry : std::filesystem::directory_iterator(at("bank-a/approval")))
    EXPECT_FALSE(read_small_file(entry.path()).value().contains("PRIVATE KEY")) << entry.path();
}

TEST_F(ApprovedNodes, KeepTheirFilesWhenTheyEnrolAgain) {
  ASSERT_SUCCEEDS(create("bank-a", "a0"));
  const std::string request = read("bank-a/bank-a-a0.request"), certificate = read("bank-a/approval/a0.tls.crt");
  EXPECT_TRUE(create("bank-a", "a0").value().report.done.empty());
  EXPECT_EQ(read("bank-a/bank-a-a0.request"), request);
  EXPECT_EQ(read("bank-a/approval/a0.tls.crt"), certificate);
}

TEST_F(ApprovedNodes, GetTheSameGenesisFromEachFounder) {
  ASSERT_SUCCEEDS(approve("bank-a", {.bundle_files = {enrol("bank-a", "a0")}}));
  ASSERT_SUCCEEDS(approve("bank-b", {.bundle_files = {enrol("bank-b", "b0")}}));
  const ChainChoice both{.creates = true,
                         .member_files = {at("bank-a/bank-a-a0.request"), at("bank-b/bank-b-b0.request")}};
  ASSERT_SUCCEEDS(approve("bank-a", {.chain = both}));
  ASSERT_SUCCEEDS(approve("bank-b", {.chain = both}));
  EXPECT_EQ(read("bank-a/approval/chain.invitation"), read("bank-b/approval/chain.invitation"));
  ASSERT_SUCCEEDS(configure("bank-a", "a0"));
  EXPECT_EQ(x509::load_certificates(config("a0").gateway.ca_file).value().size(), 2u);
  EXPECT_EQ(x509::load_certificates(config("a0").rpc.ca_file).value().size(), 1u);
}

TEST_F(ApprovedNodes, DoNotChangeChainWithoutForce) {
  ASSERT_SUCCEEDS(create("bank-a", "a0"));
  EXPECT_EQ(code_of(create("bank-a", "a1")), Code::wrong_genesis);
  EXPECT_FALSE(node::path_exists(at("bank-a/approval/a1.tls.crt")));
  ASSERT_SUCCEEDS(
      approve("bank-a", {.bundle_files = {at("a1.log")}, .chain = {.creates = true, .accepted = {Risk::overwrite}}}));
}

TEST_F(ApprovedNodes, TrustAndDistrustANewcomer) {
  ASSERT_SUCCEEDS(create("bank-a", "a0"));
  const ChainChoice join{.invitation_file = at("bank-a/approval/chain.invitation")};
  ASSERT_SUCCEEDS(approve("bank-b", {.bundle_files = {enrol("bank-b", "b0")}, .chain = join}));
  EXPECT_EQ(approve("bank-a", {.trusted_files = {at("bank-b/bank-b-b0.request")}}).value().chain->peers.size(), 2u);
  const Invitation after = *approve("bank-a", {.distrusted_names = {"bank-b"}}).value().chain;
  EXPECT_EQ(after.peers.size(), 1u);
  EXPECT_EQ(after.authorities, read("bank-a/ca/ca.crt"));
  EXPECT_EQ(code_of(approve("bank-a", {.distrusted_names = {"bank-a"}})), Code::refused);
}

TEST_F(ApprovedNodes, AreRejectedWithAnotherOrganisationsData) {
  EnrolRequest wrong = enrol_request("bank-a", "a0");
  wrong.governor = enrol_request("bank-b", "b0").governor;
  EXPECT_EQ(code_of(approve("bank-a", {.bundle_files = {enrol(wrong)}})), Code::bad_config);
  EXPECT_EQ(code_of(approve("bank-a", {.bundle_files = {enrol("bank-b", "b0")}})), Code::bad_certificate);
}

TEST_F(ApprovedNodes, MustBeForgottenAfterLosingTheirKeys) {
  ASSERT_SUCCEEDS(create("bank-a", "a0"));
  std::filesystem::remove_all(at("a0"));
  const std::string log = enrol("bank-a", "a0");
  EXPECT_EQ(configure("bank-a", "a0").value(), Configured::not_yet);
  EXPECT_EQ(code_of(approve("bank-a", {.bundle_files = {log}})), Code::refused);
  ASSERT_SUCCEEDS(approve("bank-a", {.bundle_files = {log}, .forgotten_nodes = {"a0"}}));
  EXPECT_EQ(configure("bank-a", "a0").value(), Configured::from_approval);
}

TEST_F(ApprovedNodes, GetNoCertificateForARevokedKey) {
  ASSERT_SUCCEEDS(create("bank-a", "a0"));
  ASSERT_SUCCEEDS(configure("bank-a", "a0"));
  const std::string revoked = read("bank-a/approval/a0.tls.crt");
  ASSERT_SUCCEEDS(revoke_certificates({.folder = at("bank-a"), .who = {"a0"}}));
  EXPECT_FALSE(approve("bank-a", {.renews = true}).value().chain->revocation_lists.empty());
  EXPECT_EQ(read("bank-a/approval/a0.tls.crt"), revoked);

  std::filesystem::remove(at("a0/conf/tls.key"));
  std::filesystem::remove(at("a0/conf/web3.key"));
  const std::string log = enrol("bank-a", "a0");
  EXPECT_EQ(configure("bank-a", "a0").value(), Configured::not_yet);
  ASSERT_SUCCEEDS(approve("bank-a", {.bundle_files = {log}}));
  EXPECT_EQ(configure("bank-a", "a0").value(), Configured::from_approval);
  EXPECT_TRUE(node::path_exists(at("a0/conf/crl.pem")));
}

TEST_F(ApprovedNodes, MoveToANewAuthority) {
  ASSERT_SUCCEEDS(create("bank-a", "a0"));
  ASSERT_SUCCEEDS(rotate_authority({.folder = at("bank-a")}));
  EXPECT_EQ(code_of(approve("bank-a", {.distrusted_names = {"bank-a-ca"}})), Code::refused);
  ASSERT_SUCCEEDS(approve("bank-a", {}));
  ASSERT_SUCCEEDS(configure("bank-a", "a0"));
  ASSERT_SUCCEEDS(approve("bank-a", {.renews = true}));
  ASSERT_SUCCEEDS(approve("bank-a", {.distrusted_names = {"bank-a-ca"}}));
  ASSERT_SUCCEEDS(configure("bank-a", "a0"));
  EXPECT_EQ(x509::load_certificate(at("a0/conf/tls.crt")).value().issuer, "bank-a-ca-2");
  EXPECT_EQ(x509::load_certificates(at("a0/conf/ca.crt")).value().size(), 1u);
}

TEST_F(ApprovedNodes, ShareThePolicyOfTheOrganisation) {
  ASSERT_SUCCEEDS(create("bank-a", "a0"));
  ASSERT_SUCCEEDS(add_policy_client({.folder = at("bank-a"), .name = "billing", .role = "app"}, now_ms));
  ASSERT_SUCCEEDS(configure("bank-a", "a0"));
  EXPECT_TRUE(read("a0/conf/access.ini").contains("[client billing]"));
  write("bank-a/approval/access.ini", "[access]\nmode = nonsense\n");
  EXPECT_EQ(code_of(configure("bank-a", "a0")), Code::bad_config);
  EXPECT_TRUE(read("a0/conf/access.ini").contains("[client billing]"));
}

TEST_F(ApprovedNodes, FollowTheirSettingsAndSurviveALostApproval) {
  ASSERT_SUCCEEDS(create("bank-a", "a0"));
  ASSERT_SUCCEEDS(configure("bank-a", "a0", "[storage]\nhistory_blocks = 7\n"));
  EXPECT_EQ(code_of(configure("bank-a", "a0", "[storage]\nhistroy_blocks = 8\n")), Code::bad_config);
  EXPECT_EQ(config("a0").history_blocks, 7u);
  std::filesystem::remove_all(at("bank-a/approval"));
  EXPECT_EQ(configure("bank-a", "a0").value(), Configured::from_own_files);
  EXPECT_EQ(config("a0").history_blocks, node::NodeConfig().history_blocks);
  EXPECT_EQ(config("a0").gateway.peers, std::vector<std::string>{"a0.example:30300"});
}

TEST_F(ApprovedNodes, KeepTheSettingsOfAnExistingDirectory) {
  ASSERT_SUCCEEDS(write_chain({.groups = {{"old", Suite::standard}}, .node_count = 2, .history_blocks = 5}, at("c")));
  std::filesystem::rename(at("c/node0"), at("a0"));
  const std::string original = read("a0/config.ini");
  EXPECT_EQ(code_of(configure("none", "a0")), Code::bad_config);
  EXPECT_EQ(read("a0/config.ini"), original);
  ASSERT_SUCCEEDS(configure("none", "a0", "[storage]\nhistory_blocks = 7\n"));
  EXPECT_EQ(config("a0").history_blocks, 7u);
  ASSERT_SUCCEEDS(configure("none", "a0", ""));
  EXPECT_EQ(config("a0").history_blocks, 5u);
  EXPECT_EQ(config("a0").groups.at(0).id, "old");
  EXPECT_EQ(read("a0/config.ini.original"), original);
}

TEST_F(ApprovedNodes, CreateNoKeysForInvalidNames) {
  EnrolRequest request = enrol_request("bank-a", "a0");
  request.groups = {{"../up", Suite::standard}};
  EXPECT_EQ(code_of(create_bundle(request, now_ms)), Code::bad_config);
  EXPECT_FALSE(node::path_exists(at("a0")));
}

TEST(EnrolmentBundles, AreFoundInLogsAsPeopleSaveThem) {
  const EnrolmentBundle bundle{"a\nb", "c", "d", {"e"}};
  const std::string line = to_text(bundle);
  const std::string log =
      "\xef\xbb\xbf"
      "a notice\r\n[pod/hanse-0/enrol] " +
      line + "\r\n" + line;
  EXPECT_EQ(read_bundles(log, "log").value(), std::vector(2, bundle));
  EXPECT_EQ(code_of(read_bundles(line.substr(0, line.size() - 3), "log")), Code::bad_config);
  EXPECT_EQ(code_of(read_bundles("a notice\n", "log")), Code::bad_config);
}

}  // namespace
}  // namespace hanse::admin
