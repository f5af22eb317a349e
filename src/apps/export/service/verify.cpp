// SPDX-License-Identifier: Apache-2.0
// Copyright the Hanse authors
#include "apps/export/service/verify.hpp"

#include <random>

#include "apps/export/service/cursor.hpp"
#include "base/prng.hpp"
#include "base/text_encoding.hpp"

namespace hanse::exporter {
namespace {

constexpr std::size_t kMirrorRowCountMax = 1'000'000;
constexpr std::uint64_t kSampleRunCountMax = 32;  // Each run costs a request to the source.
constexpr int kStrayRowAttemptCount = 5;

// Maps the first block of each range to its last block.
using BlockRanges = std::map<BlockNumber, BlockNumber>;

BlockRanges choose_blocks(BlockNumber first, BlockNumber last, std::optional<std::uint32_t> sample_size) {
  const auto count = static_cast<std::uint64_t>(last - first) + 1;
  if (!sample_size || *sample_size >= count) return {{first, last}};
  Prng random(std::random_device{}());
  const std::uint64_t size = *sample_size;
  const std::uint64_t run_count = std::min(size, kSampleRunCountMax);
  std::multiset<std::uint64_t> skipped_before{count - size};  // The last run ends with the last block.
  while (skipped_before.size() < run_count) skipped_before.insert(random.below(count - size + 1));
  BlockRanges sample;
  for (const std::uint64_t skipped : skipped_before) {
    const auto start_of = [&](std::uint64_t run) {
      return first + static_cast<BlockNumber>(skipped + (size * run / run_count));
    };
    sample.emplace(start_of(sample.size()), start_of(sample.size() + 1) - 1);
  }
  return sample;
}

bool contains_block(const BlockRanges& ranges, BlockNumber block) {
  const auto after = ranges.upper_bound(block);
  return after != ranges.begin() && block <= std::prev(after)->second;
}

class Verifier {
 public:
  Verifier(const ExportConfig& config, const VerifyOptions& options) : config_(config), options_(options) {}

  Result<VerifyReport> run() {
    if (config_.sink.family == SinkFamily::webhook) report_.verdict.omit("a webhook's rows cannot be read back");
    else if (const BlockRanges ranges = TRY(open()); !ranges.empty()) TRY(compare_all(ranges));
    for (const auto& [name, reason] : report_.unchecked_tables)
      report_.verdict.omit(fmt::format("table {}: {}", name, printable(reason)));
    if (report_.differences.count > 0) report_.verdict.fail();
    return std::move(report_);
  }

 private:
  Result<void> compare_all(const BlockRanges& ranges) {
    for (const TablePtr& table : mapper_->tables()) {
      if (table->name == kCoinGapsTable) coin_gaps_ = table;  // It describes the source, not the chain.
      else add_table(table, is_complete_);
    }
    for (const auto& range : ranges) {
      mapper_->replay_from(range.first);
      TRY(for_each_block(*source_, range.first, range.second, std::bind_front(&Verifier::add_block, this),
                         mapper_->extras(), mapper_.get()));
    }
    TRY(compare_window());
    if (wants_all()) TRY(find_stray_rows());
    TRY(read_user_tables());
    for (auto& [name, comparison] : tables_)
      if (is_checked(name) && comparison.table()->kind == TableKind::mirror) TRY(compare_mirror(comparison));
    for (const auto& [name, blocks] : skipped_blocks_)
      report_.unchecked_tables.try_emplace(
          name, fmt::format("{} block(s) between {} and {}, because the export or the source lacks their rows",
                            blocks.count, blocks.first, blocks.last));
    return {};
  }

  // Connects to both sides, and returns the blocks to compare.
  Result<BlockRanges> open() {
    sink_ = TRY(config_.sink.open(SinkAccess::read));
    checkpoint_ = TRY(sink_->load());
    const Cursor cursor = TRY(read_cursor(checkpoint_.state, config_.from_block));
    source_ = TRY(config_.source.open());
    const LedgerInfo ledger = TRY(source_->info());
    TRY(check_same_chain(cursor, ledger, *source_));
    if (ledger.head_state == HeadState::stale && !options_.last_block) report_.verdict.omit(kStaleSource);
    mapper_ = TRY(config_.source.make_mapper(ledger, config_.from_block, checkpoint_.state));
    const BlockNumber configured = TRY(config_.source.make_mapper(ledger, config_.from_block, {}))->next_block();
    const BlockNumber start = std::min(configured, mapper_->first_stored_block().value_or(configured));
    const BlockNumber end = std::min(mapper_->next_block() - 1, cursor.highest.number);
    if (end < start) {
      report_.verdict.omit(config_.sink.description + " is empty or lacks configured tables; run `hanse export run`");
      return BlockRanges();
    }
    const BlockNumber first = options_.first_block.value_or(start);
    const BlockNumber last = options_.last_block.value_or(end);
    if (first < start || last > end || first > last)
      return fail(Code::bad_request, "cannot verify blocks {} to {}: the export has blocks {} to {}", first, last,
                  start, end);
    if (!options_.last_block) omit_blocks(end + 1, cursor.highest.number, "new tables have not reached them");
    omit_blocks(first, std::min(last, ledger.oldest_block - 1), "the source has pruned them; use an archive");
    omit_blocks(std::max(first, ledger.head + 1), last, "the source has not reached them");
    exported_start_ = start;
    report_.first_block = std::max(first, ledger.oldest_block);
    report_.last_block = std::min(last, ledger.head);
    const BlockNumber count = report_.last_block - report_.first_block + 1;
    if (count <= 0) return BlockRanges();
    if (options_.sample_size && *options_.sample_size < count)
      report_.verdict.omit(fmt::format("{} of {} blocks: not in the sample", count - *options_.sample_size, count));
    BlockRanges ranges = choose_blocks(report_.first_block, report_.last_block, options_.sample_size);
    is_complete_ = ranges == BlockRanges{{start, cursor.highest.number}};
    return ranges;
  }

  void omit_blocks(BlockNumber first, BlockNumber last, std::string_view reason) {
    if (first <= last) report_.verdict.omit(fmt::format("blocks {} to {}: {}", first, last, reason));
  }

  bool has_range() const { return options_.first_block || options_.last_block; }
  bool wants_all() const { return !has_range() && (!options_.sample_size || is_complete_); }
  bool is_checked(const std::string& table) const { return !report_.unchecked_tables.contains(table); }

  void add_table(const TablePtr& table, bool can_rebuild_mirror, bool ignores_block = false) {
    if (table->kind == TableKind::mirror && has_range()) return;
    tables_.try_emplace(table->name, table, ignores_block);
    if (table->kind != TableKind::mirror) return;
    if (table->name == "private_state")
      report_.unchecked_tables[table->name] = "the peer may have purged private values since they were exported";
    else if (config_.sink.family != SinkFamily::sql)
      report_.unchecked_tables[table->name] = "this sink stores a mirror's changes, not its current rows";
    else if (!can_rebuild_mirror)
      report_.unchecked_tables[table->name] = "a mirror is checked only when all blocks are checked";
  }

  void skip_block(const std::string& table, BlockNumber block) {
    if (tables_.contains(table) && tables_.at(table).skip_block(block)) skipped_blocks_[table].add(block);
  }

  void add_expected(const Batch& batch, bool is_optional = false) {
    for (const Rows& rows : batch.tables) {
      const Table& table = rows.table();
      if (!tables_.contains(table.name) || !is_checked(table.name)) continue;
      TableComparison& comparison = tables_.at(table.name);
      const std::size_t bytes_before = comparison.memory_bytes();
      comparison.add_expected(rows, is_optional);
      if (table.kind == TableKind::history) window_bytes_ += comparison.memory_bytes() - bytes_before;
      else if (comparison.size() > kMirrorRowCountMax)
        report_.unchecked_tables[table.name] = fmt::format("the mirror has more than {} rows", kMirrorRowCountMax);
    }
  }

  Result<void> add_block(const SourceBlock& block) {
    Batch batch;
    mapper_->add_block(block, batch);
    add_expected(batch);
    const Tolerance tolerance = mapper_->take_tolerance();
    add_expected(tolerance.optional_rows, true);
    for (const std::string& table : tolerance.unknown_tables) skip_block(table, block.number);
    ++report_.block_count;
    if (contains_block(window_, block.number - 1)) window_.rbegin()->second = block.number;
    else window_[block.number] = block.number;
    return window_bytes_ >= options_.window_bytes ? compare_window() : Result<void>();
  }

  Result<void> skip_stored_coin_gaps() {
    const auto skip = [&](const Rows& rows) -> Result<void> {
      for (std::size_t row = 0; row < rows.size(); ++row)
        if (contains_block(window_, rows.integer(row, 0))) skip_block("coin_transfers", rows.integer(row, 0));
      return {};
    };
    const BlockNumber first = std::max(window_.begin()->first, report_.first_block);
    const BlockNumber last = std::min(window_.rbegin()->second, report_.last_block);
    return coin_gaps_ && first <= last ? sink_->scan(coin_gaps_, first, last, skip) : Result<void>();
  }

  Result<void> compare_window() {
    if (window_.empty()) return {};
    TRY(skip_stored_coin_gaps());
    for (auto& [name, comparison] : tables_)
      if (is_checked(name) && comparison.table()->kind == TableKind::history) TRY(compare(comparison, window_));
    window_.clear();
    window_bytes_ = 0;
    return {};
  }

  Result<void> compare(TableComparison& comparison, const BlockRanges& ranges) {
    const TablePtr& table = comparison.table();
    const auto visit = [&](const Rows& rows) -> Result<void> {
      for (std::size_t row = 0; row < rows.size(); ++row)
        if (contains_block(ranges, rows.integer(row, table->block_column)))
          comparison.add_stored(rows, row, report_.differences);
      return {};
    };
    // Only a database has an index. The other sinks read whole files or topics for each scan.
    const BlockRanges single_scan{{ranges.begin()->first, ranges.rbegin()->second}};
    for (const auto& [first, last] : config_.sink.family == SinkFamily::sql ? ranges : single_scan) {
      const Result<void> scanned = sink_->scan(table, first, last, visit);
      if (scanned) continue;
      if (scanned.error().code != Code::not_supported) return pass(scanned);
      report_.unchecked_tables[table->name] = scanned.error().text;
      return {};
    }
    report_.row_count += comparison.finish(report_.differences);
    return {};
  }

  Result<void> find_rows_in(BlockNumber first, BlockNumber last) {
    window_ = {{first, last}};
    return compare_window();
  }

  // Finds rows outside the exported blocks. A search after the head counts only if no exporter has committed meanwhile.
  Result<void> find_stray_rows() {
    const bool is_sql = config_.sink.family == SinkFamily::sql;
    if (is_sql || exported_start_ > 0) TRY(find_rows_in(-kBlockNumberMax, exported_start_ - 1));
    if (!is_sql) return {};  // The other sinks return only the rows of their commits.
    const VerifyReport before = report_;
    for (int attempt = 0; attempt < kStrayRowAttemptCount; ++attempt) {
      const Checkpoint checkpoint = TRY(config_.sink.read_checkpoint());
      const Cursor cursor = TRY(read_cursor(checkpoint.state, config_.from_block));
      TRY(find_rows_in(cursor.highest.number + 1, INT64_MAX));
      if (TRY(config_.sink.read_checkpoint()).revision == checkpoint.revision) return {};
      report_ = before;
    }
    report_.verdict.omit("rows after the last exported block: the exporter kept committing; stop it and verify again");
    return {};
  }

  // The result counts only if no exporter has committed since the checkpoint was loaded.
  Result<void> compare_mirror(TableComparison& comparison) {
    VerifyReport before = report_;
    TRY(compare(comparison, {{-kBlockNumberMax, kBlockNumberMax}}));
    if (TRY(config_.sink.read_checkpoint()).revision == checkpoint_.revision) return {};
    report_ = std::move(before);
    report_.unchecked_tables[comparison.table()->name] =
        "the exporter committed during the check; stop the exporter "
        "and verify again";
    return {};
  }

  // Takes a second snapshot of the user tables, as their expected rows.
  Result<void> read_user_tables() {
    const auto stored = TRY(config_.source.open_mirror(checkpoint_.state));
    if (!stored || has_range()) return {};
    const auto fresh = TRY(config_.source.open_mirror({}));
    const std::string& name = fresh->table()->name;
    add_table(fresh->table(), wants_all(), true);
    for (bool is_done = false; !is_done && is_checked(name);) {
      Batch batch;
      is_done = TRY(fresh->advance(batch, stored->block()));
      if (fresh->block() != stored->block()) report_.unchecked_tables[name] = "the mirror is not at the chain's head";
      add_expected(batch);
    }
    return {};
  }

  const ExportConfig& config_;
  const VerifyOptions& options_;
  std::unique_ptr<Source> source_;
  std::unique_ptr<Sink> sink_;
  std::unique_ptr<Mapper> mapper_;
  Checkpoint checkpoint_;
  TablePtr coin_gaps_;
  std::map<std::string, BlockTally> skipped_blocks_;  // by table
  BlockNumber exported_start_ = 0;
  bool is_complete_ = false;  // True if every exported block is compared.
  std::map<std::string, TableComparison> tables_;
  BlockRanges window_;
  std::size_t window_bytes_ = 0;
  VerifyReport report_;
};

}  // namespace

Result<VerifyReport> verify_export(const ExportConfig& config, const VerifyOptions& options) {
  return Verifier(config, options).run();
}

}  // namespace hanse::exporter
