// SPDX-License-Identifier: Apache-2.0
// Copyright the Hanse authors
#include "server/console/json.hpp"

namespace hanse::console {

namespace {

constexpr int kJsonDepthMax = 64;
constexpr std::size_t kJsonValuesMax = 500'000;  // a value takes more memory than its text

// Checks the limits before parsing, because the library's parser callback is quadratic in an array's length.
bool is_within_bounds(std::string_view text) {
  int depth = 0;
  std::size_t values = 0;
  bool is_in_text = false;
  for (std::size_t i = 0; i < text.size() && depth <= kJsonDepthMax; ++i) {
    const char c = text[i];
    if (c == '"') is_in_text = !is_in_text;
    else if (is_in_text) i += c == '\\' ? 1 : 0;
    else if (c == '[' || c == '{') {
      ++depth;
      ++values;
    } else if (c == ']' || c == '}') --depth;
    else if (c == ',') ++values;
  }
  return depth <= kJsonDepthMax && values <= kJsonValuesMax;
}

}  // namespace

Result<Json> parse_json(std::string_view text) {
  if (!is_within_bounds(text))
    return fail(Code::bad_encoding, "JSON is limited to {} levels of nesting and {} values", kJsonDepthMax,
                kJsonValuesMax);
  Json value = Json::parse(text, nullptr, false);
  if (value.is_discarded()) return fail(Code::bad_encoding, "invalid JSON");
  return value;
}

std::string json_text(const Json& value) { return value.dump(-1, ' ', false, Json::error_handler_t::replace); }

}  // namespace hanse::console
