// SPDX-License-Identifier: Apache-2.0
// Copyright the Hanse authors
#include "crypto/bip39.hpp"

#include <fmt/ranges.h>

#include <algorithm>
#include <array>

#include "base/display/nearest_word.hpp"
#include "base/lower_case.hpp"
#include "base/text_encoding.hpp"
#include "bridge/hanse_bip39.h"

namespace hanse::bip39 {
namespace {

constexpr std::size_t kWordCountMax = 24;

std::string word_at(std::size_t language, std::size_t index) {
  std::size_t size = 0;
  const char* const word = bridge_bip39_word(language, index, &size);
  return {word, size};
}

std::vector<std::string> word_list(std::size_t language) {
  std::vector<std::string> list(BRIDGE_BIP39_WORDS);
  for (std::size_t i = 0; i < list.size(); ++i) list[i] = word_at(language, i);
  return list;
}

std::string to_nfkd(std::string_view text) {
  std::string result(text.size(), '\0');
  const auto normalize = [&] { return bridge_bip39_normalize(text.data(), text.size(), result.data(), result.size()); };
  result.resize(normalize());
  normalize();  // The first call wrote nothing if the result is longer than the text.
  return result;
}

struct NumberedWord {
  unsigned number = 0;  // 0 if no number precedes the word
  std::string word;
};

// Returns the size of the whitespace, punctuation or byte-order mark with which the text starts, or 0.
std::size_t separator_size(std::string_view text) {
  const char c = text.front();
  if (static_cast<unsigned char>(c) < 0x80) return (c >= 'a' && c <= 'z') || (c >= '0' && c <= '9') ? 0 : 1;
  // U+2000 to U+203F are general punctuation, and U+3000 to U+303F are CJK punctuation.
  const bool is_separator = text.starts_with("\xe2\x80") || text.starts_with("\xe3\x80") || text.starts_with("\ufeff");
  return is_separator ? std::min<std::size_t>(3, text.size()) : 0;
}

std::vector<std::size_t> unknown_positions(const std::vector<std::string>& words,
                                           const std::vector<std::string>& list) {
  std::vector<std::size_t> positions;
  for (std::size_t i = 0; i < words.size(); ++i)
    if (std::ranges::find(list, words[i]) == list.end()) positions.push_back(i);
  return positions;
}

// Explains the failure in terms of the language that contains most of the words.
Error diagnose(const std::vector<std::string>& words) {
  std::size_t best = 0;
  std::vector<std::size_t> unknown = unknown_positions(words, word_list(best));
  for (std::size_t language = 1; language < BRIDGE_BIP39_LANGUAGES; ++language) {
    auto positions = unknown_positions(words, word_list(language));
    if (positions.size() >= unknown.size()) continue;
    unknown = std::move(positions);
    best = language;
  }
  if (unknown.empty())
    return fail(Code::bad_key,
                "the mnemonic's checksum is wrong: a word was replaced by another valid word, or the words are out of "
                "order")
        .error();
  const std::string& word = words[unknown.front()];
  return fail(Code::bad_key, "word {}, \"{:.40}\", is not in the BIP-39 word list ({}){}", unknown.front() + 1,
              printable(word), languages()[best], did_you_mean(word, word_list(best)))
      .error();
}

}  // namespace

const std::vector<std::string>& languages() {
  static const std::vector<std::string> names{"english",
                                              "chinese-simplified",
                                              "chinese-traditional",
                                              "czech",
                                              "french",
                                              "italian",
                                              "japanese",
                                              "korean",
                                              "portuguese",
                                              "spanish"};
  return names;
}

Result<std::string> encode(BytesView entropy, std::string_view language) {
  const auto found = std::ranges::find(languages(), language);
  if (found == languages().end()) return fail(Code::bad_key, "BIP-39 has no word list for {}", printable(language));
  std::array<std::uint16_t, kWordCountMax> indices{};
  const std::size_t count = entropy.empty() ? 0 : bridge_bip39_encode(entropy.data(), entropy.size(), indices.data());
  if (count == 0) return fail(Code::bad_key, "a mnemonic cannot encode {} bytes", entropy.size());
  std::vector<std::string> words(count);
  for (std::size_t i = 0; i < count; ++i)
    words[i] = word_at(static_cast<std::size_t>(found - languages().begin()), indices[i]);
  return fmt::to_string(fmt::join(words, " "));
}

std::vector<std::string> split_words(std::string_view text) {
  const std::string lower = in_lower_case(to_nfkd(text));
  std::vector<NumberedWord> found(1);
  for (std::string_view rest = lower; !rest.empty();) {
    const std::size_t separator = separator_size(rest);
    const bool is_digit = rest.front() >= '0' && rest.front() <= '9';
    if ((separator > 0 || is_digit) && !found.back().word.empty()) found.emplace_back();
    if (is_digit) found.back().number = found.back().number * 10 + static_cast<unsigned>(rest.front() - '0');
    else if (separator == 0) found.back().word += rest.front();
    rest.remove_prefix(std::max<std::size_t>(separator, 1));
  }
  if (found.back().word.empty()) found.pop_back();
  // Recovery cards are often numbered in columns, but typed row by row.
  if (std::ranges::find(found, 0u, &NumberedWord::number) == found.end())
    std::ranges::stable_sort(found, {}, &NumberedWord::number);
  std::vector<std::string> words;
  words.reserve(found.size());
  for (NumberedWord& one : found) words.push_back(std::move(one.word));
  return words;
}

Result<Bytes> seed_of(std::string_view mnemonic, std::string_view passphrase) {
  if (!is_utf8(mnemonic) || !is_utf8(passphrase))
    return fail(Code::bad_key, "the mnemonic and the passphrase must be saved as UTF-8 or UTF-16");
  const std::vector<std::string> words = split_words(mnemonic);
  if (words.size() < 12 || words.size() > kWordCountMax || words.size() % 3 != 0)
    return fail(Code::bad_key, "a mnemonic must have 12, 15, 18, 21 or 24 words, but this one has {}", words.size());
  const std::string text = fmt::to_string(fmt::join(words, " ")), salt = to_nfkd(passphrase);
  Bytes seed(64);
  // The seed depends only on the text, so it does not matter which list accepts a mnemonic that is in two of them.
  for (std::size_t language = 0; language < BRIDGE_BIP39_LANGUAGES; ++language)
    if (bridge_bip39_seed(language, text.data(), text.size(), salt.data(), salt.size(), seed.data()) == 1) return seed;
  return std::unexpected(diagnose(words));
}

}  // namespace hanse::bip39
