// SPDX-License-Identifier: Apache-2.0
// Copyright the Hanse authors
// OFX 1 (SGML) and OFX 2 (XML). Version 1 omits the end tags of values, so a value is the text after a start tag, and
// only the end tags of aggregates count.
#include "apps/reconcile/statements/parsers.hpp"
#include "apps/reconcile/values/text.hpp"
#include "apps/tabular/xml_input.hpp"

namespace hanse::reconcile {
namespace {

constexpr std::string_view kOfxEntryTags[] = {"TRNTYPE", "DTPOSTED", "DTTRAN",      "DTAVAIL", "TRNAMT",
                                              "FITID",   "REFNUM",   "CHECKNUM",    "NAME",    "MEMO",
                                              "ACCTID",  "CURSYM",   "CORRECTFITID"};

bool is_ofx_statement(std::string_view name) { return name == "STMTRS" || name == "CCSTMTRS" || name == "INVSTMTRS"; }
bool is_ofx_entry(std::string_view name) { return name == "STMTTRN" || name == "STMTTRNP"; }

// Most banks fill the time with midnight or noon, so only the day has a meaning.
std::string ofx_date(std::string_view text) { return to_iso_date(consume_digits(text).substr(0, 8)); }

bool has_time_of_day(std::string_view text) {
  return text.size() >= 14 && text.substr(8, 6) != "000000" && text.substr(8, 6) != "120000";
}

class OfxParser final : public StatementParser {
 public:
  OfxParser(tabular::TextInput& input, StatementRows& rows) : input_(input), xml_(input), rows_(rows) {}

  Result<bool> parse_more() override {
    const auto tags = TRY(xml_.read_tags());
    for (const tabular::XmlTag& tag : tags) {
      text_.append(text_.empty() || tag.text_before.empty() ? "" : " ").append(tag.text_before);
      TRY(input_.check_row_size(text_.size()));
      // Banks leave HTML such as <BR/> in memos. No tag of a transaction is that short.
      if (depth_ == kEntry && tag.name.size() <= 2) continue;
      if (!open_tag_.empty()) TRY(store_value(tag));
      text_.clear();
      open_tag_ = tag.is_end ? "" : tag.name;
      TRY(read_aggregate(tag));
    }
    if (tags.empty() && (depth_ > 0 || !open_tag_.empty())) return incomplete_statement(input_, "</OFX>");
    return !tags.empty();
  }

 private:
  // The depths of the aggregates that must nest.
  static constexpr int kDocument = 1, kStatement = 2, kEntry = 3;

  Result<void> read_aggregate(const tabular::XmlTag& tag) {
    if (tag.name == "ORIGCURRENCY") is_original_currency_ = !tag.is_end;
    if (tag.name == "INVTRAN" && !tag.is_end) rows_.add_remark(kUnreadableStatus, "a securities transaction");
    if (tag.name == "LEDGERBAL") is_ledger_balance_ = !tag.is_end;
    int depth = tag.name == "OFX" ? kDocument : 0;
    if (is_ofx_statement(tag.name)) depth = kStatement;
    if (is_ofx_entry(tag.name)) depth = kEntry;
    if (depth == 0) return {};
    if (depth_ != (tag.is_end ? depth : depth - 1))
      return damaged_statement(input_, xml_.line_of(tag),
                               fmt::format("a tag before <{}{}> is missing", tag.is_end ? "/" : "", tag.name));
    depth_ = tag.is_end ? depth - 1 : depth;
    if (tag.is_end && depth == kEntry) end_entry(tag.name == "STMTTRNP");
    if (tag.is_end && depth == kStatement) return end_statement();
    return {};
  }

  // LEDGERBAL is often the balance at the time of the download, which says nothing about an earlier period.
  Result<void> end_statement() {
    Statement& statement = rows_.statement();
    if (ofx_date(balance_time_) != statement.name || balance_time_.empty()) statement.closing.reset();
    statement.is_interim = has_time_of_day(balance_time_) && balance_time_ < latest_time_;
    balance_time_.clear();
    latest_time_.clear();
    return rows_.end_statement(false);
  }

  Result<void> store_value(const tabular::XmlTag& next) {
    const std::string_view text = text_;
    if (open_tag_ == "SEVERITY" && text == "ERROR")
      return fail(Code::bad_request, "{}, line {}: the bank reports an error; download the statement again",
                  input_.name(), xml_.line_of(next));
    if (depth_ == kEntry) {
      const auto* tag = std::ranges::find(kOfxEntryTags, open_tag_);
      // With ORIGCURRENCY, the amount has already been converted to the statement's currency.
      if (tag == std::end(kOfxEntryTags) || is_original_currency_) return {};
      if (!values_.emplace(*tag, text).second && *tag == "TRNAMT")
        return damaged_statement(input_, xml_.line_of(next), "a transaction has two amounts");
    } else if (open_tag_ == "TRNAMT") {
      return damaged_statement(input_, xml_.line_of(next), "<TRNAMT> is outside a bank or credit card transaction");
    } else if (depth_ == kStatement) {
      if (open_tag_ == "CURDEF") rows_.statement().currency = text;
      if (open_tag_ == "ACCTID") rows_.statement().account = text;
      if (open_tag_ == "DTSTART" || open_tag_ == "DTEND") rows_.add_day(ofx_date(text));
      if (open_tag_ == "DTSTART") rows_.statement().lists_every_day = true;
      if (open_tag_ == "DTEND") rows_.statement().name = ofx_date(text);
      if (open_tag_ == "BALAMT" && is_ledger_balance_) rows_.statement().closing = parse_statement_amount(text);
      if (open_tag_ == "DTASOF" && is_ledger_balance_) balance_time_ = text;
    }
    return {};
  }

  void end_entry(bool is_pending) {
    const auto amount = parse_statement_amount(values_["TRNAMT"]);
    if (!amount) {
      rows_.add_remark(kUnreadableStatus, fmt::format("transaction {} has the amount \"{}\"", excerpt(values_["FITID"]),
                                                      excerpt(values_["TRNAMT"])));
    } else if (!values_["CORRECTFITID"].empty()) {
      rows_.add_remark(kUnreadableStatus, fmt::format("a transaction of {} replaces or deletes transaction {}",
                                                      amount->to_text(), excerpt(values_["CORRECTFITID"])));
    } else {
      const std::string date = ofx_date(values_[is_pending ? "DTTRAN" : "DTPOSTED"]);
      const std::string value_date = ofx_date(values_["DTAVAIL"]);
      rows_.add_entry({date, value_date, *amount, values_["CURSYM"],
                       values_[values_["REFNUM"].empty() ? "CHECKNUM" : "REFNUM"], values_["FITID"], values_["NAME"],
                       values_["ACCTID"], values_["MEMO"], values_["TRNTYPE"], is_pending ? "pending" : "booked"});
    }
    if (has_time_of_day(values_["DTPOSTED"])) latest_time_ = std::max(latest_time_, values_["DTPOSTED"]);
    values_.clear();
    is_original_currency_ = false;
  }

  tabular::TextInput& input_;
  tabular::XmlInput xml_;
  StatementRows& rows_;
  int depth_ = 0;
  std::string open_tag_;                    // the latest tag, if it is a start tag
  std::string text_;                        // that follows open_tag_
  std::string balance_time_, latest_time_;  // of LEDGERBAL, and of the entries that state a time of day
  bool is_original_currency_ = false, is_ledger_balance_ = false;
  std::map<std::string_view, std::string> values_;  // of the open transaction
};

}  // namespace

std::unique_ptr<StatementParser> make_ofx_parser(tabular::TextInput& input, StatementRows& rows) {
  return std::make_unique<OfxParser>(input, rows);
}

}  // namespace hanse::reconcile
