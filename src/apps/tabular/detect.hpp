// SPDX-License-Identifier: Apache-2.0
// Copyright the Hanse authors
// Infers how a text file was saved. These are heuristics, so callers report the result and let the user override it.
#pragma once

#include "apps/tabular/text_input.hpp"

namespace hanse::tabular {

// `is_whole_file` tells whether the sample's last line is complete.
char detect_separator(std::string_view sample, bool is_whole_file);
// Recognises a bank statement by the start of its decoded text.
std::optional<Format> detect_statement(std::string_view text);

}  // namespace hanse::tabular
