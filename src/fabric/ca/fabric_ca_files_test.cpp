// SPDX-License-Identifier: Apache-2.0
// Copyright the Hanse authors
#include "fabric/ca/fabric_ca_files.hpp"

#include <gtest/gtest.h>

#include "fabric/ca/server.hpp"
#include "fabric/ca/test_authority.hpp"

namespace hanse::fabric::ca {
namespace {

TEST(CaSettings, AFormattedFileParsesToTheSameSettings) {
  const Settings settings{.folder = "/ca", .name = "one", .hosts = {"a", "::1"}, .max_enrollments = 3};
  EXPECT_EQ(parse_settings(format_settings(settings), "/ca").value(), settings);
}

TEST(CaSettings, MistakesNameTheirKey) {
  for (const auto& [text, key] : {std::pair("[server]\nprot = 1\n", "prot"),
                                  {"[server]\nport = 70000\n", "port"},
                                  {"[server]\ntls_cert = a\n", "tls_key"},
                                  {"[server]\ntls = false\nclient_ca = a\n", "tls"},
                                  {"[pseudonyms]\nattributes = hf.EnrollmentID\n", "attributes"}})
    EXPECT_TRUE(parse_settings(text, "/ca").error().text.contains(key)) << text;
}

TEST(CaImport, TheConfigurationIsTranslated) {
  const auto config = parse_fabric_config(
                          "\xef\xbb\xbfport: 8054\r\nCA:\r\n  Name: old\r\n  certfile:\r\n"
                          "cfg.identities.allowremove: true\r\ncsr:\r\n  hosts:\r\n    - a\r\n    - b\r\n"
                          "signing:\r\n  default:\r\n    expiry: 1h30m\r\n"
                          "  profiles:\r\n    own:\r\n      usage: [x]\r\n")
                          .value();
  EXPECT_EQ(
      config.settings,
      (Settings{
          .name = "old", .port = 8054, .hosts = {"a", "b"}, .allows_identity_removal = true, .enrollment_hours = 2}));
  EXPECT_EQ(config.certificate_file, "ca-cert.pem");
  EXPECT_EQ(config.warnings,
            (std::vector<std::string>{
                "the signing profile 'own' is not imported",
                "signing.default.expiry is rounded up from 1h30m to 2h, because ca.ini counts whole hours"}));
}

TEST(CaImport, OtherUserStoresAreRejected) {
  EXPECT_EQ(parse_fabric_config("db: {type: postgres}").error().code, Code::not_supported);
  EXPECT_EQ(parse_fabric_config("ldap: {enabled: true}").error().code, Code::not_supported);
  EXPECT_EQ(parse_fabric_config("a: [").error().code, Code::bad_config);
}

// The hash is that of "U*U", with the prefix $2a$ that Go writes.
TEST(CaImport, PasswordsCertificatesAndRevocationsAreKept) {
  TestAuthority old;
  const auto ann = old.add("ann");
  old.write("old.db", "");
  const auto source = sqlite::open_database(old.path("old.db"), sqlite::Access::write).value();
  sqlite::run_script(source.get(), fmt::format(R"(
      CREATE TABLE users (id, token, type, affiliation, attributes, state, max_enrollments, incorrect_password_attempts);
      CREATE TABLE affiliations (name);
      CREATE TABLE certificates (id, status, reason, revoked_at, pem);
      INSERT INTO users VALUES ('admin', CAST('$2a$05$CCCCCCCCCCCCCCCCCCCCC.E5YPO9kmyuRGyh0XouQYb4YMJKvyOeW' AS BLOB),
                                'client', '', '[{{"name":"hf.GenCRL","value":"1"}}]', 4, -1, NULL),
                               ('ann', '', 'peer', 'a.b', 'null', -1, 1, 0);
      INSERT INTO affiliations VALUES ('a.b');
      INSERT INTO certificates VALUES ('admin', 'good', 0, '0001-01-01 00:00:00+00:00', '{}'),
                                      ('ann', 'revoked', 1, '2027-01-02 03:04:05.678+01:00', '{}'))",
                                               old.admin.certificate, ann.certificate))
      .value();
  Registry registry = Registry::create(old.path("new.db"), false).value();
  const std::string authority = read_small_file(old.path(kCertificateFile)).value();
  const ImportCounts counts = import_fabric_database(old.path("old.db"), registry, authority).value();
  EXPECT_EQ(counts.certificates, 2U);
  EXPECT_EQ(counts.foreign_certificates, 0U);
  Registry other = Registry::create(old.path("other.db"), false).value();
  EXPECT_EQ(import_fabric_database(old.path("old.db"), other, ann.certificate).value().foreign_certificates, 2U);

  const Identity admin = registry.find_identity("admin").value().value();
  EXPECT_TRUE(is_same_hash(hash_password("U*U", admin.password_hash), admin.password_hash));
  EXPECT_FALSE(is_same_hash(hash_password("U*V", admin.password_hash), admin.password_hash));
  EXPECT_EQ(admin.enrollments, 4);
  EXPECT_TRUE(check_power(admin, kGenerateCrl));
  EXPECT_TRUE(registry.find_identity("ann").value()->is_revoked);
  EXPECT_TRUE(registry.has_affiliation("a").value());
  const auto revocations = registry.list_revocations({}, {}).value();
  ASSERT_EQ(revocations.size(), 1U);
  EXPECT_EQ(revocations[0].revoked_s, 1'798'855'445);
}

TEST(CaImport, AFileThatIsNoDatabaseIsAnError) {
  TestAuthority old;
  Registry registry = Registry::create(old.path("new.db"), false).value();
  EXPECT_FALSE(import_fabric_database(old.path(kCertificateFile), registry, old.admin.certificate));
  EXPECT_FALSE(import_fabric_database(old.path("absent.db"), registry, old.admin.certificate));
}

TEST(CaServer, WarnsOfACertificateThatClientsReject) {
  const std::string pem = x509::create_authority("ca", x509::Validity::days(100)).value().certificate;
  const std::int64_t until_s = x509::parse_certificate(pem).value().valid_until_s, day_s = 86'400;
  EXPECT_EQ(describe_validity_problem(pem, until_s - 31 * day_s), "");
  EXPECT_TRUE(describe_validity_problem(pem, until_s - day_s).starts_with("expires on"));
  EXPECT_TRUE(describe_validity_problem(pem, until_s + 1).starts_with("expired on"));
  EXPECT_TRUE(describe_validity_problem(pem, until_s - 101 * day_s).starts_with("is not valid before"));
}

}  // namespace
}  // namespace hanse::fabric::ca
