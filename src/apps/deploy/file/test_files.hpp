// SPDX-License-Identifier: Apache-2.0
// Copyright the Hanse authors
// A ReadFile for tests whose deploy.ini names no other file.
#pragma once

#include <string>

#include "base/result.hpp"

namespace hanse::deploy {

inline Result<std::string> read_no_file(const std::string& path) {
  return fail(Code::not_found, "{} does not exist", path);
}

}  // namespace hanse::deploy
