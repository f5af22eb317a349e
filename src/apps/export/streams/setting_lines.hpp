// SPDX-License-Identifier: Apache-2.0
// Copyright the Hanse authors
// Splits the files that hold secrets, HTTP headers and Kafka properties.
#pragma once

#include <vector>

#include "base/text_encoding.hpp"

namespace hanse::exporter {

// Returns the trimmed lines, except for empty ones and those that start with #.
inline std::vector<std::string> setting_lines(std::string_view text) {
  std::vector<std::string> lines;
  for (text = trimmed(text); !text.empty();) {
    const std::string_view line = text.substr(0, text.find_first_of("\r\n"));
    if (!line.starts_with('#')) lines.emplace_back(trimmed(line));
    text = trimmed(text.substr(line.size()));
  }
  return lines;
}

}  // namespace hanse::exporter
