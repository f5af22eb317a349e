// SPDX-License-Identifier: Apache-2.0
// Copyright the Hanse authors
// Strands, their queues and jobs on real threads.
#include "node/runtime/threads.hpp"

#include <gtest/gtest.h>
#include <sys/resource.h>

#include <atomic>
#include <future>
#include <thread>

#include "node/runtime/client_jobs.hpp"
#include "node/runtime/strand_load.hpp"
#include "node/runtime/strand_queue.hpp"

namespace hanse::node {
namespace {

// Adds up what its turns take.
struct Adder {
  explicit Adder(Runtime& runtime, std::size_t size_max = 16) : queue(size_max) {
    queue.start(runtime, StrandKind::group, [this] {
      queue.take_all(items);
      for (const int item : items) sum += item;
      return kUntilWoken;
    });
  }
  std::atomic<int> sum{0};
  std::vector<int> items;
  StrandQueue<int> queue;
};

TEST(Strand, TakesEveryItemOfSeveralThreads) {
  Threads threads;
  Adder adder(threads);
  {
    std::vector<std::jthread> producers;
    for (int producer = 0; producer < 3; ++producer)
      producers.emplace_back([&adder] {
        for (int i = 1; i <= 1000; ++i)
          while (!adder.queue.push(int{i})) std::this_thread::yield();
      });
  }
  adder.queue.stop();
  EXPECT_EQ(adder.sum, 3 * 500'500);
}

TEST(Strand, TakesEveryItemOfThreadsThatPass) {
  Threads threads;
  Adder adder(threads);
  {
    std::vector<std::jthread> producers;
    for (int producer = 0; producer < 3; ++producer)
      producers.emplace_back([&adder] {
        for (int i = 1; i <= 1000; ++i) {
          const RunInline here;
          EXPECT_TRUE(adder.queue.push_answer(int{i}));
        }
      });
  }
  while (adder.sum != 3 * 500'500) std::this_thread::yield();   // without stop(), which would take what was forgotten
  adder.queue.stop();
}

TEST(Strand, TakesWhatWaitsWhenItIsStoppedAndNothingAfterwards) {
  Threads threads;
  Adder adder(threads);
  EXPECT_TRUE(adder.queue.push(1));
  adder.queue.stop();
  EXPECT_EQ(adder.sum, 1);
  EXPECT_FALSE(adder.queue.push(2));
  EXPECT_FALSE(adder.queue.push_answer(2));
}

TEST(Strand, GetsItsTurnFromAThreadThatWokeItRunInline) {
  Threads threads;
  std::vector<std::thread::id> turns;
  const auto strand = threads.strand(StrandKind::group, [&] {
    turns.push_back(std::this_thread::get_id());
    return kUntilWoken;
  });
  const auto waker = threads.strand(StrandKind::incoming, [&] {
    strand->wake();
    return kUntilWoken;
  });
  {
    const RunInline here;
    waker->wake();
    EXPECT_TRUE(turns.empty());
  }
  EXPECT_EQ(turns, std::vector{std::this_thread::get_id()}) << "also where a turn in passing woke it";
  waker->stop();
  {
    const RunInline here;
    strand->wake();
    strand->stop();
    turns.clear();
  }
  EXPECT_TRUE(turns.empty()) << "none after stop()";
}

TEST(Strand, ThatIsWokenDuringInlineTurnsGoesBackToItsOwnThread) {
  Threads threads;
  std::promise<std::thread::id> last;
  int turns = 0;
  std::unique_ptr<Strand> strand;
  strand = threads.strand(StrandKind::group, [&] {
    if (++turns < 10) strand->wake();
    if (turns == 10) last.set_value(std::this_thread::get_id());
    return kUntilWoken;
  });
  {
    const RunInline here;
    strand->wake();
  }
  EXPECT_NE(last.get_future().get(), std::this_thread::get_id());
}

TEST(StrandLoad, IsLightAfterShortBurstsOnly) {
  StrandLoad load;
  StrandLoad::Clock::time_point now;
  const auto run = [&](int tasks, int idle_us, int busy_us) {
    for (int i = 0; i < tasks; ++i) {
      const auto begin = now + std::chrono::microseconds(idle_us);
      now = begin + std::chrono::microseconds(busy_us);
      load.add(begin, now);
    }
    return load.is_light();
  };
  EXPECT_TRUE(run(8, 0, 100)) << "a burst";
  EXPECT_TRUE(run(1'000, 60, 40));
  EXPECT_FALSE(run(1'000, 40, 60)) << "busy for more than half of the time";
  EXPECT_TRUE(run(1, 5'000, 100)) << "a short pause ends an overload of any length";
  EXPECT_FALSE(run(1, 1'000'000, 2'000)) << "a long task";
}

TEST(ClientJobs, ThatTakeLongHoldNothingElseUp) {
  Threads threads;
  const auto jobs = threads.jobs(), clients = threads.client_jobs();
  std::promise<void> open;
  const std::shared_future<void> gate(open.get_future());
  for (int i = 0; i < 100; ++i) clients->post([gate] { gate.wait(); });
  std::promise<void> done;
  jobs->post([&] { done.set_value(); });
  EXPECT_EQ(done.get_future().wait_for(std::chrono::seconds(20)), std::future_status::ready);
  open.set_value();
}

// A block of transactions that run for seconds, in parts: no vote was checked meanwhile.
TEST(Runtime, ABlockThatRunsLongHoldsNothingElseUp) {
  Threads threads;
  const std::size_t parts = threads.worker_limits().threads;
  std::promise<void> open;
  const std::shared_future<void> gate(open.get_future());
  std::atomic<std::size_t> begun = 0;
  std::jthread block([&] { threads.at_once(parts, [&](std::size_t) { ++begun, gate.wait(); }); });
  while (begun < parts) std::this_thread::yield();
  std::promise<void> checked, done;
  std::jthread votes([&] {
    threads.for_each_piece(64, 8, 8, [](std::size_t, std::size_t) {});
    checked.set_value();
  });
  const auto jobs = threads.jobs();
  jobs->post([&] { done.set_value(); });
  EXPECT_EQ(checked.get_future().wait_for(std::chrono::seconds(20)), std::future_status::ready);
  EXPECT_EQ(done.get_future().wait_for(std::chrono::seconds(20)), std::future_status::ready);
  open.set_value();
}

TEST(ClientJobs, EndWithWhatHasBegun) {
  ClientJobs clients(1);
  std::promise<void> begun, open;
  const std::shared_future<void> gate(open.get_future());
  std::atomic<int> ran = 0;
  const auto reply = std::make_shared<int>();          // held by those that wait
  clients.post([&, gate] { begun.set_value(), gate.wait(), ++ran; });
  begun.get_future().wait();
  for (int i = 0; i < 100; ++i) clients.post([&ran, reply] { ++ran; });
  std::jthread stopping([&] { clients.wait(); });
  while (reply.use_count() > 1) std::this_thread::yield();
  EXPECT_EQ(ran, 0);
  open.set_value();
  stopping.join();
  EXPECT_EQ(ran, 1);
  clients.post([&] { ++ran; });                        // reads go on afterwards
  while (ran == 1) std::this_thread::yield();
}

// Queues jobs behind one that blocks, and records the names of those that run.
struct QueuedQueries {
  explicit QueuedQueries(std::chrono::milliseconds wait_max = std::chrono::minutes(1)) : jobs(1, wait_max) {
    std::promise<void> begun;
    auto has_begun = begun.get_future();
    jobs.post([this, begun = std::move(begun)]() mutable {
      begun.set_value();
      open.get_future().wait();
    });
    has_begun.wait();
  }
  void post(const RequesterPtr& requester, std::string_view names) {
    const RequesterScope scope(requester);
    for (const char name : names) jobs.post_query([this, name, held = held] { order += name; });
  }
  std::string run() {
    open.set_value();
    while (held.use_count() > 1) std::this_thread::yield();
    jobs.wait();
    return order;
  }

  std::promise<void> open;
  std::string order;
  const std::shared_ptr<int> held = std::make_shared<int>();  // by each query until it has run or been dropped
  ClientJobs jobs;
};

TEST(ClientJobs, ServeClientsAndTheirConnectionsInTurn) {
  QueuedQueries queries;
  queries.post(std::make_shared<Requester>("busy"), "aaa");
  queries.post(std::make_shared<Requester>("busy"), "bb");
  queries.post(std::make_shared<Requester>("other"), "cc");
  EXPECT_EQ(queries.run(), "acbcaba");
}

TEST(ClientJobs, DropTheQueriesOfARequesterThatHasLeft) {
  QueuedQueries queries;
  const auto gone = std::make_shared<Requester>("client");
  queries.post(gone, "aaa");
  queries.post(std::make_shared<Requester>("client"), "b");
  gone->leave();
  EXPECT_EQ(queries.run(), "b");
}

TEST(ClientJobs, DropQueriesThatHaveWaitedTooLong) {
  QueuedQueries queries(std::chrono::milliseconds(-1));
  const auto requester = std::make_shared<Requester>("client");
  queries.post(requester, "a");
  EXPECT_EQ(queries.run(), "");
  EXPECT_FALSE(requester->has_left());
}

TEST(ClientJobs, YieldEvenInAProcessWithALowPriority) {
  const auto exit_with_nice_of_a_job = [](int of_process) {
    setpriority(PRIO_PROCESS, 0, of_process);
    ClientJobs clients(1);
    std::promise<int> nice;
    auto result = nice.get_future();
    clients.post([&] { nice.set_value(getpriority(PRIO_PROCESS, 0)); });  // On Linux, that of the calling thread.
    std::_Exit(result.get());
  };
  const int of_process = std::max(getpriority(PRIO_PROCESS, 0), 10);
  EXPECT_EXIT(exit_with_nice_of_a_job(of_process), testing::ExitedWithCode(std::min(of_process + 8, 19)), "");
}

TEST(Strand, HasAnotherTurnWhenItsTimeCame) {
  Threads threads;
  std::promise<void> third;
  int turns = 0;
  const auto strand = threads.strand(StrandKind::group, [&] {
    if (++turns == 3) third.set_value();
    return turns < 3 ? std::chrono::milliseconds(1) : kUntilWoken;
  });
  strand->wake();
  third.get_future().wait();
  strand->stop();
  EXPECT_EQ(turns, 4) << "stop() takes a last turn";
}

TEST(Strand, StopsWhenItCannotGoOnAndFinishesWhatItCan) {
  Threads threads;
  int steps = 0;
  const auto strand =
      threads.strand(StrandKind::writer, [&] { return ++steps % 5 == 0 ? std::chrono::milliseconds::max() : kAtOnce; });
  strand->stop();
  EXPECT_EQ(steps, 5);
}

TEST(StrandQueue, RefusesWhenFullAndLeavesTheItem) {
  Threads threads;
  StrandQueue<std::unique_ptr<int>> queue(1);
  queue.start(threads, StrandKind::group, [] { return kUntilWoken; });
  EXPECT_TRUE(queue.push(std::make_unique<int>(1)));
  EXPECT_TRUE(queue.full());
  auto second = std::make_unique<int>(2);
  EXPECT_FALSE(queue.push(std::move(second)));
  EXPECT_TRUE(second);
  EXPECT_TRUE(queue.push_answer(std::move(second))) << "an answer goes beyond the bound";
  EXPECT_EQ(queue.size(), 2u);
  queue.stop();
}

TEST(Jobs, AreAllDoneWhenTheirOwnerGoes) {
  Threads threads;
  std::atomic<int> done{0};
  {
    const auto jobs = threads.jobs();
    for (int i = 0; i < 100; ++i) jobs->post([&done] { ++done; });
  }
  EXPECT_EQ(done, 100);
}

TEST(Jobs, WaitsForThoseThatJobsAskFor) {
  Threads threads;
  std::atomic<bool> done{false};
  const auto jobs = threads.jobs();
  jobs->post([&] { jobs->post([&] { done = true; }); });
  jobs->wait();
  EXPECT_TRUE(done);
}

TEST(Runtime, CallsEachItemOnce) {
  Threads threads;
  for (const std::size_t count : {0u, 2u, 1000u}) {
    std::vector<std::atomic<int>> calls(count);
    threads.for_each(count, [&](std::size_t i) { ++calls[i]; });
    for (const auto& one : calls) EXPECT_EQ(one, 1);
  }
}

TEST(Runtime, CallsPiecesThatHoldEachItemOnce) {
  Threads threads;
  for (const auto& [count, pieces_wanted] : {std::pair{0, 0}, {1, 1}, {3, 1}, {4, 1}, {8, 1}, {9, 2}, {17, 2}, {64, 2}, {65, 3}, {256, 8}}) {
    std::vector<std::atomic<int>> calls(static_cast<std::size_t>(count));
    std::atomic<int> pieces = 0;
    threads.for_each_piece(calls.size(), 8, 32, [&](std::size_t first, std::size_t end) {
      ++pieces;
      for (std::size_t i = first; i < end; ++i) ++calls[i];
    });
    EXPECT_EQ(pieces, pieces_wanted) << count;
    for (const auto& one : calls) EXPECT_EQ(one, 1) << count;
  }
}

}  // namespace
}  // namespace hanse::node
