// SPDX-License-Identifier: Apache-2.0
// Copyright the Hanse authors
#include "client/shell/amount.hpp"

#include "base/config_list.hpp"
#include "base/lower_case.hpp"
#include "base/text_encoding.hpp"

namespace hanse::shell {
namespace {

struct WrittenAmount {
  std::string_view whole, fraction;
  std::string unit;  // In lower case.
};

std::unexpected<Error> invalid_amount(std::string_view text, std::string_view why) {
  return fail(Code::bad_request, "invalid amount \"{:.100}\": {}", printable(text), why);
}

// 2.000 and 1,500 are thousands in one country, and fractions in another. Returns "" for any other number.
std::string describe_readings(std::string_view text) {
  const std::string_view number = text.substr(0, text.find_first_not_of("0123456789.,"));
  const std::size_t mark = number.find_first_of(".,");
  if (mark == 0 || mark > 3 || number.size() != mark + 4 || number[0] == '0') return "";
  const auto thousands = U256::from_decimal(std::string(number).erase(mark, 1));
  if (!thousands) return "";
  return fmt::format("it can mean {} or {}; ", format_amount(*thousands, 3), thousands->to_decimal());
}

// A comma is a decimal separator in some countries and a thousands separator in others, so it is never accepted.
Result<WrittenAmount> split_amount(std::string_view text) {
  const std::string_view number = text.substr(0, text.find_first_not_of("0123456789."));
  const std::size_t point = number.find('.');
  WrittenAmount amount{number.substr(0, point), point == number.npos ? "" : number.substr(point + 1),
                       in_lower_case(trim_invisible(text.substr(number.size())))};
  if (text.contains(',') || amount.fraction.contains('.'))
    return invalid_amount(text, describe_readings(text) + "use a point for decimals, and no thousands separators");
  if (amount.whole.empty() && amount.fraction.empty()) return invalid_amount(text, "expected a non-negative number");
  return amount;
}

Result<U256> scale_amount(std::string_view text, const WrittenAmount& amount, unsigned decimals) {
  const std::string_view fraction = amount.fraction;
  if (fraction.size() > decimals)
    return invalid_amount(text,
                          fmt::format("{}the unit has only {} decimal places", describe_readings(text), decimals));
  std::string digits = fmt::format("0{}{}{}", amount.whole, fraction, std::string(decimals - fraction.size(), '0'));
  digits.erase(0, std::min(digits.find_first_not_of('0'), digits.size() - 1));
  auto value = U256::from_decimal(digits);
  if (!value) return invalid_amount(text, "it does not fit in 256 bits");
  return value;
}

}  // namespace

Result<U256> parse_coins(std::string_view text) {
  text = trimmed(text);
  if (text.starts_with("0x") || text.starts_with("0X")) {
    auto value = U256::from_quantity(text);
    return value ? value : invalid_amount(text, value.error().text);
  }
  const WrittenAmount amount = TRY(split_amount(text));
  if (amount.unit.empty() && text.contains('.')) return invalid_amount(text, "add a unit, as in 1.5ether");
  if (amount.unit.empty() || amount.unit == "wei") return scale_amount(text, amount, 0);
  if (amount.unit == "gwei") return scale_amount(text, amount, 9);
  if (amount.unit == "ether" || amount.unit == "eth") return scale_amount(text, amount, kEtherDecimals);
  return invalid_amount(text, "the unit must be wei, gwei or ether");
}

Result<U256> parse_tokens(std::string_view text, const Currency& token) {
  text = trimmed(text);
  const WrittenAmount amount = TRY(split_amount(text));
  if (!amount.unit.empty() && amount.unit != in_lower_case(token.symbol))
    return invalid_amount(text,
                          fmt::format("omit the unit, or use the token's symbol \"{:.40}\"", printable(token.symbol)));
  return scale_amount(text, amount, token.decimals);
}

std::string format_amount(const U256& amount, unsigned decimals) {
  std::string text = fmt::format("{:0>{}}", amount.to_decimal(), decimals + 1);
  text.insert(text.size() - decimals, 1, '.');
  text.erase(text.find_last_not_of('0') + 1);
  if (text.ends_with('.')) text.pop_back();
  return text;
}

std::string format_tokens(const U256& amount, const Currency& token) {
  std::string text =
      token.decimals == 2 ? fmt::format("{:0>3}", amount.to_decimal()) : format_amount(amount, token.decimals);
  if (token.decimals == 2) text.insert(text.size() - 2, 1, '.');
  return token.symbol.empty() ? text : fmt::format("{} {:.40}", text, printable(token.symbol));
}

}  // namespace hanse::shell
