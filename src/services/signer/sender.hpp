// SPDX-License-Identifier: Apache-2.0
// Copyright the Hanse authors
// Drives one account's outbox on its own thread. Requests are stored in batches, so that many share one disk sync.
#pragma once

#include <atomic>
#include <condition_variable>
#include <list>
#include <mutex>
#include <thread>

#include "base/metrics.hpp"
#include "client/outbox/outbox.hpp"
#include "services/signer/node_reader.hpp"

namespace hanse::signer {

constexpr int kNeedsApproval = -32010;  // The Error::rpc_code of a reply to a payment that is held.

struct SenderRequest {
  enum class Kind : std::uint8_t { send, get, cancel, approve, list };
  // Receives the payment once it has left the queue, or its current state after a `get`; or else an error.
  // in_use: the ID has other content. not_found: a `get` of an unknown ID. refused: nothing was stored. timeout: the
  // outcome is unknown.
  using Reply = std::move_only_function<void(Result<void>, const outbox::Payment&)>;

  Kind kind = Kind::send;
  outbox::Payment payment;
  bool may_cancel_any = false;  // Otherwise a caller can cancel only its own payments.
  bool needs_approval = false;
  Reply reply;
  // For `list`. If it is called, `reply` is not.
  std::move_only_function<void(std::span<const outbox::Payment> held, std::span<const outbox::Payment> pending)> list;
};

class Sender {
 public:
  // It is like outbox::Sign, and also gets the index of the node in use. It runs on the sender's thread.
  using Sign = std::function<std::vector<Result<Bytes>>(std::span<const outbox::Draft>, std::size_t node_index)>;

  Sender(outbox::Options options, Sign sign, std::size_t queue_count_max, Registry& metrics, NodeReader& reader);
  // Replies to every request that it still has.
  ~Sender();

  // Thread-safe. If the queue is full, it replies immediately with `refused`.
  void push(SenderRequest request);
  // Thread-safe. Returns true if the nodes, the key or the disk have kept it from sending for some seconds.
  bool is_blocked() const { return is_blocked_; }

 private:
  struct Waiting {
    SenderRequest request;
    std::chrono::steady_clock::time_point deadline;
    Hash content = {};  // As in outbox::Added.
  };

  void run(const std::stop_token& stop);
  // Returns true if there was progress.
  Result<bool> run_round(std::list<Waiting>& arrived);
  bool apply_approvals(Waiting& one);
  Result<void> hold(const outbox::Payment& payment);
  Result<void> store(std::list<Waiting>& arrived);
  Result<bool> queue_or_answer(Waiting& one, const Result<outbox::Added>* added, std::optional<Error>& lookup_error);
  void reply_to_finished();
  void reply_unknown(bool only_overdue, const std::string& cause);
  void report(const std::string& problem);

  const outbox::Options options_;
  const Sign sign_;
  const std::size_t queue_count_max_;
  Registry& metrics_;
  NodeReader& reader_;

  std::mutex mutex_;
  std::condition_variable_any wakeup_;
  std::list<Waiting> arrived_;
  std::size_t load_count_ = 0, load_bytes_ = 0;  // of the queued requests and the pending payments
  std::atomic<bool> is_blocked_ = false;

  // Only the thread uses these.
  std::optional<outbox::Outbox> outbox_;
  std::list<Waiting> waiting_;
  std::vector<outbox::Payment> held_;  // They wait for an approval. After a restart, their callers repeat them.
  std::string reported_;

  std::jthread thread_;
};

}  // namespace hanse::signer
