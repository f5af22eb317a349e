// SPDX-License-Identifier: Apache-2.0
// Copyright the Hanse authors
#include "services/signer/signature_log.hpp"

#include <sys/file.h>
#include <unistd.h>

#include "os/files.hpp"

namespace hanse::signer {

Result<void> SignatureLog::open(const std::string& path) {
  file_ = FileDescriptor::open(path, O_RDWR | O_APPEND | O_CREAT, kSecretMode);
  if (!file_) return fail(Code::io, "{}: {}", path, std::generic_category().message(errno));
  return {};
}

// A pipe or a device has no end to repair.
bool SignatureLog::remove_torn_line() const {
  const off_t size = ::lseek(file_.get(), 0, SEEK_END);
  off_t end = size;
  for (char last = 0; end > 0; --end) {
    if (::pread(file_.get(), &last, 1, end - 1) != 1) return false;
    if (last == '\n') break;
  }
  return end == size || ::ftruncate(file_.get(), end) == 0;
}

Result<void> SignatureLog::append(std::string_view lines) {
  const std::lock_guard lock(mutex_);
  const bool is_written =
      ::flock(file_.get(), LOCK_EX) == 0 && remove_torn_line() && write_and_sync(file_.get(), lines, "").has_value();
  if (!is_written) remove_torn_line();
  ::flock(file_.get(), LOCK_UN);
  if (is_written) return {};
  return fail(Code::io, "signing is unavailable because signed.log cannot be written");
}

}  // namespace hanse::signer
