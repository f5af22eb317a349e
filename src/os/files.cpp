// SPDX-License-Identifier: Apache-2.0
// Copyright the Hanse authors
#include "os/files.hpp"

#include <fcntl.h>
#include <sys/stat.h>
#include <unistd.h>

#include <cerrno>
#include <cstring>
#include <filesystem>
#include <tuple>

#include "base/text_encoding.hpp"
#include "os/file_descriptor.hpp"

namespace hanse {
namespace {

bool write_all(int descriptor, std::string_view text) {
  while (!text.empty()) {
    const ssize_t written = ::write(descriptor, text.data(), text.size());
    if (written < 0 && errno == EINTR) continue;
    if (written <= 0) return false;
    text.remove_prefix(static_cast<std::size_t>(written));
  }
  return true;
}

// The umask makes every file private, so a node could not read one that root has written into its directory.
void give_to_owner_of(const std::string& directory, int descriptor) {
  struct stat owner{};
  if (::geteuid() == 0 && ::stat(directory.c_str(), &owner) == 0 && owner.st_uid != 0)
    std::ignore = ::fchown(descriptor, owner.st_uid, owner.st_gid);  // A node reports a file that it cannot read.
}

}  // namespace

Result<std::string> read_small_file(const std::string& path) { return read_whole_file(path, kSmallFileSizeMax); }

Result<std::string> read_whole_file(const std::string& path, std::size_t size_max) {
  const auto file = FileDescriptor::open(path, O_RDONLY);
  if (!file) return fail(Code::io, "cannot open {}: {}", path, std::strerror(errno));
  std::string text;
  char chunk[16384];
  for (;;) {
    const ssize_t got = ::read(file.get(), chunk, sizeof chunk);
    if (got < 0 && errno == EINTR) continue;
    if (got < 0) return fail(Code::io, "cannot read {}: {}", path, std::strerror(errno));
    if (got == 0) return text;
    text.append(chunk, static_cast<std::size_t>(got));
    if (text.size() > size_max) return fail(Code::too_large, "{} is larger than {} bytes", path, size_max);
  }
}

Result<std::string> read_text_file(const std::string& path) {
  const auto saved = read_small_file(path);
  return saved ? decode_text(*saved, path) : saved;
}

Result<void> write_small_file(const std::string& path, std::string_view text, unsigned mode, bool durable) {
  const std::string folder = std::filesystem::path(path).parent_path() / ".";
  const std::string temporary = fmt::format("{}.{}.new", path, ::getpid());
  ::unlink(temporary.c_str());  // A killed process with the same pid may have left it.
  {
    const auto file = FileDescriptor::open(temporary, O_WRONLY | O_CREAT | O_EXCL, mode);
    if (!file) return fail(Code::io, "cannot create {}: {}", temporary, std::strerror(errno));
    if ((mode & S_IROTH) != 0) give_to_owner_of(folder, file.get());
    if (!write_all(file.get(), text) || (durable && ::fsync(file.get()) != 0)) {
      const int reason = errno;
      ::unlink(temporary.c_str());
      return fail(Code::io, "cannot write {}: {}", temporary, std::strerror(reason));
    }
  }
  if (::rename(temporary.c_str(), path.c_str()) != 0) {
    const int reason = errno;
    ::unlink(temporary.c_str());
    return fail(Code::io, "cannot replace {}: {}", path, std::strerror(reason));
  }
  if (!durable) return {};
  const auto parent = FileDescriptor::open(folder, O_RDONLY | O_DIRECTORY);
  if (!parent || ::fsync(parent.get()) != 0)
    return fail(Code::io, "cannot sync the directory of {}: {}", path, std::strerror(errno));
  return {};
}

Result<void> write_and_sync(int descriptor, std::string_view text, const std::string& path) {
  if (!write_all(descriptor, text) || ::fsync(descriptor) != 0)
    return fail(Code::io, "cannot write {}: {}", path, std::strerror(errno));
  return {};
}

Result<void> sync_path(const std::string& path) {
  const auto file = FileDescriptor::open(path, O_RDONLY);
  if (!file || ::fsync(file.get()) != 0) return fail(Code::io, "cannot sync {}: {}", path, std::strerror(errno));
  return {};
}

}  // namespace hanse
