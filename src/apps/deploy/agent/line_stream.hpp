// SPDX-License-Identifier: Apache-2.0
// Copyright the Hanse authors
// Reads lines and writes bytes on a pair of descriptors, which it does not own. One thread may read while another
// writes. A timeout limits the time without progress, not the total time.
#pragma once

#include <chrono>
#include <string>

#include "base/result.hpp"

namespace hanse::deploy {

class LineStream {
 public:
  LineStream(int input, int output) : input_(input), output_(output) {}

  // Returns the next line without its line break. Errors: unreachable (the stream has ended), timeout, too_large.
  Result<std::string> read_line(std::chrono::seconds timeout);
  // Errors: unreachable, timeout.
  Result<void> write(std::string_view bytes, std::chrono::seconds timeout) const;

 private:
  int input_, output_;
  std::string buffer_;
};

}  // namespace hanse::deploy
