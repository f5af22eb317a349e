// SPDX-License-Identifier: Apache-2.0
// Copyright the Hanse authors
// A directory under $HOME/.hanse with one private file for each name that the user has chosen.
#pragma once

#include <string>
#include <vector>

#include "base/result.hpp"

namespace hanse::shell {

std::string user_directory();  // Returns $HOME/.hanse.

// Returns true for up to 32 letters, digits, '_' and '-' that start with a letter. No address or path is such a name.
bool is_valid_name(std::string_view name);

struct NamedFiles {
  std::string directory, extension;
  std::string kind;  // Such as "profile". `hanse KIND list` must list the names.

  // These fail with bad_request for an invalid name, and with io.
  Result<std::string> path_of(const std::string& name) const;
  Result<std::string> find(const std::string& name) const;  // Returns the path. Errors: also not_found.
  Result<void> write(const std::string& name, std::string_view text) const;
  Result<void> remove(const std::string& name) const;  // Errors: also not_found.
  std::vector<std::string> names() const;              // Sorted.
};

}  // namespace hanse::shell
