// SPDX-License-Identifier: Apache-2.0
// Copyright the Hanse authors
// The index of one group. While it is open, a thread of its own reads what the group has decided, once a second, and
// answers the index port. Whoever asks first brings in the few blocks that are missing, so an answer knows of every
// receipt that a client has. Before blocks are added the last one is compared with the ledger: where they differ, as
// after a developer's way back or a restored backup, the index begins anew.
#pragma once

#include <condition_variable>
#include <deque>
#include <mutex>
#include <thread>

#include "access/port/caller.hpp"
#include "base/log.hpp"
#include "node/index/index_rows.hpp"
#include "protocol/ports/index_port.hpp"

namespace hanse::node {

struct IndexConfig {
  IndexDepth depth = IndexDepth::off;
  Suite suite = Suite::standard;
  std::string folder;         // empty: in memory
  bool is_on_demand = false;  // it reads blocks only when it is asked: test suites go back too often to be followed
};

struct IndexProgress {
  IndexDepth depth = IndexDepth::off;
  BlockNumber number = 0;
  std::string stall_reason;  // why it does not go on; empty: it does
};

class GroupIndex {
 public:
  ~GroupIndex() { close(); }

  // On the thread that owns the process. `node` answers until close().
  void open(IndexConfig config, port::Caller<port::NodePort> node, Log log);
  void close();

  // Any thread.
  IndexProgress progress() const;
  void rebuild();
  void handle(port::SearchTransactions request, port::ReplyTo<port::SearchTransactions> reply);
  void handle(port::FindByNonce request, port::ReplyTo<port::FindByNonce> reply);
  void handle(port::FindCreator request, port::ReplyTo<port::FindCreator> reply);

  // Runs `read` on the index's thread and waits for it. Errors: those of the index port.
  using Read = std::function<void(const kv::Snapshot& rows)>;
  Result<void> read(const Read& read);

 private:
  using Job = std::move_only_function<void(Result<const kv::Snapshot*> rows)>;
  void post(Job job);
  template <class Request, class Answer>
  void answer(port::ReplyTo<Request> reply, Answer answer);
  void run();
  void serve(std::deque<Job> jobs, const Result<bool>& is_current);
  Result<bool> follow();  // one batch; true: it has reached the ledger's head
  Result<void> open_store();
  Result<void> reset_index();
  Result<void> add_blocks(BlockNumber last);

  // Of the thread.
  IndexConfig config_;
  port::Caller<port::NodePort> node_;
  Log log_;
  std::unique_ptr<kv::KvStore> store_;
  std::optional<index::Head> head_;

  mutable std::mutex mutex_;  // of what follows
  std::condition_variable wakes_;
  IndexProgress progress_;
  std::deque<Job> jobs_;
  bool is_open_ = false, must_rebuild_ = false;
  std::thread thread_;
};

// In the order of the positions, each with its receipt, until `visit` fails.
Result<void> visit_transactions(const port::Caller<port::NodePort>& node, std::span<const index::Position> positions,
                                const std::function<Result<void>(port::TransactionView&)>& visit);

}  // namespace hanse::node
