// SPDX-License-Identifier: Apache-2.0
// Copyright the Hanse authors
// Creates an organisation's directory and a deploy.ini to edit.
#pragma once

#include <string>
#include <vector>

#include "base/result.hpp"

namespace hanse::deploy {

struct InitRequest {
  std::string directory;
  std::string organisation;  // If empty, it is the directory's name.
  std::string release;
  std::string release_key = {};  // the path of the packager's public key; may be empty
  std::string release_sha256 = {};
  std::vector<std::string> hosts;  // ssh destinations; without any, the file has four placeholders
  bool sm = false;
};

// Returns the path of deploy.ini. An existing organisation's directory keeps its keys. Errors: in_use (the file
// exists), bad_config, io.
Result<std::string> init_deployment(const InitRequest& request);

// Sets [deployment] release and its digest. Without `sha256`, it removes a digest that belonged to another release.
// Errors: those of load_deployment(), hash_archives() and check_release_trusted().
Result<void> set_release(const std::string& file, const std::string& release, const std::string& sha256);

}  // namespace hanse::deploy
