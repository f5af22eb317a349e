// SPDX-License-Identifier: Apache-2.0
// Copyright the Hanse authors
#include "apps/export/service/pipeline.hpp"

#include "apps/export/service/failover.hpp"

namespace hanse::exporter {
namespace {

// Bounds how late an idle pipeline notices a stop request or a failed commit.
constexpr std::chrono::milliseconds kReadWait{500};
// A backfill that yields few rows still saves its progress this often.
constexpr std::chrono::milliseconds kBackfillCommitInterval{2000};
constexpr unsigned kIdleReadsPerCheck = 20;

template <class T>
bool is_ready(const std::future<T>& task) {
  return task.valid() && task.wait_for(std::chrono::seconds(0)) == std::future_status::ready;
}

}  // namespace

Result<void> Pipeline::run(const State& state, BlockNumber last_block) {
  const ExportConfig& config = context_.config;
  mapper_ = TRY(config.source.make_mapper(*cursor_.ledger, config.from_block, state));
  mirror_ = TRY(config.source.open_mirror(state));
  mirror_last_block_ = last_block;
  is_mirror_current_ = !mirror_;
  head_ = cursor_.ledger->head;
  tables_ = mapper_->tables();
  if (mirror_) tables_.push_back(mirror_->table());
  TRY(context_.sink.create_tables(tables_));
  if (config.indexes == IndexPolicy::before_backfill) TRY(create_indexes());
  TRY(export_until(std::min(head_, last_block), Phase::backfilling));
  if (config.indexes == IndexPolicy::after_backfill) TRY(create_indexes());
  has_worked_ = true;
  return export_until(last_block, Phase::following);
}

Result<void> Pipeline::export_until(BlockNumber last_block, Phase phase) {
  const auto step = [&]() -> Result<void> {
    report_phase(phase);
    TRY(map_next_page(last_block));
    if (is_ready(commit_) || is_commit_due()) TRY(await_commit());
    // Blocks that arrived during the previous commit join this one, so a slow sink gets larger batches.
    if (is_commit_due() && is_ready(read_)) TRY(map_next_page(last_block));
    TRY(advance_mirror());
    return is_commit_due() ? start_commit() : Result<void>();
  };
  Result<void> outcome;
  while (outcome && !context_.stop.stop_requested() && (mapper_->next_block() <= last_block || !is_mirror_current_))
    outcome = step();
  // The blocks that were read before the source failed are still valid, unless the chain's history changed.
  const bool is_batch_valid = !has_commit_failed_ && (outcome || outcome.error().code != Code::wrong_genesis);
  if (is_batch_valid) TRY(start_commit());
  TRY(await_commit());
  return outcome;
}

Result<void> Pipeline::map_next_page(BlockNumber last_block) {
  const BlockNumber first = mapper_->next_block();
  if (first > last_block) return {};
  if (!read_.valid()) start_read(first, last_block);
  const BlockPage page = TRY(read_.get());
  head_ = page.head;
  context_.monitor.record_page(page);
  if (page.blocks.empty()) return check_idle_source();
  const BlockNumber next = first + std::ssize(page.blocks);
  if (next <= last_block) start_read(next, last_block);
  for (std::span<const SourceBlock> rest = page.blocks; !rest.empty(); rest = rest.subspan(1)) {
    TRY(mapper_->prepare(rest));
    TRY(add_block(rest.front()));
  }
  return {};
}

void Pipeline::start_read(BlockNumber first, BlockNumber last) {
  ReadOptions options{.first = first, .last = last, .extras = mapper_->extras()};
  if (is_mirror_current_) options.wait = kReadWait;
  if (const auto interval = context_.config.commit_interval; interval.count() > 0)
    options.wait = std::min(options.wait, std::max(interval, kReadWait / 10));
  read_ = std::async(std::launch::async, [this, options] { return context_.source.read(options); });
}

// A chain that is reverted and then grows to the same height sends no block whose parent hash would reveal the change.
Result<void> Pipeline::check_idle_source() {
  TRY(check_node_is_current(cursor_, head_));
  if (++idle_read_count_ % kIdleReadsPerCheck != 0) return {};
  const LedgerInfo ledger = TRY(context_.source.info());
  if (ledger.head_state == HeadState::stale && has_better_node(context_.config.source, cursor_))
    return fail(Code::not_current, "{} is stale, so the export moves to another node",
                context_.config.source.description);
  return check_same_chain(cursor_, ledger, context_.source);
}

Result<void> Pipeline::add_block(const SourceBlock& block) {
  if (block.number != mapper_->next_block())
    return fail(Code::corrupt, "the source returned block {} instead of block {}", block.number, mapper_->next_block());
  TRY(cursor_.advance(block));
  const BlockNumber first_block = batch_has_blocks_ ? batch_.first_block : block.number;
  mapper_->add_block(block, batch_);
  batch_.first_block = first_block;
  batch_.last_block = block.number;
  batch_has_blocks_ = true;
  if (!batch_started_) batch_started_ = Clock::now();
  return batch_.memory_bytes() >= context_.config.batch_bytes ? start_commit() : Result<void>();
}

Result<void> Pipeline::advance_mirror() {
  if (!mirror_) return {};
  is_mirror_current_ = TRY(mirror_->advance(batch_, mirror_last_block_));
  if (!batch_started_ && !batch_.state_changes.empty()) batch_started_ = Clock::now();
  return {};
}

bool Pipeline::is_commit_due() const {
  if (!batch_started_) return false;
  const ExportConfig& config = context_.config;
  const bool is_at_head = mapper_->next_block() > head_;
  const auto interval = is_at_head ? config.commit_interval : std::max(config.commit_interval, kBackfillCommitInterval);
  return Clock::now() - *batch_started_ >= interval || batch_.memory_bytes() >= config.batch_bytes;
}

Result<void> Pipeline::start_commit() {
  if (!batch_started_) return {};
  mapper_->finish_batch(batch_);
  if (!batch_has_blocks_) {
    batch_.first_block = mirror_->block();
    batch_.last_block = mirror_->block();
  }
  if (const RowFilter& filter = context_.config.sink.filter) filter_rows(batch_, filter);
  cursor_.row_count += batch_.row_count();
  write_cursor(cursor_, batch_.state_changes);
  batch_started_.reset();
  batch_has_blocks_ = false;
  TRY(await_commit());
  auto commit = [this, batch = std::exchange(batch_, {}), cursor = cursor_]() -> Result<void> {
    const auto started = Clock::now();
    TRY(context_.sink.commit(batch, revision_));
    ++revision_;
    has_worked_ = true;
    context_.monitor.record_commit(cursor, batch.row_count(), Clock::now() - started);
    return {};
  };
  commit_ = std::async(std::launch::async, std::move(commit));
  return {};
}

Result<void> Pipeline::await_commit() {
  if (!commit_.valid()) return {};
  Result<void> outcome = commit_.get();
  if (!outcome) has_commit_failed_ = true;
  return outcome;
}

Result<void> Pipeline::create_indexes() {
  if (context_.stop.stop_requested()) return {};
  report_phase(Phase::indexing);
  return context_.sink.create_indexes(tables_);
}

// An earlier error stays visible until something works: a sink may accept connections but fail every commit.
void Pipeline::report_phase(Phase phase) {
  if (has_worked_ || context_.monitor.status().error.empty()) context_.monitor.set_phase(phase);
}

}  // namespace hanse::exporter
