// SPDX-License-Identifier: Apache-2.0
// Copyright the Hanse authors
// The threads and the clock of one Env, with other files. RocksDB reaches files both through an Env's file system and
// through the Env's own functions; those of a composite Env lead to the same file system.
#pragma once

#include <rocksdb/env.h>
#include <rocksdb/file_system.h>

#include <functional>

namespace hanse::kv {

class StoreEnv final : public rocksdb::EnvWrapper {
 public:
  // `before_compaction` runs at the start of each compaction job, before RocksDB picks the job's files.
  StoreEnv(rocksdb::Env& below, const std::shared_ptr<rocksdb::FileSystem>& files,
           std::function<void()> before_compaction = {})
      : EnvWrapper(rocksdb::NewCompositeEnv(files)), below_(below), before_compaction_(std::move(before_compaction)) {
    file_system_ = files;
    system_clock_ = below.GetSystemClock();
  }
  const char* Name() const override { return "StoreEnv"; }

  void Schedule(void (*run)(void*), void* argument, Priority priority, void* tag, void (*cancel)(void*)) override;
  int UnSchedule(void* tag, Priority priority) override { return below_.UnSchedule(tag, priority); }

 private:
  rocksdb::Env& below_;
  const std::function<void()> before_compaction_;
};

}  // namespace hanse::kv
