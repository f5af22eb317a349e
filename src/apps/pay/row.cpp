// SPDX-License-Identifier: Apache-2.0
// Copyright the Hanse authors
#include "apps/pay/row.hpp"

#include "apps/reconcile/values/text.hpp"
#include "base/hex.hpp"

namespace hanse::pay {
namespace {

// The result has at most 50 printable ASCII characters, and no colon.
std::string id_part(std::string_view text) {
  constexpr std::size_t kSizeMax = 50;
  std::string part = reconcile::fold_text(text);
  std::erase_if(part, [](unsigned char c) { return c <= ' '; });
  if (reconcile::is_all_digits(part)) part.erase(0, std::min(part.find_first_not_of('0'), part.size() - 1));
  const auto is_plain = [](unsigned char c) { return c < '~' && c != ':'; };
  if (part.size() <= kSizeMax && std::ranges::all_of(part, is_plain)) return part;
  return fmt::format("~{:.40}", to_hex(sha256(as_bytes(part))));
}

}  // namespace

std::string row_id(std::string_view batch, std::string_view reference, std::uint64_t attempt) {
  return fmt::format("pay:{}:{}:{}", id_part(batch), id_part(reference), attempt);
}

}  // namespace hanse::pay
