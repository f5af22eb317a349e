// SPDX-License-Identifier: Apache-2.0
// Copyright the Hanse authors
#include "management/console/explorer_links.hpp"

#include <fmt/format.h>

#include <algorithm>
#include <cctype>
#include <ranges>
#include <vector>

namespace hanse::console {

std::optional<std::string> explorer_location(std::string_view path, std::string_view group) {
  const auto is_plain = [](unsigned char c) {
    return std::isalnum(c) != 0 || c == '/' || c == '-' || c == '_' || c == '.';
  };
  if (!std::ranges::all_of(path, is_plain)) return std::nullopt;
  std::vector<std::string_view> parts;
  for (const auto part : std::views::split(path, '/'))
    if (!part.empty()) parts.emplace_back(part.begin(), part.end());
  if (parts.size() >= 2 && parts[0] == "groups") {
    group = parts[1];
    parts.erase(parts.begin(), parts.begin() + 2);
    if (parts.empty()) return fmt::format("/#/{}/", group);
  }
  if (parts.size() != 2) return std::nullopt;
  const std::string_view kind = parts[0], id = parts[1];
  if (kind == "tx") return fmt::format("/#/{}/transaction/{}", group, id);
  if (kind == "address" || kind == "token") return fmt::format("/#/{}/address/{}", group, id);
  if (kind != "block") return std::nullopt;
  return fmt::format("/#/{}/{}{}", group, id.starts_with("0x") ? "search?text=" : "block/", id);
}

}  // namespace hanse::console
