// SPDX-License-Identifier: Apache-2.0
// Copyright the Hanse authors
#include "fabric/service/revocation_watch.hpp"

#include <gtest/gtest.h>

#include "base/temporary_folder.hpp"
#include "fabric/config/test_network.hpp"
#include "os/directories.hpp"
#include "os/files.hpp"

namespace hanse::fabric {
namespace {

class OwnRevocations : public testing::Test {
 protected:
  OwnRevocations() { restart(); }

  static x509::Identity authority() { return x509::create_authority("ca", x509::Validity::days(1)).value(); }
  static std::string issued_by(const x509::Identity& ca) {
    return x509::issue(ca, "user", x509::Usage::client, x509::Validity::days(1)).value().certificate;
  }
  static std::string list_of(const x509::Identity& ca, const std::string& certificate) {
    return x509::revoke(ca, "", {&certificate, 1}, x509::Validity::days(1)).value();
  }

  void restart() {
    revoked_ = {};
    watch_.emplace(folder_.path(), revoked_);
    watch_->add_organisation({.name = "A", .root_certs = {ca_.certificate}}, folder_.path() / "msp", "");
  }

  void write(const std::string& name, const std::string& text) const {
    make_directories((folder_.path() / name).parent_path()).value();
    write_small_file(folder_.path() / name, text, kPublicMode, false).value();
  }

  static ConfigPtr channel_with(const x509::Identity& ca, std::vector<std::string> lists) {
    TestNetwork network;
    FabricMspConfig& msp = network.plan.peers.front().msp;
    msp.root_certs = {ca.certificate};
    msp.admins.clear();
    msp.revocation_lists = std::move(lists);
    return network.config();
  }

  bool rejects(const std::string& certificate, const char* msp_id = "A") const {
    return revoked_.contains(read_identity(msp_id, certificate).value());
  }

  const TemporaryFolder folder_{"revocations"};
  const x509::Identity ca_ = authority();
  const std::string ann_ = issued_by(ca_), bob_ = issued_by(ca_);
  RevokedCertificates revoked_;
  std::optional<RevocationWatch> watch_;
};

TEST_F(OwnRevocations, OutlastTheFilesThatTheyCameFrom) {
  watch_->update({});
  write("msp/crls/crl.pem", list_of(ca_, ann_));
  watch_->update({});
  EXPECT_TRUE(rejects(ann_));
  EXPECT_FALSE(rejects(ann_, "B"));
  EXPECT_FALSE(rejects(bob_));
  write("fabric-ca/crl.pem", list_of(ca_, bob_));
  watch_->update({});
  for (const char* name : {"msp", "fabric-ca"}) std::filesystem::remove_all(folder_.path() / name);
  restart();
  watch_->update({});
  EXPECT_TRUE(rejects(ann_));
  EXPECT_TRUE(rejects(bob_));
  EXPECT_TRUE(watch_->problems().empty());
}

TEST_F(OwnRevocations, OutlastTheChannelConfigurationAndAreReportedWhereItLacksThem) {
  watch_->update({channel_with(ca_, {list_of(ca_, ann_)})});
  EXPECT_TRUE(watch_->problems().empty());
  restart();
  watch_->update({channel_with(ca_, {}), nullptr, channel_with(ca_, {})});
  EXPECT_TRUE(rejects(ann_));
  ASSERT_EQ(watch_->problems().size(), 1u);
  EXPECT_TRUE(watch_->problems().front().text.contains("does not list 1 revoked certificate(s) of A"));
}

TEST_F(OwnRevocations, IgnoreAnotherCaWithTheSameName) {
  const x509::Identity other = authority();
  const std::string list = list_of(other, issued_by(other));
  write("msp/crls/crl.pem", list);
  watch_->update({channel_with(other, {list})});
  EXPECT_EQ(revoked_.size(), 0u);
}

TEST_F(OwnRevocations, ApplyAlthoughAnotherListIsDamagedAndTheRecordCannotBeWritten) {
  write("msp/crls/a.pem", "damaged");
  write("msp/crls/b.pem", list_of(ca_, ann_));
  write("revoked.crl/obstacle", "");
  watch_->update({});
  EXPECT_TRUE(rejects(ann_));
  EXPECT_EQ(watch_->problems().size(), 3u);
  std::filesystem::remove_all(folder_.path() / "revoked.crl");
  watch_->update({});
  EXPECT_EQ(watch_->problems().size(), 1u);
  EXPECT_TRUE(std::filesystem::is_regular_file(folder_.path() / "revoked.crl"));
}

}  // namespace
}  // namespace hanse::fabric
