// SPDX-License-Identifier: Apache-2.0
// Copyright the Hanse authors
#include "admin/access/test_access_chain.hpp"
#include "admin/layout/deployment_directory.hpp"
#include "admin/pki/certificate_trust.hpp"
#include "admin/pki/clock_check.hpp"
#include "admin/pki/node_certificates.hpp"
#include "base/utc_time.hpp"
#include "crypto/x509/x509_keys.hpp"
#include "keys/certificate_files.hpp"
#include "node/revocation/revocation_record.hpp"

namespace hanse::admin {
namespace {

using testing::IsSubstring;

constexpr x509::Validity kFromTomorrow{.from_s = 86'400, .until_s = 9 * 86'400L};

TEST(OldCopyOfACa, ContinuesTheListThatTheNodesHave) {
  const TestAccessChain chain;
  revoke_certificates({.folder = chain.at(), .who = {"sdk"}}).value();
  std::filesystem::remove(chain.at("ca/crl.pem"));
  revoke_certificates({.folder = chain.at(), .who = {"node1"}}).value();
  for (const char* file : {"ca/crl.pem", "node0/conf/crl.pem"}) {
    const auto lists = x509::load_revocation_lists(chain.at(file)).value();
    ASSERT_EQ(lists.size(), 1u) << file;
    EXPECT_EQ(lists[0].serials.size(), 2u) << file;
  }
}

TEST(OldCopyOfConf, DoesNotUndoTheRevocationOfACertificate) {
  const TestAccessChain chain;
  revoke_certificates({.folder = chain.at(), .who = {"sdk"}}).value();
  const std::string earlier = chain.read("node0/conf/crl.pem");
  revoke_certificates({.folder = chain.at(), .who = {"node1"}}).value();
  const std::string current = chain.read("node0/conf/crl.pem");
  chain.write("node0/conf/crl.pem", earlier);
  node::Revocations record;
  EXPECT_EQ(error_text_of(node::load_revocations(node::revocation_scope(chain.config("node0")), record, Log())), "");
  EXPECT_EQ(chain.read("node0/conf/crl.pem"), current);
}

TEST(OldCopyOfConf, DoesNotTrustADistrustedCaUntilACommandDoes) {
  const TestAccessChain chain;
  const auto trusts_after_load = [&](const std::string& pem) {
    node::Revocations record;
    node::load_revocations(node::revocation_scope(chain.config("node0")), record, Log()).value();
    return chain.read("node0/conf/ca.crt").contains(pem);
  };
  const std::string other = x509::create_authority("other-ca", x509::Validity::days(1)).value().certificate;
  chain.write("other.crt", other);
  trust_authority({.folder = chain.at(), .file = chain.at("other.crt")}).value();
  const std::string earlier = chain.read("node0/conf/ca.crt");
  distrust_authority({.folder = chain.at(), .name = "other-ca"}).value();
  chain.write("node0/conf/ca.crt", earlier);
  EXPECT_FALSE(trusts_after_load(other));
  trust_authority({.folder = chain.at(), .file = chain.at("other.crt")}).value();
  EXPECT_TRUE(trusts_after_load(other));
}

TEST(OldCopyOfConf, DoesNotUndoTheRevocationOfAKey) {
  const TestAccessChain chain;
  const auto check = [&] {
    return error_text_of(node::check_policy_keeps_revocations(chain.at("node0/conf/access.ini"), chain.at("node0")));
  };
  chain.init();
  chain.add("billing");
  const std::string earlier = chain.read("node0/conf/access.ini");
  revoke_policy_client(chain.request("billing"), kTestNowMs).value();
  EXPECT_EQ(check(), "");
  chain.write("node0/conf/access.ini", earlier);
  EXPECT_PRED_FORMAT2(IsSubstring, "admits the revoked client:billing", check());
  revoke_policy_client(chain.request("billing"), kTestNowMs).value();
  EXPECT_EQ(chain.read("node0/conf/access.ini"), earlier) << "the edit would put the copy's other rules into force";
}

TEST(OldCopyOfACa, DoesNotCertifyARevokedKeyAgain) {
  const TestAccessChain chain;
  const std::string revoked = chain.read("node1/conf/tls.crt");
  revoke_certificates({.folder = chain.at(), .who = {"node1"}}).value();
  std::filesystem::remove(chain.at("ca/crl.pem"));
  renew_node_certificates({.folder = chain.at("node1")}).value();
  EXPECT_FALSE(x509::certify_same_key(chain.read("node1/conf/tls.crt"), revoked));
}

TEST(IssuingClock, MustAgreeWithTheFileSystem) {
  const TestAccessChain chain;
  EXPECT_EQ(error_text_of(check_issuing_clock(chain.at(), wall_clock_ms())), "");
  EXPECT_PRED_FORMAT2(IsSubstring, "3 days ahead of",
                      error_text_of(check_issuing_clock(chain.at(), wall_clock_ms() + 7 * kTestDayMs / 2)));
}

TEST(IssuingClock, IsComparedForADirectoryThatDoesNotExistYet) {
  const TemporaryFolder folder("clock");
  const std::string absent = folder.path() / "new/chain";
  EXPECT_EQ(error_text_of(check_issuing_clock(absent, wall_clock_ms())), "");
  EXPECT_PRED_FORMAT2(IsSubstring, "3 days behind",
                      error_text_of(check_issuing_clock(absent, wall_clock_ms() - 7 * kTestDayMs / 2)));
}

TEST(IssuingClock, IsRejectedOnlyOnEvidence) {
  constexpr TimeMs kYearMs = 365 * kTestDayMs;
  struct Case {
    LocalClock clock;
    bool is_wrong = false, is_doubtful = false;
  };
  const auto after_build = [](TimeMs age_ms, bool is_synchronised = false, bool is_faked = false) {
    return LocalClock{kTestNowMs + age_ms, kTestNowMs, is_synchronised, is_faked};
  };
  for (const auto& [clock, is_wrong, is_doubtful] : {
           Case{after_build(0)},
           Case{after_build(-kTestDayMs / 2)},
           Case{after_build(kYearMs / 2)},
           Case{after_build(3 * kYearMs, true)},
           Case{after_build(3 * kYearMs), false, true},
           Case{after_build(-kYearMs, true), false, true},
           Case{after_build(-20 * kYearMs), true, true},
           Case{after_build(-20 * kYearMs, false, true), false, true},
           Case{{.now_ms = 0}},
       }) {
    EXPECT_EQ(was_never_set(clock), is_wrong) << clock.now_ms;
    EXPECT_EQ(describe_clock_doubt(clock).has_value(), is_doubtful) << clock.now_ms;
  }
  EXPECT_EQ(build_time_ms("0.2.0+20270115080000.af1fe149eb49.modified"), kTestNowMs);
  EXPECT_EQ(build_time_ms("0.2.0"), std::nullopt);
}

TEST(IssuingClock, MustNotBeBehindTheCaWhichCanBeReplaced) {
  const TestAccessChain chain;
  const auto authority = x509::create_authority("chain0-ca", kFromTomorrow).value();
  chain.write("ca/ca.crt", authority.certificate);
  chain.write("ca/ca.key", authority.key);
  for (const char* file : {"node0/conf/ca.crt", "node1/conf/ca.crt"}) chain.write(file, authority.certificate);
  for (const std::string node : {"node0", "node1"}) {
    const auto early = x509::issue(authority, node, x509::Usage::node, kFromTomorrow).value();
    chain.write(node + "/conf/tls.crt", early.certificate);
    chain.write(node + "/conf/tls.key", early.key);
  }
  const std::string error = error_text_of(renew_node_certificates({.folder = chain.at()}));
  EXPECT_PRED_FORMAT2(IsSubstring, "is not valid before", error);
  EXPECT_PRED_FORMAT2(IsSubstring, "hanse certificate new-authority", error);
  EXPECT_EQ(error_text_of(rotate_authority({.folder = chain.at()})), "");
  EXPECT_EQ(error_text_of(renew_node_certificates({.folder = chain.at()})), "");
  const auto tls = net::TlsContext::from_files(chain.at("node0/conf/ca.crt"), chain.at("node0/conf/tls.crt"),
                                               chain.at("node0/conf/tls.key"), net::TlsPeers::nodes);
  EXPECT_EQ(error_text_of(tls.value()->check_own_certificate()), "");
}

TEST(IssuingClock, ACertificateThatIsNotValidYetIsNotInstalled) {
  const TestAccessChain chain;
  const auto request = x509::make_request("node0", chain.read("node0/conf/tls.key")).value();
  const x509::Identity authority{chain.read("ca/ca.crt"), chain.read("ca/ca.key")};
  chain.write("early.crt", x509::answer_request(authority, request, "", x509::Usage::node, kFromTomorrow).value());
  const auto installed = install_certificate_file({.folder = chain.at("node0"), .file = chain.at("early.crt")});
  EXPECT_PRED_FORMAT2(IsSubstring, "is not valid before", error_text_of(installed));
}

TEST(DeploymentDirectory, LeavesANewCaToApply) {
  const TestAccessChain chain;
  for (const char* name : {"node0", "node1"}) std::filesystem::remove_all(chain.at(name));
  chain.write(kDeploymentFile, "");
  for (const char* name : {"", "ca"})
    EXPECT_PRED_FORMAT2(IsSubstring, "hanse deploy apply",
                        rotate_authority({.folder = chain.at(name)}).value().next.at(0));
}

}  // namespace
}  // namespace hanse::admin
