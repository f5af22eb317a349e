// SPDX-License-Identifier: Apache-2.0
// Copyright the Hanse authors
#include "keys/encryption/node_keys.hpp"

#include <gtest/gtest.h>

#include "base/temporary_folder.hpp"
#include "keys/device/pkcs11_test_token.hpp"
#include "keys/device/pkcs11_token.hpp"
#include "keys/encryption/encrypted_pem.hpp"
#include "keys/encryption/file_stream.hpp"
#include "keys/encryption/vault_transit.hpp"
#include "keys/key_file.hpp"
#include "os/files.hpp"
#include "testing/saved_text.hpp"

namespace hanse::encryption {
namespace {

struct AnEncryptedNode : testing::Test {
  std::string put(const std::string& name, std::string_view text) const {
    const auto path = folder.path() / name;
    std::filesystem::create_directories(path.parent_path());
    EXPECT_TRUE(write_small_file(path, text, kSecretMode, false));
    return path;
  }
  std::string put_keys(const KeyRing& ring) const {
    return put("node/encryption.ini", to_text(wrap_keys({put("password", "correct horse\n")}, ring).value()));
  }
  const TemporaryFolder folder{"keys"};
};

TEST_F(AnEncryptedNode, TakesItsPasswordHoweverItWasSaved) {
  const Secret secret = random_secret();
  const KeyService service{put("password", "correct horse 密码\n")};
  const Bytes wrapped = wrap(service, Cipher::sm4, secret).value();
  for (const auto& [how, saved] : saved_by_all(" correct horse 密码 \nanother line\n")) {
    put("password", saved);
    EXPECT_EQ(unwrap(service, Cipher::sm4, wrapped).value_or(Secret()), secret) << how;
  }
  put("password", "Correct horse 密码\n");
  EXPECT_TRUE(unwrap(service, Cipher::sm4, wrapped).error().text.contains("password is wrong"));
  put("password", " \r\n");
  EXPECT_TRUE(unwrap(service, Cipher::sm4, wrapped).error().text.contains("is empty"));
  put("password", "short");
  EXPECT_EQ(wrap(service, Cipher::aes, secret).error().code, Code::bad_key);
}

TEST_F(AnEncryptedNode, KeepsItsEarlierKeysAndNamesWhatIsWrongWithTheFile) {
  const KeyRing ring{Key::generate(Cipher::sm4), Key::generate(Cipher::aes), Key::generate(Cipher::aes)};
  const std::string file = put_keys(ring), text = *read_small_file(file);
  for (const auto& [how, saved] : saved_by_all(text))
    EXPECT_EQ(load_node_keys(put("node/encryption.ini", saved)).value().ring, ring) << how;
  for (const auto& [from, to, cause] : {std::array{"sm4-gcm", "aes-256-gcm", "returned a different key"},
                                        {"sm4-gcm", "des", "must be aes-256-gcm or"},
                                        {"earlier = 48", "earlier = 49", "earlier is damaged"},
                                        {"wrapped = 01", "wrapped = 0", "is damaged"},
                                        {"password_file", "pasword_file", "pasword_file"},
                                        {"[service]", "[service]\npkcs11 = pkcs11:", "more than one"}}) {
    std::string changed = text;
    changed.replace(changed.find(from), std::strlen(from), to);
    const Error error = load_node_keys(put("node/encryption.ini", changed)).error();
    EXPECT_TRUE(error.text.contains(cause) && error.code != Code::corrupt) << error.text;
  }
}

TEST_F(AnEncryptedNode, StoresPrivateKeysEncryptedAndReadsThemByTheirPaths) {
  const std::string keys_file = put_keys({Key::generate(Cipher::aes)});
  put("node/config.ini", "");
  put("node/standby0/config.ini", "");
  const KeyPair key = KeyPair::generate(Suite::standard);
  const std::string pem = to_pem(key), path = folder.path() / "node/groups/g/node.key";
  for (const char* elsewhere : {"ca/ca.key", "node/rpc0/site/tls.key", "node/standby0/conf/tls.key"})
    EXPECT_EQ(as_stored(folder.path() / elsewhere, pem).value(), pem) << elsewhere;
  EXPECT_EQ(as_stored(path, "no key").value(), "no key");
  const std::string stored = as_stored(path, pem).value();
  EXPECT_FALSE(stored.contains(pem.substr(40, 20)));
  for (const auto& [how, saved] : saved_by_all(stored))
    EXPECT_EQ(load_key_file(put("node/groups/g/node.key", saved)).value().public_key, key.public_key) << how;

  std::string changed = stored;
  changed[200] = changed[200] == '0' ? '1' : '0';
  EXPECT_TRUE(load_key_file(put("node/groups/g/node.key", changed)).error().text.contains("node.key is damaged"));
  put("node/groups/g/node.key", stored);
  put_keys({Key::generate(Cipher::aes)});
  EXPECT_TRUE(load_key_file(path).error().text.contains("belongs to another node"));
  std::filesystem::remove(keys_file);
  EXPECT_TRUE(load_key_file(path).error().text.contains("encryption.ini is missing"));
}

TEST_F(AnEncryptedNode, CoversItsSnapshotsAndTheAuditLogsOfTheServicesInItsDirectory) {
  const std::string keys_file = put_keys({Key::generate(Cipher::aes)});
  put("encryption.ini", "an operator's copy");
  for (const std::string process : {"node", "node/rpc0", "node/removed/rpc1", "plain", "plain/rpc0", "rpc2"})
    put(process + "/config.ini", "");
  for (const char* covered : {"node/fabric/snapshots/completed/trade/7/public_state.data", "node/rpc0/audit",
                              "node/rpc0/audit/1.jsonl", "node/removed/rpc1/audit/1.jsonl"})
    EXPECT_EQ(keys_file_of(folder.path() / covered), keys_file) << covered;
  for (const char* other : {"node/rpc0/site/tls.key", "plain/audit", "plain/rpc0/audit", "rpc2/audit",
                            "plain/fabric/snapshots/temp/trade/7"})
    EXPECT_EQ(keys_file_of(folder.path() / other), std::nullopt) << other;
}

TEST_F(AnEncryptedNode, EncryptsAFileOfAnySizeInPlace) {
  const Key key = Key::generate(Cipher::aes);
  for (const std::size_t size : {0UZ, 1UZ, kChunkSize, 1UZ << 20, (1UZ << 20) + 1}) {
    const std::string plain(size, 'x'), path = put("node/file", plain);
    ASSERT_TRUE(encrypt_in_place(path, key)) << size;
    EXPECT_EQ(as_text(decrypt({key}, as_bytes(read_small_file(path).value())).value()), plain) << size;
  }
  EXPECT_FALSE(encrypt_in_place(folder.path() / "node/absent", key));
  EXPECT_FALSE(std::filesystem::exists(folder.path() / "node/absent"));
}

TEST(KeyService, OfATokenUnwrapsOnlyUnderItsOwnKey) {
  if (TestToken::is_foreign()) GTEST_SKIP() << "SoftHSM was built for a different architecture";
  const TestToken token;
  for (const char* name : {"disk", "other"}) ASSERT_TRUE(pkcs11_make_wrapping_key(token.uri(name)));
  const Secret secret = random_secret();
  const Bytes wrapped = wrap({.pkcs11 = token.uri("disk")}, Cipher::aes, secret).value();
  EXPECT_EQ(unwrap({.pkcs11 = token.uri("disk")}, Cipher::aes, wrapped).value(), secret);
  EXPECT_EQ(unwrap({.pkcs11 = token.uri("other")}, Cipher::aes, wrapped).error().code, Code::bad_key);
}

TEST(VaultTransit, TakesUrlsOfKeysAndPlainHttpOnlyToThisMachine) {
  const TransitUrl url = parse_transit_url("HTTPS://Vault.Example/v1/bank/transit/keys/hanse/").value();
  EXPECT_EQ(fmt::format("{} {} {} {}", url.host, url.port, url.mount, url.name),
            "vault.example 443 /v1/bank/transit hanse");
  EXPECT_EQ(parse_transit_url("http://[::1]:8200/v1/transit/keys/k").value().host, "::1");
  for (const char* wrong : {"", "https://", "https:///", "vault:8200/v1/transit/keys/k", "https://v/keys/k",
                            "https://v/v1/transit/keys/", "https://v:0/v1/transit/keys/k", "https://v/v1/t/keys/a/b",
                            "https://v/v1/t/keys/k\r\nA: b", "http://127.0.0.1.example/v1/transit/keys/k"})
    EXPECT_FALSE(parse_transit_url(wrong)) << wrong;
}

TEST(VaultTransit, ClassifiesFailedResponses) {
  EXPECT_EQ(transit_field({200, R"({"data":{"plaintext":1}})"}, "plaintext").error().code, Code::bad_frame);
  EXPECT_TRUE(transit_field({503, R"({"errors":["Vault is sealed"]})"}, "x").error().text.ends_with("Vault is sealed"));
  EXPECT_EQ(transit_field({403, "<html>"}, "x").error().code, Code::bad_key);
}

}  // namespace
}  // namespace hanse::encryption
