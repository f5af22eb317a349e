// SPDX-License-Identifier: Apache-2.0
// Copyright the Hanse authors
#include "services/light/epoch_file.hpp"

#include <fcntl.h>
#include <unistd.h>

#include <cstring>
#include <filesystem>

#include "os/file_lock.hpp"
#include "os/files.hpp"

namespace hanse::light {

Result<std::unique_ptr<EpochFile>> EpochFile::open(const std::string& path, Epochs& epochs, const Log& log) {
  constexpr off_t kBytesMax = 1 << 30;
  std::error_code ignored;  // open() reports any failure.
  std::filesystem::create_directories(std::filesystem::path(path).parent_path(), ignored);
  auto opened = FileDescriptor::open(path, O_RDWR | O_APPEND | O_CREAT, kPublicMode);
  if (!opened) return fail(Code::io, "{}: {}", path, std::strerror(errno));
  if (try_lock_file(opened) != LockStatus::locked)
    return fail(Code::in_use, "{} is in use by another light client; give each client its own directory", path);
  const int descriptor = opened.get();
  std::unique_ptr<EpochFile> file(new EpochFile(path, std::move(opened)));
  const off_t size = ::lseek(descriptor, 0, SEEK_END);
  if (size < 0) return file->failure();
  if (size > kBytesMax)
    return fail(Code::too_large, "{} exceeds 1 GiB; delete it, or run without a cache directory", path);
  Bytes records(static_cast<std::size_t>(size));
  if (::pread(descriptor, records.data(), records.size(), 0) != size) return file->failure();
  const std::size_t good = epochs.replay(records);
  if (good == records.size()) return file;
  log.warn("{} is damaged at byte {}; epochs after {} will be fetched again", path, good, epochs.present());
  if (::ftruncate(descriptor, static_cast<off_t>(good)) != 0) return file->failure();
  return file;
}

Result<void> EpochFile::append(const proof::EpochEnd& end) {
  const Bytes record = Epochs::record_of(end);
  errno = ENOSPC;  // a short write sets none
  if (::write(file_.get(), record.data(), record.size()) != std::ssize(record)) return failure();
  return {};
}

std::unexpected<Error> EpochFile::failure() const { return fail(Code::io, "{}: {}", path_, std::strerror(errno)); }

}  // namespace hanse::light
