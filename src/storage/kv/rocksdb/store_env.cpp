// SPDX-License-Identifier: Apache-2.0
// Copyright the Hanse authors
#include "storage/kv/rocksdb/store_env.hpp"

#include <memory>

namespace hanse::kv {
namespace {

// The thread pool owns a job until it either runs or cancels it.
struct CompactionJob {
  const std::function<void()>& before;
  void (*run)(void*);
  void (*cancel)(void*);
  void* argument;
};

void run_compaction_job(void* scheduled) {
  const std::unique_ptr<CompactionJob> job(static_cast<CompactionJob*>(scheduled));
  job->before();
  job->run(job->argument);
}

void cancel_compaction_job(void* scheduled) {
  const std::unique_ptr<CompactionJob> job(static_cast<CompactionJob*>(scheduled));
  if (job->cancel) job->cancel(job->argument);
}

}  // namespace

void StoreEnv::Schedule(void (*run)(void*), void* argument, Priority priority, void* tag, void (*cancel)(void*)) {
  if (priority == LOW && before_compaction_) {
    argument = new CompactionJob{before_compaction_, run, cancel, argument};
    run = run_compaction_job;
    cancel = cancel_compaction_job;
  }
  below_.Schedule(run, argument, priority, tag, cancel);
}

}  // namespace hanse::kv
