// SPDX-License-Identifier: Apache-2.0
// Copyright the Hanse authors
// A store on TiKV whose cluster is killed, frozen or emptied, and whose own process loses its power.
#include "base/temporary_folder.hpp"
#include "storage/kv/tikv/test_journal.hpp"
#include "storage/kv/tikv/tikv_admin.hpp"

namespace hanse::kv::tikv {
namespace {

TikvCluster impatient(TikvCluster cluster) {
  cluster.timeout = std::chrono::milliseconds(250);
  return cluster;
}

// A busy machine may miss the short timeout.
std::unique_ptr<KvStore> open_impatient(const TikvCluster& cluster, const std::shared_ptr<JournalDisk>& disk,
                                        const StoreMemory& most = {0}) {
  Result<std::unique_ptr<KvStore>> store;
  eventually(
      [&] { return (store = try_open(impatient(cluster), disk, kOnDemand, most)) || store.error().code != Code::io; });
  return opened(std::move(store));
}

// Every batch changes rows of both ends of the key space, erases one, and says its number.
WriteBatch numbered_batch(int number, std::size_t large_bytes = 100) {
  const auto byte = static_cast<std::uint8_t>(number);
  WriteBatch batch;
  batch.put(as_bytes("number"), to_bytes(std::to_string(number)));
  batch.put(Bytes{0x01, static_cast<std::uint8_t>(number % 3)}, Bytes{byte});
  batch.erase(Bytes{0x01, static_cast<std::uint8_t>((number + 1) % 3)});
  batch.put(Bytes{0x86, byte}, Bytes{byte});
  batch.put(Bytes{kLogTag, byte}, Bytes{byte});
  batch.put(Bytes{0x97}, Bytes(large_bytes, byte));
  return batch;
}

class Outage : public testing::Test {
 protected:
  std::vector<std::string> on_disk() const { return {"-dir", folder_.path()}; }
  // What a standby would read that took over at this moment.
  std::string standby_listing() {
    const auto standby = opened(try_open(cluster_.address(), disk_->copy()));
    return listing(*standby->snapshot());
  }

  TemporaryFolder folder_{"tikv"};
  TestCluster cluster_{on_disk()};
  std::shared_ptr<JournalDisk> disk_ = std::make_shared<JournalDisk>();
};

TEST_F(Outage, TheServerIsKilledBeforeAndAfterEachWriteOfAFlushAndItsSweep) {
  const WriteBatch first = numbered_batch(1, kPieceBytes + 1), second = numbered_batch(2, kPieceBytes + 1);
  const auto model = open_memory();
  ASSERT_TRUE(model->write(first, true) && model->write(second, true));
  const std::string expected = listing(*model->snapshot());
  int step = 1;
  for (bool died = true; died; ++step) {
    SCOPED_TRACE(step);
    auto store = open_impatient(cluster_.address(), disk_ = std::make_shared<JournalDisk>());
    ASSERT_TRUE(store->write(first, true) && flushes(*store));
    cluster_.start({"-dir", folder_.path(), "-die-at", std::to_string(step)});
    ASSERT_TRUE(store->write(second, true));
    const auto is_over = [&] { return !cluster_.runs() || store->memory().write_buffer_bytes == 0; };
    ASSERT_TRUE(eventually([&] {
      store->settle();
      return is_over();
    }));
    died = !cluster_.runs();
    cluster_.start(on_disk());
    ASSERT_EQ(standby_listing(), expected);
    if (step % 3 == 0) {  // else it goes on by itself
      store.reset();
      store = open_impatient(cluster_.address(), disk_ = disk_->copy(true));
    }
    ASSERT_TRUE(flushes(*store));
    ASSERT_EQ(standby_listing(), expected);
  }
  EXPECT_GT(step, 10) << "two marks, a row, its piece and a deletion are five writes at least";
}

TEST(PowerCut, AtEachStepOfTheJournalLeavesWholeBatchesAndAllThatWereSynced) {
  constexpr int kBatches = 6;
  const auto model = open_memory();
  std::map<std::string, std::string> listings{{"none", ""}};  // by the last batch
  for (int number = 1; number <= kBatches; ++number) {
    ASSERT_TRUE(model->write(numbered_batch(number), false));
    listings[std::to_string(number)] = listing(*model->snapshot());
  }
  std::size_t steps = 0;
  for (bool was_cut = true; was_cut; ++steps)
    for (const bool only_synced : {true, false}) {
      SCOPED_TRACE(fmt::format("{} steps, only synced: {}", steps, only_synced));
      const auto disk = std::make_shared<JournalDisk>();
      disk->steps_left = steps;
      int synced = 0;
      if (const auto store = try_open(shared_cluster(), disk))
        for (int number = 1; number <= kBatches && (*store)->write(numbered_batch(number), number % 3 == 0); ++number) {
          if (number % 3 == 0) synced = number;
          if (number % 2 == 0) (*store)->settle();
        }
      was_cut = disk->steps_left == 0;
      const auto store = opened(try_open(shared_cluster(), disk->copy(only_synced)));
      const std::string last = text_at(*store, "number");
      EXPECT_GE(last == "none" ? 0 : std::stoi(last), synced);
      ASSERT_EQ(listing(*store->snapshot()), listings.at(last));
      ASSERT_TRUE(flushes(*store));
      ASSERT_EQ(listing(*store->snapshot()), listings.at(last));
    }
  EXPECT_GT(steps, 12u);
}

TEST_F(Outage, WritesGoOnUntilTheOverlayIsFullAndAllResumes) {
  const auto store =
      open_impatient(cluster_.address(), disk_, {.cache_bytes = 1u << 20, .write_buffer_bytes = 64u << 10});
  ASSERT_TRUE(write_row(*store, "hot", "1") && write_row(*store, "\x86-cold", "1"));
  ASSERT_TRUE(flushes(*store));
  ASSERT_TRUE(eventually([&] { return text_at(*store, "absent") == "none"; }));
  cluster_.kill();
  const std::string value(10'000, 'v'), endpoint = cluster_.address().endpoints.front();
  int count = 0;
  while (count < 100 && write_row(*store, std::to_string(count), value)) ++count;
  EXPECT_EQ(count, 7);
  store->settle();
  for (const Error& error : {write_row(*store, "7", value).error(), store->get(as_bytes("\x86-cold")).error()}) {
    EXPECT_EQ(error.code, Code::io);
    EXPECT_NE(error.text.find("TiKV at " + endpoint), std::string::npos) << error.text;
  }
  EXPECT_TRUE(write_row(*store, "\x8d-vote", "yes") && store->write({}, true));
  EXPECT_EQ(text_at(*store, "hot") + text_at(*store, "absent") + text_at(*store, "6"), "1none" + value);
  EXPECT_FALSE(store->broken());

  cluster_.start(on_disk());
  EXPECT_TRUE(eventually([&] { return write_row(*store, "7", value).has_value(); }));
  EXPECT_TRUE(eventually([&] { return text_at(*store, "\x86-cold") == "1"; }));
}

TEST_F(Outage, AFrozenServerIsNotWaitedFor) {
  const auto store = open_impatient(cluster_.address(), disk_);
  ASSERT_TRUE(write_row(*store, "a", "1"));
  ASSERT_TRUE(flushes(*store));
  cluster_.signal(SIGSTOP);
  EXPECT_TRUE(eventually([&] { return text_at(*store, "a").contains("no response within 250 ms"); }));
  EXPECT_EQ(try_open(impatient(cluster_.address()), disk_->copy()).error().code, Code::io);
  cluster_.signal(SIGCONT);
  EXPECT_TRUE(eventually([&] { return text_at(*store, "a") == "1"; }));
}

TEST_F(Outage, APutFailsWhileThePlacementDriverKnowsNoRegion) {
  cluster_.start({"-no-regions"});
  const RawRow row{{1}, {2}};
  EXPECT_FALSE(Client::make(impatient(cluster_.address()), "hanse/")->put({&row, 1}));
}

TEST_F(Outage, ARangeMayBeginWhereARegionEnds) {
  cluster_.start({"-split", "hanse/b"});
  const Client client = Client::make(cluster_.address(), "hanse/").value();
  ASSERT_TRUE(client.put(std::vector<RawRow>{{{'a'}, {1}}, {{'b'}, {2}}}));
  const auto rows = client.scan(std::vector<RawRange>{{{'a'}, {'a', 1}}, {{'b'}, {'b', 1}}}, 1, Fetch::rows);
  ASSERT_TRUE(rows) << rows.error().text;
  EXPECT_EQ(rows->size(), 2u);
}

TEST_F(Outage, OneEndpointThatAnswersIsEnough) {
  TestCluster silent;
  silent.signal(SIGSTOP);
  const auto store = try_open({.endpoints = {silent.address().endpoints[0], cluster_.address().endpoints[0]}}, disk_);
  EXPECT_TRUE(store) << store.error().text;
}

TEST_F(Outage, AClusterThatLostItsRowsIsNoticed) {
  Tuning tuning = kOnDemand;
  tuning.lease = {};
  const auto store = opened(try_open(cluster_.address(), disk_, tuning));
  ASSERT_TRUE(write_row(*store, "a", "1"));
  ASSERT_TRUE(flushes(*store));
  cluster_.start({});
  const Error error = store->get(as_bytes("a")).error();
  EXPECT_EQ(error.code, Code::corrupt);
  EXPECT_NE(error.text.find("flushed data is missing"), std::string::npos) << error.text;
  // At a start, a wrong endpoint is the likelier cause, and must not make the node discard its journal.
  EXPECT_EQ(try_open(cluster_.address(), disk_->copy()).error().code, Code::bad_config);
  EXPECT_TRUE(store->broken());
}

TEST_F(Outage, AnIdleDatabaseNoticesAnOutageItsEndAndALossOfData) {
  Tuning tuning = kOnDemand;
  tuning.idle_check = std::chrono::milliseconds(20);
  const auto store = opened(try_open(cluster_.address(), disk_, tuning));
  ASSERT_TRUE(write_row(*store, "a", "1"));
  ASSERT_TRUE(flushes(*store));
  cluster_.kill();
  ASSERT_TRUE(eventually([&] { return store->away().has_value(); }));
  cluster_.start(on_disk());
  ASSERT_TRUE(eventually([&] { return !store->away(); }));
  EXPECT_FALSE(store->broken());
  cluster_.start({});
  EXPECT_TRUE(eventually([&] { return store->broken().has_value(); }));
}

TEST_F(Outage, OthersCanSeeThatAnIdleDatabaseIsOpen) {
  Tuning tuning = kOnDemand;
  tuning.idle_check = std::chrono::milliseconds(20);
  auto store = opened(try_open(cluster_.address(), disk_, tuning));
  const std::string prefix = tikv_prefix(TestJournal(disk_->copy())).value();
  const auto is_open = [&] {
    return find_open_tikv_database(cluster_.address(), {{"hanse/unused/"}, {prefix}}, 5 * tuning.idle_check).value() ==
           prefix;
  };
  EXPECT_TRUE(eventually(is_open));
  store.reset();
  EXPECT_TRUE(eventually([&] { return !is_open(); }));
}

TEST_F(Outage, TlsNeedsTheClustersAuthority) {
  const auto with_files = [&](const std::string& name) {
    const auto folder = folder_.path() / name;
    return TikvCluster{cluster_.address().endpoints, folder / "ca.pem", folder / "cert.pem", folder / "key.pem"};
  };
  cluster_.start({"-tls", folder_.path() / "old"});
  cluster_.start({"-tls", folder_.path() / "new"});
  for (const auto& [cluster, cause] :
       {std::pair(cluster_.address(), "does not require TLS"), std::pair(with_files("old"), "certificate")}) {
    const Error error = try_open(cluster, disk_).error();
    EXPECT_EQ(error.code, Code::io);
    EXPECT_TRUE(error.text.contains(cause)) << error.text;
  }
  const auto store = opened(try_open(with_files("new"), disk_));
  ASSERT_TRUE(write_row(*store, "a", "1"));
  ASSERT_TRUE(flushes(*store));
  EXPECT_EQ(text_at(*store, "a"), "1");
}

TEST_F(Outage, WhatCannotBeOpenedIsNamed) {
  const auto refusal = [](const TikvCluster& cluster) { return open_tikv(cluster, open_memory()).error(); };
  TikvCluster cluster = cluster_.address();
  EXPECT_EQ(refusal({}).code, Code::bad_config);
  cluster.ca_file = folder_.path() / "absent.pem";
  EXPECT_EQ(refusal(cluster).code, Code::bad_config);
  cluster.cert_file = cluster.key_file = cluster.ca_file;
  EXPECT_NE(refusal(cluster).text.find("absent.pem"), std::string::npos) << refusal(cluster).text;
  cluster_.kill();
  const Error error = refusal(cluster_.address());
  EXPECT_EQ(error.code, Code::io);
  EXPECT_NE(error.text.find(cluster.endpoints.front()), std::string::npos) << error.text;
}

}  // namespace
}  // namespace hanse::kv::tikv
