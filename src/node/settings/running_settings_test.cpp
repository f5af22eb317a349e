// SPDX-License-Identifier: Apache-2.0
// Copyright the Hanse authors
#include "node/settings/running_settings.hpp"

#include <gtest/gtest.h>

#include "access/auth/policy/policy_file.hpp"
#include "base/temporary_folder.hpp"
#include "node/revocation/damaged_policy.hpp"
#include "os/files.hpp"

namespace hanse::node {
namespace {

class RunningSettingsTest : public testing::Test {
 protected:
  static std::string config_with(const std::string& lines) {
    return "[groups]\ng = g\n[p2p]\nca = ../ca.crt\ncertificate = tls.crt\nkey = tls.key\n" + lines;
  }
  // The process sees its directory at another path, as in a container.
  static RunningSettings running_with(const std::string& lines) {
    const ConfigValues values = config_values(parse_node_config(config_with(lines), "/mounted/node").value());
    return {.folder = "/mounted/node", .values = {values.begin(), values.end()}};
  }
  std::string differences(const RunningSettings& running, const std::string& lines) const {
    write_small_file(folder_ + "/config.ini", config_with(lines), kPublicMode, false).value();
    const auto found = find_setting_differences(folder_, running).value();
    std::string text;
    for (const SettingDifference& one : found)
      text += fmt::format("{}: {} -> {}\n", one.name, one.running.value_or("unset"), one.saved.value_or("unset"));
    return text;
  }

  TemporaryFolder directory_{"running"};
  const std::string folder_ = directory_.path();
};

TEST_F(RunningSettingsTest, NamesEachKeyWhoseMeaningDiffers) {
  const RunningSettings running = running_with("[rpc]\naccess_policy = a.ini\nallowed_hosts = a, b");
  EXPECT_EQ(differences(running, "[rpc]\naccess_policy = ./a.ini\nallowed_hosts = \"a\",b # c, d\nplain = loopback"),
            "");
  EXPECT_EQ(differences(running, "[rpc]\nallowed_hosts = a, b\n[console]\nanonymous = viewer"),
            "[console] anonymous: unset -> viewer\n[rpc] access_policy: a.ini -> unset\n");
}

TEST_F(RunningSettingsTest, AStandbyDoesNotReportWhatItReadsAtTakeover) {
  RunningSettings running = running_with("");
  write_small_file(folder_ + "/fabric.ini", "[peer]\nport = 1", kPublicMode, false).value();
  EXPECT_EQ(differences(running, "[rpc]\nplain = none"),
            "[rpc] plain: loopback -> none\nfabric.ini [peer] port: unset -> 1\n");
  running.stands_by = true;
  EXPECT_EQ(differences(running, "[rpc]\nplain = none"), "");
}

TEST_F(RunningSettingsTest, TheFileLastsAsLongAsItsPublisher) {
  {
    RunningSettingsFile file(folder_);
    ASSERT_TRUE(file.publish(running_with("")));
    const RunningSettings first = read_running_settings(folder_).value();
    EXPECT_EQ(first.value_of("[rpc] plain"), "loopback");
    ASSERT_TRUE(file.publish(first));
    EXPECT_NE(read_running_settings(folder_).value().version, first.version);
  }
  EXPECT_FALSE(read_running_settings(folder_));
}

TEST(DamagedPolicy, OnlyItsRevocationsApply) {
  const std::string one = "sha256:" + std::string(64, '1'), two = "sha256:" + std::string(64, '2');
  const auth::PolicyFiles in_force{
      "access.ini", fmt::format("[role r]\n[client a]\nrole = r\n[client b]\nrole = r\nkeys = {}, {}\n", one, two)};
  const auto changes = [&](const std::string& damaged) {
    return auth::describe_changes(auth::parse_policy(in_force).value(),
                                  auth::parse_policy(with_revocations(in_force, damaged).value()).value());
  };
  EXPECT_EQ(changes("oops\n[access]\nmode = log\n[client a]\nrevoked = Yes\n[client c]\nrevoked = yes"),
            "changed client a (revoked = yes)");
  EXPECT_EQ(changes("[client b]\nrol = r\nkeys = " + two), "changed client b (keys)");
  for (const std::string& damaged : {"[client b]\nkesy = " + two, "[client b]\nkeys = x, " + two,
                                     std::string("[client a]\n[client z\nrevoked = yes")})
    EXPECT_EQ(changes(damaged), "") << damaged;
}

}  // namespace
}  // namespace hanse::node
