// SPDX-License-Identifier: Apache-2.0
// Copyright the Hanse authors
// Precompiled for cores, and ahead of every other header in this directory.
#pragma once

// Clang warns about a deprecated call inside libstdc++ 12's std::stable_sort.
#pragma GCC diagnostic push
#pragma GCC diagnostic ignored "-Wdeprecated-declarations"
#include <algorithm>
#pragma GCC diagnostic pop

#include <fmt/format.h>

#include <array>
#include <charconv>
#include <cstdint>
#include <cstring>
#include <deque>
#include <expected>
#include <functional>
#include <list>
#include <map>
#include <memory>
#include <optional>
#include <ranges>
#include <set>
#include <span>
#include <string>
#include <string_view>
#include <unordered_map>
#include <unordered_set>
#include <utility>
#include <variant>
#include <vector>

// Never called. Clang stores the templates that this function instantiates in the precompiled header, so no source has
// to instantiate them again.
inline void instantiate_containers(std::vector<std::string>& texts, std::vector<std::uint8_t>& bytes,
                                   std::map<std::string, std::string>& map, std::set<std::string>& set) {
  const std::string text = fmt::format("{}", texts.size());
  const std::string_view view = text;
  texts = std::vector<std::string>{fmt::format("{}", text), fmt::format("{}", view), fmt::format("{}{}", text, text)};
  texts = std::vector<std::string>(texts);
  texts.push_back(text);
  texts.push_back(std::string(view));
  texts.emplace_back(view);
  texts.insert(texts.end(), set.begin(), set.end());
  std::ranges::sort(texts);
  bytes = std::vector<std::uint8_t>(view.begin(), view.end());
  bytes = std::vector<std::uint8_t>(bytes);
  bytes.resize(bytes.size() + 1);
  bytes.push_back(0);
  const std::span<const std::uint8_t> span = bytes;
  bytes.insert(bytes.end(), span.begin(), span.end());
  map = std::map<std::string, std::string>(map);
  map[text] = map[std::string(view)] + map.at(text);
  set = std::set<std::string>(set);
  set.insert(text);
  set.insert(std::string(view));
  const std::optional<std::string> optional = text;
  texts.push_back(optional.value_or(""));
}
