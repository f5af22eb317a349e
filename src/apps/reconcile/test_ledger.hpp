// SPDX-License-Identifier: Apache-2.0
// Copyright the Hanse authors
// A ledger in memory and a fixture that reconciles text with it.
#pragma once

#include <gtest/gtest.h>

#include <fstream>

#include "apps/reconcile/reconcile.hpp"
#include "base/temporary_folder.hpp"

namespace hanse::reconcile {

struct TestPayment {
  std::string reference;
  std::string cents;
  std::string time = "2026-01-01T12:00:00Z";
  std::string details = "{}";
  std::string token = "0x01";
  bool is_success = true;
  bool is_decoded = true;
  std::string from = "0x0a", to = "0x0b";

  std::int64_t time_ms() const { return parse_unambiguous_time(time)->in_zone({}).first_ms; }
};

// Each payment has its own block.
class TestLedger final : public Ledger {
 public:
  std::vector<TestPayment> payments;
  std::string genesis = "0x01";
  bool is_channel = false;
  std::optional<int> decimals;  // of every token, like the symbol
  std::string symbol = "EUR";
  std::string head_doubt;
  std::int64_t opening = 0;  // the balance before the first payment, in cents

  LedgerDescription description() const override { return {"test", genesis}; }

  std::vector<exporter::TablePtr> tables() const override {
    using enum exporter::ColumnType;
    exporter::Table table{"token_transfers"};
    table.columns = {{"block_number", integer}, {is_channel ? "transaction_time" : "block_time", timestamp},
                     {"transaction_hash", hex}, {"reference", text},
                     {"cents", big_integer},    {"details", json},
                     {"token_address", hex},    {"success", boolean},
                     {"from_address", hex},     {"to_address", hex}};
    return {std::make_shared<exporter::Table>(table)};
  }

  Result<TokenUnit> token_unit(const std::string&, std::int64_t) override { return TokenUnit{decimals, symbol}; }
  Result<std::string> confirm_head(const exporter::Table&, std::optional<std::int64_t>) override { return head_doubt; }

  Result<std::int64_t> block_time(std::int64_t block) override {
    return payments.at(static_cast<std::size_t>(block)).time_ms();
  }

  Result<std::string> balance(const BalanceQuery&, std::int64_t block) override {
    std::int64_t cents = opening;
    for (const TestPayment& payment : std::span(payments).first(static_cast<std::size_t>(block + 1)))
      cents += std::stoll(payment.cents);
    return std::to_string(cents);
  }

  Result<BlockRange> find_blocks(const exporter::TablePtr&, const Period& period) override {
    from_ms_ = period.from_ms.value_or(0);
    to_ms_ = period.to_ms.value_or(INT64_MAX);
    if (is_channel) return BlockRange{0, std::ssize(payments) - 1};
    const auto block_at = [&](std::int64_t time_ms) {
      return std::ranges::lower_bound(payments, time_ms, {}, &TestPayment::time_ms) - payments.begin();
    };
    return BlockRange{block_at(from_ms_), block_at(to_ms_) - 1};
  }

  Result<void> scan(const exporter::TablePtr& table, BlockRange blocks, const exporter::RowVisitor& visit) override {
    using enum exporter::ColumnType;
    exporter::Table logs{"undecoded_logs"};
    logs.columns = {{"block_number", integer}, {"log_index", integer}, {"reason", text}};
    exporter::Rows rows(table), undecoded(std::make_shared<exporter::Table>(logs));
    for (std::int64_t block = blocks.last; block >= blocks.first; --block) {
      const TestPayment& payment = payments[static_cast<std::size_t>(block)];
      if (is_channel && (payment.time_ms() < from_ms_ || payment.time_ms() >= to_ms_)) continue;
      if (!payment.is_decoded) {
        undecoded.add_integer(block);
        undecoded.add_integer(0);
        undecoded.add_text("wrong_topic_count");
        undecoded.end_row();
        continue;
      }
      rows.add_integer(block);
      rows.add_integer(payment.time_ms());
      rows.add_text(fmt::format("0x{:064x}", block));
      for (const std::string& value : {payment.reference, payment.cents, payment.details, payment.token})
        rows.add_text(value);
      rows.add_integer(payment.is_success ? 1 : 0);
      rows.add_text(payment.from);
      rows.add_text(payment.to);
      rows.end_row();
    }
    TRY(visit(undecoded));
    return visit(rows);
  }

 private:
  std::int64_t from_ms_ = 0;
  std::int64_t to_ms_ = 0;
};

class ReconcileFixture : public ::testing::Test {
 protected:
  std::string path(const std::string& name) const { return directory.path() / name; }
  std::string read(const std::string& name) const {
    return (std::ostringstream() << std::ifstream(path(name)).rdbuf()).str();
  }

  // Returns the error's text, or each class with its rows in the file and on the chain, such as "matched 1:2".
  std::string run(const std::string& csv, const std::string& more_rules = "") {
    request.file = path("file.csv");
    std::ofstream(request.file) << csv;
    auto config = ConfigFile::parse(file_currency + columns + match + more_rules, "rules.ini").value();
    auto rules = read_rules(config, directory.path());
    if (!rules) return rules.error().text;
    if (const auto all_read = config.check_all_read(); !all_read) return all_read.error().text;
    rules->memory_bytes = memory_bytes;
    const auto result = run_reconciliation(*rules, ledger, request);
    if (!result) return result.error().text;
    summary = *result;
    TextRow parts;
    for (const auto& [row_class, lines, sides] : summary.classes)
      if (sides != Tallies())
        parts.push_back(fmt::format("{} {}:{}", name_of(row_class), sides[kFile].rows, sides[kChain].rows));
    return fmt::format("{}", fmt::join(parts, ", "));
  }

  // Returns each line of the bridge that has this side, with its sum.
  std::string bridge(Side side) const {
    TextRow parts;
    for (const BridgeLine& line : summary.bridge)
      if (const auto& tally = line.sides[side]) parts.push_back(line.label + " " + tally->sum.to_text());
    return fmt::format("{}", fmt::join(parts, ", "));
  }

  bool has_note(std::string_view part) const {
    return std::ranges::any_of(summary.notes_and_doubts(),
                               [&](const std::string& note) { return note.contains(part); });
  }

  std::string first_difference(std::string_view column) const {
    const auto index = std::ranges::find(summary.columns, column) - summary.columns.begin();
    return summary.first_differences.at(0).at(static_cast<std::size_t>(index));
  }

  static void expect_text(const std::string& text, std::string_view part) { EXPECT_TRUE(text.contains(part)) << text; }

  TemporaryFolder directory{"reconcile"};
  TestLedger ledger;
  std::string file_currency = "[amount]\nfile_default_currency=EUR\n";
  std::string columns = "[field.ref]\nfile=Ref\nchain=reference\n[amount]\nfile=Amount\nchain=cents\ndecimals=2\n";
  std::string match = "[match.first]\nkeys=ref\n";
  std::size_t memory_bytes = std::size_t{1} << 20;
  Request request;
  Summary summary;
};

}  // namespace hanse::reconcile
