// SPDX-License-Identifier: Apache-2.0
// Copyright the Hanse authors
#include "apps/deploy/agent/key_transfer.hpp"

#include <gtest/gtest.h>

#include "apps/deploy/agent/key_protection.hpp"
#include "base/encoding/base64.hpp"
#include "base/hex.hpp"
#include "keys/device/pkcs11_test_token.hpp"
#include "keys/encryption/encrypted_pem.hpp"
#include "keys/key_file.hpp"
#include "node/config/paths.hpp"
#include "node/journal/staged_files.hpp"

namespace hanse::deploy {
namespace {

struct KeyTransfer : testing::Test {
  static std::string key_in(const std::string& directory) { return directory + "/groups/g/node.key"; }

  StoreKeyRequest seal(const KeyPair& key) const {
    node::create_parent_directories(key_in(of_node)).value();
    save_key_file(key_in(of_node), key).value();
    return {"s", "g", to_hex(key.public_key), seal_node_key(of_node, {"n", "g", recipient.certificate}).value()};
  }

  TemporaryFolder folder{"transfer"};
  const std::string of_node = folder.path() / "n", of_standby = folder.path() / "s";
  const x509::Identity recipient = create_key_recipient().value();
};

TEST_F(KeyTransfer, DeliversAKeyOfEitherSuiteOnlyToItsRecipient) {
  for (const Suite suite : {Suite::standard, Suite::sm}) {
    std::filesystem::remove_all(of_standby);
    const KeyPair key = KeyPair::generate(suite);
    const StoreKeyRequest request = seal(key);
    EXPECT_FALSE(from_base64(request.envelope).value().contains("PRIVATE KEY"));
    EXPECT_FALSE(store_node_key(of_standby, request, create_key_recipient().value()));
    ASSERT_TRUE(store_node_key(of_standby, request, recipient));
    EXPECT_EQ(read_small_file(key_in(of_standby)).value(), to_pem(key));
    EXPECT_TRUE(store_node_key(of_standby, request, {})) << "repeating it changes nothing";
  }
}

TEST_F(KeyTransfer, StoresNoDamagedOrUnexpectedKeyAndReplacesNone) {
  const StoreKeyRequest first = seal(KeyPair::generate(Suite::standard));
  StoreKeyRequest second = seal(KeyPair::generate(Suite::standard));
  std::string bytes = from_base64(first.envelope).value();
  bytes.back() ^= 1;
  EXPECT_FALSE(store_node_key(of_standby, {"s", "g", first.node_id, to_base64(bytes)}, recipient));
  EXPECT_FALSE(store_node_key(of_standby, {"s", "g", first.node_id, second.envelope}, recipient));
  EXPECT_FALSE(node::path_exists(key_in(of_standby)));
  ASSERT_TRUE(store_node_key(of_standby, first, recipient));
  EXPECT_FALSE(store_node_key(of_standby, second, recipient));
  EXPECT_EQ(to_hex(load_key_file(key_in(of_standby)).value().public_key), first.node_id);
}

TEST_F(KeyTransfer, NeverWritesAPlainKeyToAnEncryptedStandby) {
  StoreKeyRequest request = seal(KeyPair::generate(Suite::standard));
  request.encryption = {{.password_file = folder.path() / "password"}, "aes-256-gcm"};
  std::filesystem::create_directory(of_standby);
  EXPECT_FALSE(store_node_key(of_standby, request, recipient));
  EXPECT_FALSE(node::path_exists(key_in(of_standby)));
  ASSERT_TRUE(write_small_file(request.encryption.service.password_file, std::string(32, 'p'), kSecretMode));
  ASSERT_TRUE(store_node_key(of_standby, request, recipient));
  EXPECT_TRUE(encryption::is_encrypted_pem(read_small_file(key_in(of_standby)).value()));
}

TEST_F(KeyTransfer, CreatesAKeyInADeviceAndOnlyRefersTheStandbyToIt) {
  if (TestToken::is_foreign()) GTEST_SKIP() << "SoftHSM is of another architecture";
  const TestToken token;
  const EnrolRequest enrolment{.groups = {{.id = "g", .key_uri = token.uri("node")}}};
  ASSERT_TRUE(prepare_enrolment(of_node, enrolment));
  const std::string id = to_hex(load_key_file(key_in(of_node)).value().public_key);
  std::filesystem::remove(key_in(of_node));
  ASSERT_TRUE(prepare_enrolment(of_node, enrolment)) << "the token has the key from an interrupted run";
  EXPECT_EQ(to_hex(load_key_file(key_in(of_node)).value().public_key), id);
  EXPECT_FALSE(seal_node_key(of_node, {"n", "g", recipient.certificate}));
  ASSERT_TRUE(store_node_key(of_standby, {"s", "g", id, "", token.uri("node")}, {}));
  EXPECT_EQ(read_small_file(key_in(of_standby)).value(), read_small_file(key_in(of_node)).value());
}

}  // namespace
}  // namespace hanse::deploy
