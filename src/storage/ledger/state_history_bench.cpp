// SPDX-License-Identifier: Apache-2.0
// Copyright the Hanse authors
// What the history of the state takes on the disk, and what a read of an old state costs beside one of the latest.
#include <benchmark/benchmark.h>

#include <filesystem>

#include "base/check.hpp"
#include "base/prng.hpp"
#include "base/temporary_folder.hpp"
#include "storage/ledger/ledger_view.hpp"
#include "storage/ledger/state_history.hpp"

namespace hanse::ledger {
namespace {

constexpr std::uint64_t kSlots = 1'000'000, kChangesOfEach = 20, kOfBlock = 1'000;
constexpr BlockNumber kLast = kSlots * kChangesOfEach / kOfBlock, kDepth = 10'000;

FixedBytes<53> key_of_slot(std::uint64_t place) {
  Prng prng(place);
  Hash slot;
  for (std::uint8_t& byte : slot.bytes) byte = static_cast<std::uint8_t>(prng.next());
  return state::slot_key(Address(), slot);
}

std::size_t bytes_in(const std::filesystem::path& folder) {
  std::size_t bytes = 0;
  for (const auto& file : std::filesystem::directory_iterator(folder))
    if (file.path().extension() == ".sst") bytes += file.file_size();
  return bytes;
}

// A contract whose slots all change again and again, in another order each time, to numbers such as balances are.
struct Contract {
  TemporaryFolder folder{"state_history"};
  std::shared_ptr<kv::KvStore> store;
  std::shared_ptr<const LedgerView> view;
  double bytes_per_change = 0;

  Contract() {
    const std::string data = (folder.path() / "data").string();
    store = std::move(*kv::open_rocksdb(data));
    Prng prng{3};
    BlockNumber number = 0;
    for (std::uint64_t round = 0; round < kChangesOfEach; ++round) {
      const std::uint64_t start = prng.below(kSlots);
      for (std::uint64_t i = 0; i < kSlots; i += kOfBlock) {
        std::vector<FixedBytes<53>> keys;
        for (std::uint64_t j = 0; j < kOfBlock; ++j) keys.push_back(key_of_slot((start + i + j) * 7919 % kSlots));
        std::ranges::sort(keys);
        state::StateDiff diff;
        const Hash value = U256(1).to_be(), before = U256(prng.next()).to_be();
        for (const auto& key : keys) diff.put(key, value, before);
        kv::WriteBatch batch;
        add_history(batch, diff, ++number);
        CHECK(store->write(batch, false));
      }
    }
    store->settle();
    bytes_per_change = static_cast<double>(bytes_in(data)) / static_cast<double>(kSlots * kChangesOfEach);
    for (std::uint64_t i = 0; i < kSlots; i += kOfBlock) {
      kv::WriteBatch batch;
      for (std::uint64_t j = 0; j < kOfBlock; ++j) batch.put(to_bytes(key_of_slot(i + j)), to_bytes(U256(i).to_be()));
      CHECK(store->write(batch, false));
    }
    store->settle();
    view = std::make_shared<const LedgerView>(store, Head{.number = kLast}, std::make_shared<const GroupConfig>(), 0);
  }
};

void ReadSlot(benchmark::State& run) {
  static const Contract contract;
  const StateAt state(contract.view, kLast - run.range(0));
  Prng prng(7);
  for (auto _ : run) CHECK(state.get(key_of_slot(prng.below(kSlots)))->has_value());
  run.counters["bytes_per_change"] = contract.bytes_per_change;
}
BENCHMARK(ReadSlot)->Arg(0)->Arg(10)->Arg(1'000)->Arg(kDepth)->Iterations(100'000)->Repetitions(5)->Unit(
    benchmark::kMicrosecond);

}  // namespace
}  // namespace hanse::ledger
