// SPDX-License-Identifier: Apache-2.0
// Copyright the Hanse authors
#include "apps/export/mapping/group_mapper.hpp"

#include "apps/export/mapping/asset_tables.hpp"
#include "apps/export/mapping/plan.hpp"
#include "apps/export/mapping/typed_table.hpp"
#include "base/check.hpp"
#include "base/hex.hpp"
#include "base/text_encoding.hpp"

namespace hanse::exporter {
namespace mapping {
namespace {

// The indexes of typed tables, by the first four bytes of a topic or an input.
using Routes = std::unordered_map<std::uint32_t, std::set<std::size_t>>;

std::uint32_t route_key(BytesView bytes) { return read_be<std::uint32_t>(bytes.data()); }

// Returns the configured tables, followed by the others of the catalogue.
std::vector<CatalogueEntry> all_typed_tables(const Plan& plan, const StoredState& stored) {
  std::vector<CatalogueEntry> entries = plan.tables;
  for (const CatalogueEntry& entry : stored.catalogue)
    if (std::ranges::find(plan.tables, entry.table, &CatalogueEntry::table) == plan.tables.end())
      entries.push_back(entry);
  return entries;
}

class GroupMapper final : public Mapper {
 public:
  GroupMapper(Plan plan, const StoredState& stored, Suite suite, BlockNumber next_block)
      : fixed_(suite),
        assets_(suite, fixed_.table(kTokenTransfers), stored.tokens),
        payments_(std::move(plan.payment_tables), suite),
        entries_(all_typed_tables(plan, stored)),
        configured_count_(plan.tables.size()),
        current_(plan.selection, suite, table_names(), stored.announcements),
        cursor_key_(cursor_key(plan.selection)),
        changes_(std::move(plan.catalogue_changes)),
        next_block_(next_block) {
    for (const CatalogueEntry& entry : entries_) add_table(entry, suite);
    bool is_new = true;
    for (const auto& [selection, end] : stored.cursors) {
      if (selection == plan.selection) is_new = false;
      else if (includes(plan.selection, selection)) erase_selection(selection, erasures_[end]);
      const auto matcher = [&] { return Matcher(selection, suite, table_names(), stored.announcements); };
      if (end > next_block_) earlier_.emplace(end, matcher());
      if (selection != plan.selection) replaced_.emplace(end, matcher());
      if (const auto first = find_first_gap(selection, {}))
        first_stored_block_ = std::min(first->block, first_stored_block_.value_or(first->block));
    }
    if (is_new) store_selection(plan.selection, changes_);
  }

  std::vector<TablePtr> tables() const override {
    std::vector<TablePtr> tables;
    for (std::size_t i = 0; i < kCoinTransfers; ++i)
      if (current_.has_table(static_cast<FixedTable>(i))) tables.push_back(fixed_.table(i));
    std::ranges::copy(assets_.tables(current_.fixed_tables()), std::back_inserter(tables));
    std::ranges::transform(std::span(typed_).first(configured_count_), std::back_inserter(tables), &TypedTable::table);
    std::ranges::copy(payments_.tables(), std::back_inserter(tables));
    return tables;
  }

  BlockNumber next_block() const override { return next_block_; }

  Result<void> prepare(std::span<const SourceBlock> blocks) override {
    return payments_.prepare(blocks, std::bind_front(&GroupMapper::are_payments_missing, this));
  }

  void add_block(const SourceBlock& block, Batch& batch) override {
    const auto& content = std::get<GroupBlock>(block.content);
    CHECK(block.number == next_block_ && content.receipts.size() == content.transactions.size());
    FixedTableSet wanted = current_.fixed_tables_at(block.number);
    for (const auto& [end, matcher] : earlier_) wanted &= ~matcher.fixed_tables_at(block.number);
    std::erase_if(kept_, [&](const auto& entry) { return entry.first <= block.number; });
    for (const auto& [end, matcher] : kept_) wanted |= matcher->fixed_tables_at(block.number);
    tolerance_ = {};
    const auto children = discover_children(block);
    auto child = children.begin();
    if (wanted[kBlocks]) fixed_.add_block(block, batch);
    if (wanted[kCoinTransfers]) assets_.add_coins(block, batch, tolerance_);
    if (wanted[kTokens] && is_replay_) assets_.replay_tokens(block, batch, tolerance_);
    else if (wanted[kTokens]) assets_.add_new_tokens(block, batch, changes_);
    payments_.add_block(block, batch);
    std::int64_t log_index = 0;
    for (std::size_t i = 0; i < content.transactions.size(); ++i) {
      const TransactionContext tx{block.number, block_time_of(block), static_cast<std::int64_t>(i),
                                  content.transactions[i], content.receipts[i]};
      fixed_.add_transaction(tx, wanted, batch);
      route_call(tx, batch);
      if (wanted[kNonstandardTransfers]) assets_.add_nonstandard_transfers(content, tx, log_index, batch, tolerance_);
      for (const LogEntry& entry : tx.receipt.logs) {
        const LogContext log{tx, log_index++, entry};
        fixed_.add_log(log, wanted, batch);
        route_log(log, batch);
        for (; child != children.end() && child->first == log.index; ++child)
          fixed_.add_child(log, child->second, batch);
      }
    }
    ++next_block_;
    earlier_.erase(next_block_);
  }

  void finish_batch(Batch& batch) override {
    while (!erasures_.empty() && erasures_.begin()->first <= next_block_)
      changes_.merge(erasures_.extract(erasures_.begin()).mapped());
    changes_[cursor_key_] = std::to_string(next_block_);
    for (auto& [key, value] : changes_) batch.state_changes[key] = std::move(value);
    changes_.clear();
  }

  void replay_from(BlockNumber block) override {
    earlier_.clear();
    kept_.clear();
    payments_.discard_prepared_blocks();
    for (auto& [end, matcher] : replaced_) kept_.emplace_back(end, &matcher);
    is_replay_ = true;
    next_block_ = block;
  }

  Tolerance take_tolerance() override { return std::exchange(tolerance_, {}); }
  std::optional<BlockNumber> first_stored_block() const override { return first_stored_block_; }

  ReadExtras extras() const override {
    ReadExtras extras{.with_tokens = current_.has_table(kTokens) || current_.has_table(kNonstandardTransfers)};
    if (!current_.has_table(kCoinTransfers)) return extras;
    // The backfill of another table must not make the node execute blocks again.
    extras.coins_from = next_block_;
    for (const auto& [end, matcher] : earlier_)
      if (matcher.fixed_tables_at(*extras.coins_from)[kCoinTransfers]) extras.coins_from = end;
    return extras;
  }

  std::vector<TablePtr> other_versions(const Table& table) const override {
    const auto own = std::ranges::find(entries_, table.name, &CatalogueEntry::table);
    std::vector<TablePtr> versions;
    for (std::size_t i = 0; own != entries_.end() && i < entries_.size(); ++i)
      if (is_other_version(*own, entries_[i])) versions.push_back(typed_[i].table());
    return versions;
  }

 private:
  static bool is_other_version(const CatalogueEntry& one, const CatalogueEntry& other) {
    const auto has_topic = [](const abi::Declaration& event) { return event.is_event && !event.is_anonymous; };
    return one.table != other.table && one.contract == other.contract && has_topic(one.declaration) &&
           has_topic(other.declaration) && one.declaration.signature() == other.declaration.signature();
  }

  std::vector<std::string> table_names() const {
    std::vector<std::string> names;
    std::ranges::transform(entries_, std::back_inserter(names), &CatalogueEntry::table);
    std::ranges::transform(payments_.tables(), std::back_inserter(names), &Table::name);
    return names;
  }

  void add_table(const CatalogueEntry& entry, Suite suite) {
    const std::size_t index = typed_.size();
    TypedTable& table = typed_.emplace_back(entry.table, entry.declaration, suite);
    Routes& routes = entry.declaration.is_event ? events_ : methods_;
    for (const Hash& hash : table.decoder().hashes()) routes[route_key(hash)].insert(index);
    if (entry.declaration.is_anonymous) anonymous_events_.push_back(index);
  }

  // Records the block's new children, and returns the announcements that the table `contracts` lacks.
  std::set<std::pair<std::int64_t, Address>> discover_children(const SourceBlock& block) {
    Discovery discovery = current_.discover(block);
    for (const Announcement& announcement : discovery.additions) store_announcement(announcement, changes_);
    if (!current_.has_table(kContracts)) return {};
    for (auto& [end, matcher] : kept_)
      if (matcher->has_table(kContracts)) discovery.children.merge(matcher->discover(block).children);
    for (auto& [end, matcher] : earlier_) {
      if (discovery.children.empty() || !matcher.has_table(kContracts)) continue;
      for (const auto& child : matcher.discover(block).children) discovery.children.erase(child);
    }
    return std::move(discovery.children);
  }

  // Returns true if the current selection, or in a replay a replaced one, satisfies the predicate.
  bool is_selected(const auto& selects) const {
    return selects(current_) || std::ranges::any_of(kept_, [&](const auto& entry) { return selects(*entry.second); });
  }

  bool is_matched(std::size_t table, const Address& address) const {
    return is_selected(
        [&](const Matcher& matcher) { return matcher.match(table, address, next_block_) != Match::none; });
  }

  // Returns true if the outcome's row in the current block is selected and not yet stored.
  bool is_missing(std::size_t table, const Address& address, Outcome outcome, FixedTable undecoded) const {
    // At an unknown address, another topic count means another event, as with Transfer in ERC-20 and ERC-721.
    const Match required = outcome == Outcome::wrong_topic_count ? Match::known_address : Match::any_address;
    const auto selects = [&](const Matcher& matcher) {
      if (outcome != Outcome::decoded && !matcher.has_table(undecoded)) return false;
      return matcher.match(table, address, next_block_) >= required;
    };
    return is_selected(selects) &&
           std::ranges::none_of(earlier_, [&](const auto& entry) { return selects(entry.second); });
  }

  // Does the same for a payment table, in the current block or a later one.
  bool are_payments_missing(std::size_t table, const Address& token, BlockNumber block) const {
    const auto selects = [&](const Matcher& matcher) {
      return matcher.match(entries_.size() + table, token, block) != Match::none;
    };
    const auto is_stored = [&](const auto& entry) { return entry.first > block && selects(entry.second); };
    const auto is_kept = [&](const auto& entry) { return entry.first > block && selects(*entry.second); };
    return (selects(current_) || std::ranges::any_of(kept_, is_kept)) && std::ranges::none_of(earlier_, is_stored);
  }

  void route_call(const TransactionContext& tx, Batch& batch) {
    if (!tx.transaction.to || tx.transaction.input.size() < 4) return;
    const auto route = methods_.find(route_key(tx.transaction.input));
    if (route == methods_.end()) return;
    for (const std::size_t index : route->second) {
      if (!is_matched(index, *tx.transaction.to)) continue;
      TypedTable& table = typed_[index];
      const Outcome outcome = table.decoder().decode_input(tx.transaction);
      if (!is_missing(index, *tx.transaction.to, outcome, kUndecodedCalls)) continue;
      if (outcome == Outcome::decoded) table.add_call(tx, batch);
      else fixed_.add_undecoded(tx, *table.table(), outcome, batch);
    }
  }

  void route_log(const LogContext& log, Batch& batch) {
    for (const std::size_t index : anonymous_events_) add_event(index, log, batch);
    const auto route = log.entry.topics.empty() ? events_.end() : events_.find(route_key(log.entry.topics[0]));
    if (route == events_.end()) return;
    for (const std::size_t index : route->second) add_event(index, log, batch);
  }

  // Returns the other versions of the table's event that decode the log.
  std::vector<std::size_t> versions_decoding(std::size_t table, const LogEntry& log) {
    std::vector<std::size_t> versions;
    for (const std::size_t other : events_.at(route_key(log.topics[0])))
      if (is_other_version(entries_[table], entries_[other]) &&
          typed_[other].decoder().decode_log(log) == Outcome::decoded)
        versions.push_back(other);
    return versions;
  }

  // The row may also have been stored before the other version was configured.
  void add_undecoded(std::size_t index, const LogContext& log, Outcome outcome, Batch& batch) {
    const Table& table = *typed_[index].table();
    const std::vector<std::size_t> versions = versions_decoding(index, log.entry);
    if (!versions.empty()) fixed_.add_undecoded(log, table, outcome, tolerance_.optional_rows);
    if (std::ranges::none_of(versions, [&](std::size_t other) { return is_matched(other, log.entry.address); }))
      fixed_.add_undecoded(log, table, outcome, batch);
  }

  void add_event(std::size_t index, const LogContext& log, Batch& batch) {
    if (!is_matched(index, log.entry.address)) return;
    TypedTable& table = typed_[index];
    const Outcome outcome = table.decoder().decode_log(log.entry);
    if (outcome == Outcome::unrelated || !is_missing(index, log.entry.address, outcome, kUndecodedLogs)) return;
    if (outcome == Outcome::decoded) table.add_event(log, batch);
    else add_undecoded(index, log, outcome, batch);
  }

  FixedTables fixed_;
  AssetTables assets_;
  PaymentTables payments_;  // Matchers number these tables after `entries_`.
  std::vector<CatalogueEntry> entries_;
  std::size_t configured_count_;   // of `entries_`
  std::vector<TypedTable> typed_;  // one per entry
  Routes events_;
  Routes methods_;
  std::vector<std::size_t> anonymous_events_;

  Matcher current_;
  std::multimap<BlockNumber, Matcher> earlier_;  // the selections that are ahead of this one, by their cursors
  std::map<BlockNumber, State> erasures_;        // of the selections that this one replaces when it reaches the block
  std::string cursor_key_;
  State changes_;
  BlockNumber next_block_;

  // These serve a replay.
  bool is_replay_ = false;
  std::multimap<BlockNumber, Matcher> replaced_;        // the other stored selections, by their cursors
  std::vector<std::pair<BlockNumber, Matcher*>> kept_;  // those of `replaced_` that passed the current block
  std::optional<BlockNumber> first_stored_block_;
  Tolerance tolerance_;
};

// An export that exists without one of these tables gets it only on request. A backfill would pause the export and
// might need archived blocks.
MappingOptions without_unrequested_tables(MappingOptions options, std::span<const Cursor> cursors) {
  for (const FixedTable table : {kCoinTransfers, kTokens, kNonstandardTransfers}) {
    const std::string name(kFixedTableNames[table]);
    const auto has_table = [&](const Cursor& cursor) -> bool { return cursor.selection.fixed_tables[table]; };
    if (options.implied_tables.contains(name) && !cursors.empty() && std::ranges::none_of(cursors, has_table))
      options.fixed_tables.erase(name);
  }
  return options;
}

// The amounts in a payment table are added up without a filter, so the table must never mix tokens or accounts.
Result<void> check_tokens_are_unchanged(const Plan& plan, std::span<const Cursor> cursors) {
  for (const PaymentTable& table : plan.payment_tables) {
    const Address account = table.is_audited ? table.options.account.value_or(table.token) : table.token;
    for (const Cursor& cursor : cursors)
      for (const auto& [name, stored] : cursor.selection.contracts) {
        if (!stored.tables.contains(table.name)) continue;
        const bool has_token = name == selection_name(table.options) && stored.scope.addresses.contains(table.token);
        if (has_token && stored.scope.addresses.contains(account)) continue;
        return fail(Code::bad_config, "the table {} was not created for the {} {}; give [token.{}] another name",
                    table.name, has_token ? "account" : "token", to_hex0x(has_token ? account : table.token),
                    printable(table.options.name));
      }
  }
  return {};
}

Result<BlockNumber> find_next_block(const Selection& selection, std::span<const Cursor> cursors,
                                    const LedgerInfo& ledger) {
  BlockNumber furthest = selection.from_block;
  for (const Cursor& cursor : cursors) furthest = std::max(furthest, cursor.next_block);
  const std::optional<Gap> gap = find_first_gap(selection, cursors);
  if (!gap) return furthest;
  const bool is_changed =
      !cursors.empty() && std::ranges::find(cursors, selection, &Cursor::selection) == cursors.end();
  if (is_changed && gap->block < std::min(furthest, ledger.oldest_block))
    return fail(Code::bad_config,
                "cannot backfill {} from block {}, because the source starts at block {}; read the earlier blocks from "
                "an archive or another node, or raise the contract's from_block",
                gap->subject, gap->block, ledger.oldest_block);
  return gap->block;
}

}  // namespace
}  // namespace mapping

Result<std::unique_ptr<Mapper>> make_group_mapper(const MappingOptions& options, const LedgerInfo& ledger,
                                                  BlockNumber from_block, const State& state) {
  const mapping::StoredState stored = TRY(mapping::load_state(state));
  const MappingOptions effective = mapping::without_unrequested_tables(options, stored.cursors);
  mapping::Plan plan = TRY(mapping::make_plan(effective, ledger.suite, from_block, stored.catalogue));
  TRY(mapping::check_tokens_are_unchanged(plan, stored.cursors));
  const BlockNumber next_block = TRY(mapping::find_next_block(plan.selection, stored.cursors, ledger));
  return std::make_unique<mapping::GroupMapper>(std::move(plan), stored, ledger.suite, next_block);
}

}  // namespace hanse::exporter
