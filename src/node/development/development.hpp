// SPDX-License-Identifier: Apache-2.0
// Copyright the Hanse authors
// Serves a development chain through the node's service interfaces. Changes and pool queries run on one strand in
// request order; queries that need only the ledger bypass it. The strand also does interval mining.
#pragma once

#include "node/development/development_chain.hpp"
#include "node/runtime/strand_queue.hpp"

namespace hanse::node {

class Development {
 public:
  // `interval_ms` is the mining interval. 0 disables interval mining.
  Development(std::unique_ptr<DevelopmentChain> chain, Runtime& runtime, Log log, TimeMs interval_ms);
  // Returns the state as text (state_file.hpp). It waits for the strand, so call it from another thread.
  Result<std::string> dump();
  ~Development();

  // The node port.
  template <class Request>
  void handle(Request request, port::ReplyTo<Request> reply) {
    if (needs_strand(request))
      return post([this, request = std::move(request), reply = std::move(reply)]() mutable {
        if (port::CallContract* call = call_of(request)) chain_->put_chosen_time(*call);
        chain_->read([&](NodeService& service) { service.handle(std::move(request), std::move(reply)); });
      });
    chain_->read([&](NodeService& service) { service.handle(std::move(request), std::move(reply)); });
  }
  void handle(port::SubmitTransaction request, port::ReplyTo<port::SubmitTransaction> reply);
  void handle(port::WaitReceipt request, port::ReplyTo<port::WaitReceipt> reply);
  void handle(port::WaitBlocks request, port::ReplyTo<port::WaitBlocks> reply);
  void handle(port::WaitTransactions request, port::ReplyTo<port::WaitTransactions> reply);
  void handle(port::GetAccount request, port::ReplyTo<port::GetAccount> reply);
  void handle(port::GetStatus request, port::ReplyTo<port::GetStatus> reply);
  void handle(port::GetPool request, port::ReplyTo<port::GetPool> reply);
  void handle(port::GetPendingBlock request, port::ReplyTo<port::GetPendingBlock> reply);

  // The development port.
  void handle(port::ListAccounts request, port::ReplyTo<port::ListAccounts> reply);
  void handle(port::SignDigest request, port::ReplyTo<port::SignDigest> reply);
  void handle(port::SignTransaction request, port::ReplyTo<port::SignTransaction> reply);
  void handle(port::SubmitUnsigned request, port::ReplyTo<port::SubmitUnsigned> reply);
  void handle(port::Impersonate request, port::ReplyTo<port::Impersonate> reply);
  void handle(port::ChangeAccount request, port::ReplyTo<port::ChangeAccount> reply);
  void handle(port::MineBlocks request, port::ReplyTo<port::MineBlocks> reply);
  void handle(port::SetMining request, port::ReplyTo<port::SetMining> reply);
  void handle(port::SetTime request, port::ReplyTo<port::SetTime> reply);
  void handle(port::SetNextBlock request, port::ReplyTo<port::SetNextBlock> reply);
  void handle(port::TakeSnapshot request, port::ReplyTo<port::TakeSnapshot> reply);
  void handle(port::RevertTo request, port::ReplyTo<port::RevertTo> reply);
  void handle(port::DropTransaction request, port::ReplyTo<port::DropTransaction> reply);
  void handle(port::DropTransactions request, port::ReplyTo<port::DropTransactions> reply);
  void handle(port::SetReports request, port::ReplyTo<port::SetReports> reply);
  void handle(port::DumpState request, port::ReplyTo<port::DumpState> reply);
  void handle(port::LoadState request, port::ReplyTo<port::LoadState> reply);

 private:
  using Job = std::move_only_function<void()>;
  template <class Request>
  static port::CallContract* call_of(Request& request) {
    if constexpr (std::is_same_v<Request, port::CallContract>) return &request;
    else if constexpr (requires { request.call.in_next_block; }) return &request.call;
    else return nullptr;
  }
  // Whether the request depends on the pool or on the time of the next block.
  template <class Request>
  static bool needs_strand(Request& request) {
    if (const port::CallContract* call = call_of(request)) return call->in_next_block || call->pending;
    if constexpr (requires { request.pending; }) return request.pending;
    return false;
  }
  // The queue is bounded by the limit on each client's requests in flight.
  void post(Job job) { jobs_.push_answer(std::move(job)); }
  // Forwards a subscriber's request. Reverting the chain destroys the host on which the request waits; the subscriber
  // then receives `then`, before the next host has a block.
  template <class Request>
  void follow(Request request, port::ReplyTo<Request> reply, Result<typename Request::Reply> then) {
    auto answer = [this, reply = std::move(reply), then = std::move(then)](auto news) mutable {
      const bool went_back = !news && news.error().code == Code::unreachable && !is_ending_;
      reply(went_back ? std::move(then) : std::move(news));
    };
    chain_->read([&](NodeService& service) { service.handle(request, std::move(answer)); });
    post([] {});  // Wakes the strand, so that it sees the request's deadline.
  }
  std::chrono::milliseconds turn();
  void answer_waiters();

  std::atomic<bool> is_ending_ = false;
  std::unique_ptr<DevelopmentChain> chain_;
  Runtime& runtime_;
  const Log log_;
  // A client that waits for interval mining to produce its receipt.
  struct Waiter {
    port::WaitReceipt request;
    TimeMs until_ms;
    port::ReplyTo<port::WaitReceipt> reply;
  };

  std::atomic<TimeMs> interval_ms_;  // 0 disables interval mining. Only the strand writes it.
  TimeMs next_block_at_ms_;          // Used only on the strand.
  std::vector<Waiter> waiters_;      // Used only on the strand.
  StrandQueue<Job> jobs_;
};

}  // namespace hanse::node
