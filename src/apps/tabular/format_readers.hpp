// SPDX-License-Identifier: Apache-2.0
// Copyright the Hanse authors
// The reader of each format. open_reader() chooses among them.
#pragma once

#include "apps/tabular/text_input.hpp"

namespace hanse::tabular {

// The input must be at the start of the file, with the first chunk in its window.
Result<std::unique_ptr<Reader>> open_csv(TextInput input, Encoding encoding, std::optional<std::string> separator);
Result<std::unique_ptr<Reader>> open_fixed_width(TextInput input, Encoding encoding, std::vector<std::size_t> widths);
// Reads the whole file once, to collect the keys.
Result<std::unique_ptr<Reader>> open_json_lines(TextInput input, Encoding encoding);
// Row 0 is the header, and each payment of a pain.001 or pain.002 message is a row.
std::unique_ptr<Reader> open_pain(TextInput input, Encoding encoding);
Result<std::unique_ptr<Reader>> open_workbook(const std::string& path, const std::string& name,
                                              const ReadOptions& options);

}  // namespace hanse::tabular
