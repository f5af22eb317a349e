// SPDX-License-Identifier: Apache-2.0
// Copyright the Hanse authors
#include "access/auth/audit/audit_files.hpp"

#include <fcntl.h>
#include <sys/stat.h>
#include <unistd.h>

#include <algorithm>
#include <cerrno>
#include <chrono>
#include <cstring>
#include <filesystem>

#include "access/auth/audit/audit_record.hpp"
#include "base/parse_int.hpp"
#include "os/poll_until.hpp"

namespace hanse::auth {
namespace {

constexpr std::string_view kAuditFilePrefix = "audit-";
constexpr std::size_t kAuditFileDigits = 20;
constexpr std::uint64_t kAuditReadSize = 4 * kAuditLineSizeMax;
constexpr std::chrono::seconds kAuditLockTimeout(5);

Result<void> check_audit_encoding(const AuditFile& file) {
  std::string start(4096, '\0');
  const ssize_t size = ::pread(file.descriptor.get(), start.data(), start.size(), 0);
  if (size < 0) return audit_io_error("read", file.path);
  start.resize(static_cast<std::size_t>(size));
  // The second test excludes the zeros that a power failure can leave.
  const bool has_wide_characters =
      start.size() >= 4 && (start[0] == 0) != (start[1] == 0) && (start[2] == 0) != (start[3] == 0);
  if (start.starts_with("\xff\xfe") || start.starts_with("\xfe\xff") || has_wide_characters)
    return fail(Code::bad_encoding, "{} was converted to UTF-16; use the original file, or save it as UTF-8",
                file.path);
  const std::size_t carriage_return = start.find('\r');
  if (carriage_return != start.npos && carriage_return + 1 < start.size() && !start.contains('\n'))
    return fail(Code::bad_encoding, "{} has carriage returns as line endings; use the original file", file.path);
  return {};
}

AuditLine make_audit_line(std::string_view bytes, std::uint64_t offset) {
  constexpr std::string_view kByteOrderMark = "\xef\xbb\xbf";
  const bool is_terminated = bytes.ends_with('\n');
  if (is_terminated) bytes.remove_suffix(1);
  if (bytes.ends_with('\r')) bytes.remove_suffix(1);
  if (offset == 0 && bytes.starts_with(kByteOrderMark)) bytes.remove_prefix(kByteOrderMark.size());
  return {bytes, offset, is_terminated};
}

}  // namespace

std::unexpected<Error> audit_io_error(std::string_view action, const std::string& path) {
  return fail(Code::io, "cannot {} {}: {}", action, path, std::strerror(errno));
}

std::string audit_file_name(std::uint64_t first_sequence) {
  return fmt::format("{}{:0{}}.jsonl", kAuditFilePrefix, first_sequence, kAuditFileDigits);
}

Result<std::vector<std::uint64_t>> list_audit_files(const std::string& directory) {
  std::vector<std::uint64_t> files;
  std::error_code error;
  std::filesystem::directory_iterator entry(directory, error);
  if (error == std::errc::no_such_file_or_directory) return files;
  for (; !error && entry != std::filesystem::directory_iterator(); entry.increment(error)) {
    const std::string name = entry->path().filename().string();
    if (!name.starts_with(kAuditFilePrefix)) continue;
    const auto sequence = parse_int<std::uint64_t>(name.substr(kAuditFilePrefix.size(), kAuditFileDigits));
    if (sequence && *sequence > 0 && name == audit_file_name(*sequence)) files.push_back(*sequence);
  }
  if (error) return fail(Code::io, "cannot list {}: {}", directory, error.message());
  std::ranges::sort(files);
  return files;
}

Result<void> lock_audit_directory(const FileDescriptor& descriptor, LockMode mode, const std::string& directory) {
  LockStatus status = LockStatus::busy;
  const auto is_decided = [&] {
    status = try_lock_file(descriptor, mode);
    return status != LockStatus::busy;
  };
  if (!poll_until(kAuditLockTimeout, is_decided, std::chrono::milliseconds(1)))
    return fail(Code::io, "another process has kept {} locked for {} s", directory, kAuditLockTimeout.count());
  if (status == LockStatus::failed) return audit_io_error("lock", directory);
  return {};
}

Result<AuditFile> adopt_audit_file(int descriptor, const std::string& path) {
  if (descriptor < 0) return audit_io_error("open", path);
  AuditFile file{path, FileDescriptor(descriptor)};
  struct stat status{};
  if (::fstat(descriptor, &status) != 0) return audit_io_error("read", path);
  if (!S_ISREG(status.st_mode)) return fail(Code::io, "{} is not a regular file", path);
  file.size = static_cast<std::uint64_t>(status.st_size);
  TRY(check_audit_encoding(file));
  return file;
}

Result<AuditFile> open_audit_file(const std::string& path) {
  return adopt_audit_file(::open(path.c_str(), O_RDONLY | O_NONBLOCK | O_CLOEXEC), path);
}

Result<AuditSnapshot> AuditSnapshot::create(const std::string& directory) {
  AuditSnapshot snapshot{directory};
  const auto lock = FileDescriptor::open(directory, O_RDONLY | O_DIRECTORY);
  if (!lock && errno == ENOENT) return snapshot;
  if (!lock) return audit_io_error("open", directory);
  // A copy on a file system without locks, or a log whose writer hangs, must still be readable.
  [[maybe_unused]] const auto locked = lock_audit_directory(lock, LockMode::shared, directory);
  snapshot.files = TRY(list_audit_files(directory));
  if (!snapshot.files.empty())
    snapshot.newest_size = TRY(open_audit_file(snapshot.path(snapshot.files.size() - 1))).size;
  return snapshot;
}

std::string AuditSnapshot::path(std::size_t index) const { return directory + "/" + audit_file_name(files.at(index)); }

Result<AuditFile> AuditSnapshot::open(std::size_t index) const {
  auto file = open_audit_file(path(index));
  if (file && index + 1 == files.size()) file->size = std::min(file->size, newest_size);
  return file;
}

AuditLineReader::AuditLineReader(const AuditFile& file, std::uint64_t position)
    : file_(file), position_(std::min(position, file.size)) {}

Result<std::optional<AuditLine>> AuditLineReader::next() {
  if (position_ == file_.size) return std::optional<AuditLine>();
  std::string_view bytes = TRY(view(position_, std::min(file_.size, position_ + kAuditLineSizeMax), true));
  if (const std::size_t end = bytes.find('\n'); end != bytes.npos) bytes = bytes.substr(0, end + 1);
  const AuditLine line = make_audit_line(bytes, position_);
  position_ += bytes.size();
  return std::optional(line);
}

Result<std::optional<AuditLine>> AuditLineReader::previous() {
  if (position_ == 0) return std::optional<AuditLine>();
  std::string_view bytes =
      TRY(view(position_ - std::min<std::uint64_t>(position_, kAuditLineSizeMax), position_, false));
  const auto* const feed = static_cast<const char*>(::memrchr(bytes.data(), '\n', bytes.size() - 1));
  if (feed != nullptr) bytes.remove_prefix(static_cast<std::size_t>(feed + 1 - bytes.data()));
  position_ -= bytes.size();
  return std::optional(make_audit_line(bytes, position_));
}

Result<std::string_view> AuditLineReader::view(std::uint64_t begin, std::uint64_t end, bool is_forward) {
  if (begin < buffer_offset_ || end > buffer_offset_ + buffer_.size()) {
    buffer_offset_ = is_forward ? begin : end - std::min(end, kAuditReadSize);
    buffer_.resize(std::min(kAuditReadSize, file_.size - buffer_offset_));
    for (std::size_t filled = 0; filled < buffer_.size();) {
      const ssize_t size = ::pread(file_.descriptor.get(), buffer_.data() + filled, buffer_.size() - filled,
                                   static_cast<off_t>(buffer_offset_ + filled));
      if (size < 0 && errno == EINTR) continue;
      if (size < 0) return audit_io_error("read", file_.path);
      if (size == 0) return fail(Code::io, "{} became shorter while it was being read; try again", file_.path);
      filled += static_cast<std::size_t>(size);
    }
  }
  return std::string_view(buffer_).substr(begin - buffer_offset_, end - begin);
}

}  // namespace hanse::auth
