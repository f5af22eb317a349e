// SPDX-License-Identifier: Apache-2.0
// Copyright the Hanse authors
#pragma once

#include <string>

#include "base/result.hpp"

namespace hanse {

struct Password {
  std::string text;
  std::string saved;  // the bytes of the file: a key may have been written under them, with a byte-order mark
};

// The first line of `file`; without a name what is typed at the terminal, unseen, and twice where it is a new one.
// Errors: io, bad_encoding, bad_config (no terminal, two that differ).
Result<Password> read_password(const std::string& file, bool is_new);

}  // namespace hanse
