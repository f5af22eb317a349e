// SPDX-License-Identifier: Apache-2.0
// Copyright the Hanse authors
// Built-in contracts revert with the text of an Error, and receipts hash that text. A group without
// Feature::messages_v2 must therefore keep the wording of the releases before that feature.
//
// Call sites contain only the current wording. fail() looks its format string up in the table of released_wording.cpp
// and, if there is an entry, renders Error::released_text from the same arguments. Arguments are never translated, so
// use wrap_error() to put one error inside another. tools/frozen_check guards both wordings against edits.
#pragma once

#include <string>
#include <string_view>

#include "base/result.hpp"

namespace hanse {

// Returns the released wording of a format string or literal. That is `current` itself if it was never reworded.
std::string_view released_wording(std::string_view current);

// Returns the text that a group without Feature::messages_v2 reverts with.
inline std::string_view released_text_of(const Error& error) {
  return error.released_text.empty() ? error.text : error.released_text;
}

// Creates an error from a string literal that was selected at run time.
inline Error literal_error(Code code, std::string_view literal) {
  return {.code = code, .text = std::string(literal), .released_text = std::string(released_wording(literal))};
}

// Adds context to `inner` in both wordings. The text of `inner` is the last argument of the format, after `args`.
template <class... Args>
Error wrap_error(const Error& inner, fmt::format_string<const Args&..., const std::string&> format,
                 const Args&... args) {
  const fmt::string_view current = format;
  const std::string_view released = released_wording({current.data(), current.size()});
  Error outer = inner.with_text(fmt::format(format, args..., inner.text));
  outer.released_text = fmt::format(fmt::runtime(released), args..., released_text_of(inner));
  return outer;
}

}  // namespace hanse
