// SPDX-License-Identifier: Apache-2.0
// Copyright the Hanse authors
#include "fabric/query/collation.hpp"

#include <fmt/format.h>
#include <unicode/uchar.h>
#include <unicode/ucol.h>
#include <unicode/uset.h>
#include <unicode/ustring.h>
#include <unicode/utf8.h>

#include <array>
#include <bit>

#include "base/check.hpp"
#include "codec/json_depth.hpp"

namespace hanse::fabric {
namespace {

// It is never modified, so all threads share it.
const UCollator* root_collator() {
  static const UCollator* const collator = [] {
    UErrorCode status = U_ZERO_ERROR;
    const UCollator* opened = ucol_open("", &status);
    CHECK(U_SUCCESS(status));
    return opened;
  }();
  return collator;
}

// Returns the characters that can combine with the next one into a single weight, as Cyrillic и does with a breve.
const USet* open_contraction_starts() {
  UErrorCode status = U_ZERO_ERROR;
  USet* contractions = uset_openEmpty();
  USet* starts = uset_openEmpty();
  ucol_getContractionsAndExpansions(root_collator(), contractions, nullptr, 0, &status);
  for (std::int32_t item = 0; item < uset_getItemCount(contractions); ++item) {
    std::array<UChar, 64> units{};
    UChar32 first = 0, last = 0;
    const std::int32_t size = uset_getItem(contractions, item, &first, &last, units.data(), units.size(), &status);
    if (size > 0) uset_addAllCodePoints(starts, units.data(), size - (U16_IS_TRAIL(units[size - 1]) ? 2 : 1));
  }
  CHECK(U_SUCCESS(status));
  uset_close(contractions);
  uset_freeze(starts);
  return starts;
}

// An ICU sort key ends with its only zero byte.
void append_text(std::string& out, std::string_view text) {
  constexpr UChar32 kReplacementCharacter = 0xfffd;
  const auto byte_count = static_cast<std::int32_t>(text.size());
  std::u16string units(text.size(), 0);
  std::int32_t unit_count = 0;
  UErrorCode status = U_ZERO_ERROR;
  // NOLINTNEXTLINE(bugprone-suspicious-stringview-data-usage): byte_count is the size
  u_strFromUTF8WithSub(units.data(), byte_count, &unit_count, text.data(), byte_count, kReplacementCharacter, nullptr,
                       &status);
  CHECK(U_SUCCESS(status));
  const std::size_t start = out.size();
  const auto write_key = [&](std::int32_t capacity) {
    out.resize(start + capacity);
    return ucol_getSortKey(root_collator(), units.data(), unit_count, reinterpret_cast<std::uint8_t*>(&out[start]),
                           capacity);
  };
  const std::int32_t usual_size = 2 * byte_count + 8;
  const std::int32_t size = write_key(usual_size);
  if (size > usual_size) write_key(size);
  out.resize(start + size);
}

// Appends the nearest double, then a large integer's difference from it.
void append_number(std::string& out, const Json& number) {
  const double nearest = number.get<double>() + 0.0;  // -0 is 0
  auto bits = std::bit_cast<std::uint64_t>(nearest);
  bits = nearest < 0 ? ~bits : bits | 1ull << 63;
  __int128 rest = 0;
  if (number.is_number_integer())
    rest =
        (number.is_number_unsigned() ? __int128{number.get<std::uint64_t>()} : __int128{number.get<std::int64_t>()}) -
        static_cast<__int128>(nearest);
  for (int shift = 56; shift >= 0; shift -= 8) out.push_back(static_cast<char>(bits >> shift));
  out.push_back(static_cast<char>((rest + 0x8000) >> 8));
  out.push_back(static_cast<char>(rest));
}

void append_key(std::string& out, const Json& value) {
  if (value.is_null() || value.is_boolean())
    return out.push_back(static_cast<char>(value.is_null() ? 1 : value.get<bool>() ? 3 : 2));
  if (value.is_number()) return append_number(out += '\4', value);
  if (value.is_string()) return append_text(out += '\5', value.get_ref<const std::string&>());
  out.push_back(value.is_array() ? 6 : 7);
  for (auto item = value.begin(); item != value.end(); ++item) {
    if (value.is_object()) append_text(out += '\5', item.key());
    append_key(out, *item);
  }
  out.push_back(0);
}

}  // namespace

std::optional<Json> parse_object(std::string_view text) {
  if (exceeds_json_depth(text, kJsonDepthMax)) return std::nullopt;
  Json value = Json::parse(text, nullptr, false);
  if (!value.is_object()) return std::nullopt;
  return std::optional<Json>(std::in_place, std::move(value));
}

std::string collation_version() {
  UVersionInfo version{};
  ucol_getVersion(root_collator(), version);
  return fmt::format("icu {}.{}.{}.{}", version[0], version[1], version[2], version[3]);
}

// A sort key begins with the primary weights, which end at the byte 1. Final characters are dropped if later ones can
// change their weights.
std::string collation_prefix(std::string_view text) {
  static const USet* const contraction_starts = open_contraction_starts();
  const auto* bytes = reinterpret_cast<const std::uint8_t*>(text.data());
  for (auto size = static_cast<std::int32_t>(text.size()); size > 0; text = text.substr(0, size)) {
    UChar32 last = 0;
    U8_PREV(bytes, 0, size, last);
    if (last >= 0 && uset_contains(contraction_starts, last) == 0 && u_getCombiningClass(last) == 0) break;
  }
  std::string key = "\5";
  append_text(key, text);
  return key.substr(0, key.find('\1'));
}

std::string collation_key(const Json& value) {
  std::string key;
  append_key(key, value);
  return key;
}

}  // namespace hanse::fabric
