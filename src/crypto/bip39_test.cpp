// SPDX-License-Identifier: Apache-2.0
// Copyright the Hanse authors
#include "crypto/bip39.hpp"

#include <gtest/gtest.h>

#include "base/hex.hpp"
#include "crypto/bip32.hpp"

namespace hanse {
namespace {

const std::string kElevenWords = "test test test test test test test test test test test ";

TEST(Bip39, DerivesHardhatsFirstAccount) {
  const Bytes seed = bip39::seed_of(kElevenWords + "junk", "").value();
  const KeyPair key = bip32::derive_key(Suite::standard, seed, bip32::account_path(0)).value();
  EXPECT_EQ(to_hex0x(address_of(Suite::standard, key.public_key)), "0xf39fd6e51aad88f6f4ce6ab8827279cfffb92266");
}

TEST(Bip39, AcceptsItsOwnMnemonicsInEveryLanguageAndSize) {
  ASSERT_EQ(bip39::languages().size(), 10u);
  for (const std::string& language : bip39::languages())
    for (std::size_t size = 16; size <= 32; size += 4) {
      const std::string words = bip39::encode(BytesView(sha256(as_bytes(language))).first(size), language).value();
      EXPECT_EQ(bip39::split_words(words).size(), size * 3 / 4) << words;
      EXPECT_TRUE(bip39::seed_of(words, "")) << words;
    }
}

TEST(Bip39, IgnoresCaseNumbersAndSeparators) {
  const auto seed =
      bip39::seed_of("1. Test, 2) TEST;test\ttest\r\ntest\u3000test\u00a0test\uff0ctest test test test junk.", "");
  EXPECT_EQ(seed.value(), bip39::seed_of(kElevenWords + "junk", "").value());
}

TEST(Bip39, OrdersWordsThatAreNumberedInColumns) {
  EXPECT_EQ(bip39::split_words("1. a  10. c\n2. b  11. d"), (std::vector<std::string>{"a", "b", "c", "d"}));
  EXPECT_EQ(bip39::split_words("\ufeff\u201c2\u3001\u4e00 1\u3001\u7684\u3002\u201d"),
            (std::vector<std::string>{"\u7684", "\u4e00"}));
}

TEST(Bip39, NormalisesThePassphrase) {
  const std::string words = kElevenWords + "junk";
  EXPECT_EQ(bip39::seed_of(words, "caf\u00e9").value(), bip39::seed_of(words, "cafe\u0301").value());
  EXPECT_NE(bip39::seed_of(words, "caf\u00e9").value(), bip39::seed_of(words, "cafe").value());
}

TEST(Bip39, ExplainsWhatIsWrong) {
  const std::pair<std::string, std::string> cases[] = {
      {kElevenWords + "junkk", R"(word 12, "junkk", is not in the BIP-39 word list (english); did you mean "junk"?)"},
      {kElevenWords + "test", "checksum is wrong"},
      {kElevenWords, "but this one has 11"},
      {kElevenWords + "\xb5\xc4", "UTF-8"}};
  for (const auto& [words, expected] : cases) {
    const auto seed = bip39::seed_of(words, "");
    ASSERT_FALSE(seed) << words;
    EXPECT_TRUE(seed.error().text.contains(expected)) << seed.error().text;
  }
}

TEST(Bip32, ParsesBothHardenedMarks) {
  EXPECT_EQ(bip32::parse_path(" M/44h/60H/0'/0/7 ").value(), bip32::account_path(7));
  EXPECT_EQ(bip32::format_path(bip32::account_path(7)), "m/44'/60'/0'/0/7");
  EXPECT_TRUE(bip32::parse_path("m").value().empty());
}

TEST(Bip32, RejectsMalformedPaths) {
  for (const char* path : {"", "44'/60'", "m/", "m//1", "m/1/", "m/-1", "m/1x", "m/2147483648", "m/1''"})
    EXPECT_FALSE(bip32::parse_path(path)) << path;
}

}  // namespace
}  // namespace hanse
