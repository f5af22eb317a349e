// SPDX-License-Identifier: Apache-2.0
// Copyright the Hanse authors
// Converts between this module's types and those of the bridge.
#pragma once

#include <hanse_tables.h>

#include "base/result.hpp"
#include "base/text_encoding.hpp"

namespace hanse::tabular {

inline tables_text to_bridge(std::string_view text) { return {text.data(), text.size()}; }
inline std::string_view from_bridge(tables_text text) { return {text.data, text.size}; }

inline Result<void> check_write(int status, std::string_view path) {
  if (status == TABLES_OK) return {};
  const Code code = status == TABLES_IO ? Code::io : Code::internal;
  return fail(code, "cannot write {}: {}", printable(path), printable(from_bridge(tables_error())));
}

// `if_invalid` is the code for a damaged file.
inline Result<void> check_read(int status, std::string_view name, Code if_invalid) {
  if (status == TABLES_OK) return {};
  const std::string reason = printable(from_bridge(tables_error()).substr(0, 1000));
  if (status == TABLES_INVALID) return fail(if_invalid, "{} is damaged or incomplete: {}", printable(name), reason);
  Code code = Code::io;
  if (status == TABLES_TOO_LARGE) code = Code::too_large;
  if (status == TABLES_UNSUPPORTED) code = Code::not_supported;
  if (status == TABLES_NOT_FOUND) code = Code::not_found;
  return fail(code, "cannot read {}: {}", printable(name), reason);
}

}  // namespace hanse::tabular
