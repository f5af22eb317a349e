// SPDX-License-Identifier: Apache-2.0
// Copyright the Hanse authors
#include "fabric/query/regex.hpp"

#define PCRE2_CODE_UNIT_WIDTH 8
#include <pcre2.h>
#include <re2/re2.h>

#include <algorithm>
#include <array>
#include <optional>

#include "base/check.hpp"

namespace hanse::fabric {
namespace {

template <class T>
using PcrePtr = std::unique_ptr<T, void (*)(T*)>;

constexpr std::int64_t kRe2BytesMax = 256u << 10;
constexpr std::uint32_t kBacktrackingKibMax = 32u << 10;
constexpr std::size_t kStepsMax = 50'000'000;
constexpr std::size_t kStepsPerByte = 10'000;
constexpr std::size_t kStepsPerByteBeforeRe2 = 500;
constexpr int kHyphenRepairsMax = 32;

// PCRE's character tables: lower case, other case, a bitmap for each class, and flags for each character.
constexpr std::size_t kOtherCaseOffset = 256;
constexpr std::size_t kBitmapsOffset = 512;
constexpr std::size_t kFlagsOffset = 832;
using CharacterTables = std::array<std::uint8_t, kFlagsOffset + 256>;

// Returns an ASCII character that belongs to the same classes as this Latin-1 character.
unsigned ascii_equivalent(unsigned c) {
  if (c < 0xa0) return '\1';
  if (c == 0xaa || c == 0xb5 || c == 0xba) return 'z';
  if (c < 0xc0 || c == 0xd7 || c == 0xf7) return '!';
  return c < 0xdf ? 'Z' : 'z';
}

CharacterTables make_latin1_tables() {
  CharacterTables tables{};
  std::uint32_t size = 0;
  pcre2_config(PCRE2_CONFIG_TABLES_LENGTH, &size);
  const std::uint8_t* ascii = pcre2_maketables(nullptr);
  CHECK(ascii && size == tables.size());
  std::copy_n(ascii, tables.size(), tables.begin());
  pcre2_maketables_free(nullptr, ascii);
  for (unsigned c = 0x80; c <= 0xff; ++c) {
    const unsigned model = ascii_equivalent(c);
    tables[kFlagsOffset + c] = tables[kFlagsOffset + model];
    for (std::size_t bitmap = kBitmapsOffset; bitmap < kFlagsOffset; bitmap += 32)
      tables[bitmap + c / 8] |= ((tables[bitmap + model / 8] >> (model % 8)) & 1u) << (c % 8);
    if (model != 'Z') continue;
    const unsigned lower = c + ('z' - 'Z');
    tables[c] = lower;
    tables[kOtherCaseOffset + c] = lower;
    tables[kOtherCaseOffset + lower] = c;
  }
  return tables;
}

// CouchDB has PCRE 1, which reads an unknown escape and the hyphen of [\w-.] literally. PCRE2 rejects both by default.
Result<PcrePtr<pcre2_code>> compile_pcre(std::string pattern) {
  static const CharacterTables tables = make_latin1_tables();
  const PcrePtr<pcre2_compile_context> context(pcre2_compile_context_create(nullptr), pcre2_compile_context_free);
  CHECK(context);
  pcre2_set_character_tables(context.get(), tables.data());
  int error = 0;
  for (int attempt = 0; attempt <= kHyphenRepairsMax; ++attempt) {
    PCRE2_SIZE offset = 0;
    pcre2_code* code = pcre2_compile(reinterpret_cast<PCRE2_SPTR>(pattern.data()), pattern.size(),
                                     PCRE2_AUTO_CALLOUT | PCRE2_NEVER_BACKSLASH_C, &error, &offset, context.get());
    if (code) return PcrePtr<pcre2_code>(code, pcre2_code_free);
    if (error == PCRE2_ERROR_UNKNOWN_ESCAPE)
      pcre2_set_compile_extra_options(context.get(), PCRE2_EXTRA_BAD_ESCAPE_IS_LITERAL);
    else if (error == PCRE2_ERROR_CLASS_INVALID_RANGE && pattern[offset] == '-') pattern.insert(offset, 1, '\\');
    else break;
  }
  std::array<PCRE2_UCHAR, 256> message{};
  pcre2_get_error_message(error, message.data(), message.size());
  return fail(Code::bad_request, "bad argument for operator $regex: {}", reinterpret_cast<const char*>(message.data()));
}

// PCRE's own limit restarts at every starting position and ignores the bytes that a repeat scans.
struct StepBudget {
  std::size_t left = 0;
  std::size_t position = 0;
};

int charge_step(pcre2_callout_block* step, void* data) {
  StepBudget& budget = *static_cast<StepBudget*>(data);
  const std::size_t cost = 1 + step->current_position - std::min(budget.position, step->current_position);
  if (cost > budget.left) return PCRE2_ERROR_CALLOUT;
  budget.left -= cost;
  budget.position = step->current_position;
  return 0;
}

// Returns nothing if the match needs too many steps or too much memory.
std::optional<bool> match_pcre(const pcre2_code& code, const std::string& text, std::size_t steps_per_byte) {
  const PcrePtr<pcre2_match_context> context(pcre2_match_context_create(nullptr), pcre2_match_context_free);
  const PcrePtr<pcre2_match_data> data(pcre2_match_data_create(1, nullptr), pcre2_match_data_free);
  CHECK(context && data);
  StepBudget budget{.left = std::min(kStepsMax, steps_per_byte * (text.size() + 1))};
  pcre2_set_callout(context.get(), charge_step, &budget);
  pcre2_set_heap_limit(context.get(), kBacktrackingKibMax);
  const int result =
      pcre2_match(&code, reinterpret_cast<PCRE2_SPTR>(text.data()), text.size(), 0, 0, data.get(), context.get());
  if (result < 0 && result != PCRE2_ERROR_NOMATCH) return std::nullopt;
  return result >= 0;
}

}  // namespace

struct Regex::Impl {
  Impl(const std::string& pattern, const re2::RE2::Options& options)
      : pcre(compile_pcre(pattern)), linear(pattern, options) {}

  Result<PcrePtr<pcre2_code>> pcre;
  re2::RE2 linear;
};

Result<Regex> Regex::compile(const std::string& pattern) {
  re2::RE2::Options options(re2::RE2::Quiet);
  options.set_max_mem(kRe2BytesMax);
  Regex regex;
  regex.impl_ = std::make_shared<const Impl>(pattern, options);
  if (!regex.impl_->pcre && !regex.impl_->linear.ok()) return pass(regex.impl_->pcre);
  return regex;
}

bool Regex::matches(const std::string& text) const {
  const bool has_re2 = impl_->linear.ok();
  if (impl_->pcre)
    if (const auto found = match_pcre(**impl_->pcre, text, has_re2 ? kStepsPerByteBeforeRe2 : kStepsPerByte))
      return *found;
  return has_re2 && re2::RE2::PartialMatch(text, impl_->linear);
}

}  // namespace hanse::fabric
