// SPDX-License-Identifier: Apache-2.0
// Copyright the Hanse authors
#include "node/executors/remote_round.hpp"

#include "computing/executor/parallel_proofs.hpp"
#include "node/executors/check_result.hpp"
#include "node/executors/remote_job.hpp"

namespace hanse::node::executors {
namespace {

using Nanoseconds = std::chrono::duration<double, std::nano>;

constexpr auto kPollInterval = std::chrono::milliseconds(5);  // for obsolete blocks and late partitions
constexpr auto kPartTimeout = std::chrono::seconds(120);      // frees the thread of an unresponsive executor
constexpr double kSlowNsPerGas = 20;                          // plain code takes 1 or 2
constexpr int kLoneGraceFactor = 5;                           // applies if no finished partition gives a baseline

// Shared with the jobs, whose replies may come after the round.
struct Wakeup {
  std::mutex mutex;
  std::condition_variable changed;
  bool is_due = false;
};

class Round {
 public:
  Round(BlockInRounds& block, std::span<const executor::Part* const> parts, executor::SharedBudget* shared)
      : block_(block), executors_(block.executors), shared_(shared) {
    tasks_.reserve(parts.size());
    for (const executor::Part* part : parts) {
      Task& task = tasks_.emplace_back(Task{part});
      for (const std::uint32_t index : part->indices)
        task.gas += block.parallel.gas_history.expected_gas(*block.transactions[index]);
    }
  }
  Round(const Round&) = delete;
  ~Round() {
    for (const Task& task : tasks_)
      if (task.job) task.job->abandon();
    state_->end();
  }

  Result<std::vector<executor::PartResult>> run() {
    queue_parts();
    while (std::ranges::any_of(tasks_, [](const Task& task) { return !task.result; })) {
      if (block_.stopping || (block_.context.discarded != nullptr && *block_.context.discarded))
        return fail(Code::unreachable, "the block is no longer needed");
      for (Task& task : tasks_)
        if (task.job && task.job->is_agreed()) accept_result(task);
      send_queued();
      const std::vector<Task*> own = tasks_to_run_here();
      if (own.empty()) wait();
      else TRY(run_here(own));
    }
    if (const auto pace = slowest().ns_per_gas; pace > 0) block_.ns_per_gas = pace;
    std::vector<executor::PartResult> results;
    results.reserve(tasks_.size());
    for (Task& task : tasks_) results.push_back(std::move(*task.result));
    return results;
  }

 private:
  struct Task {
    const executor::Part* part = nullptr;
    std::uint64_t gas = 0;           // expected
    std::shared_ptr<RemoteJob> job;  // until it is ended
    std::optional<executor::PartResult> result;
    Clock::duration took{};
    bool is_queued = false;
  };
  struct Slowest {
    Clock::duration took{};
    double ns_per_gas = 0;
  };

  bool is_heavy(const Task& task) const { return task.gas > executors_.thresholds.part_gas_min; }

  // The node keeps a share proportional to its threads. It takes the heaviest partitions, to save their transfer time.
  void queue_parts() {
    std::vector<Task*> heavy;
    for (Task& task : tasks_)
      if (is_heavy(task)) heavy.push_back(&task);
    std::ranges::stable_sort(heavy, std::greater(), &Task::gas);
    std::size_t kept = 0;
    if (executors_.settings.node_executes) {
      const std::size_t own = block_.parallel.threads;
      kept = std::max<std::size_t>(1, heavy.size() * own / (own + executors_.capacity(JobKind::part)));
    }
    for (std::size_t i = heavy.size(); i-- > kept;) {
      queued_.push_back(heavy[i]);
      heavy[i]->is_queued = true;
    }
  }

  // Partitions without a free executor run locally. If node_executes is off, they wait for this round's jobs instead.
  void send_queued() {
    const auto take_next = [this]() -> Task& {
      Task& task = *queued_.back();
      queued_.pop_back();
      task.is_queued = false;
      return task;
    };
    const bool is_over = shared_ != nullptr && shared_->is_exceeded();
    while (!queued_.empty() && !is_over) {
      Seats seats = executors_.reserve(JobKind::part);
      if (seats.empty()) break;
      send(take_next(), std::move(seats));
    }
    if (is_over || executors_.settings.node_executes || !has_jobs())
      while (!queued_.empty()) take_next();
  }

  bool has_jobs() const {
    return std::ranges::any_of(tasks_, [](const Task& task) { return task.job != nullptr; });
  }

  void send(Task& task, Seats seats) {
    task.job = std::make_shared<RemoteJob>(executors_, JobKind::part, std::move(seats));
    RunPart request{task.job->token(), JobContext::of(block_.context, state_->name()), *task.part, {}, task.gas};
    request.transactions.reserve(task.part->indices.size());
    for (const std::uint32_t index : task.part->indices) request.transactions.push_back(*block_.transactions[index]);
    task.job->send(request, state_, kPartTimeout, [wakeup = wakeup_] {
      const std::lock_guard lock(wakeup->mutex);
      wakeup->is_due = true;
      wakeup->changed.notify_one();
    });
  }

  void accept_result(Task& task) {
    const auto job = std::exchange(task.job, nullptr);
    const Done& done = job->answer();
    auto result = checked_part_result(*block_.context.config, block_.transactions, *task.part, done.result);
    if (!result) return job->reject();
    if (changes_config(result->diff)) return job->abandon();
    job->accept();
    if (shared_ != nullptr)
      for (const Receipt& receipt : result->receipts) shared_->charge(receipt);
    block_.run_us += done.run_us;
    block_.wait_us += done.wait_us;
    task.result = std::move(*result);
    task.took = *job->answered_after();
    executors_.parts_elsewhere.add();
  }

  Slowest slowest() const {
    Slowest found;
    for (const Task& task : tasks_) {
      if (!task.result || !is_heavy(task)) continue;
      found.took = std::max(found.took, task.took);
      found.ns_per_gas = std::max(found.ns_per_gas, Nanoseconds(task.took).count() / static_cast<double>(task.gas));
    }
    return found;
  }

  bool is_late(const Task& task, const Slowest& others) const {
    const auto at = [&](double ns_per_gas) { return Nanoseconds(ns_per_gas * static_cast<double>(task.gas)); };
    const auto waited = Clock::now() - task.job->sent_at();
    const auto grace_period = executors_.thresholds.grace_period;
    if (const auto twin = task.job->answered_after()) return waited > grace_period + 2 * std::max(*twin, others.took);
    if (others.ns_per_gas > 0)
      return waited > grace_period + 2 * others.took && waited > grace_period + 2 * at(others.ns_per_gas);
    return waited > kLoneGraceFactor * grace_period + at(std::max(kSlowNsPerGas, 4 * block_.ns_per_gas));
  }

  std::vector<Task*> tasks_to_run_here() {
    const Slowest others = slowest();
    std::vector<Task*> own;
    for (Task& task : tasks_) {
      if (task.result || task.is_queued) continue;
      const auto state = task.job ? task.job->state() : RemoteJob::State::failed;
      if (state == RemoteJob::State::running ? is_late(task, others) : state != RemoteJob::State::agreed)
        own.push_back(&task);
    }
    return own;
  }

  Result<void> run_here(std::span<Task* const> own) {
    std::vector<Result<void>> ran(own.size());
    if (own.size() == 1) ran[0] = run_here(*own[0]);
    else block_.parallel.for_each(own.size(), [&](std::size_t i) { ran[i] = run_here(*own[i]); });
    for (const auto& one : ran) TRY(one);
    return {};
  }

  // A dispute needs the whole result, so the shared budget must not shorten that run.
  Result<void> run_here(Task& task) const {
    const auto began = Clock::now();
    const bool is_disputed = task.job && task.job->state() == RemoteJob::State::disputed;
    executor::SharedBudget* const shared = is_disputed ? nullptr : shared_;
    const executor::ForEach* const for_each = block_.parallel.threads >= 2 ? &block_.parallel.for_each : nullptr;
    auto result = TRY(executor::run_with_parallel_proofs(block_.context, for_each, [&] {
      return executor::run_part(block_.context, block_.transactions, block_.parent, *task.part, shared,
                                task.job ? &task.job->is_agreed() : nullptr);
    }));
    if (task.job && task.job->is_agreed()) return {};
    if (const auto job = std::exchange(task.job, nullptr)) {
      if (shared != nullptr && shared->is_exceeded()) job->abandon();
      else job->replace(tars::encode(result));
    }
    task.result = std::move(result);
    task.took = Clock::now() - began;
    if (!task.part->indices.empty()) executors_.parts_here.add();
    return {};
  }

  void wait() const {
    if (!has_jobs()) return;
    std::unique_lock lock(wakeup_->mutex);
    wakeup_->changed.wait_for(lock, kPollInterval, [this] { return wakeup_->is_due; });
    wakeup_->is_due = false;
  }

  BlockInRounds& block_;
  Executors& executors_;
  executor::SharedBudget* const shared_;
  std::vector<Task> tasks_;
  std::vector<Task*> queued_;  // for executors; the heaviest last
  const std::shared_ptr<Wakeup> wakeup_ = std::make_shared<Wakeup>();
  const std::shared_ptr<ServedState> state_ =
      std::make_shared<ServedState>(StateName{block_.context.parent_header, block_.context.head.number - 1},
                                    block_.parent, block_.context.block_hash);
};

}  // namespace

Result<std::vector<executor::PartResult>> run_round(BlockInRounds& block, std::span<const executor::Part* const> parts,
                                                    executor::SharedBudget* shared) {
  return Round(block, parts, shared).run();
}

}  // namespace hanse::node::executors
