// SPDX-License-Identifier: Apache-2.0
// Copyright the Hanse authors
#include "apps/export/service/reconcile_ledger.hpp"

#include <chrono>
#include <filesystem>
#include <thread>

#include "access/sdk/client.hpp"
#include "apps/export/mapping/group_mapper.hpp"
#include "apps/export/service/balance_reader.hpp"
#include "apps/export/service/config.hpp"
#include "apps/export/service/cursor.hpp"
#include "apps/export/service/token_check.hpp"
#include "base/hex.hpp"
#include "base/text_encoding.hpp"

namespace hanse::exporter {
namespace {

constexpr int kMirrorPollCount = 8;
constexpr std::chrono::milliseconds kPollInterval{250};

TimeMs system_time_ms() { return std::chrono::system_clock::now().time_since_epoch() / std::chrono::milliseconds(1); }

std::optional<TimeMs> time_of_row(const Rows& rows, std::size_t row) {
  const std::vector<Column>& columns = rows.table().columns;
  for (std::size_t column = 0; column < columns.size(); ++column)
    if (columns[column].type == ColumnType::timestamp && !rows.is_null(row, column)) return rows.integer(row, column);
  return std::nullopt;
}

// Returns a visitor that forwards only the rows of the period.
RowVisitor only_within(const reconcile::Period& period, const RowVisitor& visit) {
  if (!period.from_ms && !period.to_ms) return visit;
  return [period, visit](const Rows& rows) {
    Rows selected(rows.table_ptr());
    for (std::size_t row = 0; row < rows.size(); ++row) {
      const TimeMs time_ms = time_of_row(rows, row).value_or(0);
      if (time_ms >= period.from_ms.value_or(INT64_MIN) && time_ms < period.to_ms.value_or(INT64_MAX))
        selected.add_row(rows, row);
    }
    return selected.size() > 0 ? visit(selected) : Result<void>();
  };
}

// Returns a visitor that forwards the rows of `table`, and those of its undecoded table that belong to it.
RowVisitor only_of_table(const Table& table, const RowVisitor& visit) {
  return [&table, visit](const Rows& rows) -> Result<void> {
    if (rows.table().name == table.name) return visit(rows);
    const std::vector<Column>& columns = rows.table().columns;
    const auto owner =
        static_cast<std::size_t>(std::ranges::find(columns, "table_name", &Column::name) - columns.begin());
    Rows selected(rows.table_ptr());
    for (std::size_t row = 0; row < rows.size(); ++row)
      if (rows.text(row, owner) == table.name) selected.add_row(rows, row);
    return selected.size() > 0 ? visit(selected) : Result<void>();
  };
}

// Presents the rows of another version of an event as logs that do not fit the reconciled table.
Rows as_undecoded_logs(const Rows& rows, const std::set<std::pair<std::int64_t, std::int64_t>>& known_logs) {
  using enum ColumnType;
  Rows logs(std::make_shared<const Table>(Table{.name = "undecoded_logs",
                                                .columns = {{"block_number", integer},
                                                            {"log_index", integer},
                                                            {"block_time", timestamp},
                                                            {"transaction_index", integer},
                                                            {"transaction_hash", hex},
                                                            {"address", hex},
                                                            {"reason", text}},
                                                .key_size = 2}));
  for (std::size_t row = 0; row < rows.size(); ++row) {
    if (known_logs.contains({rows.integer(row, 0), rows.integer(row, 1)})) continue;
    for (const std::size_t column : {0U, 1U, 2U, 3U}) logs.add_integer(rows.integer(row, column));
    for (const std::size_t column : {4U, 5U}) logs.add_text(rows.text(row, column));
    logs.add_text("another version of the event, in " + rows.table().name);
    logs.end_row();
  }
  return logs;
}

class ExportLedger final : public reconcile::Ledger {
 public:
  ExportLedger(ExportConfig config, std::chrono::milliseconds head_timeout)
      : config_(std::move(config)), head_timeout_(head_timeout) {}

  Result<void> open() {
    if (config_.sink.open) return open_export();
    TRY(open_source({}));
    TRY(check_tokens(config_.source));
    mapper_ = TRY(config_.source.make_mapper(ledger_, config_.from_block, {}));
    tables_ = mapper_->tables();
    last_block_ = ledger_.head;
    return {};
  }

  reconcile::LedgerDescription description() const override {
    reconcile::LedgerDescription description;
    description.name = sink_ ? config_.sink.description : config_.source.description;
    description.genesis = to_hex0x(ledger_.genesis);
    if (const auto& group = config_.source.group; group && group->archive.empty()) {
      description.url = group->server();
      description.group = group->group;
    }
    return description;
  }

  std::vector<TablePtr> tables() const override { return tables_; }

  Result<std::string> confirm_head(const Table& table, std::optional<TimeMs> end_ms) override {
    // With an end, find_blocks() fails unless the export or the archive has passed it.
    if (source_error_ || ledger_.is_finite)
      return end_ms ? ""
                    : "the source is an archive or is unreachable, so later blocks may exist. Set --to or --to-block.";
    const bool is_group = ledger_.kind == LedgerKind::group;
    if (is_group && end_ms && block_time(std::max(ledger_.head, last_block_)).value_or(INT64_MIN) >= *end_ms) return "";
    const bool is_confirmed = is_group ? TRY(wait_for_quorum(std::min(end_ms.value_or(opened_ms_), opened_ms_)))
                                       : ledger_.head_state == HeadState::current;
    if (!is_confirmed)
      return fmt::format(
          "{} that block {} is the last, so later payments may be missing. Use a {} that is in sync, or "
          "set --to-block.",
          is_group ? "no quorum has confirmed" : "the peer does not confirm", ledger_.head, is_group ? "node" : "peer");
    if (end_ms || table.kind == TableKind::mirror || last_block_ >= ledger_.head) return "";
    return fmt::format(
        "the export is at block {} of {}, so later payments are not compared. Let it catch up, or set --to or "
        "--to-block.",
        last_block_, ledger_.head);
  }

  Result<reconcile::BlockRange> find_blocks(const TablePtr& table, const reconcile::Period& period) override {
    if (table->kind == TableKind::mirror && sink_) TRY(wait_for_mirror());
    if (ledger_.kind == LedgerKind::channel) return find_channel_blocks(table, period);
    reconcile::BlockRange range{first_block_of(*table), last_block_};
    // The block before the table's first block shows whether the period starts too early.
    BlockNumber earliest = std::max({range.first - 1, ledger_.oldest_block, BlockNumber{0}});
    if (blocks_table_) earliest = std::min(earliest, config_.from_block);
    if (period.to_ms) {
      const BlockNumber end = TRY(first_block_at(*period.to_ms, earliest));
      if (end > last_block_) TRY(check_no_later_blocks(*period.to_ms));
      range.last = end - 1;
    }
    if (period.from_ms) {
      const BlockNumber start = TRY(first_block_at(*period.from_ms, earliest));
      if (start < range.first && range.first > 1) return starts_too_early(range.first);
      range.first = std::max(range.first, start);
    }
    range.last = std::max(range.last, range.first - 1);
    return range;
  }

  Result<void> scan(const TablePtr& table, reconcile::BlockRange blocks, const RowVisitor& visit) override {
    if (table->kind == TableKind::history) return scan_history(table, blocks, only_within(channel_period_, visit));
    if (!sink_ || config_.sink.family != SinkFamily::sql)
      return fail(Code::not_supported,
                  "the table {} mirrors current state; export it to an SQL database and set [chain] export",
                  table->name);
    return sink_->scan(table, 0, kBlockNumberMax, visit);
  }

  reconcile::Caveats caveats(const Table& table) const override {
    reconcile::Caveats found;
    if (const std::string_view name = undecoded_table_of(table); !name.empty() && !find_table(name))
      found.doubts.push_back(
          fmt::format("payments that do not fit the ABI would go unnoticed. Set {} = true in [tables].", name));
    if (table.name == "coin_transfers" && coin_gaps_.count > 0)
      found.doubts.push_back(fmt::format(
          "the coin payments of {} block(s) between {} and {} are unknown; the table coin_gaps lists them. Use an "
          "export that followed the chain, or an up-to-date node whose [storage] history_blocks covers these blocks.",
          coin_gaps_.count, coin_gaps_.first, coin_gaps_.last));
    if (table.name == "coin_transfers" && imported_blocks_.count > 0)
      found.doubts.push_back(
          fmt::format("the coin payments of blocks {} to {} are unknown, because the group imported them from another "
                      "chain. Choose a period after the move, or compare the table transactions instead.",
                      imported_blocks_.first, imported_blocks_.last));
    if (table.name == "transactions" && ledger_.kind == LedgerKind::group)
      found.notes.emplace_back("The table transactions omits fees and payments by contracts; coin_transfers has them.");
    return found;
  }

  // A token may be initialised after its first transfer, so the newest known value counts.
  Result<reconcile::TokenUnit> token_unit(const std::string& address, BlockNumber block) override {
    const auto read_rows = [&](const Rows& rows) -> Result<void> {
      constexpr std::size_t kAddress = 1, kSymbol = 4, kDecimals = 5;
      for (std::size_t row = 0; row < rows.size(); ++row) {
        reconcile::TokenUnit unit;
        if (!rows.is_null(row, kDecimals)) unit.decimals = static_cast<int>(rows.integer(row, kDecimals));
        if (!rows.is_null(row, kSymbol)) unit.symbol = rows.text(row, kSymbol);
        note_unit(std::string(rows.text(row, kAddress)), rows.integer(row, 0), unit);
      }
      return {};
    };
    if (const TablePtr tokens = find_table("tokens"); tokens && sink_ && units_.empty())
      TRY(sink_->scan(tokens, 0, last_block_, read_rows));
    if (!units_.contains(address) && block >= ledger_.oldest_block && block <= ledger_.head)
      TRY(for_each_block(*source_, block, block, std::bind_front(&ExportLedger::note_tokens, this),
                         {.with_tokens = true}));
    return units_[address].second;
  }

  Result<std::string> balance(const reconcile::BalanceQuery& query, BlockNumber block) override {
    const std::optional<GroupSourceOptions>& node = config_.source.group;
    if (!node) return fail(Code::not_supported, "a channel has no token or coin balances; remove [balance]");
    if (!node->archive.empty())
      return fail(Code::not_supported, "an archive has no balances; set [source] url to a node, or remove [balance]");
    if (source_error_) return fail(*source_error_, "[balance] needs a running node: {}", source_error_->text);
    sdk::JsonRpcClient rpc(node->server());
    const BalanceSources sources{.call = std::bind_front(&sdk::JsonRpcClient::call, &rpc),
                                 .group = node->group,
                                 .blocks = *source_,
                                 .sink = sink_.get(),
                                 .exported_tables = sink_ ? tables_ : std::vector<TablePtr>(),
                                 .exported_blocks = {config_.from_block, last_block_}};
    const auto units = read_balance(sources, query, block);
    if (units) return units->to_decimal();
    return fail(units.error(), "cannot read the balance after block {}: {}", block, printable(units.error().text));
  }

  Result<TimeMs> block_time(BlockNumber number) override {
    if (number >= ledger_.oldest_block && number <= ledger_.head) return TRY(read_mark(*source_, number)).time_ms;
    std::optional<TimeMs> time_ms;
    const auto read_time = [&](const Rows& rows) -> Result<void> {
      if (rows.size() > 0) time_ms = time_of_row(rows, 0);
      return {};
    };
    if (blocks_table_) TRY(sink_->scan(blocks_table_, number, number, read_time));
    if (time_ms) return *time_ms;
    return fail(Code::not_found, "cannot find the period: block {} is in neither the source nor the blocks table",
                number);
  }

 private:
  void note_unit(const std::string& token, BlockNumber block, const reconcile::TokenUnit& unit) {
    if (!unit.decimals && unit.symbol.empty()) return;
    auto& known = units_[token];
    if (block >= known.first) known = {block, unit};
  }

  Result<void> note_tokens(const SourceBlock& block) {
    const auto* content = std::get_if<GroupBlock>(&block.content);
    if (content == nullptr || !content->tokens) return {};
    for (const TokenInfo& token : content->tokens->tokens)
      note_unit(to_hex0x(token.address), block.number, {token.decimals, token.symbol.value_or("")});
    return {};
  }

  TablePtr find_table(std::string_view name) const {
    const auto found = std::ranges::find(tables_, name, &Table::name);
    return found == tables_.end() ? nullptr : *found;
  }

  // Passes the rows of the tables to `visit`. A sink yields one table after the other.
  Result<void> scan_tables(const std::vector<TablePtr>& tables, reconcile::BlockRange blocks, const RowVisitor& visit) {
    if (!sink_) return scan_source(tables, blocks, visit);
    for (const TablePtr& table : tables) TRY(sink_->scan(table, blocks.first, blocks.last, visit));
    return {};
  }

  Result<void> scan_history(const TablePtr& table, reconcile::BlockRange blocks, const RowVisitor& visit) {
    std::vector<TablePtr> tables{table};
    if (const TablePtr undecoded = find_table(undecoded_table_of(*table))) tables.push_back(undecoded);
    if (table->name == "coin_transfers") tables.push_back(find_table(kCoinGapsTable));
    const std::vector<TablePtr> versions = mapper_->other_versions(*table);
    tables.insert(tables.end(), versions.begin(), versions.end());
    std::set<std::pair<std::int64_t, std::int64_t>> undecoded_logs;  // An export may list a log in both tables.
    const RowVisitor visit_own = only_of_table(*table, [&](const Rows& rows) {
      for (std::size_t row = 0; !versions.empty() && rows.table().name != table->name && row < rows.size(); ++row)
        undecoded_logs.emplace(rows.integer(row, 0), rows.integer(row, 1));
      return visit(rows);
    });
    return scan_tables(tables, blocks, [&](const Rows& rows) -> Result<void> {
      const std::string& name = rows.table().name;
      if (rows.size() == 0) return {};
      if (name == kCoinGapsTable && name != table->name) {
        constexpr std::size_t kReason = 2;
        for (std::size_t row = 0; row < rows.size(); ++row)
          (rows.text(row, kReason) == kGapImported ? imported_blocks_ : coin_gaps_).add(rows.integer(row, 0));
        return {};
      }
      if (std::ranges::find(versions, name, &Table::name) == versions.end()) return visit_own(rows);
      return visit(as_undecoded_logs(rows, undecoded_logs));
    });
  }

  // Returns null for a fixed table. One section's name may start with another's, so the longest name wins.
  const ContractOptions* contract_of(const Table& table) const {
    const ContractOptions* found = nullptr;
    for (const ContractOptions& contract : config_.source.mapping.contracts)
      if (table.name.starts_with(contract.name + "_evt_") || table.name.starts_with(contract.name + "_call_"))
        if (found == nullptr || contract.name.size() > found->name.size()) found = &contract;
    return found;
  }

  // Returns the name of the table that receives what `table` cannot decode, or an empty name.
  std::string_view undecoded_table_of(const Table& table) const {
    const ContractOptions* contract = contract_of(table);
    if (contract == nullptr) return {};
    return table.name.starts_with(contract->name + "_evt_") ? "undecoded_logs" : "undecoded_calls";
  }

  Result<void> open_source(const Cursor& cursor) {
    source_ = TRY(config_.source.open());
    ledger_ = TRY(source_->info());
    return check_same_chain(cursor, ledger_, *source_);
  }

  Result<void> open_export() {
    sink_ = TRY(config_.sink.open(SinkAccess::read));
    const State state = TRY(sink_->load()).state;
    const Cursor cursor = TRY(read_cursor(state, config_.from_block));
    if (!cursor.last.exists())
      return fail(Code::not_found, "{} has no exported blocks; run `hanse export run` first", config_.sink.description);
    if (const auto opened = open_source(cursor); !opened) {
      if (!is_temporary(opened.error())) return pass(opened);
      source_error_ = opened.error();
      ledger_ = *cursor.ledger;
      ledger_.oldest_block = kBlockNumberMax;
    }
    mapper_ = TRY(config_.source.make_mapper(ledger_, config_.from_block, state));
    last_block_ = cursor.highest.number;
    if (mapper_->next_block() <= last_block_)
      return fail(Code::not_found,
                  "the export has backfilled new tables only up to block {} of {}; let `hanse export run` finish",
                  mapper_->next_block(), last_block_);
    tables_ = mapper_->tables();
    if (const auto mirror = TRY(config_.source.open_mirror(state))) tables_.push_back(mirror->table());
    blocks_table_ = find_table("blocks");
    return {};
  }

  BlockNumber first_block_of(const Table& table) const {
    for (const TokenOptions& token : config_.source.mapping.tokens)
      if (table.name == token.payments_table() || table.name == token.audited_table())
        return token.from_block.value_or(config_.from_block);
    const ContractOptions* contract = contract_of(table);
    return contract == nullptr ? config_.from_block : contract->from_block.value_or(config_.from_block);
  }

  static std::unexpected<Error> starts_too_early(BlockNumber first) {
    return fail(Code::not_found,
                "the period starts before the first available block ({}); choose a later period, lower the "
                "contract's from_block, or use an export that has the earlier blocks",
                first);
  }

  std::unexpected<Error> export_is_behind() const {
    return fail(Code::not_found,
                "the export has not reached the end of the period: it is at block {} of {}; let `hanse export run` "
                "catch up",
                last_block_, ledger_.head);
  }

  // Returns true once a whole quorum has confirmed the head at or after `since_ms`, and moves the head to that block.
  Result<bool> wait_for_quorum(TimeMs since_ms) {
    const auto deadline = std::chrono::steady_clock::now() + head_timeout_;
    for (;; std::this_thread::sleep_for(kPollInterval)) {
      const TimeMs requested_ms = system_time_ms();
      const LedgerInfo info = TRY(source_->info());
      if (info.genesis == ledger_.genesis && info.quorum_age_ms && requested_ms - *info.quorum_age_ms >= since_ms) {
        ledger_.head = std::max(ledger_.head, info.head);
        if (!sink_) last_block_ = ledger_.head;
        return true;
      }
      if (std::chrono::steady_clock::now() >= deadline) return false;
    }
  }

  // On a busy chain even a running export is slightly behind, so it gets time to reach the head that open() saw.
  Result<void> wait_for_mirror() {
    if (source_error_)
      return fail(*source_error_, "cannot check that [chain] export is current: {}", source_error_->text);
    if (ledger_.head < last_block_)
      return fail(Code::not_found, "cannot check that [chain] export is current: {} is not in sync",
                  config_.source.description);
    for (int poll = 0; poll < kMirrorPollCount && last_block_ < ledger_.head; ++poll) {
      std::this_thread::sleep_for(kPollInterval);
      sink_ = TRY(config_.sink.open(SinkAccess::read));
      const State state = TRY(sink_->load()).state;
      last_block_ = TRY(read_cursor(state, config_.from_block)).highest.number;
    }
    if (last_block_ >= ledger_.head) return {};
    return fail(Code::not_found, "[chain] export is only at block {} of {}; let `hanse export run` catch up",
                last_block_, ledger_.head);
  }

  // The times in a channel are not in order, so any block may have rows of the period.
  Result<reconcile::BlockRange> find_channel_blocks(const TablePtr& table, const reconcile::Period& period) {
    channel_period_ = period;
    if (period.from_ms && config_.from_block > 1 && TRY(block_time(config_.from_block - 1)) >= *period.from_ms)
      return starts_too_early(config_.from_block);
    if (period.to_ms && ledger_.head > last_block_) {
      const RowVisitor reject = [this](const Rows&) -> Result<void> { return export_is_behind(); };
      TRY(scan_source({table}, {last_block_ + 1, ledger_.head}, only_within(period, reject)));
    } else if (period.to_ms) {
      TRY(check_no_later_blocks(*period.to_ms));
    }
    return reconcile::BlockRange{config_.from_block, std::max(last_block_, config_.from_block - 1)};
  }

  // Returns the first block at or after the time, or last_block_ + 1. The times before block `earliest` are unknown.
  Result<BlockNumber> first_block_at(TimeMs time_ms, BlockNumber earliest) {
    if (source_error_ && !blocks_table_) return std::unexpected(*source_error_);
    BlockNumber low = earliest;
    for (BlockNumber high = last_block_ + 1; low < high;) {
      const BlockNumber middle = low + ((high - low) / 2);
      if (TRY(block_time(middle)) < time_ms) low = middle + 1;
      else high = middle;
    }
    // The genesis block has no transactions, so nothing is lost without it.
    if (low == earliest && earliest > 1) return starts_too_early(std::max(earliest, config_.from_block));
    return low;
  }

  // An idle chain creates no blocks, so the last block's time says nothing about how current the rows are.
  Result<void> check_no_later_blocks(TimeMs end_ms) {
    if (source_error_)
      return fail(*source_error_, "cannot check that the export has reached the end of the period: {}",
                  source_error_->text);
    if (ledger_.head > last_block_) {
      if (last_block_ + 1 >= ledger_.oldest_block && TRY(block_time(last_block_ + 1)) >= end_ms) return {};
      return export_is_behind();
    }
    if (ledger_.is_finite || ledger_.head < last_block_)
      return fail(Code::not_found,
                  "{} has not reached the end of the period: it ends at block {}; use a node that is in sync",
                  config_.source.description, ledger_.head);
    return {};
  }

  Result<void> scan_source(const std::vector<TablePtr>& tables, reconcile::BlockRange blocks, const RowVisitor& visit) {
    SourceConfig& source = config_.source;
    const auto mapper = TRY(source.make_mapper(ledger_, config_.from_block, {}));
    // The children of factories are known only from the earlier blocks.
    const auto has_factories = [](const ContractOptions& contract) { return !contract.factories.empty(); };
    if (std::ranges::none_of(source.mapping.contracts, has_factories)) mapper->replay_from(blocks.first);
    const std::string& name = tables.front()->name;
    ReadExtras extras{.with_tokens = name == "token_transfers"};
    if (name == "coin_transfers" || name == kCoinGapsTable) extras.coins_from = blocks.first;
    const auto visit_block = [&](const SourceBlock& block) -> Result<void> {
      TRY(note_tokens(block));
      Batch batch;
      mapper->add_block(block, batch);
      for (const Rows& rows : batch.tables) {
        const bool is_wanted = std::ranges::find(tables, rows.table().name, &Table::name) != tables.end();
        if (block.number >= blocks.first && is_wanted) TRY(visit(rows));
      }
      return {};
    };
    return for_each_block(*source_, mapper->next_block(), blocks.last, visit_block, extras, mapper.get());
  }

  ExportConfig config_;
  std::chrono::milliseconds head_timeout_;
  TimeMs opened_ms_ = system_time_ms();
  std::unique_ptr<Source> source_;
  std::optional<Error> source_error_;  // set if the node is down
  std::unique_ptr<Sink> sink_;         // null if rows come directly from the source
  LedgerInfo ledger_;
  std::unique_ptr<Mapper> mapper_;  // describes the tables
  std::vector<TablePtr> tables_;
  BlockTally coin_gaps_;        // in the scanned blocks
  BlockTally imported_blocks_;  // the gaps that no node can fill
  TablePtr blocks_table_;       // null unless the sink has it
  BlockNumber last_block_ = -1;
  std::map<std::string, std::pair<BlockNumber, reconcile::TokenUnit>>
      units_;                         // by token, with the block that reported them
  reconcile::Period channel_period_;  // of the last call to find_blocks(); unbounded for a group
};

}  // namespace

Result<std::unique_ptr<reconcile::Ledger>> open_ledger(ExportConfig config, std::chrono::milliseconds head_timeout) {
  auto ledger = std::make_unique<ExportLedger>(std::move(config), head_timeout);
  TRY(ledger->open());
  return ledger;
}

Result<std::unique_ptr<reconcile::Ledger>> open_ledger(ConfigFile& rules, const std::string& directory,
                                                       const SourceOverride& node) {
  ExportConfig config;
  if (const auto path = rules.find("chain", "export"))
    config = TRY(load_export_config(std::filesystem::path(directory) / *path, node));
  else config.source = TRY(read_source_config(rules, directory, node));
  TRY(rules.check_all_read());
  // A report lists a payment without an amount as unreadable, so a missing key need not hide the other payments.
  if (SourceConfig& source = config.source; !config.sink.open && source.mapping.has_keys()) {
    for (TokenOptions& token : source.mapping.tokens) token.lists_unreadable = true;
    source.make_mapper = std::bind_front(make_group_mapper, source.mapping);
  }
  return open_ledger(std::move(config));
}

}  // namespace hanse::exporter
