// SPDX-License-Identifier: Apache-2.0
// Copyright the Hanse authors
// ISO 20022 camt.053 statements, camt.054 notifications and camt.052 reports. Versions differ only in a few paths, so
// one table lists them all, and namespaces are ignored.
#include <unordered_map>

#include "apps/reconcile/statements/parsers.hpp"
#include "apps/reconcile/storage/packing.hpp"
#include "apps/reconcile/values/text.hpp"
#include "apps/tabular/xml_input.hpp"
#include "base/parse_int.hpp"

namespace hanse::reconcile {
namespace {

constexpr std::size_t kXmlDepthMax = 64;
constexpr std::size_t kXmlNameSizeMax = 256;
constexpr std::size_t kCamtValueSizeMax = 64 << 10;

// The values of a statement, a balance, an entry and an entry's detail, in this order. An amount's currency follows it.
// clang-format off: tables
enum CamtValue : std::uint8_t {
  kCamtId, kCamtAccount, kCamtCurrency, kCamtNumber, kCamtLegalNumber, kCamtFrom, kCamtTo,
  kStatedCount, kStatedCredits, kStatedDebits,
  kBalanceType, kBalanceAmount, kBalanceCurrency, kBalanceSign, kBalanceDate,
  kEntryAmount, kEntryCurrency, kEntrySign, kEntryReversal, kEntryStatus, kEntryDate, kEntryValueDate,
  kEntryReference, kEntryBankReference, kEntryType, kEntryOwnType, kEntryText, kBatchReference,
  kDetailAmount, kDetailCurrency, kTransactionAmount, kTransactionCurrency, kCounterAmount, kCounterCurrency,
  kInstructedAmount, kInstructedCurrency, kDetailSign, kEndToEndId, kCreditorReference, kDetailBankReference,
  kDebtor, kDebtorAccount, kCreditor, kCreditorAccount, kRemittance, kDetailText,
  kCamtValueCount,
};

using CamtPaths = std::unordered_map<std::string_view, CamtValue>;

// Paths are relative to the statement, or to the detail.
CamtPaths make_statement_paths() {
  return {
      {"/Id", kCamtId}, {"/Acct/Id/IBAN", kCamtAccount}, {"/Acct/Id/Othr/Id", kCamtAccount},
      {"/Acct/Ccy", kCamtCurrency}, {"/TxsSummry/TtlNtries/NbOfNtries", kStatedCount},
      {"/TxsSummry/TtlCdtNtries/Sum", kStatedCredits}, {"/TxsSummry/TtlDbtNtries/Sum", kStatedDebits},
      {"/Bal/Tp/CdOrPrtry/Cd", kBalanceType}, {"/Bal/Tp/Cd", kBalanceType}, {"/Bal/Amt", kBalanceAmount},
      {"/Bal/CdtDbtInd", kBalanceSign}, {"/Ntry/Amt", kEntryAmount}, {"/Ntry/CdtDbtInd", kEntrySign},
      {"/Ntry/RvslInd", kEntryReversal}, {"/Ntry/Sts", kEntryStatus}, {"/Ntry/Sts/Cd", kEntryStatus},
      {"/Ntry/BookgDt/Dt", kEntryDate}, {"/Ntry/BookgDt/DtTm", kEntryDate}, {"/Ntry/ValDt/Dt", kEntryValueDate},
      {"/Ntry/ValDt/DtTm", kEntryValueDate}, {"/Ntry/NtryRef", kEntryReference},
      {"/Ntry/AcctSvcrRef", kEntryBankReference}, {"/Ntry/BkTxCd/Domn/Cd", kEntryType},
      {"/Ntry/BkTxCd/Domn/Fmly/Cd", kEntryType}, {"/Ntry/BkTxCd/Domn/Fmly/SubFmlyCd", kEntryType},
      {"/Ntry/BkTxCd/Prtry/Cd", kEntryOwnType}, {"/Ntry/AddtlNtryInf", kEntryText},
      {"/Ntry/NtryDtls/Btch/PmtInfId", kBatchReference}, {"/Ntry/Sts/Prtry", kEntryStatus},
      {"/Bal/Dt/Dt", kBalanceDate}, {"/Bal/Dt/DtTm", kBalanceDate}, {"/ElctrncSeqNb", kCamtNumber},
      {"/LglSeqNb", kCamtLegalNumber}, {"/FrToDt/FrDtTm", kCamtFrom}, {"/FrToDt/ToDtTm", kCamtTo},
  };
}

CamtPaths make_detail_paths() {
  return {
      {"/Amt", kDetailAmount}, {"/AmtDtls/TxAmt/Amt", kTransactionAmount},
      {"/AmtDtls/CntrValAmt/Amt", kCounterAmount}, {"/AmtDtls/InstdAmt/Amt", kInstructedAmount},
      {"/CdtDbtInd", kDetailSign}, {"/Refs/EndToEndId", kEndToEndId}, {"/Refs/AcctSvcrRef", kDetailBankReference},
      {"/RltdPties/Dbtr/Nm", kDebtor}, {"/RltdPties/Dbtr/Pty/Nm", kDebtor},
      {"/RltdPties/DbtrAcct/Id/IBAN", kDebtorAccount}, {"/RltdPties/DbtrAcct/Id/Othr/Id", kDebtorAccount},
      {"/RltdPties/Cdtr/Nm", kCreditor}, {"/RltdPties/Cdtr/Pty/Nm", kCreditor},
      {"/RltdPties/CdtrAcct/Id/IBAN", kCreditorAccount}, {"/RltdPties/CdtrAcct/Id/Othr/Id", kCreditorAccount},
      {"/RmtInf/Ustrd", kRemittance}, {"/RmtInf/Strd/AddtlRmtInf", kRemittance},
      {"/RmtInf/Strd/CdtrRefInf/Ref", kCreditorReference}, {"/AddtlTxInf", kDetailText},
  };
}
// clang-format on

std::optional<Amount> signed_camt_amount(std::string_view text, std::string_view sign) {
  const auto amount = parse_statement_amount(text);
  if (!amount || amount->is_negative() || (sign != "CRDT" && sign != "DBIT")) return std::nullopt;
  return sign == "CRDT" ? *amount : -*amount;
}

// A date without a time may have an offset, which does not change the bank's day.
std::string_view camt_date(std::string_view text) {
  return text.size() > 10 && std::string_view("+-Z").contains(text[10]) ? text.substr(0, 10) : text;
}

// The sub-families of bank transaction codes for returns and reversals.
constexpr std::string_view kReturnCodes = "ARET AREV CQRV PRDD RCDD RPCR RRTN UPCQ UPCT UPDD XRTN";

bool is_xml_true(std::string_view text) { return text == "true" || text == "1"; }

class CamtParser final : public StatementParser {
 public:
  CamtParser(tabular::TextInput& input, StatementRows& rows) : input_(input), xml_(input), rows_(rows) {}

  Result<bool> parse_more() override {
    const auto tags = TRY(xml_.read_tags());
    for (const tabular::XmlTag& tag : tags) TRY(tag.is_end ? end_element(tag) : start_element(tag));
    if (tags.empty() && !starts_.empty()) return incomplete_statement(input_, fmt::format("</{}>", innermost()));
    return !tags.empty();
  }

 private:
  std::string_view innermost() const { return std::string_view(path_).substr(starts_.back() + 1); }
  std::string_view path_from(std::size_t start) const { return std::string_view(path_).substr(start); }
  std::string_view either(CamtValue first, CamtValue second) const {
    return values_[values_[first].empty() ? second : first];
  }
  void clear_values(CamtValue first, CamtValue end) {
    for (std::size_t i = first; i < end; ++i) values_[i].clear();
  }

  Result<void> start_element(const tabular::XmlTag& tag) {
    if (starts_.size() == kXmlDepthMax || tag.name.size() > kXmlNameSizeMax)
      return fail(Code::too_large, "{}, line {}: the XML exceeds the limit of {} levels or {} bytes per name",
                  input_.name(), xml_.line_of(tag), kXmlDepthMax, kXmlNameSizeMax);
    const bool is_statement = statement_at_ == 0 && !starts_.empty() && innermost().starts_with("BkToCstmr") &&
                              (tag.name == "Stmt" || tag.name == "Ntfctn" || tag.name == "Rpt");
    if (!tag.text_before.empty() && tag.text_before != "\uFEFF")
      return damaged_statement(input_, xml_.line_of(tag), fmt::format("text precedes <{}>", tag.name));
    has_children_ = false;
    starts_.push_back(path_.size());
    (path_ += '/') += tag.name;
    if (is_statement) statement_at_ = path_.size();
    if (tag.name == "Amt") currency_ = tabular::find_attribute(tag.attributes, "Ccy");
    if (tag.name == "Ntry" && (statement_at_ == 0 || path_from(statement_at_) != "/Ntry"))
      return damaged_statement(input_, xml_.line_of(tag), "<Ntry> is not directly within a statement");
    has_charges_ |= tag.name == "Chrgs";
    is_detail_returned_ |= tag.name == "RtrInf";
    if (tag.name == "TxDtls" && statement_at_ != 0 && detail_at_ == 0) detail_at_ = path_.size();
    return {};
  }

  Result<void> end_element(const tabular::XmlTag& tag) {
    if (starts_.empty() || innermost() != tag.name)
      return damaged_statement(input_, xml_.line_of(tag), fmt::format("</{}> has no start tag", excerpt(tag.name)));
    if (std::exchange(has_children_, true) && !tag.text_before.empty())
      return damaged_statement(input_, xml_.line_of(tag), fmt::format("text precedes </{}>", tag.name));
    if (!tag.text_before.empty()) store_value(tag);
    if (path_.size() == detail_at_) end_detail();
    else if (tag.name == "Ntry") TRY(end_entry());
    else if (tag.name == "Bal" && starts_.back() == statement_at_) end_balance();
    else if (path_.size() == statement_at_) TRY(end_statement(tag.name));
    else if (tag.name.ends_with("Pgntn")) end_pagination();
    else if (tag.name.starts_with("BkToCstmr")) reset_pagination();
    path_.resize(starts_.back());
    starts_.pop_back();
    return {};
  }

  // Repeated elements are joined, which makes a repeated amount unreadable.
  void store_value(const tabular::XmlTag& tag) {
    if (tag.name == "PgNb") page_ = parse_int<std::int32_t>(tag.text_before).value_or(1);
    if (tag.name == "LastPgInd") is_last_page_ = is_xml_true(tag.text_before);
    if (statement_at_ == 0) return;
    if (tag.name == "SubFmlyCd" && tag.text_before.size() == 4 && kReturnCodes.contains(tag.text_before))
      (detail_at_ != 0 ? is_detail_returned_ : is_entry_returned_) = true;
    if (tag.name == "NbOfTxs") batch_size_ += parse_int<std::uint32_t>(tag.text_before).value_or(0);
    const CamtPaths& paths = detail_at_ != 0 ? detail_paths_ : statement_paths_;
    const auto found = paths.find(path_from(std::max(detail_at_, statement_at_)));
    if (found == paths.end()) return;
    std::string& value = values_[found->second];
    if (value.size() > kCamtValueSizeMax) return;
    if (!value.empty()) value += ' ';
    value += tag.text_before;
    if (tag.name == "Amt") values_[found->second + 1] = currency_;
    if (found->second == kCamtId) rows_.statement().name = value;
    if (found->second == kCamtAccount) rows_.statement().account = value;
    if (found->second == kCamtCurrency) rows_.statement().currency = value;
  }

  void end_pagination() { rows_.statement().open_pages += (is_last_page_ ? 0 : page_ + 1) - (page_ > 1 ? page_ : 0); }

  void reset_pagination() {
    page_ = 1;
    is_last_page_ = true;
  }

  // On the pages of a long statement, interim balances (ITBD) replace the opening and the closing balance.
  void end_balance() {
    Statement& statement = rows_.statement();
    const std::string& type = values_[kBalanceType];
    const bool is_opening = type == "OPBD" || type == "PRCD" || (type == "ITBD" && !statement.opening);
    if (is_opening || type == "CLBD" || type == "ITBD") {
      const auto amount = signed_camt_amount(values_[kBalanceAmount], values_[kBalanceSign]);
      if (statement.currency.empty()) statement.currency = values_[kBalanceCurrency];
      if (!amount)
        rows_.add_remark(kWrongTotalStatus, fmt::format("a balance is \"{}\"", excerpt(values_[kBalanceAmount])));
      else if (values_[kBalanceCurrency] != statement.currency)
        rows_.add_remark(kWrongTotalStatus,
                         fmt::format("a balance is in {}, but the statement is in {}",
                                     excerpt(values_[kBalanceCurrency]), excerpt(statement.currency)));
      else if (is_opening && (!statement.opening || (type == "OPBD" && !has_booked_opening_)))
        statement.opening = amount;
      else if (type == "CLBD" || (!is_opening && !has_booked_closing_)) statement.closing = amount;
      if (type != "PRCD") rows_.add_day(values_[kBalanceDate].substr(0, 10));
      has_own_opening_ |= type == "OPBD" || type == "PRCD";
      has_booked_opening_ |= type == "OPBD";
      has_booked_closing_ |= type == "CLBD";
    }
    clear_values(kBalanceType, kEntryAmount);
  }

  std::optional<Amount> detail_amount() const {
    for (const CamtValue amount : {kDetailAmount, kTransactionAmount, kCounterAmount, kInstructedAmount})
      if (!values_[amount].empty() && values_[amount + 1] == values_[kEntryCurrency])
        return signed_camt_amount(values_[amount], either(kDetailSign, kEntrySign));
    return std::nullopt;
  }

  bool is_reversal() const { return is_xml_true(values_[kEntryReversal]) || is_entry_returned_; }

  // In a reversal or a return, the parties keep the roles that they had in the original payment.
  CamtValue find_counterparty() const {
    const bool is_debtor = (either(kDetailSign, kEntrySign) == "CRDT") != (is_reversal() || is_detail_returned_);
    const CamtValue usual = is_debtor ? kDebtor : kCreditor;
    const CamtValue other = is_debtor ? kCreditor : kDebtor;
    return !values_[usual + 1].empty() && values_[usual + 1] == values_[kCamtAccount] ? other : usual;
  }

  void end_detail() {
    const auto amount = detail_amount();
    has_all_amounts_ &= amount.has_value();
    detail_sum_ += amount.value_or(Amount());
    detail_turnover_ += amount.value_or(Amount()).abs();
    if (values_[kEndToEndId] == "NOTPROVIDED") values_[kEndToEndId].clear();
    const CamtValue party = find_counterparty();
    item_.clear();
    pack_text(item_, amount.value_or(Amount()).to_text());
    pack_text(item_, either(kEndToEndId, kCreditorReference));
    pack_text(item_, values_[kDetailBankReference]);
    pack_text(item_, values_[party]);
    pack_text(item_, values_[party + 1]);
    std::string& text = values_[kRemittance];
    if (!values_[kEndToEndId].empty() && !values_[kCreditorReference].empty())
      text.append(text.empty() ? "" : " ").append(values_[kCreditorReference]);
    pack_text(item_, either(kRemittance, kDetailText));
    pack_text(item_, values_[kCreditorReference]);
    has_returned_detail_ |= is_detail_returned_;
    item_ += static_cast<char>(std::exchange(is_detail_returned_, false));
    details_.add(item_);
    ++detail_count_;
    detail_at_ = 0;
    clear_values(kDetailAmount, kCamtValueCount);
  }

  Result<void> add_details(const StatementEntry& whole) {
    return details_.for_each([&](std::string_view item) {
      StatementEntry entry = whole;
      if (const std::string_view amount = unpack_text(item); detail_count_ > 1)
        entry.amount = Amount::parse(amount).value_or(Amount());
      for (std::string_view* field : {&entry.reference, &entry.bank_reference, &entry.counterparty,
                                      &entry.counterparty_account, &entry.description, &entry.creditor_reference})
        if (const std::string_view value = unpack_text(item); !value.empty()) *field = value;
      entry.is_reversal |= item[0] != 0;
      rows_.add_entry(entry);
      return Result<void>();
    });
  }

  // CdtDbtInd is the direction of the booking itself, also in a reversal.
  Result<void> add_entry(const Amount& amount) {
    StatementEntry entry{
        camt_date(values_[kEntryDate]), camt_date(values_[kEntryValueDate]),         amount, values_[kEntryCurrency],
        values_[kBatchReference],       either(kEntryBankReference, kEntryReference)};
    entry.description = values_[kEntryText];
    entry.type = either(kEntryType, kEntryOwnType);
    entry.is_reversal = is_reversal();
    (amount.is_negative() ? totals_.debits : totals_.credits) += amount.abs();
    const std::string& status = values_[kEntryStatus];
    if (status == "PDNG" || status == "FUTR") {
      entry.status = "pending";
    } else if (status == "INFO") {
      entry.status = "information";
    } else if (status != "BOOK" && !status.empty()) {
      rows_.add_remark(kUnreadableStatus,
                       fmt::format(R"(an entry of {} has the unknown status "{}")", amount.to_text(), excerpt(status)));
      return {};
    }
    // A payment's only detail may omit its amount, or state it before charges. If the charges are not stated, the
    // detail may also be all that is left of a batch.
    const bool adds_up = detail_count_ > 0 && has_all_amounts_ && detail_sum_ == amount;
    const bool is_single = detail_count_ <= 1 && batch_size_ <= 1;
    entry.is_batch = !adds_up && (!is_single || (detail_count_ == 1 && has_all_amounts_ && !has_charges_));
    if (adds_up || (is_single && detail_count_ == 1)) return add_details(entry);
    if (has_all_amounts_ && detail_turnover_ != detail_sum_.abs()) {  // The net amount would hide one direction.
      entry.is_batch = false;
      TRY(add_details(entry));
      entry.amount = amount - detail_sum_;
      entry.is_batch = true;
    }
    entry.is_reversal |= has_returned_detail_;
    rows_.add_entry(entry);
    return {};
  }

  Result<void> end_entry() {
    ++totals_.count;
    if (const auto amount = signed_camt_amount(values_[kEntryAmount], values_[kEntrySign])) TRY(add_entry(*amount));
    else
      rows_.add_remark(kUnreadableStatus,
                       fmt::format(R"(entry {} has the amount "{}" and the direction "{}")", totals_.count,
                                   excerpt(values_[kEntryAmount]), excerpt(values_[kEntrySign])));
    clear_values(kEntryAmount, kDetailAmount);
    details_.clear();
    detail_count_ = 0;
    detail_sum_ = {};
    detail_turnover_ = {};
    batch_size_ = 0;
    has_all_amounts_ = true;
    has_charges_ = false;
    is_entry_returned_ = false;
    has_returned_detail_ = false;
    return {};
  }

  // Banks differ in whether the summary counts pending entries and the details of batches.
  void check_summary(CamtValue value, std::string_view what, const Amount& of_entries, const Amount& of_rows) {
    if (values_[value].empty() || page_ > 1 || !is_last_page_) return;
    const auto stated = parse_statement_amount(values_[value]);
    rows_.check_total(what, stated, stated == of_rows ? of_rows : of_entries);
  }

  Result<void> end_statement(std::string_view element) {
    const EntryTotals& of_rows = rows_.totals();
    const auto count = [](const EntryTotals& of) { return Amount::parse(std::to_string(of.count)).value_or(Amount()); };
    check_summary(kStatedCount, "the number of entries", count(totals_), count(of_rows));
    check_summary(kStatedCredits, "the total of credits", totals_.credits, of_rows.credits);
    check_summary(kStatedDebits, "the total of debits", totals_.debits, of_rows.debits);
    Statement& statement = rows_.statement();
    statement.series = element;
    statement.is_interim = element != "Stmt" && !has_booked_closing_;
    statement.number = parse_int<std::int64_t>(either(kCamtNumber, kCamtLegalNumber));
    if (statement.number < 0 || statement.number == INT64_MAX) statement.number.reset();
    statement.page = page_;
    rows_.add_day(values_[kCamtFrom].substr(0, 10));
    // The end of a period is often written as the next midnight, so a closing balance has the better date.
    if (!statement.closing) rows_.add_day(values_[kCamtTo].substr(0, 10));
    // A report's only interim balance is the one after its entries.
    if (!has_own_opening_ && !statement.closing && page_ == 1) std::swap(statement.opening, statement.closing);
    has_own_opening_ = false;
    clear_values(kCamtId, kCamtValueCount);
    totals_ = {};
    statement_at_ = 0;
    has_booked_opening_ = false;
    has_booked_closing_ = false;
    return rows_.end_statement(element == "Stmt" && is_last_page_);
  }

  tabular::TextInput& input_;
  tabular::XmlInput xml_;
  StatementRows& rows_;
  const CamtPaths statement_paths_ = make_statement_paths();
  const CamtPaths detail_paths_ = make_detail_paths();
  std::string path_;                 // of the open elements, such as /Document/BkToCstmrStmt
  std::vector<std::size_t> starts_;  // of each element in path_
  std::size_t statement_at_ = 0;     // These two are the size of path_ at the open element, or 0.
  std::size_t detail_at_ = 0;
  std::array<std::string, kCamtValueCount> values_;
  bool has_children_ = false;  // of the innermost open element
  std::string currency_;       // of the latest <Amt>
  std::int64_t page_ = 1;
  bool is_last_page_ = true;
  bool has_own_opening_ = false;  // True if the opening balance is not an interim balance.
  bool has_booked_opening_ = false, has_booked_closing_ = false;
  EntryTotals totals_;  // of the entries with any status, without splitting batches
  Spool details_{std::size_t{4} << 20};
  std::uint64_t detail_count_ = 0;
  Amount detail_turnover_;  // the sum without signs
  Amount detail_sum_;
  std::uint64_t batch_size_ = 0;  // as the entry states it
  bool has_all_amounts_ = true, has_charges_ = false;
  bool is_entry_returned_ = false, is_detail_returned_ = false, has_returned_detail_ = false;
  std::string item_;
};

}  // namespace

std::unique_ptr<StatementParser> make_camt_parser(tabular::TextInput& input, StatementRows& rows) {
  return std::make_unique<CamtParser>(input, rows);
}

}  // namespace hanse::reconcile
