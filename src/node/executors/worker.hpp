// SPDX-License-Identifier: Apache-2.0
// Copyright the Hanse authors
// The executor's side: it runs the jobs of the nodes that are linked, and keeps nothing but caches. It has no socket.
//
// Each kind of job has its own threads, so that neither a part nor a batch of signers waits behind a long call; queries
// have a lower priority. Jobs beyond the threads wait, because several nodes may share an executor; too many are
// refused.
#pragma once

#include "access/site/endpoint.hpp"
#include "node/executors/metrics.hpp"
#include "node/executors/remote_state.hpp"

namespace hanse::node::executors {

struct WorkerConfig {
  std::size_t threads = 1;
  std::size_t cache_bytes = 256u << 20;  // for each link, whose groups share them
  std::string machine;
  Guessing guessing = Guessing::when_slow;
};

// It outlives its endpoints, and their channels are closed before it goes: its threads may wait for answers there.
class Worker {
 public:
  Worker(WorkerConfig config, Registry& metrics);
  ~Worker();

  std::unique_ptr<site::Endpoint> join(std::shared_ptr<port::Channel> node);

 private:
  class Pool;
  class Session;
  class End;

  const WorkerConfig config_;
  const JobMetrics metrics_;
  const RowMetrics row_metrics_;
  ByKind<std::unique_ptr<Pool>> pools_;
};

}  // namespace hanse::node::executors
