// SPDX-License-Identifier: Apache-2.0
// Copyright the Hanse authors
#include "node/executors/worker.hpp"

#include <pthread.h>

#include <condition_variable>
#include <thread>

#include "computing/executor/parallel_proofs.hpp"
#include "node/executors/run_job.hpp"
#include "node/runtime/thread_priority.hpp"

namespace hanse::node::executors {
namespace {

constexpr std::size_t kWaitingPerThread = 16;
constexpr std::size_t kGroupsMax = 256;

std::unexpected<Error> cancelled() { return fail(Code::refused, "the job was cancelled"); }

executor::BlockContext block_context(const JobContext& job, const RemoteState& state,
                                     const std::atomic<bool>& is_cancelled) {
  return {.config = &job.config,
          .head = job.head,
          .proposal = job.proposal,
          .parent_header = job.parent_header,
          .block_hash = [&state](BlockNumber number) { return state.block_hash(number); },
          .discarded = &is_cancelled,
          .is_over = job.is_over,
          .prevrandao = job.prevrandao};
}

// Returns the partition's transactions at their indices in the proposal. Other entries are null.
Result<std::vector<const Transaction*>> transactions_of(const RunPart& request) {
  constexpr std::uint32_t kIndexMax = 1u << 22;  // the hashes of so many would not fit into a proposal
  const auto& indices = request.part.indices;
  const bool rise = std::ranges::adjacent_find(indices, std::greater_equal()) == indices.end();
  if (indices.empty() || indices.size() != request.transactions.size() || !rise || indices.back() >= kIndexMax)
    return fail(Code::bad_request, "the partition's indices do not match its transactions");
  std::vector<const Transaction*> transactions(indices.back() + 1);
  for (std::size_t i = 0; i < indices.size(); ++i) transactions[indices[i]] = &request.transactions[i];
  return transactions;
}

}  // namespace

class Worker::Pool {
 public:
  Pool(JobKind kind, std::size_t thread_count) : waiting_max_(kWaitingPerThread * thread_count) {
    for (std::size_t i = 0; i < thread_count; ++i) threads_.emplace_back([this, kind] { run(kind); });
  }
  ~Pool() {
    {
      const std::lock_guard lock(mutex_);
      is_stopping_ = true;
    }
    changed_.notify_all();
  }

  bool is_full() const {
    const std::lock_guard lock(mutex_);
    return waiting_.size() >= waiting_max_;
  }
  void post(std::move_only_function<void()> job) {
    {
      const std::lock_guard lock(mutex_);
      waiting_.push_back(std::move(job));
    }
    changed_.notify_one();
  }

 private:
  void run(JobKind kind) {
    pthread_setname_np(pthread_self(), kJobKinds.at(static_cast<std::size_t>(kind)));
    if (kind == JobKind::query) lower_thread_priority(Niceness::client_jobs);
    for (;;) {
      std::unique_lock lock(mutex_);
      changed_.wait(lock, [this] { return is_stopping_ || !waiting_.empty(); });
      if (is_stopping_) return;
      auto job = std::move(waiting_.front());
      waiting_.pop_front();
      lock.unlock();
      job();
    }
  }

  const std::size_t waiting_max_;
  mutable std::mutex mutex_;
  std::condition_variable changed_;
  std::deque<std::move_only_function<void()>> waiting_;
  bool is_stopping_ = false;
  std::vector<std::jthread> threads_;
};

// One link's jobs and caches. Shared by the endpoint and by the jobs, which may outlast it.
class Worker::Session : public std::enable_shared_from_this<Session> {
 public:
  Session(const Worker& worker, std::shared_ptr<port::Channel> node) : worker_(worker), node_(std::move(node)) {}

  void handle(RunPart request, port::OneReply<Done> reply) {
    const Token token = request.token;
    post(JobKind::part, token, std::move(reply),
         [this, request = std::move(request)](const Flag& is_cancelled) { return run(request, is_cancelled); });
  }
  void handle(RunQuery request, port::OneReply<Done> reply) {
    const Token token = request.token;
    post(JobKind::query, token, std::move(reply),
         [this, request = std::move(request)](const Flag& is_cancelled) { return run(request, is_cancelled); });
  }
  void handle(RecoverSigners request, port::OneReply<Done> reply) {
    if (request.transactions.size() > kSignersMax) return reply(fail(Code::too_large, "too many signers in one job"));
    post(JobKind::signers, 0, std::move(reply), [request = std::move(request)](const Flag&) mutable -> Result<Done> {
      const auto began = std::chrono::steady_clock::now();
      Bytes signers = recover_signers(std::move(request));
      const auto us = (std::chrono::steady_clock::now() - began) / std::chrono::microseconds(1);
      return Done{std::move(signers), static_cast<std::uint32_t>(us)};
    });
  }
  void handle(const Cancel& cancel) {
    const std::lock_guard lock(mutex_);
    if (const auto found = jobs_.find(cancel.token); found != jobs_.end()) found->second = true;
  }
  void cancel_all() {
    const std::lock_guard lock(mutex_);
    for (auto& [token, is_cancelled] : jobs_) is_cancelled = true;
  }

 private:
  using Flag = std::atomic<bool>;

  void post(JobKind kind, Token token, port::OneReply<Done> reply,
            std::move_only_function<Result<Done>(const Flag& is_cancelled)> work) {
    Pool& pool = *worker_.pools_[kind];
    if (pool.is_full()) return reply(fail(Code::rate_limited, "the executor's job queue is full"));
    std::unique_lock lock(mutex_);
    const auto job = jobs_.emplace(token, false);
    lock.unlock();
    pool.post([this, self = shared_from_this(), kind, job, work = std::move(work), reply = std::move(reply)]() mutable {
      const Flag& is_cancelled = job->second;
      auto done = is_cancelled ? cancelled() : work(is_cancelled);
      if (is_cancelled) done = cancelled();  // a run that was cut short may look like a result
      const auto outcome = done ? JobOutcome::done : is_cancelled ? JobOutcome::cancelled : JobOutcome::failed;
      worker_.metrics_.jobs(kind, outcome).add();
      if (done) worker_.metrics_.observe(kind, done->run_us, done->wait_us);
      {
        const std::lock_guard guard(mutex_);
        jobs_.erase(job);
      }
      reply(std::move(done));
    });
  }

  Result<Done> run(const RunPart& request, const Flag& is_cancelled) {
    const auto transactions = TRY(transactions_of(request));
    RemoteState state(*node_, request.token, worker_.row_metrics_);
    TRY(state.open(*cache_of(request.context), request.context.state, true));
    const auto context = block_context(request.context, state, is_cancelled);
    const executor::ForEach for_each = std::bind_front(&WorkerPool::for_each, &worker_.proof_threads_);
    const auto run_part = [&] { return executor::run_part(context, transactions, state, request.part); };
    return state.run(worker_.config_.guessing, request.expected_gas, [&]() -> Result<Bytes> {
      const auto result = TRY(
          executor::run_with_parallel_proofs(context, worker_.config_.threads >= 2 ? &for_each : nullptr, run_part));
      return tars::encode(result);
    });
  }

  Result<Done> run(const RunQuery& request, const Flag& is_cancelled) {
    RemoteState state(*node_, request.token, worker_.row_metrics_);
    TRY(state.open(*cache_of(request.context), request.context.state, false));
    const auto context = block_context(request.context, state, is_cancelled);
    return state.run(worker_.config_.guessing, 0, [&]() -> Result<Bytes> {
      const auto result = TRY(run_query(context, request.query, state));
      return tars::encode(result);
    });
  }

  // A new group resets all caches to a smaller share. Running jobs may still use a replaced cache.
  std::shared_ptr<RowCache> cache_of(const JobContext& job) {
    const std::lock_guard lock(mutex_);
    if (!caches_.contains(job.config.group_id)) {
      if (caches_.size() == kGroupsMax) caches_.clear();
      caches_[job.config.group_id];
      for (auto& [group, cache] : caches_)
        cache = std::make_shared<RowCache>(worker_.config_.cache_bytes / caches_.size());
    }
    return caches_[job.config.group_id];
  }

  const Worker& worker_;
  const std::shared_ptr<port::Channel> node_;
  std::mutex mutex_;                 // Guards the next two members.
  std::multimap<Token, Flag> jobs_;  // true: cancelled
  std::map<std::string, std::shared_ptr<RowCache>> caches_;
};

class Worker::End final : public site::Endpoint {
 public:
  explicit End(std::shared_ptr<Session> session) : session_(std::move(session)) {}
  ~End() override { session_->cancel_all(); }

  void serve(const port::Head& head, BytesView body, port::RawReply reply) override {
    ToExecutor::serve(*session_, head, body, std::move(reply));
  }

 private:
  const std::shared_ptr<Session> session_;
};

Worker::Worker(WorkerConfig config, Registry& metrics)
    : config_(std::move(config)), metrics_(metrics), row_metrics_(metrics), proof_threads_(config_.threads, [] {}) {
  for (const JobKind kind : {JobKind::part, JobKind::query, JobKind::signers})
    pools_[kind] = std::make_unique<Pool>(kind, config_.threads);
  metrics_.threads.set(static_cast<double>(config_.threads));
}

Worker::~Worker() = default;

std::unique_ptr<site::Endpoint> Worker::join(std::shared_ptr<port::Channel> node) {
  FromExecutor::notify(*node, Ready{static_cast<std::uint32_t>(config_.threads), config_.machine});
  return std::make_unique<End>(std::make_shared<Session>(*this, std::move(node)));
}

}  // namespace hanse::node::executors
