// SPDX-License-Identifier: Apache-2.0
// Copyright the Hanse authors
#include "access/auth/policy/policy_file.hpp"

#include <gtest/gtest.h>

#include "access/auth/policy/api_key.hpp"
#include "base/hex.hpp"
#include "base/temporary_folder.hpp"
#include "os/files.hpp"
#include "testing/saved_text.hpp"

namespace hanse::auth {
namespace {

const std::string kSomeAddress = "0x" + std::string(40, 'a');
const std::string kKeyEntry = "sha256:" + std::string(64, '1');
constexpr std::string_view kKnownMethods[] = {"eth_call", "debug_traceCall"};

const std::string kWholePolicy = fmt::format(R"(# A comment
[access]
local = admin
trusted_proxies = ::ffff:10.0.0.5, ::0:1

[role admin]
classes = *

[role customer]
classes = Status, READ
denied_methods = debug_*
confined = Yes
contracts = token
rate = 10

[contract token]
address = {0}
functions = transfer(address to, uint amount), 0x70a08231

[client shop]
role = customer
accounts = {0}
keys = {1} until 2030-01-31
certificates = chain0-ca/shop
)",
                                             kSomeAddress, kKeyEntry);

Result<Policy> policy_from(const std::string& text) { return parse_policy({"access.ini", text}, kKnownMethods); }

TEST(PolicyFile, ReadsEverySection) {
  const Policy policy = policy_from(kWholePolicy).value();
  EXPECT_EQ(policy.anonymous_role, nullptr);
  EXPECT_EQ(policy.trusted_proxies, (std::vector<std::string>{"10.0.0.5", "::1"}));
  const ClientEntry& shop = policy.clients.at("shop");
  EXPECT_EQ(shop.keys.at(0).expires_ms, 1'896'048'000'000);
  EXPECT_EQ(shop.role->classes.to_ulong(), 0b11U);
  EXPECT_EQ(shop.role->limits, (Limits{.rate = 10, .burst = 10}));
  EXPECT_EQ(shop.role->functions.at(0).signature, "transfer(address,uint256)");
  EXPECT_EQ(to_hex(shop.role->functions.at(1).selector), "70a08231");
}

TEST(PolicyFile, DoesNotDependOnHowItWasSaved) {
  const Policy clean = policy_from(kWholePolicy).value();
  for (const Saved& saved : saved_by_all(kWholePolicy))
    EXPECT_EQ(describe_changes(clean, policy_from(saved.bytes).value()), "") << saved.way;
}

TEST(PolicyFile, NamesTheLineAndTheCauseOfAnError) {
  const std::string role = "[role r]\nclasses = read\n";
  const std::string client = role + "[client c]\nrole = r\n";
  const std::pair<std::string, std::string> cases[] = {
      {"", "has no sections"},
      {"[roles r]", "unknown section [roles r]"},
      {"[role]", "needs a name"},
      {"[role a:b]", "needs a name"},
      {role + "[role r]", "appears twice"},
      {role + "confind = yes", "access.ini:3: [role r] confind is an unknown key"},
      {role + "confined = true", "access.ini:3: [role r] confined = true: must be no or yes"},
      {"[role r]\nclasses = write", "access.ini:2: [role r] classes = write: must be * or any of status"},
      {role + "denied_methods = eth_Call", "no method has this name"},
      {role + "groups = a*b", "only at the end"},
      {role + "senders = 0x12", "item 1 must be an address"},
      {role + "senders = 0x5FbDB2315678afecb367f032d93F642f64180aa4", "has an invalid checksum (EIP-55)"},
      {role + "groups = a; b", "access.ini:3: [role r] groups has a semicolon"},
      {role + "burst = 5", "requires `rate`"},
      {role + "rate = 0", "must be a number from 1"},
      {role + "contracts = token", "requires `confined = yes`"},
      {role + "confined = yes\ncontracts = token", "there is no section [contract token]"},
      {"[contract t]\naddress = " + kSomeAddress + "\nfunctions = transfer", "must be a signature"},
      {"[access]\nanonymous = guest", "there is no section [role guest]"},
      {"[access]\ntrusted_proxies = proxy.example", "must be an IP address"},
      {"[client c]\nrevoked = no", "[client c] role is missing"},
      {client + "keys = " + kKeyEntry + " until 31/01/2030", "has an invalid time"},
      {client + "keys = " + kKeyEntry + ", " + kKeyEntry, "repeats a key"},
      {client + "certificates = shop", "must be ISSUER/NAME"},
      {role + "[issuer i]\nissuer = https://idp.example\naudience = a", "default_role is missing"},
      {role + "[issuer i]\nissuer = https://idp.example\naudience = a\nrole.r = staff", "groups_claim is missing"},
      {role + "[wallet]\nrole = r\ndomains = app.example", "at least 32 random characters"},
      {role + "[wallet]\nrole = r\ndomains = https://app.example", "without a scheme"},
  };
  for (const auto& [text, expected] : cases) {
    const auto parsed = policy_from(text);
    ASSERT_FALSE(parsed) << text;
    EXPECT_TRUE(parsed.error().text.contains(expected)) << parsed.error().text;
  }
}

TEST(PolicyFile, NeverReadsACommentOrPartOfAQuotedNameAsAName) {
  using Names = std::vector<std::string>;
  const Policy policy = policy_from(R"([role a]
classes = "read, send"
[role b]
[client one]
role = a
certificates = "Acme, Inc./pay"
[client two]
role = a
certificates = "ca/x, ca/y"
[issuer i]
issuer = https://idp.example
audience = a
groups_claim = groups
role.a = admins # not auditors, analysts
role.b = "CN=Ledger Admins,OU=Groups,DC=bank"
denied = "eve, mallory"
)")
                            .value();
  EXPECT_EQ(policy.roles.at("a")->classes.count(), 2U);
  EXPECT_EQ(policy.clients.at("one").certificates, Names{"Acme, Inc./pay"});
  EXPECT_EQ(policy.clients.at("two").certificates, (Names{"ca/x", "ca/y"}));
  EXPECT_EQ(policy.issuers.at(0).mappings.at(0).groups, Names{"admins"});
  EXPECT_EQ(policy.issuers.at(0).mappings.at(1).groups, Names{"CN=Ledger Admins,OU=Groups,DC=bank"});
  EXPECT_EQ(policy.issuers.at(0).denied, (Names{"eve, mallory", "eve", "mallory"}));
}

TEST(PolicyFile, DoesNotRepeatAKeyThatWasPastedInPlaceOfItsHash) {
  const std::string key = new_api_key();
  const auto parsed = policy_from("[role r]\n[client c]\nrole = r\nkeys = " + key);
  ASSERT_FALSE(parsed);
  EXPECT_FALSE(parsed.error().text.contains(key.substr(kApiKeyPrefix.size())));
}

TEST(PolicyFile, CarriesTheFilesThatItNames) {
  const TemporaryFolder directory("policy");
  const std::string path = directory.path() / "access.ini";
  const std::string text = "[role r]\nconfined = yes\n[wallet]\nrole = r\ndomains = a.example\nsecret_file = secret";
  EXPECT_TRUE(read_policy_files(path, text).error().text.contains("secret_file cannot be read"));
  ASSERT_TRUE(write_small_file(directory.path() / "secret", std::string(32, 's') + "\r\n", kSecretMode, false));
  const PolicyFiles files = read_policy_files(path, text).value();
  EXPECT_EQ(parse_policy(files).value().wallet->settings.secret, std::string(32, 's'));
  EXPECT_NE(fingerprint(files), fingerprint({path, text}));
}

TEST(PolicyChanges, NameTheSectionsThatDiffer) {
  const Policy before = policy_from("[role a]\n[role b]\n[client x]\nrole = a").value();
  const Policy after = policy_from("[access]\nmode = log\n[role a]\nclasses = send\n[client y]\nrole = a").value();
  EXPECT_EQ(describe_changes(before, after),
            "mode = log, changed role a (classes), removed role b, added client y, removed client x");
}

TEST(PolicyChanges, NameTheRoleOfCallersWithoutACredential) {
  EXPECT_EQ(describe_changes(policy_from("[role a]").value(), policy_from("[access]\nanonymous = a\n[role a]").value()),
            "anonymous = a (was none)");
}

}  // namespace
}  // namespace hanse::auth
