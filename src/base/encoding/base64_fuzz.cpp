// SPDX-License-Identifier: Apache-2.0
// Copyright the Hanse authors
#include "base/encoding/base64.hpp"
#include "base/fuzz_target.hpp"

FUZZ_TARGET(base64, .per_byte = 32) {
  using namespace hanse;
  const std::string_view text = as_text(input);
  CHECK(from_base64(to_base64(text), {true, true}).value() == text);
  if (const auto bytes = from_base64(text, {true, true})) CHECK(to_base64(*bytes) == text);
  if (const auto bytes = from_base64(text)) CHECK(4 * bytes->size() <= 3 * text.size());
}
