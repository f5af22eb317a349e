// SPDX-License-Identifier: Apache-2.0
// Copyright the Hanse authors
#include "base/text_encoding.hpp"

#include <unicode/errorcode.h>
#include <unicode/ucnv.h>
#include <unicode/ucsdet.h>
#include <unicode/unistr.h>

#include <algorithm>
#include <span>

namespace hanse {
namespace {

Result<std::string> convert_to_utf8(std::string_view saved, const std::string& encoding, std::string_view name) {
  icu::ErrorCode status;
  const icu::LocalUConverterPointer converter(ucnv_open(encoding.c_str(), status));
  ucnv_setToUCallBack(converter.getAlias(), UCNV_TO_U_CALLBACK_STOP, nullptr, nullptr, nullptr, status);
  const icu::UnicodeString units(saved.data(), static_cast<std::int32_t>(saved.size()), converter.getAlias(), status);
  std::string text;
  if (status.isSuccess() != 0 && saved.size() <= INT32_MAX / 2) return std::move(units.toUTF8String(text));
  return fail(Code::bad_encoding, "{} is not valid UTF-8 or UTF-16: save it as UTF-8", name);
}

// Converts \r\n to \n. A lone \r ends a line only if the text contains no \n.
void unify_line_ends(std::string& text) {
  if (text.find('\n') == text.npos) {
    std::ranges::replace(text, '\r', '\n');
    return;
  }
  std::size_t size = 0;
  for (const char c : text) {
    while (c == '\n' && size > 0 && text[size - 1] == '\r') --size;
    text[size++] = c;
  }
  text.resize(size);
}

}  // namespace

std::string detect_unicode(std::string_view sample) {
  icu::ErrorCode status;
  const icu::LocalUCharsetDetectorPointer detector(ucsdet_open(status));
  ucsdet_setText(detector.getAlias(), sample.data(), static_cast<std::int32_t>(sample.size()), status);
  std::int32_t count = 0;
  const UCharsetMatch** matches = ucsdet_detectAll(detector.getAlias(), &count, status);
  for (const UCharsetMatch* match : std::span(matches, count)) {
    const std::string_view name = ucsdet_getName(match, status);
    // ICU gives up to 15 without any evidence, and 80 to a few bytes that happen to be valid UTF-32.
    const int confidence_min = name.starts_with("UTF-32") ? 100 : 20;
    if (name.starts_with("UTF-") && ucsdet_getConfidence(match, status) >= confidence_min) return std::string(name);
  }
  return {};
}

Result<std::string> decode_text(std::string_view saved, std::string_view name) {
  constexpr std::size_t kSampleSize = 64;
  constexpr std::string_view kMark = "\uFEFF";
  const std::string encoding = detect_unicode(saved.substr(0, kSampleSize));
  std::string text =
      encoding.empty() || encoding == "UTF-8" ? std::string(saved) : TRY(convert_to_utf8(saved, encoding, name));
  if (text.starts_with(kMark)) text.erase(0, kMark.size());
  unify_line_ends(text);
  return text;
}

std::string_view trimmed(std::string_view text) {
  constexpr std::string_view kBlanks = " \t\r\n";
  const std::size_t first = text.find_first_not_of(kBlanks);
  if (first == text.npos) return {};
  return text.substr(first, text.find_last_not_of(kBlanks) - first + 1);
}

}  // namespace hanse
