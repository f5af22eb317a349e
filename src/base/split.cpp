// SPDX-License-Identifier: Apache-2.0
// Copyright the Hanse authors
#include "base/split.hpp"

#include <ranges>

#include "base/text_encoding.hpp"

namespace hanse {

std::vector<std::string> split(std::string_view text, char separator) {
  std::vector<std::string> parts;
  for (const auto part : std::views::split(text, separator)) parts.emplace_back(part.begin(), part.end());
  return parts;
}

std::vector<std::string> split_list(std::string_view text) {
  std::vector<std::string> items;
  for (const std::string& part : split(text, ','))
    if (const std::string_view item = trimmed(part); !item.empty()) items.emplace_back(item);
  return items;
}

}  // namespace hanse
