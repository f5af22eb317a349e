// SPDX-License-Identifier: Apache-2.0
// Copyright the Hanse authors
// Reads a standby's databases from the disk in the background, because nothing else would find damage before a
// takeover. It has a strand of its own, so no acknowledgement waits for it. Thread-safe.
#pragma once

#include <mutex>

#include "node/failover/shared_store.hpp"
#include "node/runtime/runtime.hpp"

namespace hanse::failover {

class Scrubber {
 public:
  // Has the contract of kv::verify_next_table().
  using VerifyNext = std::function<Result<bool>(const kv::KvStore& store, std::uint64_t& position)>;

  Scrubber(node::Runtime& runtime, VerifyNext verify_next);
  ~Scrubber();

  // Starts a pass, and repeats it with pauses in between. It keeps a database open only while it reads one file.
  void start(const Stores& stores);
  void stop() { start({}); }
  std::optional<Result<void>> outcome() const;  // Returns that of the last pass since start(), if one has ended.

 private:
  std::chrono::milliseconds turn();

  node::Runtime& runtime_;
  const VerifyNext verify_next_;
  mutable std::mutex mutex_;  // Guards the members up to the strand.
  std::vector<std::pair<std::string, std::weak_ptr<kv::KvStore>>> stores_;
  std::uint64_t start_count_ = 0, position_ = 0;
  std::size_t index_ = 0;
  TimeMs pass_starts_ms_ = 0;
  std::optional<Result<void>> outcome_;
  const std::unique_ptr<node::Strand> strand_;
};

}  // namespace hanse::failover
