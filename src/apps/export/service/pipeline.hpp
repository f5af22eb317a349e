// SPDX-License-Identifier: Apache-2.0
// Copyright the Hanse authors
// Moves blocks from an open source to an open sink, until the first error. While the calling thread maps a page, one
// task reads the next page and another commits the previous batch. The mapper waits for both tasks, so at most two
// pages and two batches are in memory.
#pragma once

#include <atomic>
#include <future>
#include <stop_token>

#include "apps/export/service/monitor.hpp"

namespace hanse::exporter {

class Pipeline {
 public:
  // The references must outlive the pipeline.
  struct Context {
    const ExportConfig& config;
    Source& source;
    Sink& sink;
    Monitor& monitor;
    std::stop_token stop;
  };

  // `cursor` has the source's current LedgerInfo and this process's id.
  Pipeline(Context context, Cursor cursor, std::uint64_t revision)
      : context_(std::move(context)), cursor_(std::move(cursor)), revision_(revision) {}

  // Resumes from `state`, and returns when `last_block` is committed or a stop is requested. Call it only once.
  Result<void> run(const State& state, BlockNumber last_block);

  // Returns the revision of the last commit that the sink confirmed.
  std::uint64_t revision() const { return revision_; }
  // Returns true if a commit succeeded, or if there was nothing to commit.
  bool has_worked() const { return has_worked_; }

 private:
  using Clock = std::chrono::steady_clock;

  Result<void> export_until(BlockNumber last_block, Phase phase);
  Result<void> map_next_page(BlockNumber last_block);
  void start_read(BlockNumber first, BlockNumber last);
  Result<void> check_idle_source();
  Result<void> add_block(const SourceBlock& block);
  Result<void> advance_mirror();
  bool is_commit_due() const;
  Result<void> start_commit();
  Result<void> await_commit();
  Result<void> create_indexes();
  void report_phase(Phase phase);

  Context context_;
  Cursor cursor_;  // includes the blocks of `batch_`
  std::atomic<std::uint64_t> revision_;
  std::atomic<bool> has_worked_ = false;
  bool has_commit_failed_ = false;
  std::unique_ptr<Mapper> mapper_;
  std::unique_ptr<UserTableMirror> mirror_;
  std::vector<TablePtr> tables_;
  BlockNumber mirror_last_block_ = 0;
  bool is_mirror_current_ = true;
  BlockNumber head_ = 0;
  unsigned idle_read_count_ = 0;

  Batch batch_;
  bool batch_has_blocks_ = false;
  std::optional<Clock::time_point> batch_started_;  // not set while there is nothing to commit

  // These are declared last, because their destructors wait for tasks that use the other members.
  std::future<Result<BlockPage>> read_;
  std::future<Result<void>> commit_;
};

}  // namespace hanse::exporter
