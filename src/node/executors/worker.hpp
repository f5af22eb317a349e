// SPDX-License-Identifier: Apache-2.0
// Copyright the Hanse authors
// The executor's side of the protocol. It runs the jobs of connected nodes, keeps only caches, and owns no socket.
//
// Each kind of job has its own threads, so partitions and signer recovery never wait behind a long call. Queries have a
// lower priority. Several nodes may share an executor, so excess jobs are queued, and rejected if the queue is full.
#pragma once

#include "access/site/endpoint.hpp"
#include "node/executors/metrics.hpp"
#include "node/executors/remote_state.hpp"
#include "node/runtime/worker_pool.hpp"

namespace hanse::node::executors {

struct WorkerConfig {
  std::size_t threads = 1;
  std::size_t cache_bytes = 256u << 20;  // Per link, divided among its groups.
  std::string machine;
  Guessing guessing = Guessing::when_slow;
};

// A Worker must outlive its endpoints. Close their channels before destroying it: its threads may be waiting on them.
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
  mutable WorkerPool proof_threads_;  // Partitions share them. They start with the first confidential payments.
  ByKind<std::unique_ptr<Pool>> pools_;
};

}  // namespace hanse::node::executors
