// SPDX-License-Identifier: Apache-2.0
// Copyright the Hanse authors
// Appends JSON lines to signed.log. Thread-safe, and several processes may share the file.
#pragma once

#include <mutex>

#include "base/result.hpp"
#include "os/file_descriptor.hpp"

namespace hanse::signer {

class SignatureLog {
 public:
  Result<void> open(const std::string& path);  // Errors: io.
  // Returns once the lines are durable. It first removes an unfinished last line, whose signature was never released.
  // Errors: io.
  Result<void> append(std::string_view lines);

 private:
  bool remove_torn_line() const;

  std::mutex mutex_;
  FileDescriptor file_;
};

}  // namespace hanse::signer
