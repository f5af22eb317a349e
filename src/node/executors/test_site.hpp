// SPDX-License-Identifier: Apache-2.0
// Copyright the Hanse authors
// For tests and benchmarks: a node's Executors with real workers in one process. A thread for each link carries its
// frames, and a test may change or lose the executor's answers on the way.
#pragma once

#include <future>
#include <thread>

#include "access/rpc/version.hpp"
#include "computing/vm/assembler.hpp"
#include "node/executors/executors.hpp"
#include "node/executors/worker.hpp"

namespace hanse::node::executors {

// Offloads all work, without backoff and with a timeout that tests do not reach.
inline constexpr Thresholds kSendEverything{.block_gas_min = 0,
                                            .transaction_gas_min = 0,
                                            .part_gas_min = 0,
                                            .signers_min = 1,
                                            .large_batch = 1,
                                            .grace_period = std::chrono::minutes(10),
                                            .rest = {},
                                            .backs_off = false};

// Counts down from its input's first word, at 23 gas a step. Then it adds one to the slot of its caller, logs, and
// returns the sum.
inline Bytes counting_code() {
  using namespace hanse::vm;
  Assembly code;
  code.push(0).op({CALLDATALOAD, JUMPDEST}).push(Bytes(32, 0xff)).op({ADD, DUP1}).push(2).op({JUMPI});
  code.op({CALLER, SLOAD}).push(1).op({ADD, DUP1, CALLER, SSTORE, CALLER}).push(0).push(0).op({LOG1});
  return code.return_top().bytes;
}

class TestExecutor {
 public:
  using Tamper = std::function<bool(Bytes& encoded_done)>;  // Runs on the link's thread. False drops the reply.

  TestExecutor(Executors& node, std::string name, const WorkerConfig& config, Tamper tamper, const std::string& build)
      : worker_(config, metrics),
        tamper_(std::move(tamper)),
        at_node_(node.join(to_executor_, std::move(name), build)),
        at_executor_(worker_.join(to_node)),
        thread_([this] { carry(); }) {
    std::ignore = ask(GetBlockHash{});  // The round trip ensures that Ready has arrived.
  }
  ~TestExecutor() {
    kill();
    thread_.join();
  }

  void kill() {
    change([this] { is_dead_ = true; });
  }
  void let_time_pass(TimeMs time_ms) { to_executor_->advance(time_ms); }
  template <class Request>
  Result<typename Request::Reply> ask(const Request& request) {  // Queries the node as this executor.
    std::promise<Result<typename Request::Reply>> promise;
    auto future = promise.get_future();
    FromExecutor::call(*to_node, request, 1,
                       [promise = std::move(promise)](auto answer) mutable { promise.set_value(std::move(answer)); });
    return future.get();
  }

  Registry metrics;
  const RowMetrics rows{metrics};
  const std::shared_ptr<port::Channel> to_node = channel(true);

 private:
  struct Frame {
    bool is_for_node = false;
    Bytes head, body;
  };

  void change(const std::function<void()>& what) {
    const std::lock_guard lock(mutex_);
    what();
    changed_.notify_one();
  }
  std::shared_ptr<port::Channel> channel(bool is_for_node) {
    return std::make_shared<port::Channel>([=, this](BytesView head, const port::SharedBytes& body, port::Delivery) {
      change([&] { frames_.push_back({is_for_node, to_bytes(head), *body}); });
      return true;
    });
  }
  void carry() {
    for (;;) {
      std::unique_lock lock(mutex_);
      changed_.wait(lock, [this] { return is_dead_ || !frames_.empty(); });
      if (is_dead_) break;
      Frame frame = std::move(frames_.front());
      frames_.pop_front();
      lock.unlock();
      const bool is_done = frame.is_for_node && tars::decode<port::Head>(frame.head)->kind == port::FrameKind::reply;
      if (is_done && tamper_ && !tamper_(frame.body)) continue;
      site::Endpoint& end = frame.is_for_node ? *at_node_ : *at_executor_;
      const auto taken = (frame.is_for_node ? to_executor_ : to_node)
                             ->receive(frame.head, std::move(frame.body),
                                       [&](const port::Head& head, BytesView body, port::RawReply reply) {
                                         end.serve(head, body, std::move(reply));
                                       });
      CHECK(taken.has_value());
    }
    at_node_.reset();
    at_executor_.reset();
    to_executor_->close("the link has ended");
    to_node->close("the link has ended");
  }

  std::mutex mutex_;
  std::condition_variable changed_;
  std::deque<Frame> frames_;
  bool is_dead_ = false;
  const std::shared_ptr<port::Channel> to_executor_ = channel(false);
  Worker worker_;
  const Tamper tamper_;
  std::unique_ptr<site::Endpoint> at_node_, at_executor_;
  std::thread thread_;
};

// An executor that changes its results, which are of type T.
template <class T>
TestExecutor::Tamper changing(std::function<void(T&)> change) {
  return [change = std::move(change)](Bytes& encoded) {
    Done done = tars::decode<Done>(encoded).value();
    if constexpr (std::same_as<T, Bytes>) {
      change(done.result);
    } else {
      T result = tars::decode<T>(done.result).value();
      change(result);
      done.result = tars::encode(result);
    }
    encoded = tars::encode(done);
    return true;
  };
}

inline constexpr site::ExecutorSettings kOnce{site::ExecutorSettings::Check::once, false};
inline constexpr site::ExecutorSettings kTwice{site::ExecutorSettings::Check::twice, false};

struct TestSite {
  explicit TestSite(site::ExecutorSettings settings, const Thresholds& thresholds = kSendEverything)
      : node(settings, metrics, Log(), thresholds) {}

  TestExecutor& add(TestExecutor::Tamper tamper = {}, const WorkerConfig& config = {},
                    const std::string& build = kVersion) {
    return linked.emplace_back(node, fmt::format("executor{}", linked.size()), config, std::move(tamper), build);
  }
  std::uint64_t jobs(JobKind kind, JobOutcome outcome) const { return node.metrics.jobs(kind, outcome).value(); }
  // The texts of the problems of this severity, joined.
  std::string problems(port::Severity severity) const {
    std::string texts;
    for (const port::Problem& problem : node.problems())
      if (problem.severity == severity) texts += problem.text;
    return texts;
  }

  Registry metrics;
  Executors node;
  std::deque<TestExecutor> linked;
};

}  // namespace hanse::node::executors
