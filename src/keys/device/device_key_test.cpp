// SPDX-License-Identifier: Apache-2.0
// Copyright the Hanse authors
#include "keys/device/device_key.hpp"

#include <gtest/gtest.h>

#include <future>
#include <thread>

#include "base/hex.hpp"
#include "keys/device/device_requests.hpp"
#include "keys/device/test_device.hpp"
#include "os/files.hpp"
#include "testing/saved_text.hpp"

namespace hanse {
namespace {

Hash numbered_digest(std::size_t number) { return keccak256(as_bytes(std::to_string(number))); }

// Probes run by the wall clock, so this has to wait.
bool comes_true(const std::function<bool()>& condition) {
  for (int i = 0; i < 6000 && !condition(); ++i) std::this_thread::sleep_for(std::chrono::milliseconds(10));
  return condition();
}

bool signs_again(const KeyPair& key) {
  return comes_true([&] { return key.device->probe().has_value(); });
}

class KeyInDevice : public testing::TestWithParam<Suite> {
 protected:
  void SetUp() override {
    if (GetParam() == Suite::standard && TestToken::is_foreign())
      GTEST_SKIP() << "SoftHSM was built for a different architecture";
    device.emplace(GetParam());
  }
  std::optional<TestDevice> device;
};
INSTANTIATE_TEST_SUITE_P(Suites, KeyInDevice, testing::Values(Suite::standard, Suite::sm));

// Half of what a token gives has a high s, and half needs the other recovery id.
TEST_P(KeyInDevice, SignsManyAtOnceInTheFormOfTheWire) {
  const KeyPair key = device->key(), in_memory = KeyPair::generate(GetParam());
  std::vector<DeviceRequests::Item> items;
  items.reserve(64);
  for (std::size_t i = 0; i < 64; ++i) items.push_back({i == 7 ? in_memory : key, numbered_digest(i)});
  std::promise<Result<std::vector<Bytes>>> promise;
  DeviceRequests requests;
  requests.sign_all(items, DeviceKey::Urgency::later, [&](auto made) { promise.set_value(std::move(made)); });
  const auto made = promise.get_future().get();
  ASSERT_TRUE(made) << made.error().text;
  for (std::size_t i = 0; i < items.size(); ++i)
    EXPECT_EQ(recover(GetParam(), items[i].digest, made->at(i)).value(), items[i].key.public_key) << i;
  EXPECT_EQ(key.device->status().failures, 0u);
}

TEST_P(KeyInDevice, GivesNothingWhileItIsGoneOrWrongAndRecovers) {
  const KeyPair key = device->key();
  for (const std::string_view mode : {"gone", "wrong"}) {
    ASSERT_TRUE(signs_again(key));
    device->set_mode(mode);
    const auto refused = signed_with(key, [&] { return sign(key, numbered_digest(1)); });
    ASSERT_FALSE(refused) << mode;
    EXPECT_EQ(refused.error().code == Code::bad_signature, mode == "wrong") << refused.error().text;
    EXPECT_TRUE(key.device->status().trouble);
    EXPECT_FALSE(recover(GetParam(), numbered_digest(1), sign(key, numbered_digest(1))));
    device->set_mode("");
    EXPECT_TRUE(comes_true([&] { return !key.device->status().trouble; })) << mode;  // and nobody has asked
  }
  EXPECT_TRUE(signed_with(key, [&] { return sign(key, numbered_digest(1)); }));
}

TEST_P(KeyInDevice, IsNotWaitedForWhileItBlocks) {
  const KeyPair key = device->key(TestDevice::kImpatient);
  ASSERT_TRUE(signs_again(key));
  device->set_mode("block");
  EXPECT_EQ(key.device->sign(numbered_digest(1)).error().code, Code::timeout);
  bool is_told = false;
  key.device->request(numbered_digest(2), DeviceKey::Urgency::first, [&](const auto& made) { is_told = !made; });
  EXPECT_TRUE(is_told);
  device->set_mode("");
  EXPECT_TRUE(signs_again(key));
}

TEST_P(KeyInDevice, IsRefusedWhenTheFileHasAnotherPublicKey) {
  DeviceReference reference = device->reference();
  reference.public_key = KeyPair::generate(GetParam()).public_key;
  EXPECT_EQ(DeviceKey(reference).probe().error().code, Code::bad_signature);
}

TEST(DeviceKey, ReplacesASessionThatNeverAnswers) {
  const TestDevice device(Suite::sm);
  DeviceReference reference = device.reference(TestDevice::kImpatient);
  reference.uri.sessions = 1;
  const KeyPair key = key_in_device(reference);
  ASSERT_TRUE(signs_again(key));
  device.set_mode("hang");
  EXPECT_EQ(key.device->probe().error().code, Code::timeout);
  device.set_mode("");
  EXPECT_TRUE(signs_again(key));
}

TEST(DeviceKey, PresentsAWrongPasswordOnceForAllSessionsAndProbes) {
  const TestDevice device(Suite::sm);
  device.write("pin", "4711-wrong");
  const KeyPair key = device.key();
  for (std::size_t i = 0; i < 4; ++i)
    key.device->request(numbered_digest(i), DeviceKey::Urgency::first, [](const auto&) {});
  const std::string text = key.device->probe().error().text;
  EXPECT_TRUE(text.contains("was rejected") && !text.contains("4711-wrong")) << text;
  const std::uint64_t failures = key.device->status().failures;
  ASSERT_TRUE(comes_true([&] { return key.device->status().failures >= failures + 2; }));
  EXPECT_EQ(read_small_file(device.path("refused")).value(), "1\n");
  device.write("pin", TestToken::kPin);
  EXPECT_TRUE(signs_again(key));
}

TEST(DeviceKey, ProbesAsOftenAsItsUriSays) {
  const TestDevice device(Suite::sm);
  const auto key_with = [&](const std::string& attribute) {
    DeviceReference reference = device.reference();
    reference.uri = parse_key_uri(reference.uri_text() + attribute).value().uri;
    EXPECT_TRUE(reference.uri_text().ends_with(attribute));
    return key_in_device(reference);
  };
  const KeyPair seldom = key_with("&x-probe-ms=3600000"), often = key_with("&x-probe-ms=100");
  seldom.device->watch();
  often.device->watch();
  ASSERT_TRUE(comes_true([&] { return often.device->status().signatures >= 25; }));
  EXPECT_EQ(seldom.device->status().signatures, 1u);
}

class VendorToken : public testing::Test {
 protected:
  void SetUp() override {
    if (TestToken::is_foreign()) GTEST_SKIP() << "SoftHSM was built for a different architecture";
    device.emplace(Suite::standard);
    aes_key =
        fmt::format("pkcs11:object=disk?module-path={}&pin-source={}", device->path("device.so"), device->path("pin"));
    ASSERT_TRUE(pkcs11_make_wrapping_key(aes_key));
  }
  std::optional<TestDevice> device;
  std::string aes_key;
};

TEST_F(VendorToken, MayChooseTheNonce) {
  const Bytes secret(32, 7);
  for (const std::string_view mode : {"cloudhsm", "luna"}) {
    device->set_mode(mode);
    const auto wrapped = pkcs11_wrap(aes_key, secret);
    ASSERT_TRUE(wrapped) << mode << wrapped.error().text;
    EXPECT_EQ(pkcs11_unwrap(aes_key, *wrapped).value(), secret);
    EXPECT_NE(pkcs11_wrap(aes_key, secret).value(), *wrapped);
    EXPECT_FALSE(pkcs11_unwrap(aes_key, BytesView(*wrapped).first(30)));
  }
  device->set_mode("zero-nonce");
  EXPECT_FALSE(pkcs11_wrap(aes_key, secret));
}

TEST_F(VendorToken, GetsNoPinOnItsFinalTry) {
  device->set_mode("final-try");
  device->write("pin", "4711-wrong");
  EXPECT_TRUE(pkcs11_wrap(aes_key, {}).error().text.contains("CKF_USER_PIN_FINAL_TRY"));
  EXPECT_FALSE(read_small_file(device->path("refused")));
  device->write("pin", TestToken::kPin);
  EXPECT_FALSE(pkcs11_wrap(aes_key, {}));
  device->set_mode("");
  EXPECT_TRUE(pkcs11_wrap(aes_key, {}));
}

TEST_F(VendorToken, KeepsServingAProcessThatIsLoggedIn) {
  const auto session = pkcs11_signing_session(device->reference().uri);
  device->set_mode("final-try");
  EXPECT_TRUE(pkcs11_wrap(aes_key, {}));
}

TEST_F(VendorToken, MayRejectAPinWithItsOwnCode) {
  device->set_mode("vendor-code");
  device->write("pin", "4711-wrong");
  for (int i = 0; i < 3; ++i) EXPECT_FALSE(pkcs11_wrap(aes_key, {}));
  EXPECT_EQ(read_small_file(device->path("refused")).value(), "1\n");
}

TEST_F(VendorToken, IsInitialisedAgainAlthoughAnIdleKeyHadASession) {
  DeviceReference reference = device->reference();
  reference.uri.probe_interval = std::chrono::hours(1);
  const KeyPair idle = key_in_device(reference), busy = device->key();
  ASSERT_TRUE(signs_again(idle));
  ASSERT_TRUE(signs_again(busy));
  device->set_mode("cut");
  ASSERT_FALSE(busy.device->probe());
  device->set_mode("");
  EXPECT_TRUE(signs_again(busy));
  EXPECT_TRUE(signs_again(idle));
}

TEST(DeviceKey, ServesWhatIsUrgentFirstAndBoundsTheRest) {
  const TestDevice device(Suite::sm);
  DeviceReference reference = device.reference();
  reference.uri.sessions = 1;
  std::atomic<std::size_t> made = 0, refused = 0;
  std::promise<std::size_t> made_before_urgent;
  DeviceKey key(reference);
  device.set_mode("block");
  for (std::size_t i = 0; i < DeviceKey::kWaitingMax + 10; ++i)
    key.request(numbered_digest(i), DeviceKey::Urgency::later, [&](const auto& one) { ++(one ? made : refused); });
  EXPECT_GE(refused, 9u);
  key.request({}, DeviceKey::Urgency::first, [&](const auto&) { made_before_urgent.set_value(made); });
  device.set_mode("");
  EXPECT_LE(made_before_urgent.get_future().get(), 1u);
}

TEST(DeviceRequests, DropsWhatIsNotAnsweredWhenItCloses) {
  const TestDevice device(Suite::sm);
  const KeyPair key = device.key();
  device.set_mode("block");
  const auto held = std::make_shared<int>(0);
  DeviceRequests requests;
  requests.sign_all({{{key, numbered_digest(1)}}}, DeviceKey::Urgency::first, [held](const auto&) { ++*held; });
  requests.close();
  EXPECT_EQ(held.use_count(), 1);
  device.set_mode("");
  ASSERT_TRUE(comes_true([&] { return key.device->status().signatures > 0; }));
  EXPECT_EQ(*held, 0);
}

TEST(DeviceReference, IsFollowedOnlyFromAFileThatOthersCannotChange) {
  const TestDevice device(Suite::sm);
  const std::string text = to_pem(device.key()), file = device.path("node.key");
  EXPECT_TRUE(key_from_pem(text).error().text.contains("cannot import a device key file"));
  for (const Saved& saved : saved_by_all(text)) {
    device.write("node.key", saved.bytes);
    const auto key = load_key_file(file);
    ASSERT_TRUE(key) << saved.way << key.error().text;
    EXPECT_EQ(key->device->reference(), device.reference());
  }
  EXPECT_TRUE(load_key_file(file)->device->probe());
  std::filesystem::permissions(file, std::filesystem::perms::group_write, std::filesystem::perm_options::add);
  EXPECT_TRUE(load_key_file(file)->device->probe().error().text.contains("chmod 600"));
}

TEST(DeviceReference, NamesWhatIsWrong) {
  const std::string key = "public_key = " + to_hex(KeyPair::generate(Suite::sm).public_key) + "\n";
  const std::string uri = "uri = sdf:index=1?module-path=/a.so\n", end = "-----END HANSE DEVICE KEY-----";
  const std::vector<std::pair<std::string, const char*>> cases{
      {uri + key, "END HANSE"},
      {uri + end, "`public_key = …` is missing"},
      {uri + uri + key + end, "exactly one"},
      {uri + "public_key = 12\n" + end, "128 hex digits"},
      {"uri = sdf:index=-1?module-path=/a.so\n" + key + end, "sdf:index=1"},
      {"uri = tpm:1\n" + key + end, "must start with pkcs11:"},
      {"uri = pkcs11:object=a?module-path=/a.so\n" + key + end, "not a point on the secp256k1 curve"}};
  for (const auto& [lines, cause] : cases) {
    const auto read = parse_device_reference("-----BEGIN HANSE DEVICE KEY-----\n" + lines);
    ASSERT_FALSE(read) << lines;
    EXPECT_TRUE(read.error().text.contains(cause)) << read.error().text;
  }
}

}  // namespace
}  // namespace hanse
