// SPDX-License-Identifier: Apache-2.0
// Copyright the Hanse authors
// Reads Solidity files and everything that they import. The working directory is the project's root.
#pragma once

#include <filesystem>
#include <map>

#include "solidity/imports.hpp"

namespace hanse::solidity {

struct Source {
  std::filesystem::path file;  // absolute
  std::string content;         // UTF-8 with \n line endings, however the file was saved
  bool is_input = false;       // The caller named this file.
  bool is_dependency = false;  // It cannot be reached from an input through relative imports alone.
};

using Sources = std::map<std::string, Source>;  // by source unit name

// Returns the directory that contains the packages @hanse/contracts and @openzeppelin/contracts.
std::filesystem::path bundled_packages();

// Returns the remappings in remappings.txt, if that exists, followed by `more`. Errors: bad_config, bad_encoding, io.
Result<std::vector<Remapping>> read_remappings(const std::vector<std::string>& more);

// Omits an import that it cannot find, so that the compiler reports it with its location.
// Errors: io, too_large, bad_encoding, bad_request (two files would have the same source unit name).
Result<Sources> read_sources(const std::vector<std::filesystem::path>& files, const std::vector<Remapping>& remappings);

// Returns an absolute, normalised `file` relative to `directory`, or an empty path if it is outside.
std::filesystem::path path_below(const std::filesystem::path& directory, const std::filesystem::path& file);

}  // namespace hanse::solidity
