// SPDX-License-Identifier: Apache-2.0
// Copyright the Hanse authors
#include "node/settings/settings_sync.hpp"

#include <gtest/gtest.h>

#include "base/temporary_folder.hpp"
#include "crypto/x509/x509_revocation.hpp"
#include "node/config/config_edit.hpp"
#include "node/revocation/revocation_record.hpp"
#include "os/files.hpp"

namespace hanse::node {
namespace {

namespace fs = std::filesystem;
using testing::IsNotSubstring;
using testing::IsSubstring;

constexpr auto kSyncTestValidity = x509::Validity::days(1);
constexpr char kPairConfig[] = R"(# An operator's comment.
[groups]
group0 = groups/group0
[p2p]
ca = conf/ca.crt
certificate = conf/tls.crt
key = conf/tls.key
[site]
ca = site/ca.crt
certificate = site/tls.crt
key = site/tls.key
[failover]
port = 1
peer = 127.0.0.1:2
etcd = 127.0.0.1:3
key = /pair
)";

struct SyncedProcess {
  std::string read(const std::string& name) const { return read_small_file(folder.path() / name).value_or(""); }
  void write(const std::string& name, const std::string& text) const {
    fs::create_directories((folder.path() / name).parent_path());
    write_small_file(folder.path() / name, text, kPublicMode, false).value();
  }
  void set(const ConfigEdit& edit) const { write("config.ini", edit_config(read("config.ini"), "", {edit}).value()); }
  NodeConfig config() const { return load_node_config(folder.path()).value(); }
  void restart() {
    const auto store = [this](const std::string& value, bool keeps_old) {
      if (keeps_old) replaced_console_data = console_data;
      console_data = value;
      return Result<void>();
    };
    sync.emplace(config(), Log(), ConsoleData{[this] { return Result<failover::SettingValue>(console_data); }, store});
  }
  std::string problems() const {
    std::string text;
    for (const port::Problem& problem : sync->problems()) text += problem.text + '\n';
    return text;
  }
  std::string replaced_texts() const {
    std::string text;
    std::error_code absent;
    for (const auto& entry : fs::directory_iterator(folder.path() / "config-sync/replaced", absent))
      text += read_small_file(entry.path()).value();
    return text;
  }

  TemporaryFolder folder{"sync"};
  failover::SettingValue console_data, replaced_console_data;
  std::optional<SettingsSync> sync;
};

class SyncedPair : public testing::Test {
 protected:
  SyncedPair() {
    const auto own = x509::issue(ca_, "node0", x509::Usage::node, kSyncTestValidity).value();
    for (SyncedProcess* process : {&node_, &standby_}) {
      process->write("config.ini", kPairConfig);
      process->write("conf/ca.crt", ca_.certificate);
      process->write("conf/tls.crt", own.certificate);
      process->write("conf/tls.key", own.key);
      process->write("site/ca.crt", site_ca_.certificate);
      process->write("site/tls.crt", site_certificate_);
    }
    standby_.set({"failover", "begins_as", "standby"});
    node_.restart();
    standby_.restart();
  }

  void exchange() {
    for (int round = 0; round < 3; ++round)
      for (auto [from, to] : {std::pair{&node_, &standby_}, {&standby_, &node_}}) {
        from->sync->update(from == primary_, true);
        to->sync->receive(from->sync->offer());
      }
  }
  static std::string revoke(const x509::Identity& authority, const std::string& lists) {
    const auto client = x509::issue(authority, "client", x509::Usage::client, kSyncTestValidity).value();
    return x509::revoke(authority, lists, std::span(&client.certificate, 1), kSyncTestValidity).value();
  }
  // Offers the standby one setting with a version that it must take.
  void offer_to_standby(const std::string& name, const std::string& value) {
    standby_.sync->receive({true, {{name, value, {100, 100}}}});
    standby_.sync->update(false, true);
  }

  const x509::Identity ca_ = x509::create_authority("ca", kSyncTestValidity).value();
  const x509::Identity other_ca_ = x509::create_authority("other-ca", kSyncTestValidity).value();
  const x509::Identity site_ca_ = x509::create_authority("site-ca", kSyncTestValidity).value();
  const std::string site_certificate_ =
      x509::issue(site_ca_, "node0", x509::Usage::node, kSyncTestValidity).value().certificate;
  const std::string id_a_ = std::string(128, 'a'), id_b_ = std::string(128, 'b');
  SyncedProcess node_, standby_;
  SyncedProcess* primary_ = &node_;
};

TEST_F(SyncedPair, AnEditSpreadsFromEitherProcessInEitherRole) {
  exchange();
  std::size_t count = 100;
  for (SyncedProcess* primary : {&node_, &standby_})
    for (SyncedProcess* edited : {&node_, &standby_}) {
      primary_ = primary;
      edited->set({"limits", "pool_count_max", std::to_string(++count)});
      exchange();
      EXPECT_EQ(node_.config().limits.pool.count_max, count);
      EXPECT_EQ(standby_.config().limits.pool.count_max, count);
    }
  EXPECT_EQ(node_.replaced_texts() + standby_.replaced_texts(), "");
  EXPECT_PRED_FORMAT2(IsSubstring, "# An operator's comment.", node_.read("config.ini"));
}

TEST_F(SyncedPair, ConsoleDataSurvivesANewDatabaseAndAConflictKeepsTheLoser) {
  primary_ = &standby_;
  standby_.console_data = "first";
  exchange();
  EXPECT_EQ(node_.console_data, "first");
  standby_.console_data.reset();
  exchange();
  EXPECT_EQ(standby_.console_data, "first");
  EXPECT_EQ(node_.replaced_console_data, std::nullopt);
  node_.console_data = "unsent";
  standby_.console_data = "second";
  exchange();
  EXPECT_EQ(node_.console_data, "second");
  EXPECT_EQ(node_.replaced_console_data, "unsent");
}

TEST_F(SyncedPair, ANodeCertificateSpreadsOnlyIfItIsUsable) {
  exchange();
  const std::string request = x509::make_request("node0", node_.read("conf/tls.key")).value();
  const auto renew = [&](const x509::Identity& authority) {
    return x509::answer_request(authority, request, "node0", x509::Usage::node, kSyncTestValidity).value();
  };
  const std::string renewed = renew(ca_);
  const std::string of_other_key = x509::issue(ca_, "node0", x509::Usage::node, kSyncTestValidity).value().certificate;
  for (const auto& [text, problem] :
       {std::pair(renewed, ""), {renew(other_ca_), "no CA in"}, {of_other_key, "another key"}}) {
    node_.write("conf/tls.crt", text);
    exchange();
    EXPECT_EQ(standby_.read("conf/tls.crt"), renewed);
    EXPECT_PRED_FORMAT2(IsSubstring, problem, standby_.problems());
  }
}

TEST_F(SyncedPair, AProcessThatWasAwayUndoesNothing) {
  exchange();
  standby_.set({"p2p", "deny", id_a_});
  standby_.restart();
  node_.restart();
  exchange();
  EXPECT_EQ(node_.config().gateway.deny, std::vector{id_a_});
}

TEST_F(SyncedPair, ThePrimaryWinsAConflictAndTheLoserKeepsACopy) {
  exchange();
  primary_ = &standby_;
  node_.set({"p2p", "deny", id_a_});
  node_.set({"limits", "pool_count_max", "7"});
  standby_.set({"p2p", "deny", id_b_});
  exchange();
  EXPECT_EQ(node_.config().gateway.deny, std::vector{id_b_});
  EXPECT_EQ(standby_.config().limits.pool.count_max, 7u);
  EXPECT_PRED_FORMAT2(IsSubstring, id_a_, node_.replaced_texts());
}

TEST_F(SyncedPair, AtFirstContactTheNodesDirectoryIsTheOriginal) {
  primary_ = &standby_;
  node_.set({"p2p", "deny", id_a_});
  standby_.set({"p2p", "deny", id_b_});
  exchange();
  EXPECT_EQ(standby_.config().gateway.deny, std::vector{id_a_});
  EXPECT_PRED_FORMAT2(IsSubstring, id_b_, standby_.replaced_texts());
}

TEST_F(SyncedPair, AnEditIsOfferedOnlyOnceItIsLoaded) {
  exchange();
  const failover::SettingsOffer before = node_.sync->offer();
  node_.set({"p2p", "deny", id_a_});
  node_.sync->update(true, false);
  EXPECT_TRUE(node_.sync->offer() == before);
  node_.sync->update(true, true);
  EXPECT_FALSE(node_.sync->offer() == before);
}

TEST_F(SyncedPair, RevocationsAndLiftsSpreadButAnOldPolicyDoesNot) {
  const std::string old = "[role r]\n[client a]\nrole = r\n", current = old + "revoked = yes\n";
  const auto is_revoked = [](const SyncedProcess& one) {
    return read_revocations(one.folder.path()).value().contains("client:a");
  };
  node_.write("conf/access.ini", current);
  node_.set({"rpc", "access_policy", "conf/access.ini"});
  node_.write(kRevokedNamesFile, "client a\n");
  exchange();
  EXPECT_TRUE(is_revoked(standby_));
  node_.write("conf/access.ini", old);
  exchange();
  offer_to_standby("[rpc] access_policy", old);
  EXPECT_EQ(standby_.read("conf/access.ini"), current);
  node_.write(kRevokedNamesFile, "# 2 client a\n");
  exchange();
  EXPECT_FALSE(is_revoked(node_));
  EXPECT_FALSE(is_revoked(standby_));
  EXPECT_EQ(standby_.read("conf/access.ini"), old);
}

TEST_F(SyncedPair, RevocationListsNeverGoBack) {
  const std::string first = revoke(ca_, ""), second = revoke(ca_, first);
  node_.write("conf/crl.pem", second);
  exchange();
  EXPECT_EQ(standby_.read("conf/crl.pem"), second);
  node_.write("conf/crl.pem", first + revoke(other_ca_, ""));
  exchange();
  EXPECT_EQ(standby_.read("conf/crl.pem"), second);
  EXPECT_PRED_FORMAT2(IsSubstring, second, node_.read("conf/crl.pem"));
}

TEST_F(SyncedPair, ListsComeAndGoWithTheirCa) {
  node_.write("conf/ca.crt", ca_.certificate + other_ca_.certificate);
  node_.write("conf/crl.pem", revoke(other_ca_, ""));
  exchange();
  EXPECT_EQ(standby_.read("conf/crl.pem"), node_.read("conf/crl.pem"));
  node_.write("conf/ca.crt", ca_.certificate);
  fs::remove(node_.folder.path() / "conf/crl.pem");
  exchange();
  EXPECT_EQ(standby_.read("conf/ca.crt"), ca_.certificate);
  EXPECT_FALSE(fs::exists(standby_.folder.path() / "conf/crl.pem"));
}

TEST_F(SyncedPair, TheSitesListsArriveUnlessTheyRevokeTheReceiver) {
  const std::string of_service = revoke(site_ca_, "");
  node_.write("site/crl.pem", of_service);
  exchange();
  node_.write("site/crl.pem",
              x509::revoke(site_ca_, of_service, std::span(&site_certificate_, 1), kSyncTestValidity).value());
  node_.write("conf/crl.pem", revoke(ca_, ""));
  exchange();
  EXPECT_EQ(standby_.read("site/crl.pem"), of_service);
  EXPECT_EQ(standby_.read("conf/crl.pem"), node_.read("conf/crl.pem"));
}

TEST_F(SyncedPair, ClientCasNeverEndUpInTheBundleForNodes) {
  for (SyncedProcess* process : {&node_, &standby_}) process->set({"rpc", "ca", "conf/ca.crt"});
  exchange();
  node_.write("conf/apps.crt", other_ca_.certificate);
  node_.set({"rpc", "ca", "conf/apps.crt"});
  exchange();
  EXPECT_EQ(read_small_file(standby_.config().rpc.ca_file).value(), other_ca_.certificate);
  EXPECT_EQ(standby_.read("conf/ca.crt"), ca_.certificate);
}

TEST_F(SyncedPair, ANewPolicyIsInstalledAndAnInvalidOneIsNot) {
  const std::string policy = "[access]\n";
  node_.write("conf/rules.ini", policy);
  node_.set({"rpc", "access_policy", "conf/rules.ini"});
  exchange();
  ASSERT_EQ(standby_.problems(), "");
  node_.write("conf/rules.ini", "[acess]\nx = 1\n");
  node_.set({"p2p", "deny", id_a_});
  exchange();
  EXPECT_EQ(read_small_file(standby_.config().rpc.access_policy_file).value(), policy);
  EXPECT_PRED_FORMAT2(IsSubstring, "cannot apply [rpc] access_policy", standby_.problems());
  EXPECT_EQ(standby_.config().gateway.deny, std::vector{id_a_});
}

TEST_F(SyncedPair, AnInvalidConfigDoesNotHoldUpARevocation) {
  exchange();
  const std::string before = standby_.read("config.ini");
  node_.set({"p2p", "deny", "not an ID"});
  node_.write("conf/crl.pem", revoke(ca_, ""));
  exchange();
  EXPECT_EQ(standby_.read("config.ini"), before);
  EXPECT_EQ(standby_.read("conf/crl.pem"), node_.read("conf/crl.pem"));
}

TEST_F(SyncedPair, SecretsAndKeysOfOneProcessAreNotOffered) {
  node_.write("conf/ca.crt", ca_.certificate + ca_.key);
  node_.write("conf/wallet.secret", "wallet secret");
  node_.write("conf/access.ini", "[wallet]\nsecret_file = wallet.secret\nca = wallet.secret\nkeys_file = tls.key\n");
  node_.set({"rpc", "access_policy", "conf/access.ini"});
  node_.sync->update(true, true);
  const Bytes sent = tars::encode(node_.sync->offer());
  std::string text(as_text(sent));
  std::ranges::replace(text, '\0', ' ');
  EXPECT_PRED_FORMAT2(IsSubstring, "secret_file", text);
  for (const char* part : {"PRIVATE KEY", "wallet secret", "[failover]", "[site]", "listen_", "_port", "[p2p] key"})
    EXPECT_PRED_FORMAT2(IsNotSubstring, part, text);
}

TEST_F(SyncedPair, InvalidOffersChangeNothing) {
  const std::vector<std::pair<std::string, std::string>> offers{
      {"[p2p] deny", "not an ID"},
      {"[p2p] deny", "\n[log]\nfile = elsewhere"},
      {"[failover] key", "/other"},
      {"[log] file", "elsewhere"},
      {"policy file tls.crt", ca_.certificate},
      {"[p2p] ca", "not PEM"},
      {"[p2p] ca", other_ca_.certificate},
      {"[p2p] ca", ca_.certificate + site_ca_.certificate},
      {"[p2p] protocols", "tlcp"},
      {"[console] enabled", "yes"},
  };
  const auto files = [&] {
    return standby_.read("config.ini") + standby_.read("conf/ca.crt") + standby_.read("conf/tls.crt");
  };
  const std::string before = files();
  for (const auto& [name, value] : offers) {
    offer_to_standby(name, value);
    EXPECT_EQ(files(), before) << name << " = " << value;
  }
}

TEST_F(SyncedPair, FilesOutsideTheDirectoryAreLeftAlone) {
  fs::remove(standby_.folder.path() / "conf/ca.crt");
  fs::create_symlink(node_.folder.path() / "conf/ca.crt", standby_.folder.path() / "conf/ca.crt");
  offer_to_standby("[p2p] ca", ca_.certificate + other_ca_.certificate);
  EXPECT_EQ(standby_.read("conf/ca.crt"), ca_.certificate);
}

TEST_F(SyncedPair, AProcessCanOptOut) {
  standby_.set({"failover", "sync_config", "no"});
  node_.set({"p2p", "deny", id_a_});
  exchange();
  EXPECT_TRUE(standby_.config().gateway.deny.empty());
  EXPECT_TRUE(standby_.sync->offer().settings.empty());
}

TEST(FailoverKeys, AreWrittenOnlyIfTheyAreUsed) {
  const std::string plain = to_text(parse_node_config(kPairConfig, "/n").value());
  EXPECT_PRED_FORMAT2(IsNotSubstring, "etcd_", plain);
  EXPECT_PRED_FORMAT2(IsNotSubstring, "sync_config", plain);
  const std::string keys =
      "etcd_ca = a\netcd_certificate = b\netcd_key = c\netcd_user = d\netcd_password_file = e\nsync_config = no\n";
  EXPECT_PRED_FORMAT2(IsSubstring, keys, to_text(parse_node_config(kPairConfig + keys, "/n").value()));
}

TEST(FailoverKeys, IncompleteCredentialsAreRejected) {
  const std::vector<std::pair<std::string, std::string>> cases{
      {"etcd_ca = a\netcd_certificate = b\n", "etcd_key is missing"},
      {"etcd_ca = a\netcd_key = b\n", "etcd_certificate is missing"},
      {"etcd_certificate = a\netcd_key = b\n", "requires etcd_ca"},
      {"etcd_user = a\n", "etcd_password_file is missing"},
      {"etcd_password_file = a\n", "etcd_user is missing"},
  };
  for (const auto& [keys, error] : cases) {
    const auto config = parse_node_config(kPairConfig + keys, "/n");
    ASSERT_FALSE(config) << keys;
    EXPECT_PRED_FORMAT2(IsSubstring, error, config.error().text);
  }
}

}  // namespace
}  // namespace hanse::node
