// SPDX-License-Identifier: Apache-2.0
// Copyright the Hanse authors
#include "server/console/sign_in/sign_in.hpp"

#include <gtest/gtest.h>

#include "base/encoding/base64.hpp"
#include "base/temporary_folder.hpp"
#include "os/files.hpp"
#include "server/console/arguments.hpp"
#include "server/console/sign_in/ldap_login.hpp"
#include "server/console/sign_in/ldap_text.hpp"

namespace hanse::console {
namespace {

constexpr char kOidcSection[] = R"([oidc]
issuer = https://id.example.com/realms/bank
client_id = hanse
client_secret_file = secret
redirect_url = https://node.example.com:8600/
viewer_groups = staff; Sales\, EMEA; CORP\readers
admin_groups = operators
)";
constexpr char kLdapSection[] = R"([ldap]
url = ldaps://dc1.example.com, LDAP://dc2.example.com/
bind_dn = cn=hanse,dc=example
bind_password_file = secret
user_base = ou=people,dc=example
developer_groups = CN=Smith\, Jones, OU=Groups,DC=example; cn=a\;b,dc=example
)";

Result<SignInSettings> parse_settings(const std::string& text, const std::string& secret = "s3cret: +&\n") {
  return parse_sign_in_settings(text, "/node/sign-in.ini", [&](const std::string& path) -> Result<std::string> {
    if (path != "/node/secret") return fail(Code::io, "cannot open {}", path);
    return secret;
  });
}

std::string replaced(std::string text, std::string_view from, std::string_view to) {
  return text.replace(text.find(from), from.size(), to);
}

std::string as_utf16_with_crlf(std::string_view ascii) {
  std::string saved = "\xff\xfe";
  for (const char next : ascii) {
    if (next == '\n') saved += std::string{'\r', '\0'};
    saved += std::string{next, '\0'};
  }
  return saved;
}

TEST(SignInSettings, TheHighestRoleOfAUsersGroupsApplies) {
  const OidcSettings oidc = *parse_settings(kOidcSection).value().oidc;
  EXPECT_EQ(oidc.role_of({"operators", "staff"}), Role::admin);
  EXPECT_EQ(oidc.role_of({"Sales, EMEA"}), Role::viewer);
  EXPECT_EQ(oidc.role_of({"CORP\\readers"}), Role::viewer);
  EXPECT_EQ(oidc.role_of({"Operators", "operators2", "Sales", ""}), Role::none);
}

TEST(SignInSettings, GroupsMayUseTheCommonListSyntax) {
  const auto admins = [](const std::string& list) {
    auto roles = parse_settings(replaced(kOidcSection, "operators", list)).value().oidc->roles;
    std::string names;
    for (const auto& [name, role] : roles)
      if (role == Role::admin) names += "<" + name + ">";
    return names;
  };
  EXPECT_EQ(admins("a, b # not c; d"), "<a><b>");
  EXPECT_EQ(admins("a; b # not c, d"), "<a><b>");
  EXPECT_EQ(admins("a, \"cn=b,dc=c\""), "<a><cn=b,dc=c>");
  EXPECT_EQ(admins("\"a, b\""), "<a, b>");
  EXPECT_EQ(admins("\"a; b\""), "<a><b>");
  EXPECT_EQ(admins("# nobody"), "");
}

TEST(SignInSettings, LdapGroupsAreDnsThatMayContainSeparators) {
  const LdapSettings ldap = *parse_settings(kLdapSection).value().ldap;
  EXPECT_EQ(ldap.role_of({normalise_dn("cn=Smith\\2C Jones,ou=groups,dc=example")}), Role::developer);
  EXPECT_EQ(ldap.role_of({normalise_dn("cn=a\\3Bb,dc=example")}), Role::developer);
  EXPECT_EQ(ldap.role_of({normalise_dn("cn=Smith,cn=Jones,ou=groups,dc=example")}), Role::none);
}

TEST(SignInSettings, LdapUsesTlsByDefault) {
  const std::vector<LdapServer> expected{{"dc1.example.com:636", LdapSecurity::ldaps},
                                         {"dc2.example.com:389", LdapSecurity::start_tls}};
  EXPECT_EQ(parse_settings(kLdapSection).value().ldap->servers, expected);
}

TEST(SignInSettings, FilesSavedOnWindowsGiveTheSameSettings) {
  const std::string text = std::string(kOidcSection) + kLdapSection;
  EXPECT_TRUE(parse_settings(as_utf16_with_crlf(text), as_utf16_with_crlf("s3cret: +&\n")).value() ==
              parse_settings(text).value());
}

TEST(SignInSettings, MistakesNameTheLineAndNoSecret) {
  const std::string oidc = kOidcSection, ldap = kLdapSection;
  const std::pair<std::string, const char*> cases[] = {
      {replaced(oidc, "https://id", "http://id"), ":2: [oidc] issuer must be an https://"},
      {replaced(oidc, "https://id", "https://me:s3cret@id"), ":2: [oidc] issuer must be an https://"},
      {replaced(oidc, "client_id", "clientid"), ":3: [oidc] clientid is an unknown key"},
      {replaced(oidc, "client_id = hanse", ""), "[oidc] client_id is missing"},
      {replaced(oidc, "_file = secret", " = s3cret"), ":4: [oidc] client_secret is not allowed"},
      {replaced(oidc, "= secret", "= s3cret"), ":4: [oidc] client_secret_file names a file that cannot be read"},
      {replaced(oidc, "8600/", "8600/callback"), ":5: [oidc] redirect_url must be the console's address"},
      {replaced(oidc, "operators", "operators, root; staff"), ":7: [oidc] admin_groups mixes semicolons with commas"},
      {replaced(oidc, "operators", "operators ; staff"), "put comments on a separate line"},
      {oidc.substr(0, oidc.find("viewer")), "no user can log in"},
      {oidc + "ca = secret\n", ":8: [oidc] ca must name a file of PEM certificates"},
      {oidc + "[LDAP]\n", "[LDAP] is an unknown section"},
      {ldap + "start_tls = false\n", ":2: [ldap] url would send passwords unencrypted"},
      {replaced(ldap, "dc1.", "me:s3cret@dc1."), ":2: [ldap] url must be ldaps://HOST"},
      {replaced(ldap, "bind_password_file = secret", ""), "[ldap] bind_password_file is missing"},
      {ldap + "admin_groups = admins\n", ":7: [ldap] admin_groups must list full DNs"},
      {ldap + "user_filter = (uid=%s)\n", ":7: [ldap] user_filter must be an LDAP filter that contains {user}"},
      {ldap + "user_filter = (uid={user})(a=b)\n", ":7: [ldap] user_filter must be an LDAP filter"},
      {ldap + "group_filter = (member={dn})\n", ":7: [ldap] group_filter requires group_base"},
      {ldap + "group_base = dc=example\ngroup_filter = (cn=*)\n", ":8: [ldap] group_filter must be an LDAP filter"},
      {ldap + "session_minutes = 0\n", ":7: [ldap] session_minutes"},
  };
  for (const auto& [text, expected] : cases) {
    const auto settings = parse_settings(text);
    ASSERT_FALSE(settings) << expected;
    EXPECT_TRUE(settings.error().text.contains(expected)) << settings.error().text;
    EXPECT_FALSE(settings.error().text.contains("s3cret")) << settings.error().text;
  }
  EXPECT_FALSE(parse_settings(ldap, "\nsecond line")) << "an empty password would bind anonymously";
}

TEST(LdapFilter, ValuesCannotChangeItsStructure) {
  EXPECT_EQ(fill_ldap_filter("(uid={user})", "*)(uid=\\", ""), "(uid=\\2a\\29\\28uid=\\5c)");
  EXPECT_EQ(fill_ldap_filter("(uid={user})", std::string("a\0é", 4), ""), "(uid=a\\00\\c3\\a9)");
  EXPECT_EQ(fill_ldap_filter("(|(a={user})(b={dn}))", "{dn}", "{user}"), "(|(a={dn})(b={user}))");
}

TEST(LdapDn, OnlySpellingsOfOneNameAreEqual) {
  EXPECT_EQ(normalise_dn(" CN = Key Users , DC=Example"), normalise_dn("cn=key users,dc=example"));
  EXPECT_EQ(normalise_dn("cn=a\\=b\\c3\\a9"), normalise_dn("cn=a=bé"));
  EXPECT_NE(normalise_dn("cn=key users"), normalise_dn("cn=keyusers"));
  EXPECT_NE(normalise_dn("cn=admins\\,ou=groups"), normalise_dn("cn=admins,ou=groups"));
  EXPECT_NE(normalise_dn("cn=a\\5c2cb"), normalise_dn("cn=a\\2cb"));
}

TEST(LdapLogin, AnEmptyPasswordIsRejectedBeforeAnyServerIsAsked) {
  const LdapSettings without_servers;
  const auto accept = [](const std::string&) { return Result<void>(); };
  EXPECT_EQ(authenticate_with_ldap(without_servers, "ada", "", accept, {}).error().code, Code::refused);
  EXPECT_EQ(authenticate_with_ldap(without_servers, "ada", "x", accept, {}).error().code, Code::unreachable);
}

TEST(OidcResponse, IsAcceptedOnlyWithItsOwnTicketAndInTime) {
  const std::string ticket = new_oidc_ticket(0);
  const OidcResponse response{ticket, derive_oidc_secrets("key", ticket).state, "code"};
  EXPECT_TRUE(check_oidc_response("key", response, kOidcLoginLastsMs - 1));
  EXPECT_FALSE(check_oidc_response("key", response, kOidcLoginLastsMs));
  EXPECT_FALSE(check_oidc_response("another key", response, 0));
  EXPECT_FALSE(check_oidc_response("key", {new_oidc_ticket(0), response.state, "code"}, 0));
  EXPECT_FALSE(check_oidc_response("key", {"9" + ticket, response.state, "code"}, 0)) << "a later expiry";
  EXPECT_FALSE(check_oidc_response("key", {ticket, "", "code"}, 0));
  EXPECT_TRUE(check_oidc_response("key", {ticket, response.state, "", "access_denied"}, 0)
                  .error()
                  .text.contains("access_denied"));
}

TEST(OidcRequest, HasTheChallengeOfRfc7636AndNotTheVerifier) {
  const std::string verifier = "dBjftJeZ4CVP-mB92K27uhbUJU1p1r_wW1gFWFOEjXk";
  const std::string url =
      authorisation_url(*parse_settings(kOidcSection).value().oidc, "https://id/auth?tenant=1", {"s", "n", verifier});
  const Json query = parse_query(url.substr(url.find('?') + 1));
  EXPECT_EQ(query.at("code_challenge"), "E9Melhoa2OwvFrEMTJguCHaoeK1t8URWbuGJSstw-cM");
  EXPECT_EQ(query.at("tenant"), "1");
  EXPECT_EQ(query.at("redirect_uri"), "https://node.example.com:8600/");
  EXPECT_FALSE(url.contains(verifier));
}

TEST(OidcTokenRequest, AuthenticatesTheClientAsTheProviderRequires) {
  OidcSettings settings = *parse_settings(kOidcSection).value().oidc;
  const TransferRequest basic = token_request(settings, {}, "a&b=c", "v");
  EXPECT_EQ(basic.headers.back(), "Authorization: Basic " + to_base64("hanse:s3cret%3A%20%2B%26"));
  EXPECT_EQ(parse_query(basic.body).at("code"), "a&b=c");
  const TransferRequest post = token_request(settings, {.token_auth_methods = {"client_secret_post"}}, "c", "v");
  EXPECT_EQ(parse_query(post.body).at("client_secret"), "s3cret: +&");
  settings.client_secret.clear();
  EXPECT_EQ(parse_query(token_request(settings, {}, "c", "v").body).at("client_id"), "hanse");
}

TEST(OidcTokenResponse, ErrorsQuoteOnlyTheErrorCode) {
  EXPECT_EQ(parse_token_response({200, R"({"id_token":"a.b.c"})"}).value().id_token, "a.b.c");
  for (const char* body : {"", "[]", "<html>", R"({"id_token":7})"}) EXPECT_FALSE(parse_token_response({200, body}));
  EXPECT_EQ(parse_token_response({400, R"({"error":"invalid_grant"})"}).error().code, Code::refused);
  EXPECT_FALSE(parse_token_response({401, R"({"error":"bad s3cret"})"}).error().text.contains("s3cret"));
}

TEST(LoginThrottle, BoundsGuessesAtOneDirectoryEntry) {
  LoginThrottle throttle;
  int guesses = 0;
  for (TimeMs now_ms = 0; now_ms < 3'600'000; now_ms += 1'000)
    guesses += throttle.begin_name("dn", now_ms) == 0 ? 1 : 0;
  EXPECT_LT(guesses, 90);
  throttle.forget_name("dn");
  EXPECT_EQ(throttle.begin_name("dn", 3'600'000), 0);
}

TEST(SignIn, AFaultyFileLeavesTheEarlierSettingsInForce) {
  const TemporaryFolder folder("sign-in");
  const std::string path = folder.path() / "sign-in.ini";
  const auto database = Database::open("").value();
  SignIn sign_in(path, *database, Log(), {});
  EXPECT_FALSE(sign_in.reload());
  EXPECT_TRUE(sign_in.labels().empty());
  ASSERT_TRUE(write_small_file(folder.path() / "secret", "s3cret", kSecretMode));
  ASSERT_TRUE(write_small_file(path, std::string(kOidcSection) + "label = Bank\n", kSecretMode));
  EXPECT_TRUE(sign_in.reload().value());
  EXPECT_FALSE(sign_in.reload().value()) << "nothing has changed";
  EXPECT_EQ(sign_in.problem(), "");
  ASSERT_TRUE(write_small_file(path, "[oidc]\nlable = Other\n", kSecretMode));
  EXPECT_FALSE(sign_in.reload());
  EXPECT_EQ(sign_in.labels().at("oidc"), "Bank");
  EXPECT_TRUE(sign_in.problem().contains("sign-in.ini:2"));
}

TEST(SignIn, EndsASubjectsSessionsUnderAllItsNames) {
  const auto database = Database::open("").value();
  SignIn sign_in("", *database, Log(), {});
  for (const char* given : {"oidc:u1 (new)", "oidc:u1", "oidc:u1 (newest)"}) {
    ASSERT_TRUE(
        database->run("REPLACE INTO external_sessions VALUES ('a', 'oidc:u1 (old)', 'old', '', '', 0), "
                      "('b', 'oidc:u1 (new)', 'new', '', '', 0), ('c', 'oidc:u1', 'u1', '', '', 0), "
                      "('d', 'oidc:u10 (new)', 'new', '', '', 0), ('e', 'oidc:u2 (u1)', 'u1', '', '', 0)"));
    ASSERT_TRUE(sign_in.end_sessions(given));
    EXPECT_EQ(json_text(database->run("SELECT token FROM external_sessions ORDER BY token").value()),
              R"([{"token":"d"},{"token":"e"}])");
    EXPECT_FALSE(sign_in.end_sessions(given));
  }
}

TEST(LdapLogin, KnowsHowDirectoriesMarkADisabledAccount) {
  constexpr TimeMs kYear2020Ms = 1'577'836'800'000;
  const std::tuple<const char*, const char*, bool> cases[] = {
      {"userAccountControl", "512", false},
      {"userAccountControl", "514", true},
      {"accountExpires", "0", false},
      {"accountExpires", "9223372036854775807", false},
      {"accountExpires", "132223104000010000", false},
      {"accountExpires", "132223104000000000", true},
      {"pwdAccountLockedTime", "000001010000Z", true},
      {"nsAccountLock", "TRUE", true},
      {"nsAccountLock", "false", false},
  };
  for (const auto& [attribute, value, is_disabled] : cases) {
    LdapEntry entry;
    entry.values[attribute] = {value};
    EXPECT_EQ(is_disabled_account(entry, kYear2020Ms), is_disabled) << attribute << " " << value;
  }
}

TEST(LdapText, FindsThePrimaryGroupInTheUsersDomain) {
  const std::string sid{1, 2, 0, 0, 0, 0, 0, 5, 21, 0, 0, 0, 0x50, 4, 0, 0};  // S-1-5-21-1104
  EXPECT_EQ(primary_group_filter(sid, "513"), R"((objectSid=\01\02\00\00\00\00\00\05\15\00\00\00\01\02\00\00))");
  EXPECT_EQ(primary_group_filter(sid.substr(0, 12), "513"), "");
  EXPECT_EQ(primary_group_filter(sid, "*"), "");
  EXPECT_EQ(domain_of_dn("CN=a\\,DC=x,OU=Staff,DC=Corp, DC=example"), "dc=corp,dc=example");
}

}  // namespace
}  // namespace hanse::console
