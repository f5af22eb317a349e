// SPDX-License-Identifier: Apache-2.0
// Copyright the Hanse authors
// A pair on RocksDB, with one group and one channel, whose databases are damaged and whose processes crash.
#include "node/stores/incoming_stores.hpp"

#include <gtest/gtest.h>
#include <sys/wait.h>
#include <unistd.h>

#include <csignal>
#include <filesystem>
#include <fstream>
#include <set>

#include "access/port/test_link.hpp"
#include "base/prng.hpp"
#include "base/temporary_folder.hpp"
#include "node/config/paths.hpp"
#include "node/failover/mark.hpp"
#include "node/failover/test_runtime.hpp"
#include "os/directories.hpp"
#include "os/files.hpp"
#include "storage/kv/verify_store.hpp"

namespace hanse::node {
namespace {

using failover::Pair;
using failover::SharedStore;
using Votes = std::set<std::uint32_t>;

constexpr const char* kGroupName = "g";
constexpr const char* kChannelName = "peer/c";
constexpr std::array kDatabaseNames{kGroupName, kChannelName};

Bytes vote_key(std::uint32_t number) {
  Bytes key{0x85};
  append_be(key, number);
  return key;
}

Bytes vote_value(std::uint32_t number) {
  Prng prng(number);
  Bytes value(1'000);
  for (std::uint8_t& byte : value) byte = static_cast<std::uint8_t>(prng.next());
  return value;
}

void invert_byte_of_largest_table(const std::string& folder, std::uint64_t percent) {
  std::pair<std::uintmax_t, std::string> largest;
  for (const auto& entry : std::filesystem::directory_iterator(folder))
    if (entry.path().extension() == ".sst") largest = std::max(largest, {entry.file_size(), entry.path()});
  std::fstream file(largest.second, std::ios::in | std::ios::out | std::ios::binary);
  const auto offset = static_cast<std::streamoff>(largest.first * percent / 100);
  const int byte = file.seekg(offset).get();
  ASSERT_TRUE(file.seekp(offset).put(static_cast<char>(~byte)).flush());
}

class StoreOnSmallDisk final : public kv::KvStore {
 public:
  StoreOnSmallDisk(std::unique_ptr<kv::KvStore> store, const bool& is_full)
      : store_(std::move(store)), is_full_(is_full) {}
  Result<void> write(const kv::WriteBatch& batch, bool sync) override { return store_->write(batch, sync); }
  Result<std::optional<Bytes>> get(BytesView key) const override { return store_->get(key); }
  std::unique_ptr<kv::Snapshot> snapshot() const override { return store_->snapshot(); }
  std::optional<Error> broken() const override { return store_->broken(); }
  void settle() override { store_->settle(); }
  std::optional<kv::DiskRoom> disk_room() const override { return kv::DiskRoom{is_full_ ? 0U : 100U, 10, 10}; }
  const kv::KvStore& real() const { return *store_; }

 private:
  const std::unique_ptr<kv::KvStore> store_;
  const bool& is_full_;
};

struct Machine {
  Machine() {
    config.folder = folder.path() / "process";
    config.groups.emplace_back().data_folder = path_of(kGroupName);
  }
  std::string path_of(const std::string& name) const {
    return config.folder + (name == kGroupName ? "/groups/g/data" : "/fabric/" + name);
  }
  Result<SharedStore> open(const std::string& name, const std::string& suffix) const {
    TRY(make_directories(path_of(name) + suffix));
    return std::make_shared<StoreOnSmallDisk>(TRY(kv::open_rocksdb(path_of(name) + suffix)), is_full);
  }
  bool has_copy() const { return path_exists(path_of(kGroupName) + "/HANSE-INCOMING"); }
  // Returns the votes that can be read from a stopped process's database, which must be fit for a promotion.
  Votes votes_in(const std::string& name, std::uint32_t count) const {
    const auto store = kv::open_rocksdb(path_of(name)).value();
    EXPECT_NE(failover::read_mark(*store).value().state, failover::StoreMark::State::incomplete);
    Votes votes;
    for (std::uint32_t number = 0; number < count; ++number)
      if (store->get(vote_key(number)).value_or(std::nullopt) == vote_value(number)) votes.insert(number);
    return votes;
  }

  const TemporaryFolder folder{"incoming"};
  NodeConfig config;
  bool is_full = false;
};

Votes first_votes(std::uint32_t count) {
  Votes votes;
  for (std::uint32_t number = 0; number < count; ++number) votes.insert(number);
  return votes;
}

// The standby is stopped, has the first kSharedCount votes, and needs a full copy for the others.
class RealPair : public testing::TestWithParam<std::uint64_t> {
 protected:
  static constexpr std::uint32_t kSharedCount = 120;
  struct Running {
    failover::SteppedRuntime runtime;
    Registry metrics;
    std::unique_ptr<Pair> pair;
  };
  struct Link {
    std::unique_ptr<site::Endpoint> accepted, dialed;
    port::TestLink frames;
  };

  void SetUp() override {
    start(0);
    start(1);
    ASSERT_TRUE(run_until([&] { return is_healthy(); }));
    vote(kSharedCount);
    step();
    step();
    for (const auto& process : processes_) process->pair->groups().at(kGroupName)->settle();
    for (const auto& process : processes_) process->pair->attached().at(kChannelName)->settle();
    crash(1);
    ASSERT_TRUE(run_until([&] { return etcd_.row->standby == 0; }));
    vote(5);
  }

  void start(std::size_t index) {
    const Machine& machine = machines_.at(index);
    ASSERT_TRUE(finish_incoming_stores(machine.config));
    const OpenStore open = std::bind_front(&Machine::open, &machine);
    failover::PairConfig config{.name = fmt::format("process{}", index),
                                .founds = index == 0,
                                .seed = prng_.next(),
                                .range_bytes = 8'000,
                                .staging = staging_of(machine.config, open)};
    config.staging->verify_next = [](const kv::KvStore& store, std::uint64_t& position) {
      return kv::verify_next_table(static_cast<const StoreOnSmallDisk&>(store).real(), position);
    };
    config.attachments = {[] { return std::vector<std::string>{kChannelName}; },
                          [open](const std::string& name) { return open(name, ""); },
                          {}};
    const failover::Etcd etcd = [this](std::optional<failover::Revision> swap,
                                       port::OneReply<failover::Revision> reply) {
      if (swap && swap->number == etcd_.number) etcd_ = {etcd_.number + 1, swap->row};
      reply(etcd_);
    };
    failover::Stores groups{{kGroupName, open(kGroupName, "").value()}};
    Running& process = processes_.at(index).emplace();
    process.pair =
        Pair::open(std::move(config), std::move(groups), etcd, process.runtime, process.metrics, Log()).value();
    for (std::size_t dialer = 0; dialer < 2 && processes_.at(1 - index); ++dialer) {
      Link& link = links_.at(dialer).emplace();
      link.accepted = pair(1 - dialer).join(link.frames.node.channel, false);
      link.dialed = pair(dialer).join(link.frames.service.channel, true);
      link.frames.node.serve = std::bind_front(&site::Endpoint::serve, link.accepted.get());
      link.frames.service.serve = std::bind_front(&site::Endpoint::serve, link.dialed.get());
    }
  }
  // The files are put back as they were before the process could clean up. A promotion would then do what follows.
  void crash(std::size_t index) {
    namespace fs = std::filesystem;
    const Machine& machine = machines_.at(index);
    const fs::path image = machine.folder.path() / "image";
    for (auto error = std::make_error_code(std::errc::interrupted); error;) {  // RocksDB may be deleting a file.
      fs::remove_all(image);
      fs::copy(machine.config.folder, image, fs::copy_options::recursive, error);
    }
    for (auto& link : links_) link.reset();
    processes_.at(index).reset();
    fs::remove_all(machine.config.folder);
    fs::rename(image, machine.config.folder);
    ASSERT_TRUE(finish_incoming_stores(machine.config));
  }
  void step() {
    for (auto& process : processes_)
      if (process) process->runtime.run_for(50);
    for (auto& link : links_)
      if (link) link->frames.pass_all();
  }
  bool run_until(const std::function<bool()>& condition) {
    for (int count = 0; count < 2'000 && !condition(); ++count) step();
    return condition();
  }
  void vote(std::uint32_t count) {
    for (const std::uint32_t end = vote_count_ + count; vote_count_ < end; ++vote_count_) {
      kv::WriteBatch batch;
      batch.put(vote_key(vote_count_), vote_value(vote_count_));
      ASSERT_TRUE(pair(0).store(kGroupName)->write(batch, false));
      ASSERT_TRUE(pair(0).attach(kChannelName).value()->write(batch, false));
    }
  }
  void restart_primary_after(const std::function<void()>& change) {
    crash(0);
    change();
    start(0);
    ASSERT_TRUE(run_until([&] { return pair(0).role() == Pair::Role::primary; }));
  }
  void expect_standby_has(std::uint32_t count) {
    crash(1);
    for (const char* name : kDatabaseNames) EXPECT_EQ(machines_[1].votes_in(name, vote_count_), first_votes(count));
  }
  Pair& pair(std::size_t index) { return *processes_.at(index)->pair; }
  bool is_healthy() {
    return std::ranges::all_of(processes_, [](auto& process) {
      return process->metrics.gauge("hanse_standby_in_step", "").value() == 1 && process->pair->problems().empty();
    });
  }
  bool both_report(const std::string& text) {
    return run_until([&] {
      return std::ranges::all_of(processes_, [&](auto& process) {
        const auto problems = process->pair->problems();
        return process->metrics.gauge("hanse_standby_in_step", "").value() == 0 &&
               std::ranges::any_of(problems, [&](const port::Problem& one) { return one.text.contains(text); });
      });
    });
  }
  void start_standby_until_verifying() {
    start(1);
    processes_[1]->runtime.held = StrandKind::snapshot;
    ASSERT_TRUE(both_report("it is verifying"));
  }

  Prng prng_{GetParam()};
  std::uint32_t vote_count_ = 0;
  failover::Revision etcd_;
  std::array<Machine, 2> machines_;
  std::array<std::optional<Running>, 2> processes_;
  std::array<std::optional<Link>, 2> links_;
};
using DamagedPair = RealPair;
using FullCopy = RealPair;

TEST_P(DamagedPair, LosesNoIntactCopyAndNoVote) {
  const std::string primary_folder = machines_[0].path_of(kDatabaseNames.at(prng_.below(2)));
  const auto invert_at_primary = [&, percent = 55 + prng_.below(30)] {
    invert_byte_of_largest_table(primary_folder, percent);
  };
  restart_primary_after(invert_at_primary);
  const bool is_standby_damaged = GetParam() % 3 != 0;
  if (is_standby_damaged)
    invert_byte_of_largest_table(machines_[1].path_of(kDatabaseNames.at(prng_.below(2))), 5 + prng_.below(30));
  const auto standby_votes = [&] {
    return std::pair(machines_[1].votes_in(kGroupName, vote_count_), machines_[1].votes_in(kChannelName, vote_count_));
  };
  const auto before = standby_votes();
  ASSERT_EQ(before.first.size() + before.second.size() < std::size_t{2} * kSharedCount, is_standby_damaged);

  start(1);
  ASSERT_TRUE(both_report("the primary's database of"));
  ASSERT_TRUE(run_until([&] { return machines_[1].has_copy(); }));
  crash(1);
  ASSERT_EQ(standby_votes(), before);

  restart_primary_after(invert_at_primary);
  for (int round = 0; round < 3; ++round) {
    start(1);
    ASSERT_TRUE(run_until([&] { return machines_[1].has_copy(); }));
    const std::uint32_t count_at_start = vote_count_;
    for (std::uint64_t left = prng_.below(45); left > 0; --left) {
      vote(static_cast<std::uint32_t>(prng_.below(2)));
      step();
    }
    if (prng_.chance(1, 3)) restart_primary_after([] {});
    crash(1);
    const auto [of_group, of_channel] = standby_votes();
    if (of_group == before.first && of_channel == before.second) continue;
    ASSERT_TRUE(std::ranges::includes(of_group, first_votes(count_at_start)));
    ASSERT_TRUE(std::ranges::includes(of_channel, first_votes(count_at_start)));
    break;
  }

  start(1);
  ASSERT_TRUE(run_until([&] { return is_healthy(); }));
  vote(1);
  bool is_acknowledged = false;
  pair(0).when_replicated([&] { is_acknowledged = true; });
  ASSERT_TRUE(run_until([&] { return is_acknowledged; }));
  crash(0);
  ASSERT_TRUE(run_until([&] { return pair(1).role() == Pair::Role::primary; }));
  expect_standby_has(vote_count_);
}
INSTANTIATE_TEST_SUITE_P(Seeds, DamagedPair, testing::Range<std::uint64_t>(0, 6));

TEST_P(FullCopy, IsGivenUpIfThereIsNoRoomForBoth) {
  for (const bool has_begun : {false, true}) {
    machines_[1].is_full = !has_begun;
    start(1);
    ASSERT_TRUE(run_until([&] { return !has_begun || machines_[1].has_copy(); }));
    machines_[1].is_full = true;
    EXPECT_TRUE(both_report("no room for a new copy"));
    EXPECT_FALSE(machines_[1].has_copy());
    expect_standby_has(kSharedCount);
  }
}

TEST_P(FullCopy, IsGivenUpIfItCannotBeReadBack) {
  start_standby_until_verifying();
  invert_byte_of_largest_table(machines_[1].path_of(kChannelName) + "/HANSE-INCOMING", 50);
  processes_[1]->runtime.held.reset();
  EXPECT_TRUE(both_report("cannot use its new copy"));
  expect_standby_has(kSharedCount);
}

TEST_P(FullCopy, IsInstalledBeforeATakeover) {
  start_standby_until_verifying();
  vote(1);
  step();
  crash(0);
  EXPECT_FALSE(run_until([&] { return pair(1).role() == Pair::Role::primary; }));
  processes_[1]->runtime.held.reset();
  EXPECT_TRUE(run_until([&] { return pair(1).role() == Pair::Role::primary; }));
  expect_standby_has(vote_count_);
}

TEST_P(FullCopy, RepairsAStandbyThatIsDamagedWhileItRuns) {
  start(1);
  ASSERT_TRUE(run_until([&] { return is_healthy(); }));
  invert_byte_of_largest_table(machines_[1].path_of(kGroupName), 50);
  EXPECT_TRUE(both_report("the standby's database is damaged"));
  EXPECT_TRUE(run_until([&] { return is_healthy(); }));
  expect_standby_has(vote_count_);
}

TEST_P(FullCopy, LeavesAStandbyUnhealthyWhileItCouldNotServe) {
  start(1);
  pair(1).set_obstacle("its port is in use", true);
  EXPECT_TRUE(both_report("cannot take over: its port is in use"));
  ASSERT_TRUE(run_until([&] { return etcd_.row->standby != 0; }));
  restart_primary_after([&] { EXPECT_FALSE(run_until([&] { return pair(1).role() == Pair::Role::primary; })); });
  pair(1).set_obstacle("", false);
  EXPECT_TRUE(run_until([&] { return is_healthy(); }));
}
INSTANTIATE_TEST_SUITE_P(Once, FullCopy, testing::Values(0));

// The outcome must be the same wherever the signal lands.
TEST(IncomingStores, AreAllInstalledAlthoughTheInstallationIsKilled) {
  for (const char* name : kDatabaseNames)
    for (const auto& [watched, exists] : {std::pair("/CURRENT", false), {"/HANSE-MOVING", true}}) {
      const Machine machine;
      for (const char* database : kDatabaseNames)
        for (const std::uint32_t number : {0U, 1U}) {
          const SharedStore store = machine.open(database, number == 0 ? "" : "/HANSE-INCOMING").value();
          kv::WriteBatch batch;
          batch.put(vote_key(number), vote_value(number));
          ASSERT_TRUE(store->write(batch, true));
          store->settle();
        }
      ASSERT_TRUE(write_small_file(machine.config.folder + "/incoming-complete", "", kPublicMode));
      const pid_t child = ::fork();
      ASSERT_GE(child, 0);
      if (child == 0) ::_exit(finish_incoming_stores(machine.config) ? 0 : 1);
      while (::waitpid(child, nullptr, WNOHANG) == 0)
        if (path_exists(machine.path_of(name) + watched) == exists) ::kill(child, SIGKILL);
      ASSERT_TRUE(finish_incoming_stores(machine.config));
      for (const char* database : kDatabaseNames) EXPECT_EQ(machine.votes_in(database, 2), Votes{1});
    }
}

}  // namespace
}  // namespace hanse::node
