// SPDX-License-Identifier: Apache-2.0
// Copyright the Hanse authors
// What a store on TiKV does beyond the contract (kv_store_test.cpp), while its cluster is well.
#include "base/prng.hpp"
#include "base/temporary_folder.hpp"
#include "storage/kv/tikv/test_journal.hpp"

namespace hanse::kv::tikv {
namespace {

class OnTikv : public testing::Test {
 protected:
  void flushed(std::string_view key, std::optional<std::string_view> value) {
    ASSERT_TRUE(write_row(*store_, key, value));
    ASSERT_TRUE(flushes(*store_));
  }
  // Each as key@sequence, with a minus for an erasure.
  std::string versions() const {
    std::string out;
    for (const RawRow& row : raw_rows(raw_, 'r')) {
      const Version version = decode_version(row.key).value();
      out += fmt::format("{}@{}{} ", as_text(version.key), version.sequence, version.piece_count == 0 ? "-" : "");
    }
    return out;
  }

  TikvCluster cluster_ = shared_cluster();
  std::shared_ptr<JournalDisk> disk_ = std::make_shared<JournalDisk>();
  std::unique_ptr<KvStore> store_ = opened(try_open(cluster_, disk_));
  Client raw_ = raw_client(cluster_, *disk_);
};

TEST(StoredForm, VersionsAreInTheOrderOfTheirKeysAndNewestFirst) {
  std::set<Bytes> keys;
  for (const std::size_t size : {0, 1, 7, 8, 9, 15, 16, 17})
    for (const std::uint8_t fill : {0x00, 0x08, 0x09, 0xff})
      for (const std::uint8_t last : {0x00, 0x01, 0xff}) {
        Bytes key(size, fill);
        if (size > 0) key.back() = last;
        keys.insert(key);
      }
  std::vector<Bytes> stored;
  for (const Bytes& key : keys) {
    stored.push_back(before_versions(Space::rows, key));
    for (const Sequence sequence : {256, 255, 1}) {
      const Version version{Space::rows, key, sequence, 3};
      stored.push_back(versions_from(Space::rows, key, sequence));
      stored.push_back(encode_version(version));
      EXPECT_EQ(decode_version(stored.back()), version);
    }
    stored.push_back(behind_versions(Space::rows, key));
  }
  EXPECT_EQ(std::ranges::adjacent_find(stored, std::greater_equal()), stored.end());
  EXPECT_EQ(to_hex(encode_version({Space::rows, {0x81, 0x07}, 2, 1})), "72810700000000000002fffffffffffffffd0001");
}

TEST_F(OnTikv, AFlushMovesRowsFromTheJournalAndLeavesTheConsensusLog) {
  const auto in_journal = [&](std::uint8_t tag) {
    return listing(*TestJournal(disk_->copy()).snapshot(), Bytes{tag}, Bytes{static_cast<std::uint8_t>(tag + 1)});
  };
  ASSERT_TRUE(write_row(*store_, "\x8d-vote", "yes"));
  ASSERT_TRUE(write_row(*store_, "a", "1"));
  EXPECT_NE(in_journal(kBatchTag), "");
  EXPECT_EQ(versions(), "");
  ASSERT_TRUE(flushes(*store_));
  EXPECT_EQ(versions(), "a@1 ");
  EXPECT_EQ(in_journal(kBatchTag), "");
  EXPECT_NE(in_journal(kLogTag), "");
}

TEST_F(OnTikv, NothingIsFlushedBeforeItIsSyncedAndTheStandbyHasIt) {
  store_.reset();
  disk_->standby_answers = false;
  store_ = opened(try_open(cluster_, disk_, {.flush_interval = {}}));
  const auto is_asked = [&] { return disk_->locked([](auto& disk) { return !disk.unanswered.empty(); }); };
  const auto take_question = [&] {
    return disk_->locked([](auto& disk) { return std::exchange(disk.unanswered, {}); });
  };
  ASSERT_TRUE(write_row(*store_, "a", "1"));
  ASSERT_TRUE(eventually(is_asked));
  EXPECT_TRUE(disk_->locked([](auto& disk) { return disk.synced == disk.batches.size(); }));
  ASSERT_TRUE(write_row(*store_, "b", "1"));
  EXPECT_EQ(read_marks(raw_)->announced, 0u);
  take_question().front()();
  ASSERT_TRUE(eventually(is_asked));
  EXPECT_EQ(versions(), "a@1 ");
  store_.reset();
  take_question().front()();  // the store is gone
  EXPECT_EQ(versions(), "a@1 ");
}

TEST_F(OnTikv, TheSweepLeavesWhatASnapshotSees) {
  flushed("a", "1");
  flushed("a", "2");
  auto snapshot = store_->snapshot();
  flushed("a", "3");
  EXPECT_EQ(versions(), "a@3 a@2 ");
  EXPECT_EQ(text_at(*snapshot, "a"), "2");
  snapshot.reset();
  flushed("b", "1");
  EXPECT_EQ(versions(), "a@3 b@4 ");
  EXPECT_EQ(raw_rows(raw_, 'a').size() + raw_rows(raw_, 'c').size(), 2u);
}

TEST_F(OnTikv, TheSweepWaitsForItsGrace) {
  Tuning tuning = kOnDemand;
  tuning.grace = std::chrono::hours(1);
  store_.reset();
  store_ = opened(try_open(cluster_, disk_, tuning));
  flushed("a", "1");
  flushed("a", "2");
  EXPECT_EQ(versions(), "a@2 a@1 ");
}

TEST_F(OnTikv, ASweepThatIsPaidForByWritesKeepsUpWithThem) {
  Tuning tuning = kOnDemand;
  tuning.swept_per_written = Tuning().swept_per_written;
  store_.reset();
  store_ = opened(try_open(cluster_, disk_, tuning));
  constexpr std::size_t kKeys = 600, kRounds = 20;
  for (std::size_t round = 0; round < kRounds; ++round) {
    WriteBatch batch;
    for (std::size_t i = 0; i < kKeys; ++i) batch.put(to_bytes(std::to_string(i)), {});
    ASSERT_TRUE(store_->write(batch, true));
    ASSERT_TRUE(flushes(*store_));
  }
  EXPECT_LT(raw_rows(raw_, 'r').size(), 4 * kKeys);
}

TEST_F(OnTikv, ALatePutDoesNotBringBackWhatWasErased) {
  flushed("a", "1");
  const std::vector<RawRow> late = raw_rows(raw_, 'r');
  flushed("a", std::nullopt);
  flushed("b", "1");
  EXPECT_EQ(versions(), "a@2- b@3 ");
  ASSERT_TRUE(raw_.put(late));
  ASSERT_TRUE(put_mark(raw_, Space::completed, 1));
  EXPECT_EQ(text_at(*store_, "a"), "none");
  flushed("b", "2");
  EXPECT_EQ(versions(), "a@2- b@4 ");
}

TEST_F(OnTikv, DatedRowsGoOnceTheWriteThatFollowsTheirForgettingIsFlushed) {
  const auto dated = [](char number) { return "\x90k" + std::string(7, '\0') + number; };
  flushed(dated(4), "old");
  ASSERT_TRUE(write_row(*store_, dated(5), "kept"));
  store_->forget_below(5);
  EXPECT_EQ(store_->forgotten_below(), 5u);
  ASSERT_TRUE(flushes(*store_));
  EXPECT_EQ(text_at(*store_, dated(4)), "old");
  flushed("a", "1");
  EXPECT_EQ(text_at(*store_, dated(4)), "none");
  EXPECT_EQ(text_at(*store_, dated(5)), "kept");
}

TEST_F(OnTikv, AValueMayBeLargerThanARequest) {
  std::string value(9u << 20, ' ');
  for (std::size_t i = 0; i < value.size(); ++i) value[i] = static_cast<char>(i % 251);
  flushed("a", value);
  EXPECT_TRUE(text_at(*store_, "a") == value);
  flushed("a", value.substr(0, 2 * kPieceBytes));
  EXPECT_TRUE(text_at(*store_, "a") == value.substr(0, 2 * kPieceBytes));
  const auto pieces = raw_rows(raw_, 'x');
  ASSERT_EQ(pieces.size(), 1u);
  ASSERT_TRUE(raw_.erase({&pieces.front().key, 1}));
  EXPECT_NE(text_at(*store_, "a").find("is incomplete"), std::string::npos);
}

// The sweep may delete the pieces of an overwritten value while a scan that started before the flush is reading it.
TEST_F(OnTikv, AScanDoesNotReadAValueThatTheOverlayReplaces) {
  flushed("a", std::string(2 * kPieceBytes, 'x'));
  ASSERT_TRUE(write_row(*store_, "a", "new"));
  const auto pieces = raw_rows(raw_, 'x');
  ASSERT_EQ(pieces.size(), 1u);
  ASSERT_TRUE(raw_.erase({&pieces.front().key, 1}));
  std::string found;
  EXPECT_TRUE(store_->snapshot()->scan(as_bytes("a"), as_bytes("b"), [&](BytesView, BytesView value) {
    found = as_text(value);
    return true;
  }));
  EXPECT_EQ(found, "new");
}

TEST_F(OnTikv, AKeyThatTikvWouldRefuseIsRefusedAtOnce) {
  flushed(std::string(kKeyBytesMax, 'k'), "1");
  EXPECT_LT(raw_.prefix().size() + raw_rows(raw_, 'r').front().key.size(), 4'096u);
  EXPECT_EQ(write_row(*store_, std::string(kKeyBytesMax + 1, 'k'), "1").error().code, Code::too_large);
}

TEST_F(OnTikv, ADamagedValueBreaksTheStore) {
  flushed("a", "1");
  std::vector<RawRow> rows = raw_rows(raw_, 'r');
  rows.front().value.front() ^= 1;
  ASSERT_TRUE(raw_.put(rows));
  EXPECT_EQ(store_->get(as_bytes("a")).error().code, Code::corrupt);
  EXPECT_TRUE(store_->broken());
}

TEST_F(OnTikv, ADeposedWriterChangesNothingAndAnswersNothingThatIsSweptAway) {
  Tuning tuning = kOnDemand;
  tuning.lease = {};
  store_.reset();
  store_ = opened(try_open(cluster_, disk_, tuning));
  flushed("a", "1");
  flushed("b", "1");
  ASSERT_TRUE(write_row(*store_, "b", "2"));
  const auto successor = opened(try_open(cluster_, disk_->copy()));
  ASSERT_TRUE(flushes(*store_));  // what both journals have
  EXPECT_EQ(text_at(*successor, "b"), "2");
  ASSERT_TRUE(flushes(*successor));
  EXPECT_EQ(text_at(*store_, "a"), "1");

  ASSERT_TRUE(write_row(*store_, "c", "deposed"));
  ASSERT_TRUE(write_row(*successor, "a", "2"));
  ASSERT_TRUE(flushes(*successor));
  EXPECT_NE(text_at(*store_, "a").find("taken over"), std::string::npos);
  EXPECT_FALSE(write_row(*store_, "d", "deposed"));
  store_->settle();
  EXPECT_EQ(versions(), "a@4 b@3 ");
  EXPECT_FALSE(successor->broken());
}

TEST_F(OnTikv, AJournalThatIsOlderThanTheClusterIsRefused) {
  flushed("a", "1");
  const auto old = disk_->copy();
  flushed("a", "2");
  const Error error = try_open(cluster_, old).error();
  EXPECT_EQ(error.code, Code::corrupt);
  EXPECT_NE(error.text.find("the journal is older"), std::string::npos) << error.text;
}

TEST_F(OnTikv, AJournalWithAGapOrOfAnotherKindIsRefused) {
  ASSERT_TRUE(write_row(*store_, "a", "1"));
  ASSERT_TRUE(write_row(*store_, "a", "2"));
  const auto refusal = [&](const std::shared_ptr<JournalDisk>& disk, BytesView key,
                           std::optional<std::string_view> value) {
    TestJournal journal(disk);
    EXPECT_TRUE(write_row(journal, as_text(key), value));
    return try_open(cluster_, disk).error().code;
  };
  EXPECT_EQ(refusal(disk_->copy(), batch_key(1), std::nullopt), Code::corrupt);
  EXPECT_EQ(refusal(disk_->copy(), batch_key(2), "cut"), Code::corrupt);
  EXPECT_EQ(refusal(disk_->copy(), Bytes{kIdentityTag}, "\3"), Code::newer_data);
  EXPECT_EQ(refusal(std::make_shared<JournalDisk>(), Bytes{0x80}, "a ledger's head"), Code::corrupt);
}

TEST_F(OnTikv, ReadersSeeWholeBatchesWhileOthersAreWrittenFlushedAndSwept) {
  Tuning tuning = kOnDemand;
  tuning.flush_interval = {};
  store_.reset();
  store_ = opened(try_open(cluster_, disk_, tuning, {.cache_bytes = 3'000}));  // for half of the keys
  std::vector<Bytes> keys;
  keys.reserve(36);
  for (std::uint8_t i = 0; i < 36; ++i) keys.push_back({i});
  const auto write_all = [&](std::uint32_t number) {
    WriteBatch batch;
    Bytes value;
    append_be(value, number);
    for (const Bytes& key : keys) batch.put(key, value);
    ASSERT_TRUE(store_->write(batch, false));
  };
  write_all(0);
  std::atomic<std::uint32_t> written{0};
  const auto read = [&](const std::stop_token& stop) {
    while (!stop.stop_requested()) {
      const std::uint32_t at_least = written;
      const auto snapshot = store_->snapshot();
      const Bytes first = snapshot->get(keys.front()).value().value();
      ASSERT_GE(read_be<std::uint32_t>(first.data()), at_least);
      std::this_thread::yield();
      ASSERT_EQ(snapshot->get_all(keys).value(), Values(keys.size(), first));
      std::size_t count = 0;
      ASSERT_TRUE(snapshot->scan({}, Bytes{0x80}, [&](BytesView, BytesView value) {
        count += equal(value, first) ? 1 : 0;
        return true;
      }));
      ASSERT_EQ(count, keys.size());
    }
  };
  const std::jthread one(read), another(read);
  for (std::uint32_t number = 1; number <= 120; ++number) {
    write_all(number);
    written = number;
    if (number % 3 == 0) store_->settle();
  }
}

// Few keys, so that each has many versions, and of all kinds; some begin others.
Bytes random_key(Prng& prng) {
  constexpr std::array<std::uint8_t, 6> kTags{0x00, 0x61, 0x85, kLogTag, 0x8e, 0x97};
  Bytes key(1 + 4 * prng.below(4), 0);
  key.front() = kTags.at(prng.below(kTags.size()));
  if (key.size() > 1) key.back() = static_cast<std::uint8_t>(prng.below(4));
  return key;
}

WriteBatch random_batch(Prng& prng) {
  WriteBatch batch;
  for (std::uint64_t count = prng.between(1, 12); count > 0; --count) {
    const Bytes key = random_key(prng);
    const std::size_t size = prng.chance(1, 400) ? kPieceBytes + prng.below(3) - 1 : prng.below(40);
    prng.chance(1, 4) ? batch.erase(key) : batch.put(key, Bytes(size, static_cast<std::uint8_t>(prng.next())));
  }
  return batch;
}

void compare(Prng& prng, const Snapshot& tested, const Snapshot& model) {
  std::vector<Bytes> keys;
  while (keys.size() < 8)
    if (Bytes key = random_key(prng); !stays_in_journal(key) || prng.chance(1, 8)) keys.push_back(std::move(key));
  ASSERT_EQ(tested.get_all(keys).value(), model.get_all(keys).value());
  const std::size_t count = prng.chance(1, 2) ? prng.between(1, 6) : 1'000;
  const auto [first, last] = std::minmax(keys[0], keys[1]);
  ASSERT_EQ(listing(tested, first, last, count), listing(model, first, last, count));
}

void run_against_memory(const TikvCluster& cluster, std::uint64_t seed) {
  Prng prng(seed);
  Tuning tuning = kOnDemand;
  if (seed % 2 == 0) tuning.flush_interval = {};  // so that flushes and sweeps meet the reads
  const StoreMemory most{.cache_bytes = seed % 3 * 6'000};
  const auto disk = std::make_shared<JournalDisk>();
  const auto model = open_memory();
  const auto open = [&] {
    return opened(
        open_tuned(cluster, std::make_unique<TestJournal>(disk), {.memory = most, .filters_keys = true}, tuning));
  };
  auto store = open();
  std::vector<std::pair<std::unique_ptr<Snapshot>, std::unique_ptr<Snapshot>>> snapshots;
  for (int step = 0; step < 200 && !testing::Test::HasFailure(); ++step) {
    SCOPED_TRACE(fmt::format("seed {} step {}", seed, step));
    const WriteBatch batch = random_batch(prng);
    ASSERT_TRUE(store->write(batch, prng.chance(1, 4)) && model->write(batch, false));
    if (prng.chance(1, 4)) snapshots.emplace_back(store->snapshot(), model->snapshot());
    if (snapshots.size() > 3) snapshots.erase(snapshots.begin() + static_cast<int>(prng.below(4)));
    if (prng.chance(1, 8)) store->settle();
    if (prng.chance(1, 60)) {
      snapshots.clear();
      store.reset();
      store = open();
    }
    const Bytes key = random_key(prng);
    ASSERT_EQ(store->get(key).value(), model->get(key).value());
    if (snapshots.empty()) continue;
    const auto& [tested, expected] = snapshots[prng.below(snapshots.size())];
    compare(prng, *tested, *expected);
  }
  EXPECT_EQ(listing(*store->snapshot()), listing(*model->snapshot()));
  EXPECT_LE(store->memory().cache_bytes, most.cache_bytes);
}

TEST(TikvModel, AnswersAsTheStoreInMemoryDoes) {
  const char* given = std::getenv("HANSE_TIKV_SEEDS");
  for (std::uint64_t seed = 1; seed <= (given ? std::stoull(given) : 4); ++seed) {
    if (std::getenv("HANSE_TIKV")) {
      run_against_memory(shared_cluster(), seed);
      continue;
    }
    const TestCluster fresh({"-split", seed % 4 < 2 ? "" : "hanse0"});  // whose regions split soon; the last has no end
    run_against_memory(fresh.address(), seed);
  }
}

// Disabled because it takes minutes. `./dev accept tikv-cluster` runs it, and watches the cluster's disk.
TEST(TikvLong, DISABLED_OverwritesLeaveABoundedNumberOfVersions) {
  constexpr std::uint64_t kKeyCount = 5'000, kBatchRows = 250;
  const char* given = std::getenv("HANSE_TIKV_SECONDS");
  const auto end = std::chrono::steady_clock::now() + std::chrono::seconds(given ? std::stoi(given) : 120);
  const TemporaryFolder folder("tikv");
  auto journal = opened(open_rocksdb(folder.path() / "journal"));
  const KvStore& journal_view = *journal;
  const auto store = opened(open_tikv(shared_cluster(), std::move(journal)));
  Prng prng(1);
  std::uint64_t written_count = 0;
  for (; std::chrono::steady_clock::now() < end; written_count += kBatchRows) {
    WriteBatch batch;
    for (std::uint64_t i = 0; i < kBatchRows; ++i) {
      Bytes value;
      while (value.size() < 1'000) append_be(value, prng.next());
      batch.put(to_bytes(std::to_string((written_count + i) % kKeyCount)), value);
    }
    ASSERT_TRUE(store->write(batch, true) && flush_all(*store));
  }
  const std::size_t left =
      raw_rows(Client::make(shared_cluster(), tikv_prefix(journal_view).value()).value(), 'r').size();
  fmt::print("{} versions of 1 kB were written to {} keys, and {} are left\n", written_count, kKeyCount, left);
  EXPECT_LT(left, written_count / 3);
}

// Random keys of the size of an account's, a journal on a disk, and the settings of a node.
// Disabled because it takes a quarter of an hour; docs/internals/testing.md has its command.
TEST(TikvLong, DISABLED_TenMillionRowsAreReadBack) {
  const char* given = std::getenv("HANSE_TIKV_ROWS");
  const std::uint64_t row_count = given ? std::stoull(given) : 10'000'000;
  constexpr std::uint64_t kBatchRows = 5'000;
  const TemporaryFolder folder("tikv");
  std::optional<TestCluster> own;
  if (!std::getenv("HANSE_TIKV")) own.emplace(std::vector<std::string>{"-dir", folder.path() / "cluster"});
  const auto open = [&] {
    return opened(open_tikv(own ? own->address() : shared_cluster(), opened(open_rocksdb(folder.path() / "journal"))));
  };
  const auto key_of = [](std::uint64_t number) {
    Bytes key{0x01};
    append_be(key, Prng(number).next());
    key.resize(21, 7);
    return key;
  };
  const auto value_of = [](std::uint64_t number) {
    Bytes value;
    append_be(value, number);
    value.resize(40, 1);
    return value;
  };
  auto since = std::chrono::steady_clock::now();
  const auto report = [&](std::string_view what, std::uint64_t count) {
    const auto now = std::chrono::steady_clock::now();
    const double seconds = std::chrono::duration<double>(now - std::exchange(since, now)).count();
    fmt::print("{}: {} rows in {:.1f} s, {:.0f} a second\n", what, count, seconds,
               static_cast<double>(count) / seconds);
    std::fflush(stdout);
  };

  auto store = open();
  for (std::uint64_t first = 0; first < row_count; first += kBatchRows) {
    WriteBatch batch;
    for (std::uint64_t i = first; i < std::min(row_count, first + kBatchRows); ++i) batch.put(key_of(i), value_of(i));
    ASSERT_TRUE(eventually([&] { return store->write(batch, true).has_value(); }));
  }
  ASSERT_TRUE(eventually([&] {
    store->settle();
    return store->memory().write_buffer_bytes < 1u << 20;
  }));
  report("written and flushed", row_count);
  store.reset();
  store = open();
  const auto snapshot = store->snapshot();
  std::uint64_t count = 0;
  const auto scanned = snapshot->scan({}, Bytes{0x80}, [&](BytesView key, BytesView value) {
    const auto number = read_be<std::uint64_t>(value.data());
    return equal(key, key_of(number)) && equal(value, value_of(number)) && ++count > 0;
  });
  ASSERT_TRUE(scanned) << scanned.error().text;
  EXPECT_EQ(count, row_count);
  report("scanned", count);
  for (const std::uint64_t together : {1, 1'000}) {
    Prng prng(together);
    const std::uint64_t calls = together == 1 ? 2'000 : 20;
    for (std::uint64_t call = 0; call < calls; ++call) {
      std::vector<Bytes> keys;
      Values expected;
      while (keys.size() < together) {
        const std::uint64_t number = prng.below(row_count);
        keys.push_back(key_of(number));
        expected.emplace_back(value_of(number));
      }
      ASSERT_EQ(snapshot->get_all(keys).value(), expected);
    }
    report(fmt::format("read {} at a time", together), calls * together);
  }
}

}  // namespace
}  // namespace hanse::kv::tikv
