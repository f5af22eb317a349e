// SPDX-License-Identifier: Apache-2.0
// Copyright the Hanse authors
// The power fails at operation 1, 2, 3, … of the disk until a scripted workload gets to its end, each time with each kind
// of loss (kv/rocksdb/failing_disk.hpp), and sometimes once more while the store recovers. What is found afterwards is
// compared row by row with a model: the batches that were written, up to one that is not before the last synced one.
#include <gtest/gtest.h>

#include <cstdlib>

#include "storage/commitment/test_state.hpp"
#include "storage/kv/rocksdb/encryption/test_encryption.hpp"
#include "storage/kv/rocksdb/failing_disk.hpp"
#include "storage/ledger/test_block.hpp"

namespace hanse::ledger {
namespace {

using kv::FailingDisk;
using kv::Loss;

constexpr std::size_t kTrieBytes = 16u << 10;  // so the tries are saved every third block

// Every batch that was given to the store, in order, and how many of them must survive.
struct Journal {
  std::vector<kv::WriteBatch> batches;
  std::size_t synced = 0;
};

class RecordingStore final : public kv::KvStore {
 public:
  RecordingStore(std::unique_ptr<kv::KvStore> below, kv::FailingEnv& env, Journal& journal)
      : below_(std::move(below)), env_(env), journal_(journal) {}
  Result<void> write(const kv::WriteBatch& batch, bool sync) override {
    if (!batch.empty()) journal_.batches.push_back(batch);
    auto written = below_->write(batch, sync);
    if (written && sync) journal_.synced = journal_.batches.size();
    env_.run_own_work();
    return written;
  }
  Result<std::optional<Bytes>> get(BytesView key) const override { return below_->get(key); }
  std::unique_ptr<kv::Snapshot> snapshot() const override { return below_->snapshot(); }

 private:
  std::unique_ptr<kv::KvStore> below_;
  kv::FailingEnv& env_;
  Journal& journal_;
};

// A process that uses the ledger on a disk. A step answers false when the disk refused: the process ends there.
class Process {
 public:
  Process(kv::FailingEnv& env, Journal& journal, kv::TestCipher cipher)
      : env_(env), journal_(journal), cipher_(cipher) {}

  bool open(const kv::StoreMemory& memory = {}) {
    ledger_.reset();
    auto store = kv::open_test_store(env_, cipher_, memory);
    if (!store) return note(store.error());
    auto ledger = Ledger::open(std::make_unique<RecordingStore>(std::move(*store), env_, journal_), genesis_of(),
                               kWholeHistory, 0, 0, kTrieBytes);
    if (!ledger) return note(ledger.error());
    ledger_ = std::move(*ledger);
    return true;
  }
  // As the writer of a node does: a block is written, shown, then synced, sometimes together with those after it.
  bool append(BlockNumber number, bool ends_epoch = false, bool sync = true) {
    TestBlock block(number);
    if (ends_epoch) {
      block.next_config = ledger_->view()->config();
      ++block.next_config->epoch;
    }
    return append(block, sync);
  }
  bool append(const TestBlock& block, bool sync) {
    kv::WriteBatch batch;
    block.add_to(*ledger_, batch);
    if (!ledger_->write(batch, false)) return false;
    ledger_->publish();
    return !sync || ledger_->write({}, true).has_value();
  }
  bool record(std::optional<BlockNumber> number, bool prepared = false) {
    kv::WriteBatch batch;
    const std::uint64_t position = ledger_->log().next_position();
    ledger_->log().add(batch, {position, number, Bytes(60 + position, static_cast<std::uint8_t>(position))});
    TestBlock block(number.value_or(1));
    if (position % 2 == 0) block.proposal.head.payload_hash = hash(position);  // another one than the block's
    if (prepared) ledger_->proposed().add(batch, block.proposal, block.transactions);
    return ledger_->write(batch, true).has_value();
  }
  bool header_signatures(BlockNumber number) {
    kv::WriteBatch batch;
    batch.put(key_of(Tag::header_signatures, number), tars::encode(std::vector<IndexedSignature>{{1, Bytes(64, 7)}}));
    return ledger_->write(batch, false).has_value();
  }
  Ledger& ledger() { return *ledger_; }
  const Error& error() const { return error_; }

 private:
  bool note(const Error& error) { return error_ = error, false; }
  kv::FailingEnv& env_;
  Journal& journal_;
  kv::TestCipher cipher_;
  std::unique_ptr<Ledger> ledger_;
  Error error_;
};

using Workload = bool (*)(Process& process, BlockNumber length);

bool consensus_log_only(Process& process, BlockNumber length) {
  for (BlockNumber round = 1; round <= length; ++round) {
    if (!process.open()) return false;
    for (BlockNumber number = 1; number <= 3; ++number)
      if (!process.record(number) || !process.record(number, true)) return false;
    if (!process.record(std::nullopt) || !process.record(2, true)) return false;
  }
  return true;
}

bool blocks_with_state(Process& process, BlockNumber length) {
  if (!process.open()) return false;
  for (BlockNumber number = 1; number <= 3 * length; ++number) {
    if (number % 2 == 0 && !process.open()) return false;
    if (!process.append(number) || !process.header_signatures(number)) return false;
  }
  return true;
}

bool epochs_with_votes(Process& process, BlockNumber length) {
  if (!process.open()) return false;
  for (BlockNumber number = 1; number <= 3 * length; ++number) {
    if (!process.record(number) || !process.record(number, true) || !process.record(number + 1)) return false;
    if (number % 3 == 0 && !process.record(std::nullopt)) return false;
    if (!process.append(number, number % 2 == 0) || !process.header_signatures(number)) return false;
    if (number % 2 == 1 && !process.open()) return false;
  }
  return true;
}

// Write buffers so small that nearly every batch begins another log.
bool logs_that_follow_one_another(Process& process, BlockNumber length) {
  if (!process.open({8u << 20, 1u << 20})) return false;
  for (BlockNumber number = 1; number <= 5 * length; ++number)
    if (!process.append(number, false, number % 4 == 0)) return false;
  return true;
}

// The second block is the first with tries. Until the ledger is reopened, frequent flushes save parts of checkpoints.
bool blocks_with_tries(Process& process, BlockNumber length) {
  if (!process.open({8u << 20, 1u << 20})) return false;
  TestBlock vote(1);
  vote.next_config = process.ledger().view()->config();
  vote.next_config->features.set(Feature::state_trie);
  if (!process.append(vote, true)) return false;
  commitment::RandomState random(1, 60);
  for (BlockNumber number = 2; number <= 2 + 6 * length; ++number) {
    if (number % 7 == 0 && !process.open()) return false;
    TestBlock block(number);
    block.diff = state::StateDiff::merged(random.next_block(30), block.diff);
    block.tries = commit_after(*process.ledger().view(), {}, block.diff).value();
    if (!process.append(block, number % 2 == 0)) return false;
  }
  return true;
}

using Rows = std::vector<std::pair<Bytes, Bytes>>;

// Omits trie checkpoints, which a crash may undo. expect_the_tries_of_the_state() checks what is left of them.
Rows rows_of(const kv::KvStore& store) {
  Rows rows;
  const auto done = store.snapshot()->scan({}, Bytes{0xff}, [&](BytesView key, BytesView value) {
    const bool is_checkpoint = key[0] == commitment::kNodeTag || equal(key, key_of(Tag::saved_tries));
    if (!is_checkpoint) rows.emplace_back(to_bytes(key), to_bytes(value));
    return true;
  });
  EXPECT_TRUE(done) << done.error().text;
  return rows;
}

// The number of batches that gives these rows; none: nothing that was ever written.
std::optional<std::size_t> survived(const Journal& journal, const Rows& found) {
  const auto model = kv::open_memory();
  for (std::size_t count = 0;; ++count) {
    if (count >= journal.synced && rows_of(*model) == found) return count;
    if (count == journal.batches.size()) return std::nullopt;
    EXPECT_TRUE(model->write(journal.batches[count], false));
  }
}

// They have the root that a plain trie over the flat state has, and a way to each of its accounts.
void expect_the_tries_of_the_state(const LedgerView& view) {
  std::map<Bytes, Bytes> state;
  ASSERT_TRUE(view.snapshot().scan(Bytes{0}, Bytes{kFirstLedgerTag}, [&](BytesView key, BytesView value) {
    return state.emplace(to_bytes(key), to_bytes(value)).second;
  }));
  const auto tries = view.tries();
  ASSERT_TRUE(tries);
  EXPECT_EQ(tries->root, commitment::reference::state_root(Suite::standard, state));
  for (const auto& [key, value] : state)
    if (const auto account = state::account_in(key)) {
      EXPECT_TRUE(commitment::storage_proof(*tries, *account, {}));
    }
}

// What the ledger itself says after a restart belongs together.
void expect_consistent(Process& process) {
  ASSERT_TRUE(process.open()) << process.error().text;
  const auto view = process.ledger().view();
  const BlockNumber head = view->head().number;
  if (head > 0) {
    EXPECT_EQ(view->head().transaction_count, static_cast<std::uint64_t>(2 * head));
    EXPECT_EQ(view->receipts(head)->size(), 2u);
    EXPECT_EQ(**view->get(Bytes{0x01}), to_bytes(std::to_string(head)));
  }
  for (const LogRecord& record : process.ledger().log().loaded()) EXPECT_GT(record.number.value_or(head + 1), head);
}

class Crash : public testing::TestWithParam<Workload> {
 protected:
  static bool whole() { return std::getenv("HANSE_EVERY_CRASH") != nullptr; }  // set by tests/e2e/disk.mjs

  // Runs until the power fails at `operation`; then the loss, a recovery that may be cut short as well, and the look.
  void run(std::uint64_t operation, Loss loss, std::uint64_t seed) {
    SCOPED_TRACE(fmt::format("power fails at operation {}, loss {}, seed {}", operation, static_cast<int>(loss), seed));
    const auto disk = std::make_shared<FailingDisk>();
    kv::FailingEnv env(disk);
    env.hold_own_work();
    Prng prng(operation * 64 + static_cast<std::uint64_t>(loss) * 8 + seed);
    Journal journal;
    disk->fail_at(operation);
    {
      Process process(env, journal, cipher_);
      finished_ = GetParam()(process, whole() ? 3 : 1);
      ASSERT_TRUE(finished_ || disk->is_off()) << process.error().text;
    }
    disk->restart(loss, prng);
    if (prng.chance(1, 4)) {
      disk->fail_at(1 + prng.below(40));
      {
        Process cut_short(env, journal, cipher_);
        cut_short.open();
      }
      disk->restart(loss, prng);
    }
    look(env, journal);
  }

  void look(kv::FailingEnv& env, const Journal& journal) {
    {
      const auto store = kv::open_test_store(env, cipher_);
      ASSERT_TRUE(store) << store.error().text;
      const auto found = rows_of(**store);
      ASSERT_TRUE(survived(journal, found)) << found.size() << " rows are no state between the last synced batch ("
                                            << journal.synced << ") and the last one (" << journal.batches.size() << ")";
    }
    Journal after;
    Process process(env, after, cipher_);
    expect_consistent(process);
    if (!HasFatalFailure() && GetParam() == blocks_with_tries && process.ledger().view()->head().number >= 2)
      expect_the_tries_of_the_state(*process.ledger().view());
  }

  // Runs one in `in_turn` combinations of a boundary and a kind of loss, or, in the long form, all of them.
  void run_all(std::uint64_t in_turn) {
    std::uint64_t operation = 1, runs = 0;
    for (finished_ = false; !finished_ && !HasFatalFailure(); ++operation)
      for (const Loss loss : kv::kLosses) {
        if (!whole() && (operation + static_cast<std::uint64_t>(loss)) % in_turn != 0) continue;
        const bool random = loss == Loss::tails || loss == Loss::names || loss == Loss::zeros;
        for (std::uint64_t seed = 0; seed < (whole() && random ? 3u : 1u) && !HasFatalFailure(); ++seed, ++runs)
          run(operation, loss, seed);
      }
    EXPECT_GT(operation, 50u);
    RecordProperty("operations", static_cast<int>(operation));
    std::printf("%llu boundaries, %llu crashes\n", static_cast<unsigned long long>(operation - 1),
                static_cast<unsigned long long>(runs));
  }

  bool finished_ = false;
  kv::TestCipher cipher_;
};
std::string workload_name(const testing::TestParamInfo<Workload>& info) {
  constexpr const char* kNames[] = {"ConsensusLogOnly", "BlocksWithState", "EpochsWithVotes",
                                    "LogsThatFollowOneAnother", "BlocksWithTries"};
  return kNames[info.index];
}
INSTANTIATE_TEST_SUITE_P(Workloads, Crash,
                         testing::Values(consensus_log_only, blocks_with_state, epochs_with_votes,
                                         logs_that_follow_one_another, blocks_with_tries),
                         workload_name);

TEST_P(Crash, LosesNothingThatWasSyncedAndKeepsNothingHalf) { run_all(13); }

// Each cipher gets a denser sample of one workload's boundaries than of the others', unless tests/e2e/encryption.mjs
// asks for all workloads.
std::uint64_t sampling_period(bool is_main_workload) {
  return std::getenv("HANSE_EVERY_WORKLOAD") != nullptr ? 6 : is_main_workload ? 19 : 31;
}

TEST_P(Crash, NorWithAes) {
  cipher_ = encryption::Cipher::aes;
  run_all(sampling_period(GetParam() == logs_that_follow_one_another));
}

TEST_P(Crash, NorWithSm4) {
  cipher_ = encryption::Cipher::sm4;
  run_all(sampling_period(GetParam() == consensus_log_only));
}

}  // namespace
}  // namespace hanse::ledger
