// SPDX-License-Identifier: Apache-2.0
// Copyright the Hanse authors
#include "apps/reconcile/carry_over.hpp"

#include "apps/reconcile/values/digest.hpp"

namespace hanse::reconcile {
namespace {

// The items with one fingerprint sort in this order. A weight is due if the files must repeat its row.
enum class RepeatItem : std::uint8_t { weight, due_weight, new_record, carried_record };

void add_repeat_item(Sorter& sorter, std::uint64_t fingerprint, RepeatItem kind, std::string_view payload) {
  std::string item;
  pack(item, fingerprint);
  pack(item, std::to_underlying(kind));
  item += payload;
  sorter.add(item);
}

// File columns, filters and match rules may change between runs. What gives stored values their meaning may not.
std::string layout_of(const Rules& rules) {
  std::string text = fmt::format("{}\n{}\n{} {:d}\n", rules.table, rules.amount.chain_column,
                                 rules.amount.number.decimals, rules.time.file_column.empty());
  text += fmt::format("{} {}\n", rules.zone.name(), std::to_underlying(rules.amount.sign));
  for (const Field& field : rules.fields) {
    const Normalization& steps = field.normalization;
    text += fmt::format("{}\n{} {:d}{:d}{:d}{:d}{:d}{:d}{:d}\n", field.chain_column, field.number.decimals,
                        steps.ignores_case, steps.ignores_whitespace, steps.ignores_punctuation,
                        steps.ignores_leading_zeros, steps.is_hex, steps.is_bytes_as_text, steps.is_number);
  }
  return sha256_of_text(text);
}

bool has_unordered_times(const exporter::Table& table) {
  return std::ranges::any_of(table.columns, [](const exporter::Column& column) {
    return column.name == "transaction_time" && column.type == exporter::ColumnType::timestamp;
  });
}

// Returns the time from which the files list the rows of every account.
std::int64_t start_of_coverage(const History& history, const TimeZone& zone) {
  std::int64_t from_ms = INT64_MIN;
  for (const Account& account : history.accounts)
    from_ms = account.days.is_empty() ? INT64_MAX : std::max(from_ms, account.days.in_zone(zone).first_ms);
  return from_ms;
}

void extend(TimeSpan& span, std::int64_t time_ms) {
  span = {std::min(span.first_ms, time_ms), std::max(span.last_ms, time_ms)};
}

}  // namespace

CarryOver::CarryOver(const Rules& rules, StateFile file)
    : rules_(rules),
      file_(std::move(file)),
      file_records_(rules.spool_bytes()),
      fingerprints_(rules.spool_bytes()),
      payments_(rules.spool_bytes()) {}

Result<CarryOver> CarryOver::open(const Rules& rules, const Options& options) {
  const auto& [from_ms, to_ms] = options.period;
  if (!from_ms || !to_ms)
    return fail(Code::bad_request, "the rules set [reconcile] state, so give the file's period with --from and --to");
  auto state_file = TRY(StateFile::open(rules.state_path, !options.is_dry_run));
  CarryOver state(rules, std::move(state_file));
  state.run_ = {.from_ms = *from_ms, .to_ms = *to_ms, .genesis = options.genesis, .layout = layout_of(rules)};
  state.times_of_interest_ = {*from_ms, *to_ms};
  TRY(state.select_earlier_runs(options.may_rewind));
  if (!state.earlier_.empty()) TRY(state.load_standing());
  return state;
}

Result<void> CarryOver::load_standing() {
  TRY(file_.read(earlier_.back(), StateFile::List::statements, [&](std::string_view item) {
    statements_.push_back(unpack_statement(item));
    return Result<void>();
  }));
  TRY(file_.read(earlier_.back(), StateFile::List::standing, [&](std::string_view item) {
    standing_ = {Amount::parse(unpack_text(item)).value_or(Amount()), unpack<std::int64_t>(item),
                 std::string(unpack_text(item)), unpack<std::uint64_t>(item)};
    return Result<void>();
  }));
  if (standing_.first_doubt.empty()) return {};
  const std::string id = fmt::format("d{:014x}", standing_.doubt_digest >> 8);
  if (const auto reason = rules_.accepted.find(id); reason != rules_.accepted.end()) {
    caveats_.notes.push_back(fmt::format("The doubts of earlier runs are accepted: {}", printable(reason->second)));
    standing_ = {standing_.accepted, standing_.last_block_ms};
  } else {
    carried_doubt_ = fmt::format(
        "{} Fix that, and repeat the periods since then with --rewind. To accept the doubts of all earlier runs, add "
        "{} = REASON to [accepted].",
        standing_.first_doubt, id);
  }
  return {};
}

Result<void> CarryOver::select_earlier_runs(bool may_rewind) {
  const auto format = [&](std::int64_t time_ms) { return rules_.zone.format({time_ms, time_ms}); };
  earlier_ = TRY(file_.runs());
  if (earlier_.empty()) return {};
  const StoredRun latest = earlier_.back();
  if (latest.genesis != run_.genesis)
    return fail(Code::wrong_genesis, "the state file belongs to another ledger; set [reconcile] state to another path");
  if (latest.to_ms > run_.to_ms && !may_rewind)
    return fail(Code::bad_request,
                "the state file already covers the time up to {}; to repeat an earlier period, add --rewind and then "
                "repeat the later periods too",
                format(latest.to_ms));
  if (run_.from_ms < latest.from_ms && !may_rewind)
    return fail(Code::bad_request,
                "--from is before {}, the start of the last run; correct it, or add --rewind to discard the "
                "runs since then and their open rows",
                format(latest.from_ms));
  if (const auto count = std::erase_if(earlier_, [&](const StoredRun& run) { return run.from_ms >= run_.from_ms; }))
    caveats_.notes.push_back(fmt::format("This run replaces {} earlier {}.", count, count == 1 ? "run" : "runs"));
  if (earlier_.empty()) return {};
  const StoredRun& previous = earlier_.back();
  run_.number = previous.number + 1;
  if (previous.layout != run_.layout)
    return fail(Code::bad_config,
                "the table, the fields, decimals, sign or time_zone have changed since the state file was written; "
                "restore the rules, or set [reconcile] state to a new path");
  if (!previous.has_open_rows)
    return fail(Code::bad_request, "only the last {} runs can be repeated; use rules without a state file",
                kRepeatableRuns);
  if (previous.to_ms > run_.to_ms || (previous.to_ms > run_.from_ms && rules_.time.file_column.empty()))
    return fail(
        Code::bad_request,
        "the period starts within an earlier run; use --from {} to replace that run, or --from {} to continue it",
        format(previous.from_ms), format(previous.to_ms));
  if (previous.to_ms < run_.from_ms)
    caveats_.notes.push_back(
        fmt::format("The previous run ended at {}; the blocks since then are included.", format(previous.to_ms)));
  return {};
}

Result<BlockRange> CarryOver::find_blocks(Ledger& ledger, const exporter::TablePtr& table) {
  if (table->kind == exporter::TableKind::mirror)
    return fail(Code::bad_config,
                "table {} holds current state, which cannot be carried over; remove [reconcile] state", table->name);
  Period period{.to_ms = run_.to_ms};
  if (earlier_.empty()) period.from_ms = run_.from_ms;
  BlockRange blocks = TRY(ledger.find_blocks(table, period));
  if (!earlier_.empty()) {
    const std::int64_t previous = earlier_.back().last_block;
    if (blocks.first > previous + 1 || blocks.last < previous)
      return fail(Code::not_found,
                  "the previous run ended at block {}, but the ledger has only blocks {} to {}; use a complete export, "
                  "or, if the ledger was restored, repeat the affected periods with --rewind",
                  previous, blocks.first, blocks.last);
    if (standing_.last_block_ms != 0 && TRY(ledger.block_time(previous)) != standing_.last_block_ms)
      return fail(Code::refused,
                  "block {} has changed since the previous run, so the ledger was restored; repeat the affected "
                  "periods with --rewind",
                  previous);
    if (!has_unordered_times(*table)) blocks.first = previous + 1;
  }
  run_.last_block = blocks.last;
  if (blocks.last > 0 && !has_unordered_times(*table)) standing_.last_block_ms = TRY(ledger.block_time(blocks.last));
  return blocks;
}

Result<void> CarryOver::scan(Ledger& ledger, const exporter::TablePtr& table, BlockRange blocks,
                             const exporter::RowVisitor& visit) const {
  if (earlier_.empty() || !has_unordered_times(*table)) return ledger.scan(table, blocks, visit);
  const auto scan_since = [&](std::optional<std::int64_t> from_ms, BlockRange range) -> Result<void> {
    if (range.first > range.last) return {};
    TRY(ledger.find_blocks(table, {from_ms, run_.to_ms}));
    return ledger.scan(table, range, visit);
  };
  // Old blocks can have rows of this period, and new blocks can have rows with any earlier time or none.
  const StoredRun& previous = earlier_.back();
  TRY(scan_since(previous.to_ms, {blocks.first, previous.last_block}));
  return scan_since(std::nullopt, {previous.last_block + 1, blocks.last});
}

Result<void> CarryOver::read_payments(const ItemVisitor& visit) {
  for (const StoredRun& run : earlier_)
    if (run.has_open_rows) TRY(file_.read(run, StateFile::List::payments, visit));
  return {};
}

void CarryOver::add_file_record(Record record, std::string_view exclusion) {
  extend(times_of_interest_, record.time().first_ms);
  std::string item;
  pack_text(item, exclusion);
  file_records_.add(item.append(record.bytes()));
}

// If periods do not overlap, only a row that an earlier file listed ahead of its period can be a repeat.
bool CarryOver::may_be_repeated(Record record) const {
  const std::int64_t boundary_ms = earlier_.back().to_ms;
  if (run_.from_ms < boundary_ms) return true;
  return record.has(kHasTime) && record.time().first_ms >= boundary_ms &&
         rules_.file.overlap != FileOptions::Overlap::keep;
}

bool CarryOver::should_be_repeated(Record carried, std::int64_t covered_from_ms) const {
  return carried.side() == kFile && carried.has(kHasTime) && carried.time().first_ms >= run_.from_ms &&
         carried.time().last_ms >= covered_from_ms && carried.time().last_ms < earlier_.back().to_ms;
}

void CarryOver::add_fingerprint(Record record, std::string_view exclusion, std::int8_t weight) {
  if (rules_.time.file_column.empty()) return;
  extend(run_.file_times, record.time().first_ms);
  std::string item;
  pack(item, repeat_key(record, exclusion));
  pack(item, weight);
  if (!exclusion.empty()) item += 'x';
  fingerprints_.add(item);
}

Result<Tallies> CarryOver::merge(const History& history, const RecordVisitor& admit, Results& results) {
  Sorter sorter(rules_.sorter_bytes());
  bool has_overlap = false;
  const std::int64_t covered_from_ms = start_of_coverage(history, rules_.zone);
  const bool may_repeat =
      history.may_repeat_earlier_runs || (history.meets_earlier_run && run_.from_ms < earlier_.back().to_ms);
  for (const StoredRun& run : earlier_) {
    if (!may_repeat) break;
    if (run.file_times.last_ms < times_of_interest_.first_ms || run.file_times.first_ms > times_of_interest_.last_ms)
      continue;
    has_overlap = true;
    const bool is_covered = run.file_times.first_ms >= std::max(run_.from_ms, covered_from_ms) &&
                            run.file_times.last_ms < earlier_.back().to_ms;
    TRY(file_.read(run, StateFile::List::fingerprints, [&](std::string_view item) {
      const auto fingerprint = unpack<std::uint64_t>(item);
      add_repeat_item(sorter, fingerprint, is_covered && item.size() == 1 ? RepeatItem::due_weight : RepeatItem::weight,
                      item);
      return Result<void>();
    }));
  }
  TRY(file_records_.for_each([&](std::string_view item) {
    std::string_view rest = item;
    const std::string_view exclusion = unpack_text(rest);
    const Record record(rest);
    if (has_overlap && (history.has_earlier_statement || may_be_repeated(record))) {
      add_repeat_item(sorter, repeat_key(record, exclusion), RepeatItem::new_record, item);
    } else {
      add_fingerprint(record, exclusion, 1);
      admit(record, exclusion);
    }
    return Result<void>();
  }));
  file_records_.clear();
  Tallies carried;
  if (earlier_.empty()) return carried;
  TRY(file_.read(earlier_.back(), StateFile::List::open_rows, [&](std::string_view item) {
    const Record record(item);
    carried[record.side()] += {1, record.amount()};
    if (may_repeat && should_be_repeated(record, covered_from_ms)) {
      add_repeat_item(sorter, record.fingerprint(), RepeatItem::carried_record, item);
    } else {
      admit(record, "");
    }
    return Result<void>();
  }));
  TRY(resolve_repeats(sorter, admit, results));
  const std::uint64_t repeat_count = results.total_of(RowClass::already_reconciled)[kFile].rows;
  const auto has_carried_balance = [](const Statement& statement) { return statement.closing.has_value(); };
  const bool is_proved = history.is_checked && std::ranges::any_of(statements_, has_carried_balance);
  if (repeat_count > 0 && run_.from_ms >= earlier_.back().to_ms && !is_proved &&
      rules_.file.overlap == FileOptions::Overlap::report)
    caveats_.doubts.push_back(fmt::format(
        "rows were taken for repeats, because an earlier file listed identical rows ahead of its period: {}. Set "
        "[file] overlap = skip if the files overlap, or keep if these are separate payments.",
        repeat_count));
  return carried;
}

Result<void> CarryOver::resolve_repeats(Sorter& sorter, const RecordVisitor& admit, Results& results) {
  std::uint64_t current = 0;
  std::int64_t missing = 0;  // the earlier rows with this fingerprint that the file has not repeated
  bool is_due = false, has_lost_rows = false;
  TRY(sorter.for_each([&](std::string_view item) {
    if (const auto fingerprint = unpack<std::uint64_t>(item); fingerprint != current) {
      current = fingerprint;
      has_lost_rows |= std::exchange(is_due, false) && missing > 0;
      missing = 0;
    }
    const auto kind = static_cast<RepeatItem>(unpack<std::uint8_t>(item));
    const bool is_new = kind == RepeatItem::new_record;
    const std::string_view exclusion = is_new ? unpack_text(item) : "";
    const Record record(item);
    if (kind <= RepeatItem::due_weight) {
      is_due |= kind == RepeatItem::due_weight;
      missing += peek<std::int8_t>(item);
    } else if (missing > 0) {
      --missing;
      if (!is_new) add_fingerprint(record, "", -1);
      if (!exclusion.empty()) results.add_repeat(record, "repeats a row of an earlier run");
      else results.add(is_new ? RowClass::already_reconciled : RowClass::withdrawn, record);
    } else {
      if (is_new) add_fingerprint(record, exclusion, 1);
      admit(record, exclusion);
    }
    return Result<void>();
  }));
  if (has_lost_rows || (is_due && missing > 0))
    caveats_.doubts.emplace_back(
        "an earlier run matched rows that this file lacks or excludes, although it covers their days. If the bank has "
        "cancelled them, repeat their period with --rewind.");
  return {};
}

Result<void> CarryOver::commit(Results& results, const History& history, std::string_view doubt,
                               std::string_view file_name) {
  Spool open_rows(rules_.spool_bytes()), statements(rules_.spool_bytes()), standing(rules_.spool_bytes());
  TRY(results.for_each([&](const Line& line) {
    for (const Record record : line.records)
      if (record && carries_over(line.row_class)) open_rows.add(record.as_carried(file_name));
    return Result<void>();
  }));
  for (const Account& account : history.accounts)
    if (!rules_.file.has_separate_accounts) statements.add(pack_statement(account.latest));
  const Tallies& accepted = results.total_of(RowClass::accepted);
  standing_.accepted += accepted[kFile].sum - accepted[kChain].sum;
  if (!doubt.empty()) {
    const std::string text =
        fmt::format("the run from {} left a doubt: {}", rules_.zone.format({run_.from_ms, run_.from_ms}), doubt);
    standing_.doubt_digest = stable_hash(text, standing_.doubt_digest);
    if (standing_.first_doubt.empty()) standing_.first_doubt = text;
  }
  std::string item;
  pack_text(item, standing_.accepted.to_text());
  pack(item, standing_.last_block_ms);
  pack_text(item, standing_.first_doubt);
  pack(item, standing_.doubt_digest);
  standing.add(item);
  return file_.commit(run_, {{StateFile::List::open_rows, open_rows},
                             {StateFile::List::fingerprints, fingerprints_},
                             {StateFile::List::statements, statements},
                             {StateFile::List::standing, standing},
                             {StateFile::List::payments, payments_}});
}

}  // namespace hanse::reconcile
