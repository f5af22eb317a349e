// SPDX-License-Identifier: Apache-2.0
// Copyright the Hanse authors
// Splits a line of `hanse shell` into arguments.
#pragma once

#include <string>
#include <vector>

#include "base/result.hpp"

namespace hanse::shell {

// Splits at whitespace, with quotes and backslashes as in a POSIX shell, but expands nothing. A word that starts with
// '[' or '(' is an array or a tuple: it runs to its closing bracket and keeps its spaces and quotes. A line that starts
// with an SQL keyword becomes the arguments of `hanse sql`, and a comment line has no arguments. Errors: bad_request.
Result<std::vector<std::string>> split_line(std::string_view line);

}  // namespace hanse::shell
