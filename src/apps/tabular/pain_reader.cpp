// SPDX-License-Identifier: Apache-2.0
// Copyright the Hanse authors
// ISO 20022 credit transfers (pain.001.001.03 and later), and the status reports of `hanse pay` (pain.002). Each row
// repeats the values of its message and of its group of payments. Namespaces are ignored.
#include <array>
#include <unordered_map>

#include "apps/tabular/format_readers.hpp"
#include "apps/tabular/xml_input.hpp"
#include "base/text_encoding.hpp"

namespace hanse::tabular {
namespace {

constexpr std::size_t kPainPathSizeMax = 4'096, kPainValueSizeMax = 4'096;

// clang-format off: tables
enum PainColumn : std::uint8_t {
  kPainMessage, kPainBatch, kPainCount, kPainSum,
  kPainGroup, kPainGroupCount, kPainGroupSum, kPainMethod, kPainDate, kPainPayer, kPainPayerProxy,
  kPainPayee, kPainProxy, kPainAmount, kPainCurrency, kPainReference, kPainStatus, kPainToken, kPainTransaction,
  kPainBlock, kPainColumnCount,
};
constexpr std::array<std::string_view, kPainColumnCount> kPainColumns{
    "Message", "Batch", "Count", "Sum",
    "Group", "Group count", "Group sum", "Method", "Date", "Payer", "Payer proxy",
    "Payee", "Payee proxy", "Amount", "Currency", "Reference", "Status", "Token", "Transaction",
    "Block"};

// Paths are relative to the message, or else to the payment.
std::unordered_map<std::string_view, PainColumn> make_pain_paths() {
  return {
      {"/GrpHdr/MsgId", kPainBatch}, {"/GrpHdr/NbOfTxs", kPainCount}, {"/GrpHdr/CtrlSum", kPainSum},
      {"/PmtInf/PmtInfId", kPainGroup}, {"/PmtInf/NbOfTxs", kPainGroupCount}, {"/PmtInf/CtrlSum", kPainGroupSum},
      {"/PmtInf/PmtMtd", kPainMethod}, {"/PmtInf/ReqdExctnDt", kPainDate}, {"/PmtInf/ReqdExctnDt/Dt", kPainDate},
      {"/PmtInf/ReqdExctnDt/DtTm", kPainDate}, {"/PmtInf/DbtrAcct/Id/IBAN", kPainPayer},
      {"/PmtInf/DbtrAcct/Id/Othr/Id", kPainPayer}, {"/PmtId/EndToEndId", kPainReference},
      {"/Amt/InstdAmt", kPainAmount}, {"/CdtrAcct/Id/IBAN", kPainPayee}, {"/CdtrAcct/Id/Othr/Id", kPainPayee},
      {"/PmtInf/DbtrAcct/Prxy/Id", kPainPayerProxy},
      {"/CdtrAcct/Prxy/Id", kPainProxy}, {"/OrgnlEndToEndId", kPainReference}, {"/TxSts", kPainStatus},
      {"/SplmtryData/Envlp/Ledger/Token", kPainToken}, {"/SplmtryData/Envlp/Ledger/Payer", kPainPayer},
      {"/SplmtryData/Envlp/Ledger/Payee", kPainPayee}, {"/OrgnlTxRef/Amt/InstdAmt", kPainAmount},
      {"/SplmtryData/Envlp/Ledger/Transaction", kPainTransaction}, {"/SplmtryData/Envlp/Ledger/Block", kPainBlock},
  };
}
// clang-format on

bool is_pain_payment(std::string_view name) { return name == "CdtTrfTxInf" || name == "TxInfAndSts"; }

class PainReader final : public Reader {
 public:
  PainReader(TextInput input, Encoding encoding)
      : input_(std::move(input)), info_{.format = Format::pain, .encoding = encoding} {}

  const FileInfo& info() const override { return info_; }

  Result<const Row*> next() override {
    if (!xml_) return start();
    clear_from(values_[kPainStatus].empty() ? kPainPayee : kPainPayer);
    while (true) {
      if (tags_.empty()) {
        tags_ = TRY(xml_->read_tags());
        if (tags_.empty() && path_.empty()) return nullptr;
        if (tags_.empty()) return damaged("it is incomplete");
        line_ = xml_->line_of(tags_.front());
        counted_to_ = tags_.front().name.data();
      }
      const XmlTag& tag = tags_.front();
      tags_ = tags_.subspan(1);
      const char* const position = tag.name.data();
      line_ += count_line_breaks({std::exchange(counted_to_, position), position});
      TRY(tag.is_end ? end_element(tag) : start_element(tag));
      if (tag.is_end && is_pain_payment(tag.name)) return fill_row(values_);
    }
  }

  Result<void> rewind() override {
    xml_.reset();
    return {};
  }

 private:
  const Row* start() {
    input_.rewind();
    xml_.emplace(input_);
    tags_ = {};
    path_.clear();
    message_at_ = payment_at_ = row_.number = 0;
    clear_from(kPainMessage);
    return fill_row(kPainColumns);
  }

  const Row* fill_row(const auto& values) {
    row_.cells.clear();
    for (const std::string_view text : values)
      row_.cells.push_back({text.empty() ? CellType::empty : CellType::text, text});
    if (row_.number != 0 && !values[kPainAmount].empty()) row_.cells[kPainAmount].type = CellType::number;
    return &row_;
  }

  void clear_from(PainColumn first) {
    for (std::string& value : std::span(values_).subspan(first)) value.clear();
  }

  std::unexpected<Error> damaged(std::string_view why) const {
    return fail(Code::bad_encoding, "{}, line {}: the message is damaged: {:.200}", input_.name(), line_,
                printable(why));
  }

  Result<void> start_element(const XmlTag& tag) {
    if (!tag.text_before.empty() && tag.text_before != "\uFEFF")
      return damaged(fmt::format("text precedes <{}>", tag.name));
    (path_ += '/') += tag.name;
    if (path_.size() > kPainPathSizeMax) return damaged("its elements are nested too deeply");
    if (const std::size_t at = tag.attributes.find("pain.00"); at != std::string_view::npos && message_at_ == 0)
      values_[kPainMessage] = tag.attributes.substr(at, std::string_view("pain.001.001.03").size());
    if (tag.name == "CstmrCdtTrfInitn" || tag.name == "CstmrPmtStsRpt") {
      if (message_at_ != 0) return damaged("the file has a second message");
      message_at_ = path_.size();
    }
    if (tag.name == "PmtInf") clear_from(kPainGroup);
    if (is_pain_payment(tag.name)) {
      if (payment_at_ != 0) return damaged("a payment is inside another one");
      payment_at_ = path_.size();
      row_.number = line_;
    }
    if (tag.name == "InstdAmt" && paths_.contains(std::string_view(path_).substr(payment_at_)))
      values_[kPainCurrency] = find_attribute(tag.attributes, "Ccy");
    return {};
  }

  Result<void> end_element(const XmlTag& tag) {
    const std::size_t start = path_.rfind('/');
    if (start == std::string::npos || std::string_view(path_).substr(start + 1) != tag.name)
      return damaged(fmt::format("</{}> has no start tag", tag.name));
    const std::size_t base = std::min(std::max(message_at_, payment_at_), path_.size());
    const auto found = paths_.find(std::string_view(path_).substr(base));
    if (found != paths_.end() && !tag.text_before.empty()) {
      if (!values_[found->second].empty()) return damaged(fmt::format("<{}> is repeated", tag.name));
      if (tag.text_before.size() > kPainValueSizeMax) return damaged(fmt::format("<{}> is too long", tag.name));
      values_[found->second] = tag.text_before;
    }
    if (path_.size() == payment_at_) payment_at_ = 0;
    path_.resize(start);
    return {};
  }

  TextInput input_;
  FileInfo info_;
  const std::unordered_map<std::string_view, PainColumn> paths_ = make_pain_paths();
  std::optional<XmlInput> xml_;
  std::span<const XmlTag> tags_;  // that have been read, but not yet handled
  std::uint64_t line_ = 1;        // at `counted_to_`, which points into the input's window
  const char* counted_to_ = nullptr;
  std::string path_;                             // of the open elements
  std::size_t message_at_ = 0, payment_at_ = 0;  // The size of `path_` at these elements, or 0.
  std::array<std::string, kPainColumnCount> values_;
  Row row_;
};

}  // namespace

std::unique_ptr<Reader> open_pain(TextInput input, Encoding encoding) {
  return std::make_unique<PainReader>(std::move(input), encoding);
}

}  // namespace hanse::tabular
