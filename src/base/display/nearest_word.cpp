// SPDX-License-Identifier: Apache-2.0
// Copyright the Hanse authors
#include "base/display/nearest_word.hpp"

#include <algorithm>
#include <cctype>

#include "base/text_encoding.hpp"

namespace hanse {
namespace {

constexpr std::size_t kPrefixMin = 3;  // shortest prefix that counts as a match

std::string letters_of(std::string_view word) {
  std::string letters(word.substr(std::min(word.find_first_not_of('-'), word.size())));
  std::ranges::transform(letters, letters.begin(), [](unsigned char c) { return std::tolower(c); });
  std::ranges::replace(letters, '_', '-');
  return letters;
}

// Returns the edit distance, counting a transposition as one edit (optimal string alignment).
std::size_t distance(std::string_view a, std::string_view b) {
  std::vector<std::size_t> before(b.size() + 1), last(b.size() + 1), row(b.size() + 1);
  for (std::size_t j = 0; j <= b.size(); ++j) last[j] = j;
  for (std::size_t i = 1; i <= a.size(); ++i) {
    row[0] = i;
    for (std::size_t j = 1; j <= b.size(); ++j) {
      row[j] = std::min({last[j] + 1, row[j - 1] + 1, last[j - 1] + (a[i - 1] != b[j - 1])});
      if (i > 1 && j > 1 && a[i - 1] == b[j - 2] && a[i - 2] == b[j - 1]) row[j] = std::min(row[j], before[j - 2] + 1);
    }
    before.swap(last);
    last.swap(row);
  }
  return last[b.size()];
}

}  // namespace

std::optional<std::string> nearest_word(std::string_view typed, const std::vector<std::string>& known) {
  const std::string letters = letters_of(typed);
  const std::string* nearest = nullptr;
  std::size_t least = 0;
  for (const std::string& word : known) {
    const std::string other = letters_of(word);
    const auto [shorter, longer] = std::minmax({letters.size(), other.size()});
    const std::size_t allowed = std::min(std::max<std::size_t>(1, longer / 3), shorter - (shorter > 0));
    const bool begins = letters.size() >= kPrefixMin && other.starts_with(letters);
    if (!begins && longer - shorter > allowed) continue;  // also skips very long input
    const std::size_t changes = begins ? std::min<std::size_t>(1, longer - shorter) : distance(letters, other);
    if ((changes > allowed && !begins) || (nearest != nullptr && changes >= least)) continue;
    nearest = &word;
    least = changes;
  }
  return nearest == nullptr ? std::nullopt : std::optional(*nearest);
}

std::string did_you_mean(std::string_view typed, const std::vector<std::string>& known) {
  const auto near = nearest_word(typed, known);
  return near && *near != typed ? "; did you mean \"" + printable(*near) + "\"?" : "";
}

}  // namespace hanse
