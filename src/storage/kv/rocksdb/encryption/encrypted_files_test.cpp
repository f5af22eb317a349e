// SPDX-License-Identifier: Apache-2.0
// Copyright the Hanse authors
// An encrypted store shows nothing, notices a changed byte, and loses nothing when the power fails while it is
// converted or its keys are rotated.
#include <gtest/gtest.h>

#include <cstdlib>
#include <filesystem>

#include "base/temporary_folder.hpp"
#include "storage/kv/rocksdb/encryption/test_encryption.hpp"
#include "storage/kv/rocksdb/failing_disk.hpp"

namespace hanse::kv {
namespace {

using encryption::Cipher;
using DiskImage = std::map<std::string, std::string>;

bool runs_every_crash() { return std::getenv("HANSE_EVERY_CRASH") != nullptr; }  // set by tests/e2e/encryption.mjs

// No compression finds anything in it.
Bytes secret_of(std::uint64_t number, std::size_t size) {
  Prng prng(number);
  Bytes bytes(size);
  for (std::uint8_t& byte : bytes) byte = static_cast<std::uint8_t>(prng.next());
  return bytes;
}
Bytes secret_key(std::uint64_t number) {
  Bytes key = secret_of(~number, 21);
  key[0] = 0x61;
  return key;
}

Result<void> put_secret(KvStore& store, std::uint64_t number, bool sync = true) {
  WriteBatch batch;
  batch.put(secret_key(number), secret_of(number, 300));
  return store.write(batch, sync);
}

// The rows 0 to the answer - 1 are there, and right.
Result<std::uint64_t> count_secrets(const KvStore& store) {
  for (std::uint64_t number = 0;; ++number) {
    const auto value = TRY(store.get(secret_key(number)));
    if (!value) return number;
    if (*value != secret_of(number, 300)) return fail(Code::internal, "row {} is wrong", number);
  }
}

constexpr std::uint64_t kInTable = 10, kSecretCount = 13;

DiskImage image_with_secrets(TestCipher cipher) {
  const auto disk = std::make_shared<FailingDisk>();
  FailingEnv env(disk);
  for (const auto [first, end] : {std::array{0ul, kInTable}, {kInTable, kSecretCount}}) {
    const auto store = open_test_store(env, cipher);  // the second opening makes a table of the first log
    for (std::uint64_t number = first; number < end; ++number) EXPECT_TRUE(put_secret(**store, number));
  }
  return disk->files();
}

std::size_t secrets_shown_in(const DiskImage& image) {
  std::size_t count = 0;
  for (std::uint64_t number = 0; number < kSecretCount; ++number)
    for (const Bytes& secret : {secret_key(number), secret_of(number, 300)})
      count += std::ranges::any_of(
          image, [&](const auto& file) { return file.second.contains(as_text(BytesView(secret).subspan(4, 12))); });
  return count;
}

struct DiskWith {
  explicit DiskWith(const DiskImage& image) {
    for (const auto& [name, data] : image) disk->put(name, data);
    env.hold_own_work();
  }
  Result<std::uint64_t> count(const encryption::NodeKeys& keys) {
    const auto files = test_files(env, keys);
    const auto store = files ? open_rocksdb_on(env, "/data", {}, *files) : pass(files);
    return store ? count_secrets(**store) : pass(store);
  }
  EncryptedFolder folder() const { return {*disk, "/data"}; }

  std::shared_ptr<FailingDisk> disk = std::make_shared<FailingDisk>();
  FailingEnv env{disk};
};

#define ASSERT_COUNT(counted, wanted)         \
  do {                                        \
    const auto found = (counted);             \
    ASSERT_TRUE(found) << found.error().text; \
    ASSERT_EQ(*found, wanted);                \
  } while (false)

TEST(AnEncryptedStore, ShowsNeitherKeysNorValues) {
  EXPECT_EQ(secrets_shown_in(image_with_secrets({})), 2 * kSecretCount);
  for (const Cipher cipher : {Cipher::aes, Cipher::sm4}) {
    const DiskImage image = image_with_secrets(cipher);
    EXPECT_EQ(secrets_shown_in(image), 0u);
    ASSERT_COUNT(DiskWith(image).count(test_keys(cipher)), kSecretCount);
  }
}

TEST(AnEncryptedStore, IsRefusedAndLeftWholeByAProgramWithoutEncryption) {
  DiskWith with(image_with_secrets(Cipher::aes));
  for (int again = 0; again < 2; ++again) {
    const auto refused = open_rocksdb_on(with.env, "/data");
    ASSERT_FALSE(refused);
    EXPECT_EQ(refused.error().code, Code::newer_data) << refused.error().text;
    ASSERT_COUNT(with.count(test_keys(Cipher::aes)), kSecretCount);
  }
}

// A node would give up a store that is called corrupt.
TEST(AnEncryptedStore, UnderAnotherKeyIsNotCalledDamaged) {
  const DiskImage image = image_with_secrets(Cipher::aes);
  DiskWith with(image);
  const auto refused = with.count(test_keys(Cipher::sm4));
  ASSERT_FALSE(refused);
  EXPECT_EQ(refused.error().code, Code::bad_key);
  EXPECT_TRUE(refused.error().text.contains("predates a key rotation")) << refused.error().text;
  EXPECT_EQ(with.disk->files(), image);
}

TEST(AnEncryptedStore, DoesNotBeginAnewWhenAFileIsMissing) {
  for (const char* name : {"/data/KEYS", "/data/CURRENT.enc"}) {
    DiskImage image = image_with_secrets(Cipher::aes);
    ASSERT_EQ(image.erase(name), 1u);
    const auto refused = DiskWith(image).count(test_keys(Cipher::aes));
    ASSERT_FALSE(refused);
    EXPECT_EQ(refused.error().code, Code::corrupt);
    EXPECT_TRUE(refused.error().text.starts_with(fmt::format("{} is missing", name))) << refused.error().text;
  }
}

TEST(AnEncryptedStore, IsNotReplacedByAPlainOne) {
  const auto refused = DiskWith(image_with_secrets({})).count(test_keys(Cipher::aes));
  ASSERT_FALSE(refused);
  EXPECT_EQ(refused.error().code, Code::bad_config);
}

TEST(AnEncryptedStore, NamesTheFileOfAChangedByte) {
  const DiskImage image = image_with_secrets(Cipher::aes);
  int file_count = 0;
  for (const auto& [name, data] : image) {
    if ((!name.ends_with(".enc") && name != "/data/KEYS") || name.contains("OPTIONS") || data.empty()) continue;
    ++file_count;
    for (std::size_t at = 0; at < data.size(); at += at < 60 || at + 30 > data.size() ? 3 : 41) {
      DiskImage changed = image;
      changed[name][at] = static_cast<char>(data[at] ^ (1 << at % 8));
      const auto refused = DiskWith(changed).count(test_keys(Cipher::aes));
      ASSERT_FALSE(refused) << name << " at " << at;
      ASSERT_EQ(refused.error().code, Code::corrupt) << refused.error().text;
      ASSERT_TRUE(refused.error().text.contains(name + " is damaged")) << refused.error().text;
    }
  }
  EXPECT_GE(file_count, 6);  // KEYS, CURRENT, IDENTITY, MANIFEST, a log, a table
}

TEST(AnEncryptedStore, TellsAnUnreadableSectorFromOtherFailures) {
  for (const auto& [why, code] : {std::pair("Input/output error", Code::corrupt), {"Too many open files", Code::io}}) {
    DiskWith with(image_with_secrets(Cipher::aes));
    with.disk->refuse_reads(".sst", why);
    EXPECT_EQ(with.count(test_keys(Cipher::aes)).error().code, code) << why;
  }
}

// Calls `run` with each operation and kind of loss until it answers that the power did not fail.
void at_every_boundary(std::uint64_t boundaries_min, const std::function<bool(std::uint64_t, Loss, Prng&)>& run) {
  std::uint64_t operation = 1, runs = 0;
  for (bool failed = true; failed && !testing::Test::HasFailure(); ++operation)
    for (const Loss loss : kLosses) {
      if (!runs_every_crash() && loss != kLosses[operation % std::size(kLosses)]) continue;  // in turn
      SCOPED_TRACE(fmt::format("operation {}, loss {}", operation, static_cast<int>(loss)));
      Prng prng(++runs);
      failed = run(operation, loss, prng);
    }
  EXPECT_GT(operation, boundaries_min);
  fmt::print("{} boundaries, {} crashes\n", operation - 1, runs);
}

void expect_whole_after_conversion(DiskWith& with) {
  const auto keys = test_keys(Cipher::sm4);
  const auto converted = with.folder().convert(keys);
  ASSERT_TRUE(converted) << converted.error().text;
  EXPECT_EQ(secrets_shown_in(with.disk->files()), 0u);
  EXPECT_EQ(open_rocksdb_on(with.env, "/data").error().code, Code::newer_data);
  ASSERT_COUNT(with.count(keys), kSecretCount);
}

TEST(AConversion, ThatACrashCutShortIsFinishedByTheNextOne) {
  const DiskImage image = image_with_secrets({});
  at_every_boundary(40, [&](std::uint64_t operation, Loss loss, Prng& prng) {
    DiskWith with(image);
    with.disk->fail_at(operation);
    const bool failed = !with.folder().convert(test_keys(Cipher::sm4));
    with.disk->restart(loss, prng);
    const auto early = DiskWith(with.disk->files()).count(test_keys(Cipher::sm4));
    EXPECT_TRUE(early ? *early == kSecretCount : early.error().code == Code::bad_config);
    expect_whole_after_conversion(with);
    return failed;
  });
}

TEST(AConversion, TakesALogThatEndsInEmptySectors) {
  DiskImage image = image_with_secrets({});
  for (auto& [name, data] : image)
    if (name.ends_with(".log")) data += std::string(2000, '\0');
  DiskWith with(image);
  expect_whole_after_conversion(with);
}

std::set<encryption::KeyId> keys_in_use(const DiskImage& image) {
  std::set<encryption::KeyId> ids;
  for (const auto& [name, data] : image)
    if (name.ends_with(".enc") && !data.empty()) ids.insert(encryption::decode_header(as_bytes(data))->key);
  return ids;
}

// Answers how many rows were synced. It writes into the open log before and after the rotation.
std::uint64_t rotate_between_writes(DiskWith& with, std::uint64_t failing_operation) {
  const auto files = *test_files(with.env, test_keys(Cipher::aes));
  const auto store = *open_rocksdb_on(with.env, "/data", {}, files);
  std::uint64_t synced = kSecretCount;
  EXPECT_TRUE(put_secret(*store, synced++));
  EXPECT_TRUE(put_secret(*store, synced, false));
  with.disk->fail_at(with.disk->operations() + failing_operation);
  if (files->rotate(test_keys(Cipher::aes, 1)) == true && put_secret(*store, synced + 1)) synced += 2;
  return synced;
}

void expect_rotated(DiskWith& with, std::uint64_t synced, const encryption::KeyId& before) {
  const auto keys = test_keys(Cipher::aes, 1);
  const auto files = test_files(with.env, keys);
  const auto store = files ? open_rocksdb_on(with.env, "/data", {}, *files) : pass(files);
  ASSERT_TRUE(store) << store.error().text;
  const auto count = count_secrets(**store);
  EXPECT_GE(count.value_or(0), synced);
  ASSERT_EQ((*files)->rotate(keys).value_or(false), true);
  EXPECT_EQ(count_secrets(**store).value_or(0), count.value_or(1));
  const auto in_use = keys_in_use(with.disk->files());
  EXPECT_TRUE(in_use.size() == 1 && !in_use.contains(before));
  EXPECT_EQ(with.folder().open_keys(keys, false)->ring.size(), 1u);
  EXPECT_EQ(with.folder().state(keys)->state, StoreEncryption::State::encrypted);
}

TEST(ARotation, LosesNothingInACrashAndGoesOn) {
  const DiskImage image = image_with_secrets(Cipher::aes);
  at_every_boundary(40, [&](std::uint64_t operation, Loss loss, Prng& prng) {
    DiskWith with(image);
    const std::uint64_t synced = rotate_between_writes(with, operation);
    const bool failed = with.disk->is_off();
    with.disk->restart(loss, prng);
    expect_rotated(with, synced, *keys_in_use(image).begin());
    return failed;
  });
}

TEST(ARotation, WaitsForRoomAndRefusesAnotherNodesKeys) {
  DiskWith with(image_with_secrets(Cipher::aes));
  const auto files = *test_files(with.env, test_keys(Cipher::aes));
  EXPECT_EQ(files->rotate(test_keys(Cipher::sm4, 1)).error().code, Code::bad_key);
  with.disk->free_bytes = kSpareBytes;
  EXPECT_TRUE(files->rotate(test_keys(Cipher::aes, 1)).error().text.contains("free some disk space"));
  EXPECT_EQ(with.folder().state(test_keys(Cipher::aes, 1))->state, StoreEncryption::State::rotating);
  with.disk->free_bytes = 1ull << 40;
  EXPECT_EQ(files->rotate(test_keys(Cipher::aes, 1)).value_or(false), true);
}

// On the machine's disk, with RocksDB's own threads.
TEST(ARotation, RunsBesideWritesReadsAndCopies) {
  const TemporaryFolder folder("rotation");
  const std::string data = folder.path() / "data", copy = folder.path() / "copy";
  rocksdb::Env& env = *rocksdb::Env::Default();
  const auto open = [&](const std::string& path, std::uint8_t rotations) {
    std::filesystem::create_directory(path);
    auto keys = EncryptedFolder(*env.GetFileSystem(), path).open_keys(test_keys(Cipher::aes, rotations), true);
    const auto files = std::make_shared<EncryptedFiles>(env.GetFileSystem(), path, keys.value());
    return std::pair(files, open_rocksdb_on(env, path, {1u << 20, 2u << 20}, files).value());
  };
  constexpr std::uint8_t kRotations = 4;
  const std::uint64_t rows_of_round = runs_every_crash() ? 30'000 : 3'000;
  std::uint64_t written = 0;
  {
    const auto opened = open(data, 0);
    KvStore& store = *opened.second;
    const auto write_round = [&] {
      for (const std::uint64_t end = written + rows_of_round; written < end; ++written) {
        ASSERT_TRUE(put_secret(store, written, written % 64 == 0));
        ASSERT_EQ(store.get(secret_key(written / 2)).value(), secret_of(written / 2, 300));
      }
    };
    write_round();
    for (std::uint8_t rotation = 1; rotation <= kRotations; ++rotation) {
      const std::uint64_t at_least = written;
      const std::jthread writer(write_round);
      std::jthread copier([&] { EXPECT_TRUE(store.copy_to(copy)); });
      Result<bool> rotated = false;
      while (rotated == false) rotated = opened.first->rotate(test_keys(Cipher::aes, rotation));
      ASSERT_TRUE(rotated) << rotated.error().text;
      copier.join();
      EXPECT_GE(count_secrets(*open(copy, rotation).second).value_or(0), at_least);
      std::filesystem::remove_all(copy);
    }
  }
  ASSERT_COUNT(count_secrets(*open(data, kRotations).second), written);
}

}  // namespace
}  // namespace hanse::kv
