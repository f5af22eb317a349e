// SPDX-License-Identifier: Apache-2.0
// Copyright the Hanse authors
#include "admin/access/policy_commands.hpp"

#include <sys/stat.h>
#include <unistd.h>

#include <ranges>

#include "access/auth/policy/api_key.hpp"
#include "admin/access/policy_queries.hpp"
#include "admin/access/test_access_chain.hpp"
#include "admin/layout/starter_policy.hpp"
#include "base/text_encoding.hpp"
#include "node/journal/change_journal.hpp"
#include "testing/saved_text.hpp"

namespace hanse::admin {
namespace {

using testing::IsSubstring;

constexpr const char* kFirstPolicy = "node0/conf/access.ini";
constexpr const char* kSecondPolicy = "node1/conf/access.ini";

TEST(StarterPolicy, ItsExamplesAreValid) {
  const std::string starter = starter_policy(false);
  std::string text;
  for (const auto part : std::views::split(starter, '\n')) {
    const std::string_view line(part.begin(), part.end());
    text.append(line.substr(line.starts_with("# ") ? 2 : 0)).push_back('\n');
  }
  const auth::Policy policy = load_policy("access.ini", text).value().policy;
  EXPECT_EQ(policy.issuers.size(), 1u);
  EXPECT_EQ(policy.roles.at("partner")->limits.rate, 200u);
  EXPECT_EQ(policy.roles.at("customer")->functions.size(), 2u);
}

TEST(ClientCommands, EditThePolicyOfADeploymentAndSayThatItMustBeApplied) {
  const TemporaryFolder directory("deployment");
  ASSERT_TRUE(write_small_file(directory.path() / "deploy.ini", "", kPublicMode));
  ASSERT_TRUE(init_policy(directory.path(), false));
  const ClientReport added = add_policy_client({.folder = directory.path(), .name = "pay", .role = "app"}, 0).value();
  EXPECT_TRUE(load_policy(directory.path() / "access.ini").value().policy.clients.contains("pay"));
  EXPECT_PRED_FORMAT2(IsSubstring, "hanse deploy apply", added.policy.steps.text());
}

TEST(ClientInit, WritesAPrivatePolicyOnEveryNodeAndKeepsAnExistingOne) {
  const TestAccessChain chain;
  init_policy(chain.at("node1"), true).value();
  chain.init();
  EXPECT_FALSE(chain.policy("node0").only_logs);
  EXPECT_TRUE(chain.policy("node1").only_logs);
  EXPECT_EQ(chain.policy().anonymous_role, nullptr);
  EXPECT_EQ(chain.policy().anonymous_role, nullptr);
  EXPECT_EQ(chain.mode_of(kFirstPolicy), kSecretMode);
  EXPECT_EQ(list_policies(chain.at()).value().policies.size(), 2u);
}

TEST(ClientAdd, StoresOnlyTheHashAndTheSameOnEveryNode) {
  const TestAccessChain chain;
  EXPECT_PRED_FORMAT2(IsSubstring, "hanse client init", error_text_of(add_policy_client(chain.request("a"), 0)));
  chain.init();
  const std::string key = chain.add("payments").key;
  const std::vector<auth::KeyEntry> expected{{auth::hash_of_key(key), kTestNowMs + 90 * kTestDayMs}};
  EXPECT_EQ(chain.policy().clients.at("payments").keys, expected);
  EXPECT_EQ(chain.read(kFirstPolicy), chain.read(kSecondPolicy));
  EXPECT_TRUE(chain.read(kFirstPolicy).starts_with(starter_policy(false)));
  EXPECT_FALSE(chain.read(kFirstPolicy).contains(key));
  EXPECT_FALSE(add_policy_client(chain.request("payments"), 0));
  EXPECT_FALSE(add_policy_client(chain.request("Payments"), 0));
}

TEST(ClientAdd, WritesNothingUnlessEveryNodeAccepts) {
  const TestAccessChain chain;
  chain.init();
  chain.edit(kSecondPolicy, {{"role app", "classes", "raed"}});
  ClientRequest request = chain.request("payments");
  request.key_file = chain.at("payments.key");
  EXPECT_PRED_FORMAT2(IsSubstring, "node1/conf/access.ini:", error_text_of(add_policy_client(request, 0)));
  EXPECT_EQ(chain.read(kFirstPolicy), starter_policy(false));
  EXPECT_FALSE(chain.has("payments.key"));
}

TEST(ClientAdd, RejectsTextThatWouldChangeOtherSettings) {
  const TestAccessChain chain;
  chain.init();
  for (const char* name : {"", "none", "a b", "a]\n[access"}) EXPECT_FALSE(add_policy_client(chain.request(name), 0));
  EXPECT_FALSE(add_policy_client({chain.at(), "a", "app\nrevoked = no"}, 0));
  const std::string secret(64, 'a');
  const std::string error = error_text_of(add_policy_client({chain.at(), "a", "app", {secret}}, 0));
  EXPECT_EQ(error, "--account must be an address of 40 hex digits");
  EXPECT_EQ(chain.read(kFirstPolicy), starter_policy(false));
}

TEST(ClientAdd, GivesTheSamePolicyHoweverTheFileWasSaved) {
  const TestAccessChain chain;
  chain.init();
  for (const Saved& saved : saved_by_all(starter_policy(false))) {
    SCOPED_TRACE(saved.way);
    chain.write(kFirstPolicy, saved.bytes);
    chain.write(kSecondPolicy, starter_policy(false));
    chain.add("payments");
    EXPECT_EQ(decode_text(chain.read(kFirstPolicy), "").value(), chain.read(kSecondPolicy));
    EXPECT_TRUE(!saved.bytes.contains("\r\n") || chain.read(kFirstPolicy).contains("[client payments]\r\n"));
  }
}

TEST(ClientAdd, ListsStandardAndSm2Certificates) {
  const TestAccessChain chain({}, Suite::sm);
  chain.init();
  ClientRequest request = chain.request("sdk");
  for (const char* file : {"sdk/sm_sdk.crt", "sdk/sdk.crt"}) {
    request.certificate_file = chain.at(file);
    EXPECT_EQ(add_policy_client(request, 0).value().key, "");
    EXPECT_EQ(chain.policy().clients.at("sdk").certificates, std::vector<std::string>{"chain0-ca/sdk"});
  }
  request.certificate_file = chain.at("sdk/ca.crt");
  EXPECT_PRED_FORMAT2(IsSubstring, "is a CA certificate", error_text_of(add_policy_client(request, 0)));
}

TEST(ClientAdd, OverwritesAKeyFileOnlyInARotation) {
  const TestAccessChain chain;
  chain.init();
  ClientRequest request = chain.request("payments");
  request.key_file = chain.at("payments.key");
  EXPECT_EQ(add_policy_client(request, kTestNowMs).value().key, "");
  EXPECT_EQ(chain.mode_of("payments.key"), kSecretMode);
  const ClientReport rotated = rotate_client_key(request, kTestNowMs).value();
  EXPECT_EQ(auth::hash_of_key(trimmed(chain.read("payments.key"))), rotated.entry->hash);
  request.name = "other";
  EXPECT_FALSE(add_policy_client(request, kTestNowMs));
  request.name = "payments";
  request.key_file = chain.at("node0/config.ini");
  EXPECT_PRED_FORMAT2(IsSubstring, "is not a key file", error_text_of(rotate_client_key(request, kTestNowMs)));
}

TEST(ClientAdd, ReplacesTheKeyOfAnInterruptedRun) {
  const TestAccessChain chain;
  chain.init();
  chain.add("payments");
  node::ChangeJournal::open(chain.at(), "clients").value().commit("client add payments", {"node0", "node1"}).value();
  const ClientReport repeated = chain.add("payments");
  EXPECT_EQ(chain.policy("node1").clients.at("payments").keys, std::vector{*repeated.entry});
  EXPECT_FALSE(chain.has("clients.journal"));
}

TEST(ClientAdd, KeepsTheOwnerAndASymbolicLink) {
  const TestAccessChain chain;
  chain.init();
  std::filesystem::remove(chain.at(kSecondPolicy));
  std::filesystem::create_symlink(chain.at(kFirstPolicy), chain.at(kSecondPolicy));
  const uid_t owner = ::geteuid() == 0 ? 4321 : ::geteuid();
  ASSERT_EQ(::chown(chain.at(kFirstPolicy).c_str(), owner, ::getegid()), 0);
  chain.add("payments");
  struct stat status{};
  ASSERT_EQ(::stat(chain.at(kFirstPolicy).c_str(), &status), 0);
  EXPECT_EQ(status.st_uid, owner);
  EXPECT_TRUE(std::filesystem::is_symlink(chain.at(kSecondPolicy)));
}

TEST(ClientRotate, NeverExtendsAnOlderKeyAndDropsExpiredOnes) {
  const TestAccessChain chain;
  chain.init();
  chain.add("payments");
  ClientRequest request = chain.request("payments");
  const auto expiries_after = [&](const char* overlap, TimeMs now_ms) {
    request.overlap = overlap;
    rotate_client_key(request, now_ms).value();
    const auth::Policy policy = chain.policy();
    std::vector<TimeMs> days;
    for (const auth::KeyEntry& key : policy.clients.at("payments").keys)
      days.push_back((key.expires_ms - kTestNowMs) / kTestDayMs);
    return days;
  };
  EXPECT_EQ(expiries_after("24h", kTestNowMs), (std::vector<TimeMs>{1, 90}));
  EXPECT_EQ(expiries_after("7d", kTestNowMs), (std::vector<TimeMs>{1, 7, 90}));
  EXPECT_EQ(expiries_after("7d", kTestNowMs + 2 * kTestDayMs), (std::vector<TimeMs>{7, 9, 92}));
  EXPECT_EQ(expiries_after("0", kTestNowMs + 3 * kTestDayMs), std::vector<TimeMs>{93});
}

TEST(ClientRotate, ParsesTheOverlap) {
  const std::pair<const char*, TimeMs> cases[] = {{"0", 0},         {"0s", 0},         {"30s", 30'000},
                                                  {"10m", 600'000}, {"2H", 7'200'000}, {"7d", 7 * kTestDayMs}};
  for (const auto& [text, expected_ms] : cases) EXPECT_EQ(parse_overlap_ms(text).value(), expected_ms);
  for (const char* text : {"", "24", "h", "-1h", "1.5h", "1h30m", "2w", "99999999999999999999d", "40000d"})
    EXPECT_FALSE(parse_overlap_ms(text)) << text;
}

TEST(ClientRevoke, RemovesOneKeyOrMarksTheClientWhereverItExists) {
  const TestAccessChain chain;
  chain.init();
  ClientRequest request = chain.request("payments");
  request.folder = chain.at("node1");
  const ClientReport added = add_policy_client(request, kTestNowMs).value();
  request.folder = chain.at();
  request.overlap = "24h";
  const ClientReport rotated = rotate_client_key(request, kTestNowMs).value();
  request.key_id = "00000000";
  EXPECT_PRED_FORMAT2(IsSubstring, "no key with this ID", error_text_of(revoke_policy_client(request, kTestNowMs)));
  request.key_id = auth::key_id(added.entry->hash);
  revoke_policy_client(request, kTestNowMs).value();
  EXPECT_EQ(chain.policy("node1").clients.at("payments").keys, std::vector{*rotated.entry});
  request.key_id = "";
  revoke_policy_client(request, kTestNowMs).value();
  EXPECT_TRUE(chain.policy("node1").clients.at("payments").is_revoked);
  EXPECT_EQ(chain.read(kFirstPolicy), starter_policy(false));
  EXPECT_FALSE(rotate_client_key(request, kTestNowMs));
  EXPECT_FALSE(error_text_of(revoke_policy_client(chain.request(added.key), kTestNowMs)).contains(added.key));
}

TEST(ClientRevoke, ATypoElsewhereDoesNotBlockIt) {
  const TestAccessChain chain;
  chain.init();
  chain.add("payments");
  chain.edit(kFirstPolicy, {{"role app", "clases", "read"}});
  chain.write("node1/config.ini", chain.read("node1/config.ini") + "oops\n");
  const PolicyReport report = revoke_policy_client(chain.request("payments"), kTestNowMs).value().policy;
  EXPECT_TRUE(report.is_complete);
  EXPECT_EQ(report.warnings.size(), 2u);
  for (const char* file : {kFirstPolicy, kSecondPolicy}) EXPECT_TRUE(chain.read(file).contains("\nrevoked = yes\n"));
}

TEST(ClientRevoke, FailsWhereTheKeyStillWorksAndProceedsElsewhere) {
  const TestAccessChain chain;
  chain.init();
  chain.add("payments");
  const auto warnings = [&] {
    const PolicyReport report = revoke_policy_client(chain.request("payments"), kTestNowMs).value().policy;
    EXPECT_FALSE(report.is_complete);
    return fmt::format("{}", fmt::join(report.warnings, "\n"));
  };
  chain.edit(kFirstPolicy, {{"access", "mode", "log"}});
  EXPECT_PRED_FORMAT2(IsSubstring, "STILL WORK on node0,", warnings());
  chain.write(kFirstPolicy, "[client payments\n");
  EXPECT_PRED_FORMAT2(IsSubstring, "NOTHING WAS REVOKED on node0", warnings());
  EXPECT_TRUE(chain.policy("node1").clients.at("payments").is_revoked);
}

TEST(ClientReload, NamesTheNodesThatDiffer) {
  const TestAccessChain chain;
  init_policy(chain.at(), true).value();
  EXPECT_TRUE(reload_policy(chain.at()).value().warnings.empty());
  chain.edit(kFirstPolicy, {{"access", "mode", "enforce"}, {"role extra", "classes", "read"}});
  EXPECT_PRED_FORMAT2(IsSubstring, "IS SERVED on node1", reload_policy(chain.at()).value().warnings.at(0));
  EXPECT_PRED_FORMAT2(IsSubstring, "node1: the policy has no role",
                      error_text_of(add_policy_client({chain.at(), "a", "extra"}, 0)));
}

TEST(ClientReload, WarnsOfAContractThatNamesNoneOfSeveralGroups) {
  const auto warning_count = [](const char* of_role, const char* of_contract, const std::vector<std::string>& groups) {
    const std::string text =
        fmt::format("[role r]\nconfined = yes\ncontracts = c\n{}\n[contract c]\naddress = {}\nfunctions = a(), b()\n{}",
                    of_role, std::string(40, '1'), of_contract);
    return find_ungrouped_contracts(load_policy("access.ini", text).value().policy, groups).size();
  };
  EXPECT_EQ(warning_count("", "", {"a", "b"}), 1u);
  EXPECT_EQ(warning_count("", "", {"a"}), 0u);
  EXPECT_EQ(warning_count("groups = a", "", {"a", "b"}), 0u);
  EXPECT_EQ(warning_count("", "groups = *", {"a", "b"}), 0u);
}

TEST(ClientExplain, AppliesTheRoleTheClientsStatusAndTheMode) {
  auth::Policy policy = load_policy("access.ini", R"([role app]
classes = read, send
groups = group0
senders = 0x0000000000000000000000000000000000000001
rate = 5
[client current]
role = app
certificates = ca/current
[client former]
role = app
certificates = ca/former
revoked = yes
)")
                            .value()
                            .policy;
  const std::string one = std::string(39, '0') + '1', two = std::string(39, '0') + '2';
  const std::pair<AccessQuery, bool> cases[] = {
      {{.method = "eth_call", .client = "current"}, true},
      {{.method = "eth_call", .client = "former"}, false},
      {{.method = "debug_traceTransaction", .role = "app"}, false},
      {{.method = "eth_call", .role = "app", .group = "group1"}, false},
      {{.method = "eth_sendRawTransaction", .role = "app", .sender = one}, true},
      {{.method = "eth_sendRawTransaction", .role = "app", .sender = two}, false}};
  for (const bool only_logs : {false, true}) {
    policy.only_logs = only_logs;
    for (const auto& [query, is_allowed] : cases) {
      const AccessExplanation explanation = explain_access(policy, query, 0).value();
      EXPECT_EQ(explanation.is_allowed, is_allowed) << explanation.reason;
      EXPECT_EQ(explanation.is_served, is_allowed || only_logs) << explanation.reason;
      EXPECT_EQ(explanation.limits.rate, 5u);
    }
  }
  EXPECT_PRED_FORMAT2(IsSubstring, "did you mean eth_call?",
                      error_text_of(explain_access(policy, {.method = "ETH_call", .role = "app"}, 0)));
}

}  // namespace
}  // namespace hanse::admin
