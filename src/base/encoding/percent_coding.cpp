// SPDX-License-Identifier: Apache-2.0
// Copyright the Hanse authors
#include "base/encoding/percent_coding.hpp"

#include <boost/url/encode.hpp>
#include <boost/url/pct_string_view.hpp>
#include <boost/url/rfc/unreserved_chars.hpp>

namespace hanse {

std::string percent_encode(std::string_view text, std::string_view also_plain) {
  return boost::urls::encode(text, boost::urls::unreserved_chars + std::string(also_plain).c_str());
}

std::string percent_decode(std::string_view text) {
  const auto escaped = boost::urls::make_pct_string_view(text);
  return escaped ? escaped->decode() : std::string(text);
}

bool has_valid_percent_escapes(std::string_view text) { return boost::urls::make_pct_string_view(text).has_value(); }

}  // namespace hanse
