// SPDX-License-Identifier: Apache-2.0
// Copyright the Hanse authors
#include "node/revocation/revocations.hpp"

#include <fmt/format.h>
#include <gtest/gtest.h>

#include "access/auth/policy/policy_file.hpp"

namespace hanse::node {
namespace {

auth::PolicyFiles files_with(const std::string& rest) {
  return {"access.ini", fmt::format("[role r]\n[issuer idp]\nissuer = https://idp.example\naudience = x\n"
                                    "default_role = r\n[client a]\nrole = r\ncertificates = ca/a\nkeys = sha256:{}{}\n",
                                    std::string(64, '1'), rest)};
}

TEST(Revocations, ReadTheRecordOfEarlierReleases) {
  const Revocations record = parse_revocations("certificate my ca/a: b\r\nkey 11111111\n");
  EXPECT_EQ(record.names(), (RevocationNames{"certificate:my ca/a: b", "key:11111111"}));
  EXPECT_EQ(revocations_text(record), "certificate my ca/a: b\nkey 11111111\n");
}

TEST(Revocations, AnOlderCopyUndoesNeitherARevocationNorALift) {
  std::vector<Revocations> copies(1);
  for (int change = 1; change <= 4; ++change) {
    Revocations next = copies.back();
    if (change % 2 == 1) next.revoke({"client:a"});
    else next.lift({"client:a"});
    for (Revocations older : copies) {
      older.merge(parse_revocations(revocations_text(next)));
      EXPECT_EQ(older, next);
      next.merge(copies.front());
      EXPECT_EQ(next.contains("client:a"), change % 2 == 1);
    }
    copies.push_back(next);
  }
}

TEST(Revocations, DeletingALineLiftsItsName) { EXPECT_FALSE(parse_revocations("# 3 client a\n").contains("client:a")); }

TEST(Revocations, AreFoundAndRestoredInAPolicyThatUndoesThem) {
  const auth::PolicyFiles files = files_with("\n[access]\ncertificates = r");
  for (const auto& [recorded, undone] : {std::pair("client:a", "client:a"),
                                         {"key:11111111", "key:11111111"},
                                         {"key:11111111 until 2030-01-01T00:00:00.000Z", "key:11111111"},
                                         {"certificate:ca/a", "certificate:ca/a"},
                                         {"certificate:ca/unlisted", "certificate:ca/unlisted"},
                                         {"token:idp/eve, mallory", "token:idp/eve, mallory"}}) {
    Revocations record;
    record.revoke({recorded});
    EXPECT_EQ(undone_revocations(auth::parse_policy(files).value(), record), RevocationNames{undone});
    const auth::Policy enforced = auth::parse_policy(with_revocations(files, record).value()).value();
    EXPECT_EQ(undone_revocations(enforced, record), RevocationNames()) << recorded;
    record.lift({undone});
    EXPECT_EQ(with_revocations(files, record).value(), files) << recorded;
  }
}

TEST(Revocations, LiftingAClientLiftsItsCredentials) {
  Revocations record;
  record.revoke(revoked_by_policy(auth::parse_policy(files_with("\nrevoked = yes")).value()));
  EXPECT_EQ(record.names(), (RevocationNames{"certificate:ca/a", "client:a", "key:11111111"}));
  record.lift({"client:a"}, auth::parse_policy(files_with("")).value());
  EXPECT_EQ(record.names(), RevocationNames());
}

}  // namespace
}  // namespace hanse::node
