// SPDX-License-Identifier: Apache-2.0
// Copyright the Hanse authors
#include "apps/pay/row.hpp"

#include "apps/reconcile/values/amount.hpp"
#include "apps/reconcile/values/text.hpp"
#include "base/hex.hpp"

namespace hanse::pay {

std::string id_part(std::string_view text) {
  constexpr std::size_t kSizeMax = 50;
  std::string part = reconcile::fold_text(text);
  std::erase_if(part, [](unsigned char c) { return c <= ' '; });
  if (const auto number = reconcile::Amount::parse(part)) part = number->to_text();
  const auto is_plain = [](unsigned char c) { return c < '~' && c != ':'; };
  if (part.size() <= kSizeMax && std::ranges::all_of(part, is_plain)) return part;
  return fmt::format("~{:.40}", to_hex(sha256(as_bytes(part))));
}

std::string row_id(std::string_view batch, std::string_view reference, std::uint64_t attempt) {
  return fmt::format("pay:{}:{}:{}", id_part(batch), id_part(reference), attempt);
}

}  // namespace hanse::pay
