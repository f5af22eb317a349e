// SPDX-License-Identifier: Apache-2.0
// Copyright the Hanse authors
#include "apps/pay/payment_file.hpp"

#include <gtest/gtest.h>

#include <fstream>

#include "base/hex.hpp"
#include "base/temporary_folder.hpp"
#include "base/utc_time.hpp"

namespace hanse::pay {
namespace {

const std::string kAnn = "0x" + std::string(40, 'a'), kBob = "0x" + std::string(40, 'b');
const std::string kTwoPayments = "pay:jan:a-1:1 aa 123450; pay:jan:7:1 bb 200000; ";

// Returns each row's ID, payee and amount, or the error. {0} and {1} stand for the two payees.
std::string read_rows(const std::string& text, FileOptions options = {.batch = "Jan"}) {
  const TemporaryFolder directory("pay");
  options.path = directory.path() / "file";
  std::ofstream(options.path) << fmt::format(fmt::runtime(text), kAnn, kBob);
  const auto file =
      read_payment_file(options, {{{1}}, {{2}}, {"EUR", 2}, parse_date_or_time("2027-01-15").value_or(0)});
  if (!file) return file.error().text;
  std::string rows;
  EXPECT_TRUE(file->rows.for_each([&](std::string_view item) {
    const Row row = tars::decode<Row>(as_bytes(item)).value();
    rows +=
        fmt::format("{} {:.2} {}; ", row_id(file->batch, row.reference, 1), to_hex(row.payee), row.amount.to_decimal());
    return Result<void>();
  }));
  return rows;
}

std::string replaced(std::string text, std::string_view from, std::string_view to) {
  return text.replace(text.find(from), from.size(), to);
}

TEST(PaymentFile, IsTheSameHoweverItIsSaved) {
  for (const char* text : {
           "Payee,Amount,Reference\n{0},1234.50,A-1\n{1},2000,007\n",
           "Payroll\r\nCurrency: EUR\r\n\r\nREF;Name;Wallet;Betrag\r\n a-1 "
           ";Ann;{0};1.234,50\r\n;;;\r\n7;Bob;{1};2.000\r\n",
           "To\tAmount (EUR)\tReference\n{0}\t€1,234.50\t'A-1\n{1}\t2,000 eur\t7.0\nTotal\t3,234.50\t\n",
           "Reference,Payee,Amount,Ccy\nA-1,{0},\"1 234,5\",eur\nReference,Payee,Amount,Ccy\n=\"007\",{1},2000,€\n",
       })
    EXPECT_EQ(read_rows(text), kTwoPayments) << text;
}

TEST(PaymentFile, NamesTheLineOfABadRow) {
  const std::pair<const char*, const char*> cases[] = {
      {"{1},2.000,B", "can mean 2 or 2000"},
      {"{1},0.001,B", "2 decimal places"},
      {"{1},-5,B", "not a positive amount"},
      {"{1},,B", "not a positive amount"},
      {"{1},5 USD,B", "the currency is USD"},
      {"{1},1.2E+3,B", "not an amount"},
      {"{1},5,", "no reference"},
      {"{1},5,a ", "line 2 has the same reference"},
      {"{1},5,1.23457E+17", "format the column as text"},
      {"{1},1,234.50,B", "more cells than the header"},
      {"Bob,5,B", "not an address"},
      {"0xBbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbb,5,B", "checksum"},
      {"0x0000000000000000000000000000000000000000,5,B", "would be lost"},
      {"{1},5,1234567890123450000", "rounded the reference"},
      {"Total,12.51,", "add up to 12.50 EUR"},
  };
  for (const auto& [row, cause] : cases) {
    const std::string error = read_rows(std::string("Payee,Amount,Reference\n{0},12.50,A\n") + row);
    EXPECT_TRUE(error.contains(", line 3: ") && error.contains(cause)) << error;
  }
}

TEST(PaymentFile, RejectsReferencesThatASpreadsheetTakesForDates) {
  const auto read = [](const std::string& text) { return read_rows("Payee,Amount,Reference\n{0},1," + text); };
  for (const char* text :
       {"2027-01", "Jan-27", "1-2", "02-Jan", "1/2/2027", "01.02.27", "2027-01-02", "01. Mrz", "1月2日"})
    EXPECT_TRUE(read(text).contains("looks like a date")) << text;
  for (const char* text : {"S-2027-01", "2027-0001", "20270102", "2027.1", "JANSSEN-1"})
    EXPECT_TRUE(read(text).starts_with("pay:")) << text;
}

TEST(PaymentFile, GuessesNothing) {
  const std::pair<const char*, const char*> cases[] = {
      {"Payee,Amount,Reference\n{0},2.000,A\n", "--decimal-separator"},
      {"Payee,Wallet,Amount,Reference\n{0},{1},2,A\n", "--payee-column"},
      {"Payee,Amount\n{0},2\n", "--reference-column"},
      {"Payee,Amount (USD),Reference\n{0},2,A\n", "the currency is USD"},
      {"Currency: USD\nPayee,Amount,Reference\n{0},2,A\n", "the currency is USD"},
      {"Payee,Amount,Reference,Transaction Currency\n{0},2,A,usd\n", "the currency is USD"},
      {"{1},1,B\nPayee,Amount,Reference\n{0},2,A\n", "above the header"},
      {"Payee,Amount (cents),Reference\n{0},2,A\n", "the unit \"cents\""},
      {"Name,Payee,Amount,Reference\nAnn,{0},2,A\nTotal,{0},2,B\n", "this total has a payee"},
      {"Payee,Amount,Reference\n", "no payments"},
  };
  for (const auto& [text, cause] : cases) EXPECT_TRUE(read_rows(text).contains(cause)) << read_rows(text);
  EXPECT_TRUE(read_rows(cases[0].first, {}).contains("--batch"));
  EXPECT_EQ(read_rows(cases[0].first, {.batch = "b", .decimal_separator = "comma"}), "pay:b:a:1 aa 200000; ");
}

TEST(PaymentFile, ChecksAPain001Message) {
  const std::string message = R"(<Document xmlns="urn:iso:std:iso:20022:tech:xsd:pain.001.001.09"><CstmrCdtTrfInitn>
<GrpHdr><MsgId>JAN</MsgId><NbOfTxs>2</NbOfTxs><CtrlSum>3234.5</CtrlSum></GrpHdr>
<PmtInf><PmtInfId>G</PmtInfId><PmtMtd>TRF</PmtMtd><CtrlSum>3234.50</CtrlSum><ReqdExctnDt><Dt>2027-01-14</Dt></ReqdExctnDt>
<DbtrAcct><Prxy><Id>0x0200000000000000000000000000000000000000</Id></Prxy></DbtrAcct><CdtTrfTxInf><PmtId><EndToEndId>A-1</EndToEndId></PmtId><Amt><InstdAmt Ccy="EUR">1234.5</InstdAmt></Amt>
<CdtrAcct><Prxy><Id>{0}</Id></Prxy></CdtrAcct></CdtTrfTxInf>
<CdtTrfTxInf><PmtId><EndToEndId>7</EndToEndId></PmtId><Amt><InstdAmt Ccy='EUR'>2000.000</InstdAmt></Amt>
<CdtrAcct><Id><Othr><Id>{1}</Id></Othr></Id></CdtrAcct></CdtTrfTxInf></PmtInf></CstmrCdtTrfInitn></Document>)";
  EXPECT_EQ(read_rows(message, {}), kTwoPayments);
  const std::array<const char*, 3> cases[] = {
      {"<NbOfTxs>2", "<NbOfTxs>3", "NbOfTxs is 3"},
      {"3234.5<", "3234.6<", "CtrlSum is 3234.6"},
      {"3234.50", "1", "CtrlSum is 1"},
      {"01-14", "01-16", "in the future"},
      {"0x02", "0x03", "not the account of --from"},
      {"0x02", "DE02", "--payees"},
      {"TRF", "CHK", "not a credit transfer"},
      {"'EUR'", "'USD'", "line 6: the currency is USD"},
      {">7<", ">NOTPROVIDED<", "line 6: the payment has no reference"},
      {"</Document>", "", "incomplete"},
      {"</Amt>", "<InstdAmt Ccy='EUR'>1</InstdAmt></Amt>", "repeated"},
  };
  for (const auto& [from, to, cause] : cases) {
    const std::string error = read_rows(replaced(message, from, to), {});
    EXPECT_TRUE(error.contains(cause)) << error;
  }
}

TEST(RowId, IsValidAndDistinct) {
  EXPECT_NE(row_id("a:b", "c", 1), row_id("a", "b:c", 1));
  EXPECT_EQ(row_id("a", "2027.10", 1), row_id("a", "2027.1", 1));
  EXPECT_EQ(row_id("a", "12E3", 1), row_id("a", "12000", 1));
  EXPECT_NE(row_id("a", "b", 1), row_id("a", "b", 2));
  EXPECT_EQ(row_id("Jan 27", "Äb", 1), row_id("JAN27", "äB", 1));
  EXPECT_EQ(row_id("jan", "工资", 1), "pay:jan:~11547412b45318913557599c117eac0c67e1a7d4:1");
  for (const std::string& text : {std::string(50, 'x'), std::string(140, 'x'), std::string("\"\x7f")})
    EXPECT_EQ(parse_payment_id(row_id(text, text, UINT64_MAX)).value_or(""), row_id(text, text, UINT64_MAX));
}

}  // namespace
}  // namespace hanse::pay
