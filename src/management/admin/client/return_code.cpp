// SPDX-License-Identifier: Apache-2.0
// Copyright the Hanse authors
#include "management/admin/client/return_code.hpp"

#include <fmt/format.h>

#include <algorithm>

namespace hanse::admin {
namespace {

// clang-format off: a table
constexpr std::pair<std::int64_t, std::string_view> kReturnCodes[] = {
    {-50000, "this account may not do that"},
    {-50001, "there is such a table"},
    {-50002, "the table's name is too long"},
    {-50003, "a column's name is too long"},
    {-50005, "the key is too long"},
    {-50006, "a value is too long"},
    {-50007, "two columns have one name"},
    {-50100, "there is no such table"},
    {-51003, "there is no such rule"},
    {-51100, "it is no node id"},
    {-51101, "it is the last sealer"},
    {-51102, "the weight is out of bounds"},
    {-51103, "it is no member"},
    {-51104, "it must observe before it seals"},
    {-51202, "the address or the version is wrong"},
    {-51400, "it is no name of a user"},
    {-51401, "the amount is wrong"},
    {-51402, "there is no such user"},
    {-51403, "there is such a user"},
    {-51404, "the balance is too low"},
    {-51405, "the balance would be too high"},
    {-51506, "a row has this key"},
    {-51507, "no row has this key"},
    {-51508, "no row has this key"},
    {-51600, "they are not two ciphertexts for one Paillier key"},
    {-51700, "the group signature does not hold"},
    {-51800, "the ring signature does not hold"},
    {-51900, "it is a contract"},
    {-53001, "nothing has this path"},
    {-53002, "this name is taken"},
    {-53003, "the folder cannot be made"},
    {-53005, "nothing can have this path"},
    {-53006, "there is no such type of file"},
};
// clang-format on

}  // namespace

std::optional<std::string> refusal_in(BytesView output) {
  constexpr std::size_t kWordSize = 32, kSignSize = kWordSize - sizeof(std::int64_t);
  const bool has_false = output.size() == 2 * kWordSize && std::ranges::count(output.last(kWordSize), 0) == kWordSize;
  if ((output.size() != kWordSize && !has_false) || std::ranges::count(output.first(kSignSize), 0xff) != kSignSize)
    return std::nullopt;
  const auto code = static_cast<std::int64_t>(read_be<std::uint64_t>(output.data() + kSignSize));
  if (code >= 0) return std::nullopt;
  const auto* const known = std::ranges::find(kReturnCodes, code, [](const auto& one) { return one.first; });
  return fmt::format("{} ({})", known == std::end(kReturnCodes) ? "the contract refused" : known->second, code);
}

}  // namespace hanse::admin
