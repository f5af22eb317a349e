// SPDX-License-Identifier: Apache-2.0
// Copyright the Hanse authors
#include "apps/pay/result_file.hpp"

#include <cstring>
#include <filesystem>

#include "apps/reconcile/values/text.hpp"
#include "apps/tabular/csv_writer.hpp"
#include "base/hex.hpp"
#include "base/text_encoding.hpp"
#include "base/utc_time.hpp"
#include "crypto/tokens.hpp"
#include "os/files.hpp"

namespace hanse::pay {
namespace {

// XML has no escape for most control characters, so they become spaces.
std::string xml_text(std::string_view text) {
  std::string escaped;
  for (const char c : text) {
    if (c == '&' || c == '<' || c == '>' || c == '"') escaped += fmt::format("&#{};", int{c});
    else escaped += c >= 0 && c < ' ' ? ' ' : c;
  }
  return escaped;
}

std::string latest_id(const std::string& batch, const Row& row) {
  const bool has_moved_on = row.has_failed() && row.state != outbox::State::rejected;
  return row_id(batch, row.reference, row.attempt - (has_moved_on ? 1 : 0));
}

std::string_view status_of(const Row& row, std::string_view paid, std::string_view failed, std::string_view open) {
  if (row.is_paid()) return paid;
  return row.has_failed() ? failed : open;
}

}  // namespace

std::string default_result_path(const std::string& input_path, const PaymentFile& file) {
  std::string name = id_part(file.batch);
  std::ranges::replace_if(name, [](char c) { return !reconcile::is_letter(c) && !reconcile::is_digit(c); }, '-');
  name.erase(0, name.find_first_not_of('-'));
  return std::filesystem::path(input_path)
      .replace_filename(name + (file.message.empty() ? ".result.csv" : ".result.xml"));
}

Result<void> check_replaceable(const std::string& path, const Address& payer) {
  std::ifstream stream(path, std::ios::binary);
  std::string head(std::size_t{64} << 10, '\0');
  stream.read(head.data(), std::ssize(head));
  if (stream.gcount() == 0 || head.contains(to_hex0x(payer) + ",0x") || head.contains("<Payer>" + to_hex0x(payer)))
    return {};
  return fail(
      Code::in_use,
      "{} is not a result of this account; if another account has not paid this batch, move the file or add --out",
      path);
}

ResultFile::~ResultFile() {
  if (!temporary_path_.empty()) std::ignore = std::remove(temporary_path_.c_str());
}

Result<void> ResultFile::create(const std::string& path) {
  path_ = path;
  temporary_path_ = fmt::format("{}.{}.partial", path, random_token(4));
  stream_.open(temporary_path_, std::ios::binary);
  if (!stream_)
    return fail(Code::io, "cannot write {}: {}; choose another file with --out", path, std::strerror(errno));
  if (file_.message.empty()) {
    stream_ << tabular::kUtf8ByteOrderMark
            << "Line,Reference,Payee,Amount,Currency,Status,Reason,Transaction,Block,Payer,Token,Payment ID\r\n";
    return {};
  }
  stream_ << fmt::format(R"(<?xml version="1.0" encoding="UTF-8"?>
<Document xmlns="urn:iso:std:iso:20022:tech:xsd:pain.002.001.10"><CstmrPmtStsRpt>
<GrpHdr><MsgId>{}</MsgId><CreDtTm>{}</CreDtTm></GrpHdr>
<OrgnlGrpInfAndSts><OrgnlMsgId>{}</OrgnlMsgId><OrgnlMsgNmId>{}</OrgnlMsgNmId>)"
                         "<OrgnlNbOfTxs>{}</OrgnlNbOfTxs></OrgnlGrpInfAndSts>\n",
                         random_token(12), utc_text(terms_.now_ms), xml_text(file_.batch), xml_text(file_.message),
                         file_.all.count);
  return {};
}

std::string ResultFile::csv_line(const Row& row) const {
  std::string line = std::to_string(row.line);
  for (const std::string& text :
       {row.reference, to_hex0x(row.payee), shell::format_tokens(row.amount, {"", terms_.currency.decimals}),
        terms_.currency.symbol, std::string(status_of(row, "paid", "failed", "open")), row.reason,
        row.transaction ? to_hex0x(*row.transaction) : "", row.transaction ? std::to_string(row.block_number) : "",
        to_hex0x(terms_.payer), to_hex0x(terms_.token), latest_id(file_.batch, row)}) {
    line += ',';
    if (!text.empty()) tabular::append_csv_text(line, text);
  }
  return line + "\r\n";
}

// The standard's fields are too short for an address or a hash, so these are supplementary data.
std::string ResultFile::xml_status(const Row& row) {
  std::string xml;
  if (group_ != row.group) {
    if (group_) xml += "</OrgnlPmtInfAndSts>\n";
    group_ = row.group;
    xml += fmt::format("<OrgnlPmtInfAndSts><OrgnlPmtInfId>{}</OrgnlPmtInfId>\n", xml_text(row.group));
  }
  xml += fmt::format("<TxInfAndSts><OrgnlEndToEndId>{}</OrgnlEndToEndId><TxSts>{}</TxSts>", xml_text(row.reference),
                     status_of(row, "ACSC", "RJCT", "PDNG"));
  if (!row.reason.empty())
    xml += fmt::format("<StsRsnInf><Rsn><Cd>NARR</Cd></Rsn><AddtlInf>{}</AddtlInf></StsRsnInf>",
                       xml_text(reconcile::excerpt(printable(row.reason), 100)));
  xml += fmt::format(R"(<OrgnlTxRef><Amt><InstdAmt Ccy="{}">{}</InstdAmt></Amt></OrgnlTxRef>)",
                     xml_text(file_.currency), shell::format_amount(row.amount, terms_.currency.decimals));
  xml += fmt::format(R"(<SplmtryData><Envlp><Ledger xmlns="urn:hanse:payment"><Id>{}</Id><Token>{}</Token>)"
                     "<Payer>{}</Payer><Payee>{}</Payee>",
                     xml_text(latest_id(file_.batch, row)), to_hex0x(terms_.token), to_hex0x(terms_.payer),
                     to_hex0x(row.payee));
  if (row.transaction)
    xml += fmt::format("<Transaction>{}</Transaction><Block>{}</Block>", to_hex0x(*row.transaction), row.block_number);
  return xml + "</Ledger></Envlp></SplmtryData></TxInfAndSts>\n";
}

void ResultFile::add(const Row& row) { stream_ << (file_.message.empty() ? csv_line(row) : xml_status(row)); }

Result<void> ResultFile::publish() {
  if (group_) stream_ << "</OrgnlPmtInfAndSts>\n</CstmrPmtStsRpt></Document>\n";
  stream_.close();
  if (stream_ && sync_path(temporary_path_) && std::rename(temporary_path_.c_str(), path_.c_str()) == 0) return {};
  return fail(Code::io, "payments were sent, but {} cannot be written: {}; repeat the command to get their outcomes",
              path_, std::strerror(errno));
}

}  // namespace hanse::pay
