// SPDX-License-Identifier: Apache-2.0
// Copyright the Hanse authors
// A store with each cipher beside a plain one, in turn in one run. The counters are ratios of speed: the median, over
// the rounds, of the plain store's time divided by the encrypted one's.
#include <benchmark/benchmark.h>

#include <chrono>
#include <ctime>

#include "base/prng.hpp"
#include "base/temporary_folder.hpp"
#include "storage/kv/rocksdb/encryption/test_encryption.hpp"

namespace hanse::kv {
namespace {

constexpr std::uint64_t kRounds = 5, kBlocks = 150, kRowsOfBlock = 1000, kVotes = 300, kReads = 30'000;
constexpr StoreMemory kMemory{2u << 20, 24u << 20};  // nearly no read finds its block in the cache

Bytes random_bytes(std::uint64_t seed, std::size_t size) {
  Prng prng(seed);
  Bytes bytes(size);
  for (std::uint8_t& byte : bytes) byte = static_cast<std::uint8_t>(prng.next());
  return bytes;
}
Bytes account_key(std::uint64_t number) {
  Bytes key = random_bytes(number, 21);
  key[0] = 0x61;
  return key;
}

// Of each block 1,000 accounts, and as many transactions in rows of sixteen.
std::vector<WriteBatch> make_blocks() {
  std::vector<WriteBatch> blocks(kBlocks);
  for (std::uint64_t row = 0; row < kBlocks * kRowsOfBlock; ++row) {
    WriteBatch& block = blocks[row / kRowsOfBlock];
    block.put(account_key(row), random_bytes(~row, 24));
    Bytes key{0x85};
    append_be(key, row);
    if (row % 16 == 0) block.put(key, random_bytes(row, 16 * 135ul));
  }
  return blocks;
}

// Seconds on the clock, and of all threads' processor time.
void measure(std::map<std::string, double>& times, const std::string& name, const auto& work) {
  const auto began = std::chrono::steady_clock::now();
  const std::clock_t used = std::clock();
  work();
  times[name + "_cpu"] = static_cast<double>(std::clock() - used) / CLOCKS_PER_SEC;
  times[name] = std::chrono::duration<double>(std::chrono::steady_clock::now() - began).count();
}

std::map<std::string, double> run_store(TestCipher cipher, const std::vector<WriteBatch>& blocks) {
  const TemporaryFolder folder("encryption");
  rocksdb::Env& env = *rocksdb::Env::Default();
  std::shared_ptr<EncryptedFiles> files;
  if (cipher) {
    auto keys = EncryptedFolder(*env.GetFileSystem(), folder.path()).open_keys(test_keys(*cipher), true);
    files = std::make_shared<EncryptedFiles>(env.GetFileSystem(), folder.path(), keys.value());
  }
  const auto store = open_rocksdb_on(env, folder.path(), kMemory, files).value();
  std::map<std::string, double> times;
  measure(times, "votes", [&] {
    for (std::uint64_t vote = 0; vote < kVotes; ++vote) {
      WriteBatch batch;
      batch.put(Bytes{0x8d}, random_bytes(vote, 400));
      CHECK(store->write(batch, true));
    }
  });
  measure(times, "blocks", [&] {
    for (const WriteBatch& block : blocks) CHECK(store->write(block, true));
    store->settle();
  });
  measure(times, "reads", [&] {
    for (std::uint64_t read = 0; read < kReads; ++read)
      CHECK(store->get(account_key(read * 7919 % (kBlocks * kRowsOfBlock))).value().has_value());
  });
  return times;
}

void encrypted_beside_plain(benchmark::State& state) {
  const std::vector<WriteBatch> blocks = make_blocks();
  std::map<std::string, std::vector<double>> figures;
  while (state.KeepRunning()) {
    const auto plain = run_store({}, blocks);
    for (const auto cipher : {encryption::Cipher::aes, encryption::Cipher::sm4})
      for (const auto& [name, seconds] : run_store(cipher, blocks))
        figures[fmt::format("{:.3}_{}", name_of(cipher), name)].push_back(plain.at(name) / seconds);
  }
  for (auto& [name, ratios] : figures) {
    std::ranges::sort(ratios);
    state.counters[name] = ratios[ratios.size() / 2];
  }
}
BENCHMARK(encrypted_beside_plain)->Iterations(kRounds)->Unit(benchmark::kSecond);

}  // namespace
}  // namespace hanse::kv
