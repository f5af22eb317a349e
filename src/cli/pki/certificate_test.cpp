// SPDX-License-Identifier: Apache-2.0
// Copyright the Hanse authors
// The commands about certificates on the files of a chain that does not run; tests/e2e/certificates.mjs has one that
// does.
#include <gtest/gtest.h>
#include <sys/stat.h>

#include <algorithm>
#include <filesystem>

#include "admin/chain/new_chain.hpp"
#include "admin/chain/new_node.hpp"
#include "admin/chain/test_organisations.hpp"
#include "admin/layout/chain_files.hpp"
#include "base/temporary_folder.hpp"
#include "cli/command.hpp"
#include "crypto/x509/x509_revocation.hpp"
#include "keys/certificate_files.hpp"
#include "net/tls/tls.hpp"
#include "node/config/certificates.hpp"
#include "node/group/health/expiry.hpp"
#include "os/files.hpp"

namespace hanse::cli {
namespace {

struct Said {
  int code = 0;
  std::string out, err;
};

Said hanse(std::vector<std::string> words) {
  Commands commands;
  add_certificate(commands);
  add_client(commands);
  words.insert(words.begin(), "hanse");
  std::vector<const char*> arguments(words.size());
  std::ranges::transform(words, arguments.begin(), [](const std::string& word) { return word.c_str(); });
  testing::internal::CaptureStdout();
  testing::internal::CaptureStderr();
  Said said{.code = commands.run(static_cast<int>(arguments.size()), arguments.data())};
  said.out = testing::internal::GetCapturedStdout();
  said.err = testing::internal::GetCapturedStderr();
  return said;
}

struct Chain {
  explicit Chain(const std::string& id = "chain0") {
    ChainPlan plan;
    plan.chain_id = id;
    plan.groups = {{"group0", Suite::standard}};
    plan.node_count = 2;
    EXPECT_TRUE(write_chain(plan, dir));
  }
  std::string path(const std::string& file) const { return dir + '/' + file; }
  std::string text(const std::string& file) const { return read_small_file(path(file)).value_or(""); }
  std::string issuer(const std::string& file) const { return x509::load_certificate(path(file)).value().issuer; }
  bool good(int node) const {
    const std::string conf = path(fmt::format("node{}/conf/", node));
    const auto context = net::TlsContext::from_files(conf + "ca.crt", conf + "tls.crt", conf + "tls.key");
    return context && (*context)->check_own_certificate();
  }

  TemporaryFolder folder{"certificate"};
  std::string dir = (folder.path() / "chain").string();
};

#define EXPECT_DONE(said) EXPECT_EQ((said).code, kDone) << (said).err
testing::AssertionResult says(const std::string& text, std::string_view part) {
  if (text.find(part) != text.npos) return testing::AssertionSuccess();
  return testing::AssertionFailure() << '"' << part << "\" is not in: " << text;
}

TEST(Certificate, ANodeIsRenewedForItsKeyOrForANewOne) {
  const Chain chain;
  const std::string key = chain.text("node0/conf/tls.key"), before = chain.text("node0/conf/tls.crt");
  EXPECT_DONE(hanse({"certificate", "renew", chain.path("node0"), "--days", "90"}));
  EXPECT_EQ(chain.text("node0/conf/tls.key"), key);
  EXPECT_NE(chain.text("node0/conf/tls.crt"), before);
  EXPECT_TRUE(chain.good(0));
  const Said all = hanse({"certificate", "renew", chain.dir, "--new-key"});
  EXPECT_TRUE(says(all.out, "node1: renewed by chain0-ca until "));
  EXPECT_TRUE(says(all.out, "the old certificate of node1 remains valid"));
  EXPECT_NE(chain.text("node0/conf/tls.key"), key);
  EXPECT_TRUE(chain.good(0) && chain.good(1));
  struct stat status{};
  ASSERT_EQ(::stat(chain.path("node0/conf/tls.key").c_str(), &status), 0);
  EXPECT_EQ(status.st_mode & 0777u, 0600u);
}

TEST(Certificate, AnotherOnesAuthorityAnswersARequest) {
  const Chain ours("ours"), theirs("theirs");
  const auto before_here = std::filesystem::current_path();
  std::filesystem::current_path(ours.dir);
  EXPECT_DONE(hanse({"certificate", "request", "node0", "node0.csr"}));
  EXPECT_DONE(hanse({"certificate", "issue", theirs.dir, "node0.csr", "node0.crt"}));
  std::filesystem::current_path(before_here);
  const std::string answer = ours.path("node0.crt");
  const std::string before = ours.text("node0/conf/tls.crt");
  const Said early = hanse({"certificate", "install", ours.path("node0"), answer});
  EXPECT_TRUE(says(early.err, "none of the CAs in"));
  EXPECT_EQ(ours.text("node0/conf/tls.crt"), before) << "what the node would not take is put back";
  EXPECT_DONE(hanse({"certificate", "trust", ours.dir, theirs.path("ca/ca.crt")}));
  EXPECT_DONE(hanse({"certificate", "install", ours.path("node0"), answer}));
  EXPECT_EQ(ours.issuer("node0/conf/tls.crt"), "theirs-ca");
  EXPECT_TRUE(ours.good(0));
  EXPECT_TRUE(
      says(hanse({"certificate", "install", ours.path("node1"), answer}).err, "does not match the certificate"));
  EXPECT_TRUE(ours.good(1));
}

TEST(Certificate, AnAuthorityIsReplacedInThreeSteps) {
  const Chain chain;
  EXPECT_DONE(hanse({"client", "new", chain.dir, "payments"}));
  const Said began = hanse({"certificate", "new-authority", chain.dir});
  EXPECT_TRUE(says(began.out, "chain0-ca-2 now issues certificates instead of chain0-ca"));
  EXPECT_TRUE(says(began.out, "at other organisations, run: hanse certificate trust DIR"));
  EXPECT_EQ(x509::load_certificates(chain.path("node1/conf/ca.crt"))->size(), 2u);
  EXPECT_EQ(x509::load_certificates(chain.path("clients/payments/ca.crt"))->size(), 2u);
  EXPECT_TRUE(chain.good(0));

  EXPECT_TRUE(says(hanse({"certificate", "distrust", chain.dir, "chain0-ca"}).err, "renew that certificate first"));
  EXPECT_EQ(x509::load_certificates(chain.path("node0/conf/ca.crt"))->size(), 2u) << "nothing has changed";
  EXPECT_DONE(hanse({"certificate", "revoke", chain.dir, "payments"}));
  EXPECT_EQ(x509::load_revocation_lists(chain.path("node0/conf/crl.pem"))->at(0).issuer, "chain0-ca")
      << "the replaced authority revokes what it issued";
  EXPECT_DONE(hanse({"certificate", "renew", chain.dir}));
  EXPECT_DONE(hanse({"certificate", "distrust", chain.dir, "chain0-ca"}));
  EXPECT_EQ(chain.issuer("node1/conf/tls.crt"), "chain0-ca-2");
  EXPECT_EQ(x509::load_certificates(chain.path("sdk/ca.crt"))->size(), 1u);
  EXPECT_FALSE(std::filesystem::exists(chain.path("node0/conf/crl.pem"))) << "nobody's list is left";
  EXPECT_TRUE(chain.good(0) && chain.good(1));
  EXPECT_TRUE(says(hanse({"certificate", "distrust", chain.dir, "chain0-ca-2"}).err, "would contain no CA"));
}

TEST(Certificate, ARevokedKeyIsNotCertifiedAgain) {
  const Chain chain;
  EXPECT_DONE(hanse({"client", "new", chain.dir, "payments"}));
  const auto changes = [&](const std::string& key, const std::vector<std::string>& command) {
    const std::string before = chain.text(key);
    EXPECT_DONE(hanse(command));
    return chain.text(key) != before;
  };
  EXPECT_FALSE(changes("node1/conf/tls.key", {"certificate", "renew", chain.dir}));
  EXPECT_DONE(hanse({"certificate", "revoke", chain.dir, "node0", "node1", "payments"}));
  EXPECT_TRUE(changes("node1/conf/tls.key", {"certificate", "renew", chain.path("node1")}));
  EXPECT_TRUE(chain.good(1));
  EXPECT_TRUE(changes("clients/payments/sdk.key", {"client", "renew", chain.dir, "payments"}));
  EXPECT_TRUE(changes("node0/conf/tls.key", {"certificate", "request", chain.path("node0"), chain.path("asked")}));
}

TEST(Certificate, AllThatSomebodyHasIsRevoked) {
  const Chain chain;
  EXPECT_DONE(hanse({"certificate", "renew", chain.path("node1")}));
  EXPECT_DONE(hanse({"client", "new", chain.dir, "payments"}));
  const Said revoked = hanse({"certificate", "revoke", chain.dir, "node1", "payments"});
  EXPECT_TRUE(says(revoked.out, "hanse certificate install DIR " + chain.path("ca/crl.pem")));
  EXPECT_EQ(x509::load_revocation_lists(chain.path("node0/conf/crl.pem"))->at(0).serials.size(), 3u)
      << "also the renewed one";
  const std::string added = write_new_node(chain.dir).value();
  EXPECT_EQ(x509::load_revocation_lists(added + "/conf/crl.pem")->at(0).serials.size(), 3u) << "a new node knows them";
  EXPECT_TRUE(chain.good(0));
  EXPECT_FALSE(chain.good(1));
  EXPECT_TRUE(says(hanse({"certificate", "show", chain.dir}).out, "REVOKED"));
  const auto problem = [&](const char* node) {
    return node::expiry_problem(node::certificates_of(*node::load_node_config(chain.path(node)))->front(), 0);
  };
  EXPECT_TRUE(says(problem("node1")->fix, "hanse certificate renew " + chain.path("node1") + " --new-key"));
  EXPECT_TRUE(says(problem("node0")->text, "is not valid yet"));
  EXPECT_TRUE(says(hanse({"certificate", "revoke", chain.dir, "nobody"}).err, "nobody is neither a file"));
  EXPECT_DONE(hanse({"certificate", "renew", chain.path("node1"), "--new-key"}));
  EXPECT_TRUE(chain.good(1)) << "and certified anew";

  const Chain stranger("stranger");
  EXPECT_DONE(hanse({"certificate", "revoke", stranger.dir, "node0"}));
  EXPECT_TRUE(says(hanse({"certificate", "install", chain.dir, stranger.path("ca/crl.pem")}).err,
                   "no revocation list signed by a CA that the nodes trust"));
  EXPECT_DONE(hanse({"certificate", "install", chain.dir, chain.path("ca/crl.pem")}));
}

TEST(Certificate, ANodesWeb3CertificateIsRevokedWithIt) {
  const Chain chain;
  EXPECT_DONE(hanse({"certificate", "web3", chain.dir, "--host", "rpc.example"}));
  EXPECT_DONE(hanse({"certificate", "revoke", chain.dir, "node1"}));
  const auto list = x509::load_revocation_lists(chain.path("ca/crl.pem"))->at(0);
  EXPECT_TRUE(x509::revokes(list, x509::load_certificate(chain.path("node1/conf/web3.crt")).value()));
  EXPECT_FALSE(x509::revokes(list, x509::load_certificate(chain.path("node0/conf/web3.crt")).value()));
}

TEST(Certificate, ANodeOfAnOrganisationIsCalledAsItsFolder) {
  TestOrganisations all;
  all.request("bank-a");
  EXPECT_DONE(hanse({"certificate", "revoke", all.folder("bank-a"), "node0"}));
  const auto lists = x509::load_revocation_lists(all.folder("bank-a") + "/node0/conf/crl.pem");
  EXPECT_EQ(lists->at(0).serials.size(), 1u);
}

TEST(Certificate, AnAuthoritysKeyMayBeUnderAPassword) {
  const Chain chain;
  const std::string password = chain.path("password");
  ASSERT_TRUE(write_small_file(password, "secret words\n", kSecretMode, false));
  ASSERT_TRUE(write_small_file(chain.path("ca/ca.key"),
                               x509::close_key(chain.text("ca/ca.key"), "secret words").value(), kSecretMode, false));
  EXPECT_EQ(hanse({"certificate", "renew", chain.dir, "--password-file", chain.path("node0/config.ini")}).code,
            kFailed);
  EXPECT_DONE(hanse({"certificate", "renew", chain.dir, "--password-file", password}));
  EXPECT_DONE(hanse({"certificate", "new-authority", chain.dir, "--password-file", password}));
  for (const char* key : {"ca/ca.key", "ca/chain0-ca.key"}) EXPECT_TRUE(says(chain.text(key), "ENCRYPTED")) << key;
  EXPECT_DONE(hanse({"certificate", "renew", chain.dir, "--password-file", password}));
  EXPECT_TRUE(chain.good(0));
}

TEST(Client, KeepsItsKeyWhereItIs) {
  const Chain chain;
  const std::string own = chain.path("elsewhere"), answer = chain.path("answer");
  EXPECT_DONE(hanse({"client", "request", own, "payments"}));
  EXPECT_DONE(hanse({"client", "issue", chain.dir, own + "/sdk.csr", answer}));
  std::filesystem::copy(answer, own);
  EXPECT_EQ(x509::load_certificate(own + "/sdk.crt")->name, "payments");
  EXPECT_TRUE(net::TlsContext::from_files(own + "/ca.crt", own + "/sdk.crt", own + "/sdk.key", net::TlsPeers::clients));
  EXPECT_TRUE(says(hanse({"client", "new", chain.dir, "a b"}).err, "1 to 64 letters"));
  EXPECT_DONE(hanse({"client", "renew", chain.dir, "sdk"}));
}

}  // namespace
}  // namespace hanse::cli
