// SPDX-License-Identifier: Apache-2.0
// Copyright the Hanse authors
#include "keys/pkcs12_file.hpp"

#include <gtest/gtest.h>

#include "base/hex.hpp"
#include "os/files.hpp"
#include "testing/source_dir.hpp"

namespace hanse {
namespace {

constexpr std::string_view kPassword = "correct horse",
                           kSecret = "1f2e3d4c5b6a79887766554433221100ffeeddccbbaa99887766554433221101";

std::string corpus(const std::string& name) {
  return *read_small_file(std::string(kSourceDir) + "/fuzz/corpus/pkcs12/" + name + ".seed");
}

// The SDK of FISCO BCOS wrote the first two (a key under 3DES, a certificate under RC2), `openssl pkcs12 -nocerts`,
// which its console calls, the third.
TEST(Pkcs12File, ReadsWhatTheSdkAndTheConsoleWrite) {
  for (const auto& [name, suite] :
       {std::pair{"sdk_standard", Suite::standard}, {"sdk_sm", Suite::sm}, {"console", Suite::standard}}) {
    const auto key = key_from_pkcs12(as_bytes(corpus(name)), kPassword);
    ASSERT_TRUE(key.has_value()) << name << ": " << key.error().text;
    EXPECT_EQ(key->suite, suite);
    EXPECT_EQ(to_hex(key->secret), kSecret);
  }
}

TEST(Pkcs12File, ReadsBackWhatItWroteInBothSuites) {
  for (const Suite suite : {Suite::standard, Suite::sm}) {
    const KeyPair key = KeyPair::generate(suite);
    const auto read = key_from_pkcs12(as_bytes(to_pkcs12(key, kPassword)), kPassword);
    ASSERT_TRUE(read.has_value()) << read.error().text;
    EXPECT_EQ(read->suite, suite);
    EXPECT_EQ(read->secret, key.secret);
  }
}

TEST(Pkcs12File, TellsAWrongPasswordFromABrokenFile) {
  std::string file = corpus("console");
  for (const std::string_view password : {"battery staple", ""})
    EXPECT_NE(key_from_pkcs12(as_bytes(file), password).error().text.find("password is wrong"), std::string::npos);
  EXPECT_NE(key_from_pkcs12(as_bytes(file.substr(0, 200)), kPassword).error().text.find("invalid PKCS#12"),
            std::string::npos);
  file[file.size() / 2] ^= 1;
  EXPECT_EQ(key_from_pkcs12(as_bytes(file), kPassword).error().code, Code::bad_key);
}

}  // namespace
}  // namespace hanse
