// SPDX-License-Identifier: Apache-2.0
// Copyright the Hanse authors
#include "apps/reconcile/statements/statement_rows.hpp"

#include "apps/reconcile/storage/packing.hpp"
#include "apps/reconcile/values/date_text.hpp"
#include "apps/reconcile/values/digest.hpp"
#include "apps/reconcile/values/text.hpp"
#include "base/text_encoding.hpp"

namespace hanse::reconcile {
namespace {

constexpr std::uint64_t kStatementCountMax = 100'000;
constexpr std::size_t kDoubtCountMax = 10;

// Statements follow each other if all but one of them open with a balance with which another closes.
bool are_consecutive(const std::set<std::pair<Amount, Amount>>& balances) {
  std::map<Amount, std::int64_t> excess;
  for (const auto& [opening, closing] : balances) {
    ++excess[opening];
    --excess[closing];
  }
  std::int64_t starts = 0;
  for (const auto& [balance, count] : excess) starts += std::max<std::int64_t>(count, 0);
  return starts <= 1;
}

}  // namespace

void StatementFindings::add_day(std::string_view day) {
  if (!parse_unambiguous_time(day)) return;
  if (first_day.empty() || day < first_day) first_day = day;
  if (day > last_day) last_day = day;
}

void StatementFindings::add(const StatementFindings& other) {
  add_day(other.first_day);
  add_day(other.last_day);
  for (const auto& [account, pairs] : other.balances) balances[account].insert(pairs.begin(), pairs.end());
  open_pages += other.open_pages;
  unchecked_count += other.unchecked_count;
  unsplit_count += other.unsplit_count;
  doubts.insert(doubts.end(), other.doubts.begin(), other.doubts.end());
}

Caveats StatementFindings::caveats(bool may_overlap) const {
  Caveats found{.doubts = doubts};
  for (const auto& [account, pairs] : balances) {
    if (are_consecutive(pairs) || found.doubts.size() + found.notes.size() >= 2 * kDoubtCountMax) continue;
    const std::string name = printable(excerpt(account));
    if (may_overlap) found.notes.push_back(fmt::format("The statements of account {} overlap or have a gap.", name));
    else
      found.doubts.push_back(fmt::format(
          "the balances of account {} do not continue from one statement to the next, so statements are missing or "
          "overlap. Give each statement of the period once.",
          name));
  }
  if (open_pages != 0) found.doubts.emplace_back("a page of a statement is missing. Give all its pages in one run.");
  if (unchecked_count > 0)
    found.notes.push_back(
        fmt::format("Statements without an opening and a closing balance to check: {}.", unchecked_count));
  if (unsplit_count > 0)
    found.notes.push_back(fmt::format(
        "Batch entries kept as one row, because their details do not add up to their amount: {}.", unsplit_count));
  return found;
}

std::string StatementRows::describe_statement() const {
  return printable(fmt::format("statement {} of account {}", excerpt(statement_.id), excerpt(statement_.account)));
}

void StatementRows::add_entry(const StatementEntry& entry) {
  const std::string_view currency = entry.currency.empty() ? statement_.currency : entry.currency;
  const std::string amount = entry.amount.to_text();
  ++statement_.entry_count;
  if (entry.status == "booked") {
    if (statement_.opening && currency != statement_.currency) {
      add_remark(kUnreadableStatus, fmt::format("an entry of {} {} is in a statement in {}", amount, excerpt(currency),
                                                excerpt(statement_.currency)));
      return;
    }
    (entry.amount.is_negative() ? statement_.debits : statement_.credits) += entry.amount.abs();
  }
  const std::array<std::string_view, kStatementColumns.size()> cells{entry.date.empty() ? entry.value_date : entry.date,
                                                                     entry.value_date,
                                                                     amount,
                                                                     currency,
                                                                     entry.reference,
                                                                     entry.bank_reference,
                                                                     entry.counterparty,
                                                                     entry.counterparty_account,
                                                                     entry.description,
                                                                     entry.type,
                                                                     entry.status,
                                                                     entry.is_reversal ? "true" : "false",
                                                                     statement_.account,
                                                                     statement_.id};
  item_.clear();
  for (const std::string_view cell : cells) pack_text(item_, cell);
  rows_.add(item_);
}

void StatementRows::add_remark(std::string_view status, std::string_view text) {
  std::array<std::string_view, kStatementColumns.size()> cells;
  cells[kStatementDescriptionColumn] = text;
  cells[kStatementStatusColumn] = status;
  item_.clear();
  for (const std::string_view cell : cells) pack_text(item_, cell);
  rows_.add(item_);
}

void StatementRows::check_total(std::string_view what, const std::optional<Amount>& stated, const Amount& computed) {
  const std::string subject = statement_.account.empty() && statement_.id.empty() ? "" : describe_statement() + ": ";
  if (stated == computed)
    add_remark(kNoteStatus, fmt::format("{}{} is correct: {}", subject, what, computed.to_text()));
  else
    add_remark(kWrongTotalStatus, fmt::format("{}{} is {}, but the entries give {}", subject, what,
                                              stated ? stated->to_text() : "not a number", computed.to_text()));
}

Result<void> StatementRows::end_statement(bool requires_balances) {
  if (++statement_count_ > kStatementCountMax)
    return fail(Code::too_large, "the file has more than {} statements; split it", kStatementCountMax);
  const auto add_doubt = [&](std::string_view text) {
    if (findings_.doubts.size() < kDoubtCountMax) findings_.doubts.push_back(describe_statement().append(text));
  };
  const auto& [account, id, currency, opening, closing, credits, debits, entry_count] = statement_;
  if (opening && closing) {
    Amount computed = *opening - debits;
    check_total(fmt::format("the closing balance (opening {})", opening->to_text()), closing, computed += credits);
    findings_.balances[fmt::format("{} ({})", excerpt(account), excerpt(currency))].emplace(*opening, *closing);
  } else if (requires_balances) {
    add_doubt(" lacks a readable opening or closing balance, so entries may be missing. Get a complete statement.");
  } else {
    ++findings_.unchecked_count;
  }
  const std::string facts = fmt::format("{}\n{}\n{} {} {} {}", account, id, opening.value_or(Amount()).to_text(),
                                        credits.to_text(), debits.to_text(), entry_count);
  if (entry_count > 0 && !digests_.insert(stable_hash(facts)).second)
    add_doubt(" occurs twice in one file, and both copies are counted. Remove one.");
  statement_ = {};
  return {};
}

std::optional<Amount> parse_statement_amount(std::string_view text, int decimals) {
  if (!text.starts_with("+-")) consume(text, "+");
  std::string plain(text);
  std::ranges::replace(plain, ',', '.');
  return std::ranges::any_of(plain, is_letter) ? std::nullopt : Amount::parse(plain, decimals);
}

std::string to_iso_date(std::string_view digits) {
  std::string date(digits);
  if (!is_all_digits(digits) || (digits.size() != 6 && digits.size() != 8)) return date;
  if (digits.size() == 6) date.insert(0, digits[0] < '7' ? "20" : "19");
  return date.insert(6, "-").insert(4, "-");
}

}  // namespace hanse::reconcile
