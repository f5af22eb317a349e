// SPDX-License-Identifier: Apache-2.0
// Copyright the Hanse authors
#include "apps/export/service/auditor_keys.hpp"

#include <gtest/gtest.h>
#include <sys/stat.h>

#include <fstream>

#include "base/temporary_folder.hpp"
#include "client/prover/prover.hpp"
#include "keys/key_file.hpp"

namespace hanse::exporter {
namespace {

class AuditorKeyFiles : public testing::Test {
 protected:
  AuditorKeyFiles() { std::ofstream(directory.path() / "password") << "\xef\xbb\xbfsecret\r\n"; }
  ~AuditorKeyFiles() override { ::umask(original_umask); }

  confidential::Point create_key(const std::string& name, std::string_view password = "secret") const {
    const KeyPair seed = KeyPair::generate(Suite::standard);
    std::ofstream(directory.path() / name) << to_pem(seed, password);
    return confidential::SecretKey::from_seed(seed.secret).public_key();
  }

  ExportConfig configure(std::string_view keys, std::string_view sink = "") const {
    const std::string text = fmt::format(
        "[sink]\n{}\n[token.cash]\naddress = 0x{:040}\nauditor_keys = {}\npassword_file = password\n", sink, 1, keys);
    ConfigFile file = ConfigFile::parse(text, "export.ini").value();
    return read_export_config(file, directory.path()).value();
  }

  static Bytes encrypt(std::uint64_t amount, const confidential::Point& auditor) {
    const auto payer = confidential::SecretKey::from_seed(as_bytes("payer"));
    const std::array buckets{confidential::public_bucket(amount)};
    Bytes payload =
        confidential::prove_transfer({}, payer, payer.public_key(), auditor, buckets, amount, amount, {}).value();
    payload.resize(confidential::EncryptedAmount::kSize);
    return payload;
  }

  static std::string error_of(const Result<void>& result) { return result ? "" : result.error().text; }

  const TemporaryFolder directory{"auditor"};
  const mode_t original_umask = ::umask(022);
};

TEST_F(AuditorKeyFiles, DecryptsWithTheKeysOfAllEpochsAndNoOthers) {
  const std::vector<Bytes> payments{encrypt(UINT64_MAX, create_key("first")), encrypt(65'536, create_key("second")),
                                    encrypt(7, create_key("third")), Bytes(511), Bytes(512, 0xff)};
  const DecryptedAmounts amounts{UINT64_MAX, 65'536, std::nullopt, std::nullopt, std::nullopt};
  std::vector<BytesView> ciphertexts;
  DecryptedAmounts expected;
  for (std::size_t i = 0; i < 50; ++i) {
    ciphertexts.emplace_back(payments[i % payments.size()]);
    expected.push_back(amounts[i % payments.size()]);
  }
  EXPECT_EQ(configure("second, first").source.mapping.tokens[0].decrypt(ciphertexts).value(), expected);
}

TEST_F(AuditorKeyFiles, AreOpenedWhenTheExportStartsButNotWhenTheConfigurationIsRead) {
  create_key("good");
  create_key("other", "another password");
  EXPECT_EQ(error_of(prepare_decryption(configure("good"))), "");
  for (const char* name : {"other", "missing"}) {
    const std::string error = error_of(prepare_decryption(configure(fmt::format("good, {}", name))));
    EXPECT_TRUE(error.starts_with("[token.cash] auditor_keys: ")) << error;
    EXPECT_TRUE(error.contains(name)) << error;
  }
}

TEST_F(AuditorKeyFiles, RequireADestinationThatOtherUsersCannotAccess) {
  create_key("key");
  const std::pair<const char*, const char*> cases[] = {
      {"path = a.db", "a.db"},
      {"path = b.db", "b.db-wal"},
      {"type = parquet\npath = files", "files"},
      {"type = webhook\nurl = http://127.0.0.1/\nsecret_file = s\nstate_directory = outbox", "outbox"}};
  for (const auto& [sink, name] : cases) {
    const std::filesystem::path path = directory.path() / name;
    std::ofstream(path).close();
    ASSERT_EQ(::chmod(path.c_str(), 0644), 0);
    EXPECT_TRUE(error_of(prepare_decryption(configure("key", sink))).contains(path.string())) << sink;
    ASSERT_EQ(::chmod(path.c_str(), 0640), 0);
    EXPECT_EQ(error_of(prepare_decryption(configure("key", sink))), "");
  }
  EXPECT_EQ(::umask(original_umask), 077U);
}

}  // namespace
}  // namespace hanse::exporter
