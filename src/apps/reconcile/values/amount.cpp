// SPDX-License-Identifier: Apache-2.0
// Copyright the Hanse authors
#include "apps/reconcile/values/amount.hpp"

#include <algorithm>

#include "apps/reconcile/values/text.hpp"
#include "base/parse_int.hpp"

namespace hanse::reconcile {
namespace {

constexpr std::size_t kLimbDigits = 18;
constexpr std::size_t kIntegerLimbs = 6;
constexpr auto kPowersOfTen = [] {
  std::array<std::int64_t, kLimbDigits + 1> powers{1};
  for (std::size_t i = 1; i < powers.size(); ++i) powers[i] = powers[i - 1] * 10;
  return powers;
}();
constexpr std::int64_t kLimbBase = kPowersOfTen.back();

void append_limb(std::string& out, std::int64_t limb, bool is_padded) {
  char digits[20];
  const auto size = static_cast<std::size_t>(std::to_chars(digits, digits + sizeof digits, limb).ptr - digits);
  if (is_padded) out.append(kLimbDigits - size, '0');
  out.append(digits, size);
}

}  // namespace

std::optional<Amount> Amount::parse(std::string_view text, int decimals) {
  const bool has_minus = consume(text, "-");
  const std::string_view whole = consume_digits(text);
  const std::string_view fraction = consume(text, ".") ? consume_digits(text) : std::string_view();
  if (whole.empty() && fraction.empty()) return std::nullopt;
  std::int64_t position = std::ssize(whole) + kFractionDigitsMax - decimals;
  if (consume(text, "e") || consume(text, "E")) {
    if (!text.starts_with("+-")) consume(text, "+");
    const auto exponent = parse_int<std::int16_t>(text);
    if (!exponent) return std::nullopt;
    position += *exponent;
  } else if (!text.empty()) {
    return std::nullopt;
  }
  Amount amount;
  for (const std::string_view digits : {whole, fraction}) {
    for (const char digit : digits) {
      --position;
      if (digit == '0') continue;
      if (position < 0 || position >= kIntegerDigitsMax + kFractionDigitsMax) return std::nullopt;
      const auto at = static_cast<std::size_t>(position);
      amount.limbs_[amount.limbs_.size() - 1 - (at / kLimbDigits)] += (digit - '0') * kPowersOfTen[at % kLimbDigits];
    }
  }
  return has_minus ? -amount : amount;
}

std::string Amount::to_text() const {
  const auto limbs = abs().limbs_;
  std::string text = is_negative() ? "-" : "";
  std::size_t first = 0;
  while (first + 1 < kIntegerLimbs && limbs[first] == 0) ++first;
  for (std::size_t i = first; i < kIntegerLimbs; ++i) append_limb(text, limbs[i], i != first);
  if (limbs[kIntegerLimbs] == 0 && limbs.back() == 0) return text;
  text += '.';
  append_limb(text, limbs[kIntegerLimbs], true);
  if (limbs.back() != 0) append_limb(text, limbs.back(), true);
  text.resize(text.find_last_not_of('0') + 1);
  return text;
}

Amount Amount::times(std::uint32_t factor) const {
  Amount product;
  __int128 carry = 0;
  for (std::size_t i = limbs_.size(); i-- > 0;) {
    carry += static_cast<__int128>(limbs_[i]) * factor;
    product.limbs_[i] = static_cast<std::int64_t>(carry % kLimbBase);
    carry /= kLimbBase;
  }
  return product;
}

Amount& Amount::operator+=(const Amount& other) {
  std::int64_t carry = 0;
  for (std::size_t i = limbs_.size(); i-- > 0;) {
    limbs_[i] += other.limbs_[i] + carry;
    carry = i > 0 && limbs_[i] >= kLimbBase ? 1 : 0;
    limbs_[i] -= carry * kLimbBase;
  }
  return *this;
}

Amount Amount::operator-(const Amount& other) const {
  Amount difference;
  std::int64_t borrow = 0;
  for (std::size_t i = limbs_.size(); i-- > 0;) {
    const std::int64_t limb = limbs_[i] - other.limbs_[i] - borrow;
    borrow = i > 0 && limb < 0 ? 1 : 0;
    difference.limbs_[i] = limb + (borrow * kLimbBase);
  }
  return difference;
}

}  // namespace hanse::reconcile
