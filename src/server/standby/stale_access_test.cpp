// SPDX-License-Identifier: Apache-2.0
// Copyright the Hanse authors
#include "server/standby/stale_access.hpp"

#include <gtest/gtest.h>

#include <filesystem>

#include "base/temporary_folder.hpp"
#include "os/files.hpp"

namespace hanse::node {
namespace {

struct AccessProcess {
  std::vector<AccessFile> files() const {
    return {{"policy", policy, Refusal::clients, exchanges}, {"lists", lists, Refusal::peers, exchanges}};
  }
  void update(bool is_linked) { access->update(files(), is_leading, is_linked); }
  void restart() { access.emplace(directory.path(), Log()); }
  void receive_from(AccessProcess& other) {
    other.update(true);
    failover::SettingsOffer offer;
    if (other.exchanges) offer.settings.emplace_back();
    other.access->add_digests(offer.fingerprints);
    access->receive(offer);
  }
  void follow(AccessProcess& other) {
    receive_from(other);
    update(true);
  }
  Refusal take_over() {
    update(false);
    is_leading = true;
    update(false);
    return access->refusal();
  }

  TemporaryFolder directory{"stale"};
  std::optional<StaleAccess> access{std::in_place, directory.path(), Log()};
  std::string policy = "p0", lists = "l0";
  bool is_leading = false, exchanges = false;
};

class StaleAccessPair : public testing::Test {
 protected:
  StaleAccessPair() {
    primary_.is_leading = true;
    standby_.follow(primary_);
  }

  AccessProcess primary_, standby_;
};

TEST_F(StaleAccessPair, EqualFilesRefuseNobody) { EXPECT_EQ(standby_.take_over(), Refusal::nobody); }

TEST_F(StaleAccessPair, TheLastOfferCountsAfterItsLinkHasClosed) {
  primary_.policy = "p1";
  standby_.receive_from(primary_);
  EXPECT_EQ(standby_.take_over(), Refusal::clients);
}

TEST_F(StaleAccessPair, EachFileIsStaleAcrossRestartsUntilItIsThePrimarys) {
  primary_.policy = "p1";
  primary_.lists = "l1";
  standby_.follow(primary_);
  standby_.restart();
  EXPECT_EQ(standby_.take_over(), Refusal::peers);
  standby_.lists = "l1";
  standby_.policy = "another edit";
  EXPECT_EQ(standby_.take_over(), Refusal::clients);
  standby_.policy = "p1";
  EXPECT_EQ(standby_.take_over(), Refusal::nobody);
  EXPECT_EQ(recorded_stale_access(standby_.directory.path()), "");
}

TEST_F(StaleAccessPair, DeletingTheRecordAcceptsTheFiles) {
  primary_.policy = "p1";
  standby_.follow(primary_);
  ASSERT_EQ(standby_.take_over(), Refusal::clients);
  std::filesystem::remove(stale_access_file(standby_.directory.path()));
  EXPECT_EQ(standby_.take_over(), Refusal::nobody);
}

TEST_F(StaleAccessPair, ADamagedRecordRefusesEverybody) {
  ASSERT_TRUE(write_small_file(stale_access_file(standby_.directory.path()), "", kPublicMode));
  standby_.restart();
  EXPECT_EQ(standby_.take_over(), Refusal::peers);
}

TEST_F(StaleAccessPair, TheFormerPrimaryReturnsWithoutBecomingStale) {
  primary_.policy = "p1";
  standby_.follow(primary_);
  ASSERT_EQ(standby_.take_over(), Refusal::clients);
  primary_.is_leading = false;
  primary_.follow(standby_);
  standby_.follow(primary_);
  EXPECT_EQ(standby_.access->refusal(), Refusal::clients);
  EXPECT_EQ(primary_.access->refusal(), Refusal::nobody);
  primary_.policy = standby_.policy = "p2";
  standby_.follow(primary_);
  EXPECT_EQ(standby_.access->refusal(), Refusal::nobody);
}

TEST_F(StaleAccessPair, APrimaryThatRestartsIgnoresItsStandbysFiles) {
  primary_.policy = "p1";
  primary_.is_leading = false;
  primary_.follow(standby_);
  EXPECT_EQ(primary_.take_over(), Refusal::nobody);
}

TEST_F(StaleAccessPair, AnEditOnTheStandbyIsStaleUnlessItIsExchanged) {
  standby_.policy = "p1";
  standby_.follow(primary_);
  EXPECT_EQ(standby_.access->refusal(), Refusal::clients);
  primary_.exchanges = standby_.exchanges = true;
  standby_.follow(primary_);
  EXPECT_EQ(standby_.access->refusal(), Refusal::nobody);
  primary_.policy = "p2";
  standby_.follow(primary_);
  EXPECT_EQ(standby_.access->refusal(), Refusal::clients);
}

TEST_F(StaleAccessPair, AnEditAfterTheLinkHasClosedIsNotStale) {
  standby_.policy = "p1";
  EXPECT_EQ(standby_.take_over(), Refusal::nobody);
}

TEST_F(StaleAccessPair, AFileThatIsDamagedOnThePrimaryIsNotStale) {
  primary_.lists = "";
  standby_.follow(primary_);
  EXPECT_EQ(standby_.take_over(), Refusal::nobody);
}

TEST_F(StaleAccessPair, AnOlderPrimaryMakesNothingStaleAndConfirmsNothing) {
  standby_.access->receive({.fingerprints = {{"policy", "p1"}}});
  standby_.update(true);
  EXPECT_FALSE(standby_.access->is_confirmed());
  EXPECT_EQ(standby_.take_over(), Refusal::nobody);
}

TEST_F(StaleAccessPair, OnlyALinkedProcessWithTheSameFilesConfirmsThem) {
  primary_.policy = "p1";
  primary_.follow(standby_);
  EXPECT_FALSE(primary_.access->is_confirmed());
  standby_.policy = "p1";
  primary_.follow(standby_);
  EXPECT_TRUE(primary_.access->is_confirmed());
  primary_.update(false);
  EXPECT_FALSE(primary_.access->is_confirmed());
}

}  // namespace
}  // namespace hanse::node
