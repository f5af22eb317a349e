// SPDX-License-Identifier: Apache-2.0
// Copyright the Hanse authors
// Splits a URL without validating or decoding it. Each caller decides which schemes and hosts it accepts.
#pragma once

#include <string_view>

namespace hanse {

// The examples are the parts of "https://user@host:8545/path?query". All are views of `text`.
struct UrlParts {
  // The scheme ends at the first "://". A text without one starts with its authority.
  explicit UrlParts(std::string_view text) : after_scheme(text) {
    if (const std::size_t end = text.find("://"); end != text.npos) {
      has_scheme = true;
      scheme = text.substr(0, end);
      after_scheme.remove_prefix(end + 3);
    }
    authority = after_scheme.substr(0, after_scheme.find_first_of("/?#"));
    target = after_scheme.substr(authority.size());
    origin = text.substr(0, text.size() - target.size());
  }

  // Accepts only lower case.
  bool is_http_or_https() const { return scheme == "http" || scheme == "https"; }

  bool has_scheme = false;
  std::string_view scheme;        // https
  std::string_view after_scheme;  // user@host:8545/path?query
  std::string_view authority;     // user@host:8545
  std::string_view target;        // /path?query
  std::string_view origin;        // https://user@host:8545
};

}  // namespace hanse
