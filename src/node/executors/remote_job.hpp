// SPDX-License-Identifier: Apache-2.0
// Copyright the Hanse authors
// A job that runs on one executor, or on two that must agree. Its owner must end it exactly once, which records an
// outcome for each executor and penalises those at fault. Thread-safe.
#pragma once

#include <condition_variable>

#include "node/executors/executors.hpp"

namespace hanse::node::executors {

// Shared by its owner and the pending reply callbacks.
class RemoteJob : public std::enable_shared_from_this<RemoteJob> {
 public:
  enum class State : std::uint8_t { running, agreed, disputed, failed };

  RemoteJob(Executors& executors, JobKind kind, Seats seats);
  Token token() const { return token_; }

  // `state` may be null. `on_settled` is called once, without a lock, when the job stops running: on a link's thread or
  // within this call. It may still be called after the job was ended.
  template <class Request>
  void send(const Request& request, const std::shared_ptr<ServedState>& state, std::chrono::milliseconds timeout,
            std::function<void()> on_settled) {
    send(ToExecutor::head_of<Request>(), ToExecutor::body_of(request), state, timeout, std::move(on_settled));
  }

  State state() const;
  const std::atomic<bool>& is_agreed() const { return is_agreed_; }
  const Done& answer() const { return *attempts_.front().done; }  // Requires State::agreed.
  Clock::time_point sent_at() const { return sent_at_; }
  std::optional<Clock::duration> answered_after() const;  // Returns the latency of the latest result, if any.
  void wait_until(Clock::time_point deadline) const;      // Returns early if the job stops running.

  // Each of the next four functions ends the job.
  void accept() { end(JobOutcome::done, std::nullopt); }
  void reject() { end(JobOutcome::malformed, std::nullopt); }
  void abandon() { end(JobOutcome::cancelled, std::nullopt); }
  // Reports that the node did the work itself. Executors' results are compared with `truth`, its full result, if given.
  void replace(const std::optional<BytesView>& truth) { end(JobOutcome::late, truth); }

 private:
  struct Attempt {
    LinkPtr link;
    std::optional<Done> done;
    std::optional<JobOutcome> failure;
  };
  void send(const port::Head& head, const port::SharedBytes& body, const std::shared_ptr<ServedState>& state,
            std::chrono::milliseconds timeout, std::function<void()> on_settled);
  void handle_reply(Attempt& attempt, const Result<port::EncodedReply>& reply);
  State state_by_attempts() const;
  void end(JobOutcome how, const std::optional<BytesView>& truth);
  JobOutcome outcome_of(const Attempt& attempt, JobOutcome how, const std::optional<BytesView>& truth) const;

  Executors& executors_;
  const JobKind kind_;
  const Token token_;
  Clock::time_point sent_at_;
  std::atomic<bool> is_agreed_ = false;
  mutable std::mutex mutex_;  // Guards the members below.
  mutable std::condition_variable settled_;
  std::vector<Attempt> attempts_;
  State state_ = State::running;
  std::optional<Clock::duration> answered_after_;
  std::function<void()> on_settled_;
  bool has_ended_ = false;
};

}  // namespace hanse::node::executors
