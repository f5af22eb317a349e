// SPDX-License-Identifier: Apache-2.0
// Copyright the Hanse authors
// Every kind of file that people write or copy gives the same result, whoever saved it.
#include <gtest/gtest.h>

#include <functional>

#include "admin/chain/new_chain.hpp"
#include "admin/doctor/doctor.hpp"
#include "admin/layout/chain_files.hpp"
#include "base/hex.hpp"
#include "base/temporary_folder.hpp"
#include "base/text_encoding.hpp"
#include "client/requests/account_store.hpp"
#include "client/requests/contract_code.hpp"
#include "crypto/x509/x509.hpp"
#include "keys/key_file.hpp"
#include "keys/password.hpp"
#include "net/tls/tls.hpp"
#include "os/files.hpp"
#include "protocol/genesis.hpp"
#include "testing/saved_text.hpp"

namespace hanse::admin {
namespace {

// Both are under the password "correct horse", with few rounds of PBKDF2, so that the test is quick.
constexpr char kEncryptedPem[] = R"(-----BEGIN ENCRYPTED PRIVATE KEY-----
MIHsMFcGCSqGSIb3DQEFDTBKMCkGCSqGSIb3DQEFDDAcBAiOtfGO0iVPbAICCAAw
DAYIKoZIhvcNAgkFADAdBglghkgBZQMEASoEEG3vpzuT4D0jIS3Q8FkMXeEEgZAr
lnmZYMoLx6+LFnxficUtH6kkA0wNykRYD38ZJ+/Ik5xL+QA4jIdIJxoAFf+CoWcr
iarxw0M7yUGfs73WV3iJCJBOLduyCuEwtbrdYhOfSqFQoiKHt5zC2tVt0oAlsDi8
steQ5Ld+A5u6fZMAvrRsJxBZ2+hiLUU3nt47Wsl9nHv5HARAQPspmER5AtcqKLk=
-----END ENCRYPTED PRIVATE KEY-----
)";
constexpr char kKeystore[] = R"(
 {"version":3,"crypto":{"cipher":"aes-128-ctr","cipherparams":{"iv":"02020202020202020202020202020202"},
 "ciphertext":"b5bf7d3e1caadf22ac0690db734c6a98d9a35fac74ae649ba8acec4472610e7e","kdf":"pbkdf2",
 "kdfparams":{"c":1,"dklen":32,"prf":"hmac-sha256","salt":"0101010101010101"},
 "mac":"bb47a54d78c3bb9fe597634e233257785d98bfbef04045d9a36cd22d239a6c6b"}}
)";

struct Chain {
  Chain() {
    ChainPlan plan;
    plan.groups = {{"group0", Suite::standard}};
    plan.node_count = 2;
    EXPECT_TRUE(write_chain(plan, folder));
  }
  std::string path(const std::string& name) const { return folder + "/node0/" + name; }

  TemporaryFolder temporary{"saved-files"};
  std::string folder = (temporary.path() / "chain").string();
};

template <class T>
std::string text_of(const Result<T>& result, const std::function<std::string(const T&)>& show) {
  return result ? show(*result) : "error: " + result.error().text;
}

std::string secret_in(const Result<KeyPair>& key) {
  return text_of<KeyPair>(key, [](const KeyPair& pair) { return to_hex(pair.secret); });
}

// As `hanse account import` reads it.
std::string imported(const std::string& path) {
  const auto text = read_text_file(path);
  return text ? secret_in(
                    client::parse_key(*text, Suite::standard, client::needs_password(*text) ? "correct horse" : ""))
              : text.error().text;
}

std::string code_in(const std::string& path) {
  const auto text = read_text_file(path);
  return text ? text_of<client::ContractCode>(
                    client::parse_contract_code(*text),
                    [](const client::ContractCode& code) { return to_hex(code.init_code) + code.abi; })
              : text.error().text;
}

TEST(SavedFiles, GiveTheSameResultWhoeverSavedThem) {
  const Chain chain;
  const std::string key_file = chain.path("groups/group0/node.key"), tls = chain.path("conf/tls.crt");
  const auto config = [&](const std::string&) {
    return text_of<node::NodeConfig>(node::load_node_config(chain.folder + "/node0"),
                                     [](const auto& read) { return to_text(read); });
  };
  const auto tls_of_node = [&](const std::string&) {
    return text_of<std::shared_ptr<const net::TlsContext>>(
        net::TlsContext::from_files(chain.path("conf/ca.crt"), tls, chain.path("conf/tls.key")),
        [](const auto& context) {
          return to_hex(context->certificate_hash()) + (context->check_own_certificate() ? " good" : " bad");
        });
  };
  const KeyPair key = KeyPair::generate(Suite::standard);
  const std::string other = chain.path("other");
  const struct {
    const char* kind;
    std::string path, text;
    std::function<std::string(const std::string& path)> read;
  } kinds[] = {
      {"config.ini", chain.path("config.ini"), *read_small_file(chain.path("config.ini")), config},
      {"genesis", other, *read_small_file(chain.path("groups/group0/genesis")),
       [](const std::string& path) {
         return text_of<Genesis>(Genesis::load(path), [](const auto& genesis) { return genesis.to_text(); });
       }},
      {"node key", other, *read_small_file(key_file),
       [](const std::string& path) { return secret_in(load_key_file(path)); }},
      {"certificate", tls, *read_small_file(tls), tls_of_node},
      {"key of TLS", chain.path("conf/tls.key"), *read_small_file(chain.path("conf/tls.key")), tls_of_node},
      {"authority", chain.path("conf/ca.crt"), *read_small_file(chain.path("conf/ca.crt")), tls_of_node},
      {"password", other, "Geheim-ä 1 \n",
       [](const std::string& path) {
         return text_of<Password>(read_password(path, false), [](const auto& read) { return read.text; });
       }},
      {"secret in hex", other, "0x" + to_hex(key.secret) + "\n", imported},
      {"encrypted PEM", other, kEncryptedPem, imported},
      {"keystore", other, kKeystore, imported},
      {"code in hex", other, "6001\n", code_in},
      {"code in JSON", other, "\n{\"abi\":[],\n\"bytecode\":\"0x6001\"}\n", code_in},
  };
  for (const auto& [kind, path, text, read] : kinds) {
    ASSERT_TRUE(write_small_file(path, text, kSecretMode, false));
    const std::string expected = read(path);
    EXPECT_FALSE(expected.empty() || expected.starts_with("error: ")) << kind << ": " << expected;
    for (const Saved& saved : saved_by_all(text)) {
      ASSERT_TRUE(write_small_file(path, saved.bytes, kSecretMode, false));
      EXPECT_EQ(read(path), expected) << kind << ' ' << saved.way;
    }
    ASSERT_TRUE(write_small_file(path, text, kSecretMode, false));
  }
}

// What the members share is the content: another editor's file is no finding, another value is one that names it.
TEST(SavedFiles, AGenesisIsComparedByItsContent) {
  const Chain chain;
  const std::string path = chain.path("groups/group0/genesis"), text = *read_small_file(path);
  const auto findings = [&] {
    std::string all;
    const auto examined = examine_folder(chain.folder);
    EXPECT_TRUE(examined);
    for (const Examined& node : *examined)
      for (const Finding& one : node.findings)
        if (one.subject == "genesis") all += one.text;
    return all;
  };
  for (const Saved& saved : saved_by_all("# Größe\n" + text)) {
    ASSERT_TRUE(write_small_file(path, saved.bytes, kPublicMode, false));
    EXPECT_EQ(findings(), "") << saved.way;
  }
  std::string changed = text;
  changed.replace(changed.find("leader_period = 1"), 17, "leader_period = 2");
  ASSERT_TRUE(write_small_file(path, changed, kPublicMode, false));
  EXPECT_NE(findings().find("consensus.leader_period: 1 here, 2 there"), std::string::npos) << findings();
}

TEST(SavedFiles, AKeyThatNobodyCanOpenIsNamedWithTheWayOut) {
  const Chain chain;
  const std::string path = chain.path("conf/tls.key");
  const std::pair<std::string, const char*> wrong[] = {{kEncryptedPem, "openssl pkey -in "},
                                                       {"\x30\x82\x01\x01"
                                                        "binary",
                                                        "-inform DER"},
                                                       {"", "-----BEGIN"}};
  for (const auto& [bytes, fix] : wrong) {
    ASSERT_TRUE(write_small_file(path, bytes, kSecretMode, false));
    for (const Error& error :
         {net::TlsContext::from_files(chain.path("conf/ca.crt"), chain.path("conf/tls.crt"), path).error(),
          load_key_file(path).error()}) {
      EXPECT_NE(error.text.find(path), std::string::npos) << error.text;
      EXPECT_NE(error.text.find(fix), std::string::npos) << error.text;
    }
  }
}

}  // namespace
}  // namespace hanse::admin
