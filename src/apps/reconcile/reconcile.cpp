// SPDX-License-Identifier: Apache-2.0
// Copyright the Hanse authors
#include "apps/reconcile/reconcile.hpp"

#include <filesystem>

#include "apps/reconcile/accounts/coverage.hpp"
#include "apps/reconcile/carry_over.hpp"
#include "apps/reconcile/matching/accepted_rows.hpp"
#include "apps/reconcile/matching/matcher.hpp"
#include "apps/reconcile/report/balance_proof.hpp"
#include "apps/reconcile/report/line_format.hpp"
#include "apps/reconcile/report/report_file.hpp"
#include "apps/reconcile/sides/chain_records.hpp"
#include "apps/reconcile/sides/file_side.hpp"
#include "apps/reconcile/values/digest.hpp"
#include "base/hex.hpp"
#include "base/text_encoding.hpp"

namespace hanse::reconcile {
namespace {

constexpr std::size_t kFirstDifferenceCount = 20;
constexpr std::size_t kProofCountMax = 100'000;

Result<std::optional<std::int64_t>> parse_bound(const std::string& text, const TimeZone& zone, bool is_end) {
  if (text.empty()) return {};
  const auto time = parse_unambiguous_time(text);
  if (!time) return fail(Code::bad_request, "invalid date \"{}\"; write it as 2026-01-31", printable(text));
  const TimeSpan span = time->in_zone(zone);
  return is_end && time->precision_ms == kDayMs ? span.last_ms + 1 : span.first_ms;
}

Result<exporter::TablePtr> find_table(const Ledger& ledger, const std::string& name) {
  TextRow names;
  for (const exporter::TablePtr& table : ledger.tables()) {
    if (table->name == name) return table;
    names.push_back(table->name);
  }
  return fail(Code::bad_config, "the ledger has no table \"{}\"; set [chain] table to one of: {}", printable(name),
              fmt::join(names, ", "));
}

// Returns true if no row can match without its currency, such as through a table of tokens.
bool compares_currencies(const Rules& rules) {
  const auto is_currency = [&](std::size_t field) {
    const std::string column = column_key(rules.fields[field].file_column);
    if (rules.amount.currency_column.empty()) return std::ranges::count(kCurrencyColumns, column) > 0;
    return column == column_key(rules.amount.currency_column);
  };
  return std::ranges::all_of(rules.matches, [&](const MatchRule& rule) {
    return std::ranges::any_of(rule.keys, is_currency) || std::ranges::any_of(rule.compared, is_currency);
  });
}

// Stablecoins add a letter to their currency's code, as in USDC and eEUR.
bool contradicts(std::string_view symbol, const std::string& currency) {
  const auto is_other = [&](std::string_view word) {
    return !may_be_same_currency(currencies_in_word(word), currency);
  };
  if (symbol.contains(currency)) return false;
  return is_other(symbol) || (symbol.size() == 4 && (is_other(symbol.substr(1)) || is_other(symbol.substr(0, 3))));
}

class Reconciliation {
 public:
  Reconciliation(Rules& rules, Ledger& ledger, const Request& request, const FileSources& sources)
      : rules_(rules),
        ledger_(ledger),
        request_(request),
        sources_(sources),
        results_(rules.sorter_bytes(),
                 request.reports_only_differences || (request.reports.empty() && request.proof_directory.empty())),
        accepted_(rules, results_),
        records_(rules.spool_bytes()) {}

  Result<Summary> run() {
    TRY(describe_run());
    TRY(create_reports());
    const exporter::TablePtr table = TRY(find_table(ledger_, rules_.table));
    if (!rules_.state_path.empty()) TRY(open_state());
    const std::string head_doubt = request_.to_block ? "" : TRY(ledger_.confirm_head(*table, period_.to_ms));
    summary_.blocks = TRY(state_ ? state_->find_blocks(ledger_, table) : find_blocks(table));
    TRY(read_sides(table));
    summary_.add(ledger_.caveats(*table));
    if (outside_period_count_ > 0 && dated_row_count_ == 0)
      return fail(Code::bad_request,
                  "nothing to compare: the file's rows are all dated outside the period; check --from and --to");
    if (state_) {
      summary_.carried = TRY(state_->merge(history_, std::bind_front(&Reconciliation::admit, this), results_));
      summary_.add(state_->caveats());
    }
    TRY(accepted_.finish([&](Record record) { add_to_matching(record); }));
    check_ledger_currency();
    TRY(match_records(rules_, std::exchange(records_, Spool(0)), results_));
    TRY(complete_summary());
    const std::string lasting_doubt = TRY(prove_balances());
    // This doubt does not last, because the next run reads the missing blocks.
    if (!head_doubt.empty()) summary_.doubts.omit(head_doubt);
    if (!request_.proof_directory.empty()) TRY(write_proofs());
    if (!reports_.empty()) TRY(write_reports());
    if (state_ && !request_.is_dry_run) TRY(state_->commit(results_, history_, lasting_doubt, summary_.file_name));
    return summary_;
  }

 private:
  Result<void> describe_run() {
    if (rules_.matches.empty())
      return fail(Code::bad_config, "the rules have no match rule; add a section [match.NAME] with keys = …");
    for (const MatchRule& rule : rules_.matches)
      if ((rule.has_date_key || rule.time_tolerance_ms) && rules_.time.file_column.empty())
        return fail(Code::bad_config,
                    "[match.{}] uses times, but the file is not a recognised bank statement and the rules name no "
                    "date column; check the file with --preview, or set [time] file",
                    rule.name);
    period_.from_ms = TRY(parse_bound(request_.from, rules_.zone, false));
    period_.to_ms = TRY(parse_bound(request_.to, rules_.zone, true));
    const auto& [from_ms, to_ms] = period_;
    if (from_ms && to_ms && *from_ms >= *to_ms) return fail(Code::bad_request, "--from must be before --to");
    if (from_ms) summary_.from = rules_.zone.format({*from_ms, *from_ms});
    if (to_ms) summary_.to = rules_.zone.format({*to_ms, *to_ms});
    if (to_ms > request_.now_ms) summary_.notes.emplace_back("The period has not ended, so more blocks may follow.");
    summary_.time_zone = rules_.zone.name();
    summary_.file_name = request_.file_name;
    if (summary_.file_name.empty()) summary_.file_name = std::filesystem::path(request_.file).filename();
    for (const std::string& path : request_.more_files)
      summary_.file_name += ", " + std::filesystem::path(path).filename().string();
    summary_.rules_sha256 = request_.rules_sha256;
    summary_.ledger = ledger_.description();
    summary_.table = rules_.table;
    return {};
  }

  Result<void> create_reports() {
    std::vector<std::string> inputs = request_.more_files;
    inputs.insert(inputs.end(), {request_.file, rules_.state_path});
    for (const Field& field : rules_.fields) inputs.push_back(field.lookup_path);
    for (const std::string& path : request_.reports) {
      for (const std::string& input : inputs)
        if (std::error_code ignored; std::filesystem::equivalent(path, input, ignored))
          return fail(Code::bad_request, "the report would overwrite {}; choose another name", printable(input));
      reports_.push_back(TRY(ReportFile::create(path)));
    }
    return {};
  }

  Result<void> open_state() {
    state_.emplace(
        TRY(CarryOver::open(rules_, {period_, summary_.ledger.genesis, request_.may_rewind, request_.is_dry_run})));
    if (request_.is_dry_run) summary_.notes.emplace_back("This is a dry run, so the state file is unchanged.");
    return {};
  }

  Result<BlockRange> find_blocks(const exporter::TablePtr& table) {
    if (table->kind == exporter::TableKind::mirror &&
        (period_.from_ms || period_.to_ms || request_.from_block || request_.to_block))
      return fail(Code::bad_request, "the table {} holds only current state; omit the period", table->name);
    const BlockRange all = TRY(ledger_.find_blocks(table, period_));
    if (!request_.from_block && !request_.to_block) return all;
    const BlockRange blocks{request_.from_block.value_or(all.first), request_.to_block.value_or(all.last)};
    if (blocks.first < all.first || blocks.last > all.last || blocks.first > blocks.last)
      return fail(Code::not_found, "cannot read blocks {} to {}: the ledger has blocks {} to {}", blocks.first,
                  blocks.last, all.first, all.last);
    return blocks;
  }

  Result<void> read_sides(const exporter::TablePtr& table) {
    const std::int64_t end_ms = period_.to_ms.value_or(0);
    auto chain = TRY(ChainRecordReader::create(*table, rules_, end_ms));
    FileSide files(sources_, rules_, state_ ? state_->statements() : std::vector<Statement>());
    TRY(files.prepare());
    summary_.file_sha256 = TRY(sha256_of_file(request_.file));
    for (const std::string& path : request_.more_files) summary_.file_sha256 += ", " + TRY(sha256_of_file(path));

    const RecordVisitor visit = [&](Record record, std::string_view exclusion) { add_record(record, exclusion); };
    const auto visit_rows = [&](const exporter::Rows& rows) {
      chain.read(rows, visit);
      return Result<void>();
    };
    if (const BlockRange blocks = summary_.blocks; blocks.first <= blocks.last)
      TRY(state_ ? state_->scan(ledger_, table, blocks, visit_rows) : ledger_.scan(table, blocks, visit_rows));
    if (!rules_.amount.chain_column.empty()) TRY(check_tokens(chain));
    const auto visit_other = [&](RowClass row_class, Record record, std::string_view detail) {
      ++summary_.read[kFile].rows;
      results_.add(row_class, record, detail);
    };
    const auto visit_repeated = [&](Record record, std::string_view detail) {
      summary_.read[kFile] += {1, record.amount()};
      results_.add_repeat(record, detail);
    };
    // With a state file, a row dated after the period must carry over, because the next file may not repeat it.
    Period compared = state_ ? Period{.from_ms = state_->start_ms()} : period_;
    if (rules_.time.includes_outside_period) compared = {};
    Returns::Memory payments;
    if (state_) payments = {&state_->payments(), std::bind_front(&CarryOver::read_payments, &*state_)};
    history_ = TRY(files.read({chain.has_intact_long_ids(), compared, period_.to_ms, visit, visit_other},
                              Returns(rules_, payments), visit_repeated));
    CHECK(summary_.read[kFile].rows == files.row_count());
    summary_.file_format = files.describe_formats();
    summary_.add(files.caveats());
    summary_.add(chain.caveats());
    summary_.add(history_.caveats);
    summary_.add(check_coverage(history_, rules_, period_, dated_row_count_ > 0));
    summary_.is_currency_checked = !rules_.amount.chain_column.empty() && !files.has_unstated_currency();
    if (rules_.amount.chain_column.empty())
      summary_.notes.emplace_back("The rules have no [amount], so amounts are not compared.");
    return {};
  }

  // Compares each token's decimals and symbol with the rules. If the rules set no currency, a symbol that is a
  // currency's code takes its place.
  Result<void> check_tokens(const ChainRecordReader& chain) {
    AmountRule& rule = rules_.amount;
    std::size_t unknown_count = 0;
    std::set<std::string> symbols;
    for (const auto& [token, block] : chain.tokens()) {
      const auto [decimals, symbol] = TRY(ledger_.token_unit(token, block));
      if (contradicts(symbol, rule.currency))
        return fail(Code::bad_config,
                    "the token {} has the symbol {}, but [amount] currency is {}; correct the currency, "
                    "or select another token in [chain.only]",
                    token, printable(symbol), rule.currency);
      symbols.insert(symbol);
      if (!rule.checks_decimals) continue;
      if (!decimals) ++unknown_count;
      else if (decimals != rule.number.decimals)
        summary_.doubts.omit(
            fmt::format("the token {} has {} decimals, but [amount] decimals is {}. Correct it, or set "
                        "check_decimals = false if the file does not count whole tokens.",
                        token, *decimals, rule.number.decimals));
    }
    if (rule.currency.empty() && symbols.size() == 1 && currencies_in_word(*symbols.begin()) == *symbols.begin())
      rule.currency = *symbols.begin();
    if (unknown_count > 0)
      summary_.notes.push_back(
          fmt::format("Tokens whose decimals are unknown, and so not checked: {}.", unknown_count));
    return {};
  }

  void check_ledger_currency() {
    const bool compares_amounts = !rules_.amount.chain_column.empty() && (rules_.balance || records_.size_bytes() > 0);
    if (!compares_amounts || !rules_.amount.currency.empty() || (compares_currencies(rules_) && !rules_.balance))
      return;
    summary_.is_currency_checked = false;
    summary_.doubts.omit(
        "the currency of the ledger's amounts is unknown. Set [amount] currency to its code, or to none if the amounts "
        "are not money.");
  }

  void add_record(Record record, std::string_view exclusion) {
    summary_.read[record.side()] += {1, record.amount()};
    if (exclusion == kOutsidePeriod) ++outside_period_count_;
    else if (record.side() == kFile && record.has(kHasTime)) ++dated_row_count_;
    if (state_ && record.side() == kFile && can_repeat(record, exclusion)) state_->add_file_record(record, exclusion);
    else admit(record, exclusion);
  }

  void admit(Record record, std::string_view exclusion) {
    if (!exclusion.empty()) results_.exclude(record, exclusion);
    else if (!accepted_.take(record)) add_to_matching(record);
  }

  // Returns the doubt that later runs must repeat. [balance] needs none, because each run compares the balances again.
  Result<std::string> prove_balances() {
    BalanceProof proof{rules_, history_, results_, summary_};
    if (rules_.balance) TRY(proof.read_chain_balances(ledger_));
    proof.complete_bridge();
    std::string lasting_doubt = summary_.doubts.has_passed() ? "" : summary_.doubts.unchecked().front();
    if (results_.total_of(RowClass::wrong_total)[kFile].rows > 0) lasting_doubt = "a total or a balance was wrong.";
    if (rules_.balance) proof.compare_balances(period_, state_ ? state_->accepted() : Amount());
    if (state_ && !state_->carried_doubt().empty()) summary_.doubts.omit(state_->carried_doubt());
    return lasting_doubt;
  }

  void add_to_matching(Record record) {
    if (record.has(kUnreadable)) results_.add(RowClass::unreadable, record, record.note());
    else records_.add(record.bytes());
  }

  LineFormat line_format() const {
    const std::int64_t as_of_ms = period_.to_ms ? *period_.to_ms - 1 : request_.now_ms;
    return {rules_, summary_.file_name, as_of_ms, !request_.proof_directory.empty()};
  }

  Result<void> complete_summary() {
    summary_.classes = results_.totals();
    Tallies expected = summary_.read;
    for (const Side side : {kFile, kChain}) expected[side] += summary_.carried[side];
    CHECK(summary_.total() == expected);
    const LineFormat format = line_format();
    summary_.columns = format.columns();
    return results_.for_each([&](const Line& line) {
      if (is_difference(line.row_class) && summary_.first_differences.size() < kFirstDifferenceCount)
        format.format(line, summary_.first_differences.emplace_back(summary_.columns.size()));
      return Result<void>();
    });
  }

  Result<void> write_proofs() {
    std::set<Hash> transactions;
    TRY(results_.for_each([&](const Line& line) -> Result<void> {
      if (!line.records[kChain]) return {};
      const auto hash = fixed_from_hex<Hash::kSize>(line.records[kChain].origin());
      if (!hash) return fail(Code::not_supported, "table {} has no transaction hashes; omit --proofs", rules_.table);
      transactions.insert(*hash);
      if (transactions.size() <= kProofCountMax) return {};
      return fail(Code::too_large,
                  "--proofs is limited to {} transactions; add --differences-only or shorten the period",
                  kProofCountMax);
    }));
    const std::filesystem::path directory(request_.proof_directory);
    std::error_code error;
    std::filesystem::create_directories(directory, error);
    for (auto hash = transactions.begin(); hash != transactions.end() && !error; ++hash) {
      const std::string transaction = to_hex0x(*hash);
      const std::string path = directory / proof_file_name(transaction);
      const std::string partial = path + ".partial";
      std::filesystem::remove(partial, error);
      if (const auto written = request_.write_proof(transaction, partial); !written)
        return fail(written.error(), "cannot prove transaction {}: {}", transaction, written.error().text);
      std::filesystem::rename(partial, path, error);
    }
    if (error) return fail(Code::io, "cannot write proofs to {}: {}", printable(directory.string()), error.message());
    summary_.notes.push_back(
        fmt::format("Proofs written: {}. Verify each with `hanse proof check`.", transactions.size()));
    return {};
  }

  Result<void> write_reports() {
    const LineFormat format = line_format();
    TextRow cells(summary_.columns.size());
    for (const auto& report : reports_) TRY(report->writer().begin(summary_));
    TRY(results_.for_each([&](const Line& line) -> Result<void> {
      format.format(line, cells);
      for (const auto& report : reports_) TRY(report->writer().add(summary_, line.row_class, cells));
      return {};
    }));
    for (const auto& report : reports_) TRY(report->publish(summary_));
    return {};
  }

  Rules& rules_;  // check_tokens() may add the currency.
  Ledger& ledger_;
  const Request& request_;
  const FileSources& sources_;
  Period period_;
  Summary summary_;
  Results results_;
  AcceptedRows accepted_;
  Spool records_;  // those that take part in matching
  std::optional<CarryOver> state_;
  std::vector<std::unique_ptr<ReportFile>> reports_;
  History history_;
  std::uint64_t dated_row_count_ = 0;  // the file rows with a date that are not outside the period
  std::uint64_t outside_period_count_ = 0;
};

}  // namespace

Result<Summary> run_reconciliation(const Rules& rules, Ledger& ledger, const Request& request) {
  std::vector<NamedFile> files{{request.file, request.file_name}};
  for (const std::string& path : request.more_files) files.push_back({path});
  const FileSources sources = TRY(FileSources::open(files, rules.file));
  // A statement always has dates, so it needs no [time] section.
  Rules complete = rules;
  const FileSource& first = sources.list().front();
  if (rules.time.file_column.empty() && TRY(tabular::is_statement_file(first.path, first.options)))
    complete.time.file_column = "date";
  return Reconciliation(complete, ledger, request, sources).run();
}

}  // namespace hanse::reconcile
