// SPDX-License-Identifier: Apache-2.0
// Copyright the Hanse authors
#include "client/key_tools/slip39.hpp"

#include <gtest/gtest.h>

#include <bit>
#include <random>

#include "client/key_tools/key_shares.hpp"
#include "crypto/bip39.hpp"

namespace hanse::slip39 {
namespace {

class Slip39 : public testing::Test {
 protected:
  Bytes random_bytes(std::size_t size) {
    Bytes bytes(size);
    for (std::uint8_t& byte : bytes) byte = static_cast<std::uint8_t>(random_());
    return bytes;
  }

  std::vector<NamedShare> split(const Bytes& secret, std::size_t threshold, std::size_t count) {
    const auto shares =
        split_secret(secret, "", threshold, count, [this](std::size_t size) { return random_bytes(size); });
    std::vector<NamedShare> named;
    for (const Share& share : shares.value()) named.push_back({fmt::format("s{}", named.size() + 1), share});
    return named;
  }

  std::mt19937 random_{39};  // NOLINT(bugprone-random-generator-seed): the tests are repeatable
  const Bytes secret_ = random_bytes(32);
};

template <class T>
std::string error_text(const Result<T>& result) {
  return result ? "no error" : result.error().text;
}

TEST_F(Slip39, RecoversFromExactlyTheSubsetsThatReachTheThreshold) {
  const auto shares = split(secret_, 3, 5);
  for (unsigned subset = 1; subset < 32; ++subset) {
    std::vector<NamedShare> chosen;
    for (std::size_t i = 0; i < shares.size(); ++i)
      if ((subset >> i & 1) != 0) chosen.push_back(shares[i]);
    EXPECT_EQ(recover_secret(chosen, "") == secret_, std::popcount(subset) >= 3) << subset;
  }
}

TEST_F(Slip39, EncodesSecretsOfEverySize) {
  for (std::size_t size = 16; size <= 64; size += 2) {
    const Share share{.member_index = 15, .member_threshold = 16, .value = random_bytes(size)};
    EXPECT_TRUE(decode_share(encode_share(share)) == share) << size;
  }
}

TEST_F(Slip39, NamesAValidWordInTheWrongPosition) {
  const auto words = bip39::split_words(encode_share(split(secret_, 2, 2).front().share));
  for (const std::size_t position : {0u, 1u, 17u, 32u}) {
    std::string text;
    for (std::size_t i = 0; i < words.size(); ++i) text += (i == position ? "zero" : words[i]) + " ";
    EXPECT_EQ(error_text(decode_share(text)),
              fmt::format("the checksum is wrong; check word {}, \"zero\"", position + 1));
  }
}

TEST_F(Slip39, NamesAForgedShareIfThereIsASurplus) {
  auto shares = split(secret_, 3, 4);
  shares[1].share.value[0] ^= 1;
  EXPECT_EQ(error_text(recover_secret(shares, "")), "s2 does not match the other shares; omit it and try again");
  shares.pop_back();
  EXPECT_TRUE(error_text(recover_secret(shares, "")).starts_with("at least one share is wrong"));
}

TEST_F(Slip39, NamesAShareOfAnotherSet) {
  EXPECT_EQ(error_text(recover_secret({split(secret_, 2, 2)[0], split(secret_, 2, 2)[1]}, "")),
            "s2 and s1 are from different sets of shares");
}

TEST_F(Slip39, CountsARepeatedShareOnce) {
  const auto shares = split(secret_, 2, 2);
  EXPECT_TRUE(error_text(recover_secret({shares[0], shares[0]}, "")).starts_with("too few shares"));
}

TEST_F(Slip39, ReadsOneSharePerLineOrOneWrappedShare) {
  const auto shares = split(secret_, 3, 3);
  std::string wrapped = encode_share(shares[2].share);
  std::ranges::replace(wrapped, ' ', '\n');
  key_tools::ShareCollection collection;
  ASSERT_TRUE(key_tools::add_shares(
      {"a", encode_share(shares[0].share) + "\n\n# note\n" + encode_share(shares[1].share)}, collection));
  ASSERT_TRUE(key_tools::add_shares({"b", wrapped}, collection));
  EXPECT_EQ(collection.shares.at(1).name, "line 4 of a");
  EXPECT_TRUE(recover_secret(collection.shares, "") == secret_);
}

}  // namespace
}  // namespace hanse::slip39
