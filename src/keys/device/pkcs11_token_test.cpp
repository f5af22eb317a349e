// SPDX-License-Identifier: Apache-2.0
// Copyright the Hanse authors
#include "keys/device/pkcs11_token.hpp"

#include <gtest/gtest.h>

#include "keys/device/pkcs11_pin.hpp"
#include "keys/device/pkcs11_test_token.hpp"
#include "os/files.hpp"
#include "testing/saved_text.hpp"

namespace hanse {
namespace {

TEST(Pkcs11Uri, IsReadAsToolsPrintAndPeopleTypeIt) {
  const auto uri = parse_pkcs11_uri(
      " PKCS11:model=SoftHSM%20v2; Token=the bank;id=%00%fF;object=node0;type=private"
      "?Module-Path=/usr/lib/a.so&pin-source=file:///etc/pin&x-sessions=8&x-timeout-ms=500\r\n");
  ASSERT_TRUE(uri) << uri.error().text;
  EXPECT_EQ(uri->path.at("id"), std::string("\0\xff", 2));
  EXPECT_EQ(format_device_uri(*uri, "pkcs11"),
            "pkcs11:id=%00%FF;model=SoftHSM%20v2;object=node0;token=the%20bank"
            "?module-path=/usr/lib/a.so&pin-source=/etc/pin&x-sessions=8&x-timeout-ms=500");
}

TEST(Pkcs11Uri, NamesWhatIsWrongAndNeverAPin) {
  for (const auto& [text, cause] : std::initializer_list<std::pair<const char*, const char*>>{
           {"https://example", "must start with"},
           {"pkcs11:object=a", "in quotes"},
           {"pkcs11:token=a?module-path=/a.so", "does not identify a key"},
           {"pkcs11:object=a;object=b?module-path=/a.so", "duplicate"},
           {"pkcs11:objekt=a?module-path=/a.so", "\"objekt\" before"},
           {"pkcs11:object=%4?module-path=/a.so", "two hex digits"},
           {"pkcs11:object=a;slot-id=one?module-path=/a.so", "slot-id"},
           {"pkcs11:object=a?module-path=a.so", "absolute file path"},
           {"pkcs11:object=a?module-path=/a%00.so", "absolute file path"},
           {"pkcs11:object=a?module-path=/a.so&x-sessions=0", "from 1 to 64"},
           {"pkcs11:object=a?module-path=/a.so&pin-value=4711", "must not contain a PIN"},
           {"pkcs11:object=a;pin-value=4711?module-path=/a.so", "must not contain a PIN"},
           {"pkcs11:object=a?module-path=/a.so;pin-value=4711", "second '='"},
           {"pkcs11:object=a?module-path=/a.so&pin-source=4711", "pin-source"},
           {"pkcs11:object=a?module-path=/a.so&4711", "NAME=VALUE"}}) {
    const auto uri = parse_pkcs11_uri(text);
    ASSERT_FALSE(uri) << text;
    EXPECT_TRUE(uri.error().text.contains(cause)) << uri.error().text;
    EXPECT_FALSE(uri.error().text.contains("4711")) << uri.error().text;
  }
}

TEST(DevicePin, IsPresentedOnceWhenItIsWrong) {
  const TemporaryFolder folder("pin");
  const std::string file = folder.path() / "pin";
  int tries = 0;
  const auto log_in = [&](std::string_view pin) -> Result<void> {
    ++tries;
    return pin == "right" ? Result<void>() : fail(Code::refused, "no");
  };
  ASSERT_TRUE(write_small_file(file, "wrong\n", kSecretMode, false));
  for (int i = 0; i < 3; ++i) EXPECT_FALSE(present_pin("card", file, log_in));
  EXPECT_EQ(tries, 1);
  for (const Saved& saved : saved_by_all("\n right \nsecond line\n")) {
    ASSERT_TRUE(write_small_file(file, saved.bytes, kSecretMode, false));
    EXPECT_TRUE(present_pin("card", file, log_in)) << saved.way;
  }
}

TEST(PinRejections, StopAFileThatIsRewrittenBeforeEveryStart) {
  const TemporaryFolder folder("pin");
  const std::string file = folder.path() / "pin";
  ASSERT_TRUE(write_small_file(file, "wrong", kSecretMode, false));
  const auto rejections = [&] { return PinRejections("card", file, {}); };
  for (std::size_t i = 0; i < PinRejections::kConsecutiveMax; ++i) {
    ASSERT_TRUE(rejections().check());
    ASSERT_TRUE(rejections().add());
    ASSERT_FALSE(rejections().check());
    std::filesystem::last_write_time(file, std::filesystem::last_write_time(file) + std::chrono::seconds(1));
  }
  EXPECT_FALSE(rejections().check());
  EXPECT_TRUE(PinRejections("another card", file, {}).check());
  rejections().clear();
  EXPECT_TRUE(rejections().check());
}

TEST(PinRejections, UseAnotherDirectoryWhenThatOfThePinCannotBeWritten) {
  const TemporaryFolder folder("pin");
  const std::string file = folder.path() / "missing/pin";
  EXPECT_FALSE(PinRejections("card", file, {}).add());
  EXPECT_TRUE(PinRejections("card", file, {folder.path()}).add());
  EXPECT_FALSE(PinRejections("card", file, {folder.path()}).check());
}

TEST(Pkcs11Token, UnwrapsOnlyWhatItsKeyWrapped) {
  if (TestToken::is_foreign()) GTEST_SKIP() << "SoftHSM was built for a different architecture";
  const TestToken token;
  ASSERT_TRUE(pkcs11_make_wrapping_key(token.uri("disk")));
  ASSERT_TRUE(pkcs11_make_wrapping_key(token.uri("other")));
  EXPECT_EQ(pkcs11_make_wrapping_key(token.uri("disk")).error().code, Code::in_use);
  for (const std::size_t size : {std::size_t{0}, std::size_t{32}, kWrappedPlainBytesMax}) {
    const auto wrapped = pkcs11_wrap(token.uri("disk"), Bytes(size, 7));
    ASSERT_TRUE(wrapped) << size << wrapped.error().text;
    EXPECT_EQ(pkcs11_unwrap(token.uri("disk"), *wrapped).value(), Bytes(size, 7));
    EXPECT_NE(pkcs11_wrap(token.uri("disk"), Bytes(size, 7)).value(), *wrapped);
    EXPECT_EQ(pkcs11_unwrap(token.uri("other"), *wrapped).error().code, Code::bad_key);
  }
  const Bytes wrapped = pkcs11_wrap(token.uri("disk"), Bytes(4, 7)).value();
  for (std::size_t i = 0; i < wrapped.size(); ++i) {
    Bytes changed = wrapped;
    changed[i] ^= 1;
    EXPECT_EQ(pkcs11_unwrap(token.uri("disk"), changed).error().code, Code::bad_key) << i;
    EXPECT_EQ(pkcs11_unwrap(token.uri("disk"), BytesView(wrapped).first(i)).error().code, Code::bad_key) << i;
  }
}

TEST(Pkcs11Token, NamesWhatIsMissing) {
  if (TestToken::is_foreign()) GTEST_SKIP() << "SoftHSM was built for a different architecture";
  const TestToken token;
  const auto error_of = [](const std::string& uri) { return pkcs11_wrap(uri, Bytes(4)).error().text; };
  const std::string module = std::string("?module-path=") + TestToken::kModule;
  EXPECT_TRUE(error_of(token.uri("none")).contains("no AES key"));
  EXPECT_TRUE(error_of("pkcs11:token=other;object=a" + module).contains("available tokens: \"the bank\""));
  EXPECT_TRUE(error_of("pkcs11:object=a" + module).contains("requires a PIN"));
  EXPECT_TRUE(error_of("pkcs11:object=a?module-path=" + token.path("pin")).contains("cannot load"));
  token.write("pin", "4711-wrong");
  const std::string refusal = error_of(token.uri("none"));
  EXPECT_TRUE(refusal.contains("rejected the PIN") && !refusal.contains("4711-wrong")) << refusal;
}

TEST(Pkcs11Token, KeepsKeysThatItMadeOrWasGiven) {
  if (TestToken::is_foreign()) GTEST_SKIP() << "SoftHSM was built for a different architecture";
  const TestToken token;
  const KeyPair given = KeyPair::generate(Suite::standard);
  for (const KeyPair* imported : {&given, static_cast<const KeyPair*>(nullptr)}) {
    const DeviceUri uri = parse_pkcs11_uri(token.uri(imported != nullptr ? "given" : "made")).value();
    ASSERT_TRUE(pkcs11_make_signing_key(uri, imported));
    const PublicKey key = pkcs11_public_key(uri).value();
    EXPECT_EQ(key == given.public_key, imported != nullptr);
    const Hash digest = keccak256(as_bytes("a vote"));
    Bytes signature = to_bytes(BytesView(pkcs11_signing_session(uri).value()(digest).value()));
    signature.push_back(0);
    const auto even = recover(Suite::standard, digest, signature, false);
    signature.back() = 1;
    EXPECT_TRUE(even.value() == key || recover(Suite::standard, digest, signature, false).value() == key);
  }
}

}  // namespace
}  // namespace hanse
