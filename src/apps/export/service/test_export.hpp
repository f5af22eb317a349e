// SPDX-License-Identifier: Apache-2.0
// Copyright the Hanse authors
// An export from an in-memory chain to an in-memory sink, with hooks that inject faults. Each block yields a row in the
// table blocks, and updates one of three rows in the mirror latest.
#pragma once

#include "apps/export/service/runner.hpp"

namespace hanse::exporter::service_test {

inline Hash hash_of(BlockNumber number, bool is_forked = false) {
  return Hash::of(as_bytes(fmt::format("{:16}{:16}", number, is_forked)));
}

// Block n has the time n seconds, unless `times` has another.
struct Chain {
  LedgerInfo info{.name = "group0", .genesis = hash_of(0), .head = 20};
  BlockNumber fork_block = kBlockNumberMax;  // Hashes differ from this block on.
  std::map<BlockNumber, TimeMs> times;
  bool is_down = false;
  std::function<Result<void>(BlockNumber first)> before_read;
};

class ChainSource final : public Source {
 public:
  explicit ChainSource(Chain& chain) : chain_(chain) {}

  Result<LedgerInfo> info() override {
    if (chain_.is_down) return fail(Code::unreachable, "the node is down");
    return chain_.info;
  }

  Result<BlockPage> read(const ReadOptions& options) override {
    if (chain_.before_read) TRY(chain_.before_read(options.first));
    if (options.first < chain_.info.oldest_block) return fail(Code::not_found, "pruned");
    BlockPage page{.head = chain_.info.head, .head_state = chain_.info.head_state};
    for (BlockNumber n = options.first; n <= std::min({options.last, page.head, options.first + 2}); ++n)
      page.blocks.push_back({.number = n,
                             .hash = hash_of(n, n >= chain_.fork_block),
                             .parent_hash = hash_of(n - 1, n > chain_.fork_block),
                             .timestamp_ms = chain_.times.contains(n) ? chain_.times[n] : n * 1000});
    return page;
  }

 private:
  Chain& chain_;
};

inline void add_pair(Rows& rows, std::int64_t key, std::int64_t value) {
  rows.add_integer(key);
  rows.add_integer(value);
  rows.end_row();
}

class PairMapper final : public Mapper {
 public:
  explicit PairMapper(BlockNumber next) : next_(next) {}

  std::vector<TablePtr> tables() const override { return {blocks_, latest_}; }
  BlockNumber next_block() const override { return next_; }
  void add_block(const SourceBlock& block, Batch& batch) override {
    add_pair(batch.rows_of(blocks_), block.number, block.timestamp_ms);
    add_pair(batch.rows_of(latest_), block.number % 3, block.number);
    ++next_;
  }
  void finish_batch(Batch& batch) override { batch.state_changes["next"] = std::to_string(next_); }
  void replay_from(BlockNumber block) override { next_ = block; }

 private:
  BlockNumber next_;
  Column number_{"block_number", ColumnType::integer};
  TablePtr blocks_ =
      std::make_shared<Table>(Table{"blocks", TableKind::history, {number_, {"block_time", ColumnType::timestamp}}});
  TablePtr latest_ =
      std::make_shared<Table>(Table{"latest", TableKind::mirror, {{"id", ColumnType::integer}, number_}, 1, 1});
};

struct Store {
  Checkpoint checkpoint;
  std::map<std::string, std::multimap<std::int64_t, std::int64_t>> tables;  // They accept duplicates.
  std::optional<std::size_t> indexed_row_count;
  int writer_count = 0;
  int scan_count = 0;
  // If set, it runs instead of apply().
  std::function<Result<void>(const Batch&, std::uint64_t revision)> on_commit;

  Result<void> apply(const Batch& batch, std::uint64_t revision) {
    if (revision != checkpoint.revision) return fail(Code::in_use, "wrong revision");
    for (const Rows& rows : batch.tables) {
      for (std::size_t row = 0; row < rows.size(); ++row) {
        if (rows.table().kind == TableKind::mirror) tables[rows.table().name].erase(rows.integer(row, 0));
        tables[rows.table().name].emplace(rows.integer(row, 0), rows.integer(row, 1));
      }
    }
    apply_state_changes(checkpoint.state, batch.state_changes);
    ++checkpoint.revision;
    return {};
  }
};

class StoreSink final : public Sink {
 public:
  explicit StoreSink(Store& store) : store_(store) {}

  Result<Checkpoint> load() override { return store_.checkpoint; }
  Result<void> create_tables(std::span<const TablePtr> /*tables*/) override { return {}; }
  Result<void> create_indexes(std::span<const TablePtr> /*tables*/) override {
    store_.indexed_row_count = store_.tables["blocks"].size();
    return {};
  }
  Result<void> commit(const Batch& batch, std::uint64_t revision) override {
    return store_.on_commit ? store_.on_commit(batch, revision) : store_.apply(batch, revision);
  }
  Result<void> scan(const TablePtr& table, std::int64_t first, std::int64_t last, const RowVisitor& visit) override {
    ++store_.scan_count;
    Rows rows(table);
    for (const auto& [key, value] : store_.tables[table->name]) {
      const BlockNumber block = table->block_column == 0 ? key : value;
      if (block >= first && block <= last) add_pair(rows, key, value);
    }
    return visit(rows);
  }

 private:
  Store& store_;
};

struct TestExport {
  Chain chain;
  Store store;
  ExportConfig config;
  RunOptions options{.stops_at_head = true, .retry_for = std::chrono::seconds(30), .first_backoff = {}};
  std::stop_source stop;
  std::optional<Monitor> monitor;

  TestExport() {
    config.source.open = [this] { return std::make_unique<ChainSource>(chain); };
    config.source.make_mapper = [](const LedgerInfo&, BlockNumber from_block, const State& state) {
      return std::make_unique<PairMapper>(state.contains("next") ? std::stol(state.at("next")) : from_block);
    };
    config.sink.open = [this](SinkAccess access) {
      if (access == SinkAccess::write) ++store.writer_count;
      return std::make_unique<StoreSink>(store);
    };
  }

  Result<void> run() { return run_export(config, options, monitor.emplace(config), stop.get_token()); }

  bool has_exactly(BlockNumber first, BlockNumber last) {
    std::multimap<std::int64_t, std::int64_t> expected;
    for (BlockNumber number = first; number <= last; ++number) expected.emplace(number, number * 1000);
    return store.tables["blocks"] == expected;
  }
};

template <class T>
std::optional<Code> code_of(const Result<T>& result) {
  return result ? std::nullopt : std::optional(result.error().code);
}

}  // namespace hanse::exporter::service_test
