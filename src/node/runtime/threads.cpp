// SPDX-License-Identifier: Apache-2.0
// Copyright the Hanse authors
#include "node/runtime/threads.hpp"

#include <pthread.h>

#include <condition_variable>
#include <mutex>
#include <optional>
#include <thread>
#include <utility>
#include <vector>

#include "base/cores.hpp"
#include "node/runtime/client_jobs.hpp"
#include "node/runtime/strand_load.hpp"
#include "node/runtime/thread_priority.hpp"

namespace hanse::node {
namespace {

using std::chrono::duration_cast;
using std::chrono::milliseconds;

const char* name_of(StrandKind kind) {  // as `top -H` shows it
  constexpr std::array kNames{"group", "writer", "execution", "admission", "incoming", "sync", "snapshot", "failover"};
  return kNames.at(std::to_underlying(kind));
}

// The turns of one strand, taken by its own thread and by others in passing. Whichever thread is taking a turn also
// sees to the wake-ups that arrive meanwhile, so the strand's thread is only woken when it can run.
class Turns {
 public:
  explicit Turns(Turn turn) : turn_(std::move(turn)) {}

  // Returns true if the caller must call take_in_passing().
  bool wake(bool can_pass) {
    Lock lock(mutex_);
    if (std::exchange(woken_, true) || running_) return false;
    if (can_pass && load_.is_light()) return true;
    due_ = kNow;
    unlock_and_notify(lock);
    return false;
  }

  void run(bool takes_others) {  // the strand's own thread
    for (bool over = false; !over;) {
      std::optional<RunInline> others;
      if (takes_others) others.emplace();
      Lock lock(mutex_);
      sleep(lock);
      const bool last = stopping_;
      over = take(lock) != kAtOnce && last;
    }
  }

  void take_in_passing() {
    const RequesterScope nobody(nullptr);  // A strand works for all clients.
    Lock lock(mutex_);
    if (running_ || stopping_ || !woken_) return;
    take(lock);
    for (int more = 3; due_ == kNow && more > 0 && !stopping_ && load_.is_light(); --more) take(lock);
    unlock_and_notify(lock);
  }

  void stop() {
    Lock lock(mutex_);
    stopping_ = true;
    unlock_and_notify(lock);
  }

 private:
  using Clock = StrandLoad::Clock;
  using Lock = std::unique_lock<std::mutex>;
  static constexpr Clock::time_point kNow = Clock::time_point::min(), kNever = Clock::time_point::max();

  milliseconds take(Lock& lock) {
    woken_ = false;
    running_ = true;
    lock.unlock();
    const Clock::time_point begin = Clock::now();
    const milliseconds wait = turn_();
    const Clock::time_point end = Clock::now();
    lock.lock();
    running_ = false;
    load_.add(begin, end);
    if (woken_ || wait == kAtOnce) due_ = kNow;
    else due_ = wait == kUntilWoken ? kNever : end + wait;
    return wait;
  }

  void sleep(Lock& lock) {
    while (running_ || (!stopping_ && Clock::now() < due_)) {
      const Clock::time_point until = running_ ? kNever : due_;
      sleeps_until_ = until;
      if (until == kNever) changed_.wait(lock);
      else changed_.wait_until(lock, until);
    }
    sleeps_until_ = kNow;
  }

  void unlock_and_notify(Lock& lock) {
    const bool would_oversleep = stopping_ || due_ < sleeps_until_;
    lock.unlock();
    if (would_oversleep) changed_.notify_one();
  }

  const Turn turn_;
  std::mutex mutex_;  // Guards the members below. It is not held during a turn.
  std::condition_variable changed_;
  StrandLoad load_;
  Clock::time_point due_ = kNever, sleeps_until_ = kNow;
  bool woken_ = false, running_ = false, stopping_ = false;
};

// What RunInline collects on a thread.
thread_local bool is_passing = false;
thread_local std::vector<std::shared_ptr<Turns>> woken_in_passing;

class ThreadStrand final : public Strand {
 public:
  ThreadStrand(StrandKind kind, Turn turn)
      : may_pass_(kind == StrandKind::group || kind == StrandKind::incoming || kind == StrandKind::admission),
        turns_(std::make_shared<Turns>(std::move(turn))),
        thread_([kind, turns = turns_] {
          pthread_setname_np(pthread_self(), name_of(kind));
          if (kind == StrandKind::admission) lower_thread_priority(Niceness::bulk_work);
          turns->run(kind != StrandKind::admission);
        }) {}
  ~ThreadStrand() override { stop(); }

  void wake() override {
    if (turns_->wake(may_pass_ && is_passing)) woken_in_passing.push_back(turns_);
  }

  void stop() override {
    if (!thread_.joinable()) return;
    turns_->stop();
    thread_.join();
  }

 private:
  const bool may_pass_;
  const std::shared_ptr<Turns> turns_;  // a thread that passes may still hold them when the strand is gone
  std::thread thread_;
};

void start_worker() {
  pthread_setname_np(pthread_self(), "work");
  lower_thread_priority(Niceness::bulk_work);
}

class PoolJobs final : public Jobs {
 public:
  explicit PoolJobs(WorkerPool& pool) : pool_(pool) {}
  ~PoolJobs() override { wait(); }

  void post(std::move_only_function<void()> job) override {
    {
      const std::lock_guard lock(mutex_);
      ++unfinished_;
    }
    pool_.post([this, job = std::move(job)]() mutable {
      job();
      job = nullptr;  // its captures must not outlive wait()
      const std::lock_guard lock(mutex_);
      if (--unfinished_ == 0) finished_.notify_all();
    });
  }
  void wait() override {
    std::unique_lock lock(mutex_);
    finished_.wait(lock, [this] { return unfinished_ == 0; });
  }

 private:
  WorkerPool& pool_;
  std::mutex mutex_;
  std::condition_variable finished_;
  std::size_t unfinished_ = 0;
};

}  // namespace

RunInline::RunInline() : outermost_(!std::exchange(is_passing, true)) {}
RunInline::~RunInline() {
  if (!outermost_) return;
  for (std::size_t i = 0; i < woken_in_passing.size(); ++i) std::shared_ptr(woken_in_passing[i])->take_in_passing();   // may add
  woken_in_passing.clear();
  is_passing = false;
}

Threads::Threads() : workers_(core_count(), start_worker), block_workers_(core_count(), start_worker) {}

std::unique_ptr<Strand> Threads::strand(StrandKind kind, Turn turn) {
  return std::make_unique<ThreadStrand>(kind, std::move(turn));
}

std::unique_ptr<Jobs> Threads::jobs() { return std::make_unique<PoolJobs>(workers_); }
std::unique_ptr<Jobs> Threads::client_jobs() {
  return std::make_unique<ClientJobs>(client_threads());
}
std::size_t Threads::client_threads() { return std::max<std::size_t>(1, core_count() / 2); }

Runtime::WorkerLimits Threads::worker_limits() const { return {.threads = workers_.concurrency()}; }

TimeMs Threads::steady_ms() const {
  return duration_cast<milliseconds>(std::chrono::steady_clock::now().time_since_epoch()).count();
}
TimeMs Threads::wall_ms() const {
  return duration_cast<milliseconds>(std::chrono::system_clock::now().time_since_epoch()).count() + wall_ahead_ms_;
}

void Threads::spread(std::size_t count, const std::function<void(std::size_t)>& each) {
  workers_.for_each(count, each);
}
void Threads::at_once(std::size_t count, const std::function<void(std::size_t)>& each) {
  block_workers_.for_each(count, each);
}

}  // namespace hanse::node
