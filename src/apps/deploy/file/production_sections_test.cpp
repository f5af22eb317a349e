// SPDX-License-Identifier: Apache-2.0
// Copyright the Hanse authors
#include <gtest/gtest.h>

#include "apps/deploy/file/deployment_file.hpp"
#include "apps/deploy/file/protection_keys.hpp"
#include "apps/deploy/file/test_files.hpp"
#include "apps/deploy/plan/context.hpp"
#include "apps/deploy/plan/unit_file.hpp"
#include "node/config/server_tls.hpp"

namespace hanse::deploy {
namespace {

using testing::IsSubstring;

// The text starts on line 9, inside [node n].
Result<Deployment> parse_production(const std::string& text) {
  return parse_deployment(
      "[deployment]\nrelease = r\n[host a]\nssh = 10.0.0.1\n[host b]\nssh = 10.0.0.2\n[node n]\nhost = a\n" + text,
      "deploy.ini", "bank", read_no_file);
}

constexpr const char* kGatewaySection = "[gateway g]\nnode = n\nhost = a\n";

TEST(ProductionSections, LetTheUnitWriteToTheBackupDirectory) {
  const Deployment deployment = parse_production("").value();
  SectionList sections(ConfigFile::parse("", "").value(), "", "deploy.ini", read_no_file);
  const auto unit_with = [&](const std::string& directory) {
    Process node = deployment.processes.at(0);
    node.files[kConfigFile] += "[backup]\ndirectory = " + directory + "\n";
    read_protection(sections.single("node n"), sections.single("settings"), deployment, node);
    return unit_file_text(node, true, "/opt/r", "/data/n");
  };
  EXPECT_PRED_FORMAT2(IsSubstring, "\nReadWritePaths=/data/n -/mnt/backups\n", unit_with("/mnt/backups/"));
  EXPECT_PRED_FORMAT2(IsSubstring, "\nReadWritePaths=/data/n\n", unit_with("backups"));
  EXPECT_TRUE(sections.check());
  unit_with("/home/backups");
  EXPECT_FALSE(sections.check());
}

TEST(ProductionSections, LetTheUnitWriteToTheArchiveDirectory) {
  const Deployment deployment = parse_production("").value();
  SectionList sections(ConfigFile::parse("", "").value(), "", "deploy.ini", read_no_file);
  Process node = deployment.processes.at(0);
  node.files[kConfigFile] += "[archive]\ndirectory = /mnt/archive\n";
  read_protection(sections.single("node n"), sections.single("settings"), deployment, node);
  EXPECT_EQ(node.writable_directories, std::vector<std::string>{"/mnt/archive"});
}

TEST(ProductionSections, ShowDevicesOnlyToANodeThatUsesOne) {
  const auto unit_with = [](const std::string& text) {
    return unit_file_text(parse_production(text).value().processes.at(0), true, "/opt/r", "/data/n");
  };
  EXPECT_PRED_FORMAT2(IsSubstring, "PrivateDevices=yes", unit_with("encrypt_password_file = /etc/p\n"));
  EXPECT_PRED_FORMAT2(IsSubstring, "PrivateDevices=no", unit_with("key_uri = pkcs11:object=a?module-path=/a.so\n"));
}

TEST(ProductionSections, PointBothMembersOfAPairAndTheirServicesAtEachOther) {
  const Deployment deployment =
      parse_production(std::string("port_offset = 1\nlog.level = debug\n") + kGatewaySection +
                       "[standby s]\nnode = n\nhost = b\netcd = e:1\netcd_ca =\nport_offset = 2\n")
          .value();
  const auto setting = [&](const char* process, const char* key) {
    return settings_among(deployment.find_process(process)->files)[key];
  };
  EXPECT_EQ(setting("n", "failover.peer"), "10.0.0.2:30603");
  EXPECT_EQ(setting("s", "failover.port"), "30603");
  EXPECT_EQ(setting("s", "failover.peer"), "10.0.0.1:30601");
  EXPECT_EQ(setting("s", "failover.key"), setting("n", "failover.key"));
  EXPECT_EQ(setting("s", "failover.begins_as"), "standby");
  for (const char* member : {"n", "s"})
    EXPECT_TRUE(node::check_server_tls(
        node::parse_node_config(deployment.find_process(member)->files.at(kConfigFile), "node").value()));
  EXPECT_EQ(setting("s", "log.level"), "debug");
  EXPECT_EQ(setting("g", "site.standbys"), "10.0.0.2:" + setting("s", "site.gateway_port"));
}

TEST(ProductionSections, NameTheLineAndTheFixButNoSecret) {
  EXPECT_TRUE(parse_production("storage.engine = tikv\ntikv.endpoints = t:1\ntikv.ca =\n"));
  const std::string standby = "[standby s]\nnode = n\netcd = e:1\n";
  const std::vector<std::tuple<std::string, int, const char*>> mistakes{
      {"encrypt_password_file = password\n", 9, "absolute path"},
      {"encrypt_password_file = /root/password\n", 9, "sandbox hides"},
      {"encrypt_password_file = /etc/p\ncipher = des\n", 10, "aes-256-gcm or sm4-gcm"},
      {"cipher = sm4-gcm\n", 7, "no key service"},
      {"encrypt_vault = https://u:SECRET@v/v1/transit/keys/k\n", 9, "set vault_token_file"},
      {"encrypt_pkcs11 = pkcs11:object=a?module-path=/a.so&pin-value=SECRET\n", 9, "pin-source"},
      {"key_uri = pkcs11:object=a?module-path=/a.so&pin-value=SECRET\n", 9, "pin-source"},
      {"key_uri = pkcs11:object=a?module-path=/a.so\n[chain]\nconsensus = rpbft\n", 9, "rpbft"},
      {"[group group0]\n", 9, "is also in [chain] groups"},
      {"[group g]\nsuite = sm\n", 10, "that of a group in [chain]"},
      {"[group g]\nmembers = other\n", 10, "[organisation other]"},
      {"[ca bank-ca]\n", 9, "trust, renew or retire"},
      {standby + "host = b\n" + kGatewaySection, 9, "e:1 is not a loopback address, and needs TLS"},
      {"storage.engine = tikv\ntikv.endpoints = t:1\n", 9, "t:1 is not a loopback address, and needs TLS"},
      {standby + "host = b\n", 10, "add a [gateway NAME] section"},
      {standby + "host = a\n" + kGatewaySection, 12, "must differ from the node's host"},
      {standby + "host = b\nstorage.history_blocks = 1\n" + kGatewaySection, 13, "belongs in the node's section"},
      {"[standby s]\nnode = n\nhost = b\n" + std::string(kGatewaySection), 9, "etcd is missing"},
  };
  for (const auto& [text, line, fix] : mistakes) {
    const auto parsed = parse_production(text);
    ASSERT_FALSE(parsed) << text;
    EXPECT_TRUE(parsed.error().text.starts_with(fmt::format("deploy.ini:{}:", line))) << parsed.error().text;
    EXPECT_PRED_FORMAT2(IsSubstring, fix, parsed.error().text);
    EXPECT_PRED_FORMAT2(testing::IsNotSubstring, "SECRET", parsed.error().text);
  }
}

}  // namespace
}  // namespace hanse::deploy
