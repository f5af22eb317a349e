// SPDX-License-Identifier: Apache-2.0
// Copyright the Hanse authors
#include "apps/reconcile/report/summary.hpp"

#include "apps/reconcile/values/text.hpp"
#include "base/text_encoding.hpp"
#include "codec/verdict_json.hpp"

namespace hanse::reconcile {
namespace {

constexpr std::size_t kListedAccountCountMax = 20;

TextRow tally_row(std::string_view label, const Tallies& sides) {
  return {std::string(label), std::to_string(sides[kFile].rows), sides[kFile].sum.to_text(),
          std::to_string(sides[kChain].rows), sides[kChain].sum.to_text()};
}

// Pads the numbers below the header to the same number of decimals: none, or at least two.
void align_decimals(std::vector<TextRow>& rows, std::size_t column) {
  const auto decimals = [](const std::string& text) { return text.size() - std::min(text.find('.'), text.size()); };
  std::size_t most = 0;
  for (const TextRow& row : rows) most = std::max(most, decimals(row[column]));
  if (most == decimals(".0")) ++most;
  for (std::size_t i = 1; i < rows.size() && most > 0; ++i) {
    std::string& text = rows[i][column];
    if (text.empty()) continue;
    if (!text.contains('.')) text += '.';
    text.append(most - decimals(text), '0');
  }
}

JsonWriter& write_tallies(JsonWriter& json, const auto& sides) {
  for (const Side side : {kFile, kChain}) {
    json.key(side == kFile ? "file" : "chain");
    if (const std::optional<Tally> tally = sides[side])
      json.begin_object().key("rows").number(tally->rows).key("sum").text(tally->sum.to_text()).end_object();
    else json.null();
  }
  return json;
}

void write_amount(JsonWriter& json, std::string_view key, const std::optional<Amount>& amount) {
  if (amount) json.key(key).text(amount->to_text());
  else json.key(key).null();
}

void write_bridge(JsonWriter& json, const Summary& summary) {
  json.key("bridge").begin_array();
  for (const BridgeLine& line : summary.bridge)
    write_tallies(json.begin_object().key("line").text(line.label).key("kind").text(line.kind), line.sides)
        .end_object();
  json.end_array().key("accounts").begin_array();
  for (const Account& account : summary.accounts) {
    json.begin_object().key("account").text(account.latest.account).key("currency").text(account.latest.currency);
    json.key("statements").number(account.statement_count);
    json.key("from").text(account.days.is_empty() ? "" : DaySpan::day_text(account.days.first));
    json.key("to").text(account.days.is_empty() ? "" : DaySpan::day_text(account.days.last));
    write_amount(json, "opening", account.opening);
    write_amount(json, "closing", account.latest.closing);
    json.end_object();
  }
  json.end_array().key("is_completeness_checked").boolean(summary.is_completeness_checked).key("balance");
  if (!summary.balance) {
    json.null();
    return;
  }
  const BalanceComparison& balance = *summary.balance;
  json.begin_object().key("file").text(balance.file.to_text()).key("chain").text(balance.chain.to_text());
  json.key("offset").text(balance.offset.to_text()).key("open_items").text(balance.open_items.to_text());
  json.key("unexplained").text(balance.unexplained().to_text()).end_object();
}

std::string describe_account(const Account& account) {
  std::string text = fmt::format("{} in {}", account.statement_count, account.name());
  if (!account.days.is_empty()) text += ", " + account.days.to_text();
  if (account.latest.closing) text += ", closing with " + account.latest.closing->to_text();
  return text;
}

std::string describe_line(const TextRow& columns, const TextRow& cells) {
  const auto cell = [&](std::string_view name) -> const std::string& {
    return cells[static_cast<std::size_t>(std::ranges::find(columns, name) - columns.begin())];
  };
  const bool has_file_row = !cell("file_row").empty();
  std::string text = cell("class");
  if (!cell("carried").empty()) text += fmt::format(" (carried over, age in days: {})", cell("age_days"));
  if (!cell("detail").empty()) text += ": " + printable(cell("detail"));
  for (const std::string side : {"file", "chain"}) {
    if (side == "file" ? !has_file_row : cell("block_number").empty()) continue;
    TextRow parts{side == "file" ? cell("file_name") + " row " + cell("file_row") : "block " + cell("block_number")};
    for (std::size_t i = 0; i < columns.size(); ++i)
      if (columns[i].starts_with(side + ".")) parts.push_back(excerpt(cells[i], 66));
    parts.push_back(cell(side + "_amount"));
    if (side == "chain") parts.push_back(cell("transaction_hash"));
    std::erase(parts, "");
    text += "\n  " + printable(fmt::format("{}", fmt::join(parts, "  ")));
  }
  return text + "\n";
}

}  // namespace

Tallies Summary::total() const {
  Tallies sum;
  for (const ClassTotal& one : classes)
    for (const Side side : {kFile, kChain}) sum[side] += one.sides[side];
  return sum;
}

std::uint64_t Summary::difference_count() const {
  std::uint64_t count = 0;
  for (const ClassTotal& one : classes)
    if (is_difference(one.row_class)) count += one.lines;
  return count;
}

void Summary::add(const Caveats& caveats) {
  std::ranges::copy(caveats.notes, std::back_inserter(notes));
  for (const std::string& doubt : caveats.doubts) doubts.omit(doubt);
}

Verdict Summary::verdict() const {
  Verdict verdict = doubts;
  if (difference_count() > 0) verdict.fail();
  return verdict;
}

std::vector<std::string> Summary::notes_and_doubts() const {
  std::vector<std::string> all = notes;
  for (const std::string& doubt : doubts.unchecked()) all.push_back("In doubt: " + doubt);
  return all;
}

std::string describe_outcome(const Summary& summary) {
  const Verdict verdict = summary.verdict();
  if (verdict.has_passed()) return "No differences.";
  if (!verdict.has_failed()) return "The compared rows agree, but the result is in doubt.";
  const std::uint64_t count = summary.difference_count();
  return fmt::format("{} difference{}.{}", count, count == 1 ? "" : "s",
                     verdict.unchecked().empty() ? "" : " The result is also in doubt.");
}

std::vector<TextRow> fact_rows(const Summary& summary) {
  const auto [first, last] = summary.blocks;
  std::vector<TextRow> rows{
      {"File", fmt::format("{} ({})", summary.file_name, summary.file_format)},
      {"File SHA-256", summary.file_sha256},
      {"Rules SHA-256", summary.rules_sha256},
      {"Ledger", summary.ledger.name},
      {"Genesis", summary.ledger.genesis},
      {"Table", summary.table},
      {"Blocks", first > last ? "none" : fmt::format("{} to {}", first, last)},
      {"Period", fmt::format("{} to {} ({})", summary.from.empty() ? "the first of these blocks" : summary.from,
                             summary.to.empty() ? "the last of these blocks" : summary.to, summary.time_zone)}};
  for (const Account& account :
       std::span(summary.accounts).first(std::min(summary.accounts.size(), kListedAccountCountMax)))
    if (!account.latest.account.empty()) rows.push_back({"Statements", describe_account(account)});
  if (const auto& balance = summary.balance)
    rows.push_back(
        {"Balance", fmt::format("file {} = chain {} + offset {} + open and accepted rows {} + unexplained {}",
                                balance->file.to_text(), balance->chain.to_text(), balance->offset.to_text(),
                                balance->open_items.to_text(), balance->unexplained().to_text())});
  for (const std::string& note : summary.notes_and_doubts()) rows.push_back({"Note", note});
  return rows;
}

std::vector<TextRow> total_rows(const Summary& summary) {
  std::vector<TextRow> rows{{"Class", "File rows", "File sum", "Chain rows", "Chain sum"}};
  for (const ClassTotal& one : summary.classes)
    if (one.sides != Tallies()) rows.push_back(tally_row(name_of(one.row_class), one.sides));
  rows.push_back(tally_row("Total", summary.total()));
  if (summary.carried != Tallies()) rows.push_back(tally_row("of which carried over", summary.carried));
  align_decimals(rows, 2);
  align_decimals(rows, 4);
  return rows;
}

std::vector<TextRow> bridge_rows(const Summary& summary) {
  std::vector<TextRow> rows{{"Bridge", "File rows", "File sum", "Chain rows", "Chain sum"}};
  for (const BridgeLine& line : summary.bridge) {
    TextRow& row = rows.emplace_back(TextRow{printable(line.label)});
    for (const std::optional<Tally>& tally : line.sides) {
      row.push_back(tally && line.kind != "balance" ? std::to_string(tally->rows) : "");
      row.push_back(tally ? tally->sum.to_text() : "");
    }
  }
  align_decimals(rows, 2);
  align_decimals(rows, 4);
  return rows;
}

std::string line_json(const TextRow& columns, const TextRow& cells) {
  JsonWriter json(1024);
  json.begin_object();
  for (std::size_t i = 0; i < cells.size(); ++i)
    if (!cells[i].empty()) json.key(columns[i]).text(cells[i]);
  return json.end_object().take();
}

std::string to_text(const Summary& summary) {
  std::vector<TextRow> facts = fact_rows(summary);
  facts.resize(facts.size() - summary.doubts.unchecked().size());
  std::string text = format_table(facts) + "\n";
  for (const TextRow& cells : summary.first_differences) text += describe_line(summary.columns, cells);
  if (const std::uint64_t more = summary.difference_count() - summary.first_differences.size(); more > 0)
    text += fmt::format("… and {} more; --report lists them all.\n", more);
  if (!summary.first_differences.empty()) text += '\n';
  return text + format_table(bridge_rows(summary), 1) + "\n" + describe_outcome(summary);
}

std::string to_json(const Summary& summary, bool has_verdict) {
  JsonWriter json;
  json.begin_object().key("version").raw("1").key("differences").number(summary.difference_count());
  json.key("doubts").number(summary.doubts.unchecked().size());
  if (has_verdict) write_verdict(json, summary.verdict());
  json.key("is_currency_checked").boolean(summary.is_currency_checked);
  json.key("file").begin_object().key("name").text(summary.file_name).key("sha256").text(summary.file_sha256);
  json.key("format").text(summary.file_format).end_object().key("rules_sha256").text(summary.rules_sha256);
  json.key("ledger").begin_object().key("name").text(summary.ledger.name).key("genesis").text(summary.ledger.genesis);
  json.key("table").text(summary.table).key("first_block").number(summary.blocks.first);
  json.key("last_block").number(summary.blocks.last).end_object();
  json.key("period").begin_object().key("from").text(summary.from).key("to").text(summary.to);
  json.key("time_zone").text(summary.time_zone).end_object().key("classes").begin_array();
  for (const ClassTotal& one : summary.classes) {
    json.begin_object().key("class").text(name_of(one.row_class));
    json.key("is_difference").boolean(is_difference(one.row_class)).key("lines").number(one.lines);
    write_tallies(json, one.sides).end_object();
  }
  json.end_array();
  write_tallies(json.key("read").begin_object(), summary.read).end_object();
  write_tallies(json.key("carried").begin_object(), summary.carried).end_object();
  write_tallies(json.key("total").begin_object(), summary.total()).end_object();
  write_bridge(json, summary);
  json.key("notes").begin_array();
  for (const std::string& note : summary.notes_and_doubts()) json.text(note);
  json.end_array().key("columns").begin_array();
  for (const std::string& column : summary.columns) json.text(column);
  json.end_array().key("first_differences").begin_array();
  for (const TextRow& cells : summary.first_differences) json.raw(line_json(summary.columns, cells));
  return json.end_array().end_object().take();
}

}  // namespace hanse::reconcile
