// SPDX-License-Identifier: Apache-2.0
// Copyright the Hanse authors
// The threads and the clock of one Env, with other files.
#pragma once

#include <rocksdb/env.h>
#include <rocksdb/file_system.h>

namespace hanse::kv {

class StoreEnv final : public rocksdb::EnvWrapper {
 public:
  StoreEnv(rocksdb::Env& below, std::shared_ptr<rocksdb::FileSystem> files) : EnvWrapper(&below) {
    file_system_ = std::move(files);
    system_clock_ = below.GetSystemClock();
  }
  static const char* kClassName() { return "StoreEnv"; }
  const char* Name() const override { return kClassName(); }
};

}  // namespace hanse::kv
