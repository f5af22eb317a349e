// SPDX-License-Identifier: Apache-2.0
// Copyright the Hanse authors
#include "apps/reconcile/values/number_text.hpp"

#include <fmt/format.h>

#include <charconv>
#include <cmath>
#include <ranges>

#include "apps/reconcile/values/text.hpp"
#include "base/text_encoding.hpp"

namespace hanse::reconcile {
namespace {

constexpr std::size_t kNumberSizeMax = 200;
// ISO 4217, and BTC, CNH, ETH and RMB.
constexpr std::string_view kCurrencyCodes =
    "AED AFN ALL AMD ANG AOA ARS AUD AWG AZN BAM BBD BDT BGN BHD BIF BMD BND BOB BOV BRL BSD BTC BTN BWP BYN BZD "
    "CAD CDF CHE CHF CHW CLF CLP CNH CNY COP COU CRC CUC CUP CVE CZK DJF DKK DOP DZD EGP ERN ETB ETH EUR FJD FKP "
    "GBP GEL GHS GIP GMD GNF GTQ GYD HKD HNL HRK HTG HUF IDR ILS INR IQD IRR ISK JMD JOD JPY KES KGS KHR KMF KPW "
    "KRW KWD KYD KZT LAK LBP LKR LRD LSL LYD MAD MDL MGA MKD MMK MNT MOP MRU MUR MVR MWK MXN MXV MYR MZN NAD NGN "
    "NIO NOK NPR NZD OMR PAB PEN PGK PHP PKR PLN PYG QAR RMB RON RSD RUB RWF SAR SBD SCR SDG SEK SGD SHP SLE SLL "
    "SOS SRD SSP STN SVC SYP SZL THB TJS TMT TND TOP TRY TTD TWD TZS UAH UGX USD USN UYI UYU UYW UZS VED VES VND "
    "VUV WST XAF XAG XAU XBA XBB XBC XBD XCD XCG XDR XOF XPD XPF XPT XSU XUA YER ZAR ZMW ZWG ZWL ";

bool is_currency_code(std::string_view text) {
  return text.size() == 3 && std::ranges::all_of(text, [](char c) { return c >= 'A' && c <= 'Z'; }) &&
         kCurrencyCodes.contains(text);
}

bool consume_either_end(std::string_view& text, std::string_view affix) {
  return consume(text, affix) || consume_suffix(text, affix);
}

constexpr std::string_view kDollars =
    "ARS AUD BBD BMD BND BSD BZD CAD CLP COP DOP FJD HKD JMD MXN NZD SGD TTD TWD USD UYU";
// A symbol comes before any shorter one that it starts or ends with.
// clang-format off: a table
constexpr std::pair<std::string_view, std::string_view> kCurrencySymbols[] = {
    {"US$", "USD"}, {"HK$", "HKD"}, {"NZ$", "NZD"}, {"NT$", "TWD"}, {"MX$", "MXN"}, {"CA$", "CAD"}, {"AU$", "AUD"},
    {"R$", "BRL"}, {"S$", "SGD"}, {"A$", "AUD"}, {"C$", "CAD"}, {"$", kDollars}, {"€", "EUR"}, {"£", "EGP GBP GIP"},
    {"CN¥", "CNH CNY"}, {"JP¥", "JPY"}, {"¥", "CNH CNY JPY"}, {"￥", "CNH CNY JPY"}, {"₹", "INR"}, {"₩", "KRW"},
    {"₽", "RUB"}, {"₺", "TRY"}, {"₴", "UAH"}, {"₪", "ILS"}, {"฿", "THB"}, {"₫", "VND"}, {"₱", "PHP"}, {"₦", "NGN"},
    {"人民币", "CNH CNY"}, {"元", "CNH CNY HKD TWD"}, {"円", "JPY"}, {"원", "KRW"}, {"kr.", "DKK ISK NOK SEK"},
    {"kr", "DKK ISK NOK SEK"}, {"zł", "PLN"}, {"Kč", "CZK"}, {"Ft", "HUF"}, {"lei", "RON"}, {"SFr.", "CHF"},
    {"Fr.", "CHF"}, {"Rs.", "INR LKR NPR PKR"}, {"Rp", "IDR"}, {"руб.", "RUB"}, {"RMB", "CNH CNY"},
};
// clang-format on

// Returns the codes that the currency can stand for, or nothing if the text has none.
std::string_view consume_currency(std::string_view& text) {
  if (text.empty() || ((is_digit(text.front()) || text.front() == '-') && is_digit(text.back()))) return {};
  for (const auto& [symbol, codes] : kCurrencySymbols)
    if (consume_either_end(text, symbol)) return codes;
  if (text.size() <= 3) return {};
  for (const std::string_view code : {text.substr(0, 3), text.substr(text.size() - 3)})
    if (is_currency_code(code) && consume_either_end(text, code)) return code;
  return {};
}

// In German and Swiss usage, a dash after the decimal separator replaces the cents: "300,-" is 300.
void consume_dash_for_cents(std::string_view& text) {
  const std::size_t last = text.find_last_not_of('-');
  if (last != text.npos && last > 0 && (text[last] == '.' || text[last] == ',') && is_digit(text[last - 1]))
    text = text.substr(0, last + 1);
}

// Returns -1 or 1, or 0 if the text has no sign.
int consume_sign(std::string_view& text) {
  if (text.starts_with('(') && text.ends_with(')')) {
    text = text.substr(1, text.size() - 2);
    return -1;
  }
  if (consume_either_end(text, "-") || consume_either_end(text, "DR") || consume_either_end(text, "Dr")) return -1;
  if (consume_either_end(text, "+") || consume_either_end(text, "CR") || consume_either_end(text, "Cr")) return 1;
  // Debit and credit, or Soll and Haben. Without a space or decimals, 12D is more likely an id.
  if (text.size() < 2 || !std::string_view("DCSH").contains(text.back()) || text.find_first_of(" .,") == text.npos)
    return 0;
  const int sign = text.back() == 'D' || text.back() == 'S' ? -1 : 1;
  text.remove_suffix(1);
  return sign;
}

struct NumberAffixes {
  bool is_negative = false;
  std::string_view currencies;
};

// The currency may be inside or outside the sign.
NumberAffixes consume_affixes(std::string_view& text) {
  NumberAffixes affixes;
  if (text.empty() || (is_digit(text.front()) && is_digit(text.back()))) return affixes;
  affixes.currencies = consume_currency(text);
  text = trimmed(text);
  if (text == "-" || text == "--") text = "0";
  consume_dash_for_cents(text);
  affixes.is_negative = consume_sign(text) < 0;
  text = trimmed(text);
  if (affixes.currencies.empty()) affixes.currencies = consume_currency(text);
  text = trimmed(text);
  return affixes;
}

// Moves the integer digits to `plain`. Inner groups may have two digits, as in India.
bool consume_grouped_digits(std::string_view& text, char group_mark, std::string& plain) {
  std::string_view group = consume_digits(text);
  plain += group;
  if (text.empty() || (text[0] != group_mark && text[0] != ' ' && text[0] != '\'')) return true;
  if (group.empty() || group.size() > 3 || group[0] == '0') return false;
  const std::string_view mark = text.substr(0, 1);
  while (consume(text, mark)) {
    group = consume_digits(text);
    if (group.size() != 2 && group.size() != 3) return false;
    plain += group;
  }
  return group.size() == 3;
}

}  // namespace

std::optional<Amount> parse_local_number(std::string_view text, DecimalSeparator separator) {
  if (text.empty() || text.size() > kNumberSizeMax) return std::nullopt;
  std::string plain = consume_affixes(text).is_negative ? "-" : "";
  const bool is_point = separator == DecimalSeparator::point;
  if (!consume_grouped_digits(text, is_point ? ',' : '.', plain)) return std::nullopt;
  consume(text, is_point ? "." : ",");
  plain += '.';
  plain += text;
  return Amount::parse(plain);
}

std::string_view currencies_in_amount(std::string_view text) { return consume_affixes(text).currencies; }

std::string currencies_in_cell(std::string_view text) {
  std::string code(text);
  for (char& c : code)
    if (c >= 'a' && c <= 'z') c = static_cast<char>(c - 'a' + 'A');
  if (const std::string_view codes = currencies_in_word(text); !codes.empty()) return std::string(codes);
  std::erase(code, ' ');
  return code;
}

std::string_view currencies_in_word(std::string_view word) {
  if (is_currency_code(word) && word != "RMB") return word;
  for (const auto& [symbol, codes] : kCurrencySymbols)
    if (word == symbol) return codes;
  return {};
}

bool may_be_same_currency(std::string_view first, std::string_view second) {
  if (first.empty() || second.empty() || first == second) return true;
  auto others = std::views::split(second, ' ');
  auto codes = std::views::split(first, ' ');
  return std::ranges::find_first_of(codes, others, std::ranges::equal) != codes.end();
}

std::optional<Amount> parse_workbook_number(std::string_view text) {
  if (text.size() <= kSpreadsheetDigits || !text.contains('.')) return Amount::parse(text);
  double value = 0;
  if (std::from_chars(text.data(), text.data() + text.size(), value).ec != std::errc()) return std::nullopt;
  // A difference such as 1250.1 - 1200 has its noise within the 15 digits.
  const bool is_noisy =
      std::abs(value) >= 0.01 && std::abs(value) < 1e6 && std::abs(value - (std::round(value * 1e4) / 1e4)) < 1e-10;
  return Amount::parse(is_noisy ? fmt::format("{:.4f}", value) : fmt::format("{:.14e}", value));
}

}  // namespace hanse::reconcile
