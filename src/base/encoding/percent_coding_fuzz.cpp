// SPDX-License-Identifier: Apache-2.0
// Copyright the Hanse authors
#include "base/encoding/percent_coding.hpp"
#include "base/fuzz_target.hpp"

FUZZ_TARGET(percent_coding, .per_byte = 32) {
  using namespace hanse;
  const std::string_view text = as_text(input);
  const std::string encoded = percent_encode(text);
  CHECK(has_valid_percent_escapes(encoded));
  CHECK(percent_decode(encoded) == text);
  CHECK(percent_decode(text).size() <= text.size());
}
