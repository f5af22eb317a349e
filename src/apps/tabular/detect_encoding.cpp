// SPDX-License-Identifier: Apache-2.0
// Copyright the Hanse authors
#include <algorithm>
#include <set>

#include "apps/tabular/detect.hpp"

namespace hanse::tabular {
namespace {

constexpr std::size_t kSampleWordCount = 2000;
constexpr std::size_t kSampleWordSizeMax = 4096;

// Words are distinct, because one repeated word can mislead: 元 in GB18030 is also valid UTF-8.
using SampleWords = std::set<std::string, std::less<>>;

bool is_non_ascii(unsigned char c) { return c >= 0x80; }
bool is_ascii_letter(unsigned char c) { return (c | 0x20) >= 'a' && (c | 0x20) <= 'z'; }
// These bytes are never part of a longer character in any of the three encodings.
bool is_word_boundary(unsigned char c) { return c < '0' || c == ';'; }

// Adds each word that has non-ASCII bytes, from one byte before the first of them to one byte after the last.
void collect_words(std::string_view text, SampleWords& words) {
  const char* next = text.begin();
  while (words.size() < kSampleWordCount) {
    const char* first = std::find_if(next, text.end(), is_non_ascii);
    if (first == text.end()) return;
    next = std::find_if(first, text.end(), is_word_boundary);
    const char* end = next;
    while (!is_non_ascii(end[-1])) --end;
    if (end != next) ++end;
    if (first != text.begin() && is_ascii_letter(first[-1])) --first;
    const std::string_view word(first, end);
    if (word.size() <= kSampleWordSizeMax && !words.contains(word)) words.emplace(word);
  }
}

Result<SampleWords> sample_words(InputFile& file) {
  SampleWords words;
  for (std::uint64_t offset = 0; words.size() < kSampleWordCount;) {
    std::string_view chunk = TRY(file.read(offset));
    if (chunk.empty()) break;
    if (chunk.size() == kChunkSize) {
      while (!chunk.empty() && !is_word_boundary(chunk.back())) chunk.remove_suffix(1);
    }
    collect_words(chunk, words);
    offset += chunk.empty() ? kChunkSize : chunk.size();
  }
  return words;
}

bool is_gb18030(std::string_view word) {
  tables_text output{};
  return tables_decoder_decode(make_decoder(Encoding::gb18030).get(), to_bridge(word), true, &output) == TABLES_OK;
}

// A common Chinese character is two bytes above 0xA0. Western text has such pairs too, but as accented letters inside
// a word, as in Größe and ação.
bool resembles_chinese(std::string_view word) {
  const auto is_high = [](unsigned char c) { return c > 0xA0; };
  const auto is_accented = [](unsigned char c) { return c >= 0xC0; };
  for (const char* end = word.begin(); end != word.end();) {
    const char* start = std::find_if(end, word.end(), is_high);
    end = std::find_if_not(start, word.end(), is_high);
    const bool touches_letter =
        (start != word.begin() && is_ascii_letter(start[-1])) || (end != word.end() && is_ascii_letter(*end));
    const bool is_western = end - start < 4 && touches_letter && std::all_of(start, end, is_accented);
    if (end - start >= 2 && !is_western) return true;
  }
  return false;
}

// These start accented letters and East Asian characters. Other encodings rarely form them by chance.
bool is_typical_utf8_lead(unsigned char c) { return c == 0xC3 || c >= 0xE0; }

}  // namespace

std::optional<Encoding> detect_unicode(std::string_view head) {
  if (head.starts_with("\xEF\xBB\xBF")) return Encoding::utf8;
  if (head.starts_with("\xFF\xFE")) return Encoding::utf16le;
  if (head.starts_with("\xFE\xFF")) return Encoding::utf16be;
  if (head.starts_with("\x84\x31\x95\x33")) return Encoding::gb18030;
  // In UTF-16, each separator and line break is paired with a zero byte, whatever the language.
  std::size_t all = 0;
  std::size_t little = 0;
  std::size_t big = 0;
  for (std::size_t i = 0; i < head.size() / 2 * 2; ++i) {
    if (!std::string_view(",;|\t\r\n\"").contains(head[i])) continue;
    ++all;
    if (head[i ^ 1] == 0) ++(i % 2 == 0 ? little : big);
  }
  if (3 * std::max(little, big) <= all) return std::nullopt;
  return little >= big ? Encoding::utf16le : Encoding::utf16be;
}

Result<Encoding> detect_encoding(InputFile& file) {
  const SampleWords words = TRY(sample_words(file));
  std::size_t not_utf8 = 0;
  std::size_t typical_utf8 = 0;
  std::size_t not_gb18030 = 0;
  std::size_t chinese = 0;
  for (const std::string& word : words) {
    if (!is_utf8(word)) ++not_utf8;
    else if (std::ranges::any_of(word, is_typical_utf8_lead)) ++typical_utf8;
    if (!is_gb18030(word)) ++not_gb18030;
    else if (resembles_chinese(word)) ++chinese;
  }
  // A few invalid words do not change the result. The reader then names the damaged line and does not garble the rest.
  if (typical_utf8 >= not_utf8) return Encoding::utf8;
  return chinese > not_gb18030 && 3 * chinese >= words.size() ? Encoding::gb18030 : Encoding::windows1252;
}

}  // namespace hanse::tabular
