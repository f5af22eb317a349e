// SPDX-License-Identifier: Apache-2.0
// Copyright the Hanse authors
// Derives source unit names from import directives, by the rules in "Import Path Resolution" of the Solidity manual.
// The compiler runs without access to files, so its caller must predict which sources it needs.
#pragma once

#include <string>
#include <vector>

#include "base/result.hpp"

namespace hanse::solidity {

struct Remapping {
  std::string context, prefix, target;

  std::string text() const;
};

// Parses [CONTEXT:]PREFIX=TARGET. As in Foundry, a prefix that ends in a slash gives the target one too.
// Errors: bad_config.
Result<Remapping> parse_remapping(std::string_view text);

// Returns the paths of the import directives, in order. Syntax errors are left for the compiler to report.
std::vector<std::string> import_paths(std::string_view source);

bool is_relative_import(std::string_view path);

// Returns the name that `path` has in the source unit `importer`, before remapping.
std::string source_unit_name(std::string_view importer, std::string_view path);

// Applies the remapping with the longest context and then the longest prefix. The last one wins a tie.
std::string remap(const std::vector<Remapping>& remappings, std::string_view importer, const std::string& name);

}  // namespace hanse::solidity
