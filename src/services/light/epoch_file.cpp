// SPDX-License-Identifier: Apache-2.0
// Copyright the Hanse authors
#include "services/light/epoch_file.hpp"

#include <fcntl.h>
#include <sys/file.h>
#include <unistd.h>

#include <cstring>
#include <filesystem>

#include "os/files.hpp"

namespace hanse::light {

Result<std::unique_ptr<EpochFile>> EpochFile::open(const std::string& path, Epochs& epochs, const Log& log) {
  constexpr off_t kBytesMax = 1 << 30;
  std::error_code ignored;  // open() reports any failure.
  std::filesystem::create_directories(std::filesystem::path(path).parent_path(), ignored);
  const int descriptor = ::open(path.c_str(), O_RDWR | O_APPEND | O_CREAT | O_CLOEXEC, kPublicMode);
  if (descriptor < 0) return fail(Code::io, "{}: {}", path, std::strerror(errno));
  std::unique_ptr<EpochFile> file(new EpochFile(path, descriptor));
  if (::flock(descriptor, LOCK_EX | LOCK_NB) != 0)
    return fail(Code::in_use, "{} is in use by another light client; give each client its own directory", path);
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

EpochFile::~EpochFile() { ::close(descriptor_); }

Result<void> EpochFile::append(const proof::EpochEnd& end) {
  const Bytes record = Epochs::record_of(end);
  errno = ENOSPC;  // a short write sets none
  if (::write(descriptor_, record.data(), record.size()) != std::ssize(record)) return failure();
  return {};
}

std::unexpected<Error> EpochFile::failure() const { return fail(Code::io, "{}: {}", path_, std::strerror(errno)); }

}  // namespace hanse::light
