// SPDX-License-Identifier: Apache-2.0
// Copyright the Hanse authors
#include "access/auth/audit/audit_writer.hpp"

#include <fcntl.h>
#include <sys/stat.h>
#include <unistd.h>

#include <algorithm>
#include <cerrno>

#include "os/files.hpp"

namespace hanse::auth {
namespace {

constexpr std::size_t kAuditWriteSize = 256u << 10;

// What follows the last valid record of a file.
struct FileEnd {
  std::optional<AuditHead> head;
  bool lacks_line_feed = false;   // The last record is complete except for its line feed.
  bool has_damage = false;        // Complete lines follow the record.
  std::uint64_t torn_offset = 0;  // Where an incomplete last line starts, or else the file's size.
  std::string torn_beginning;
};

Result<FileEnd> read_file_end(const AuditFile& file) {
  FileEnd end{.torn_offset = file.size};
  AuditLineReader reader(file, file.size);
  bool is_last_line = true;
  while (const auto line = TRY(reader.previous())) {
    is_last_line = is_last_line && !line->is_terminated;
    if (const auto record = parse_audit_line(line->text)) {
      end.head = AuditHead{record->sequence, record->hash};
      end.lacks_line_feed = is_last_line;
      break;
    }
    if (is_last_line) {
      end.torn_offset = line->offset;
      end.torn_beginning = line->text.substr(0, std::min(line->text.find('\0'), kAuditDetailSizeMax));
    } else if (!line->text.empty()) {
      end.has_damage = true;
    }
  }
  return end;
}

// Returns the head before `files.back()`, for when that file has no valid record.
Result<AuditHead> read_earlier_head(const std::string& directory, const std::vector<std::uint64_t>& files) {
  const AuditHead unknown{files.back() - 1, {}};
  if (files.size() < 2) return unknown;
  const AuditFile file = TRY(open_audit_file(directory + "/" + audit_file_name(files[files.size() - 2])));
  const FileEnd end = TRY(read_file_end(file));
  return end.head && end.head->sequence == unknown.sequence ? *end.head : unknown;
}

// Returns the number of bytes written. If that is not all of them, errno says why.
std::size_t write_at(const AuditFile& file, std::string_view bytes, std::uint64_t offset) {
  std::size_t written = 0;
  while (written < bytes.size()) {
    const ssize_t size = ::pwrite(file.descriptor.get(), bytes.data() + written, bytes.size() - written,
                                  static_cast<off_t>(offset + written));
    if (size < 0 && errno == EINTR) continue;
    if (size <= 0) break;
    written += static_cast<std::size_t>(size);
  }
  return written;
}

// What root creates must remain writable for a node that runs as the owner of `parent`.
Result<void> inherit_owner(int descriptor, const std::string& path, const std::string& parent) {
  if (::geteuid() != 0) return {};
  struct stat status{};
  if (::stat(parent.c_str(), &status) != 0) return audit_io_error("read", parent);
  if (status.st_uid != 0 && ::fchown(descriptor, status.st_uid, status.st_gid) != 0)
    return audit_io_error("set the owner of", path);
  return {};
}

}  // namespace

AuditWriter::AuditWriter(std::string directory, std::uint64_t file_size)
    : directory_(std::move(directory)), file_size_(file_size) {}

Result<void> AuditWriter::append(std::string_view& entries) {
  const FileDescriptor directory = TRY(open_directory());
  TRY(lock_audit_directory(directory, LockMode::exclusive, directory_));
  auto appended = append_locked(directory.get(), entries);
  unlock_file(directory);
  if (appended) return {};
  file_ = AuditFile();
  if (appended.error().code == Code::bad_encoding) appended.error().code = Code::corrupt;
  return appended;
}

Result<void> AuditWriter::sync() {
  if (file_.descriptor && ::fdatasync(file_.descriptor.get()) != 0) return audit_io_error("sync", file_.path);
  return {};
}

Result<FileDescriptor> AuditWriter::open_directory() const {
  constexpr int kFlags = O_RDONLY | O_DIRECTORY | O_CLOEXEC;
  if (FileDescriptor existing(::open(directory_.c_str(), kFlags)); existing) return existing;
  if (errno != ENOENT) return audit_io_error("open", directory_);
  if (::mkdir(directory_.c_str(), 0700) != 0 && errno != EEXIST) return audit_io_error("create", directory_);
  FileDescriptor created(::open(directory_.c_str(), kFlags | O_NOFOLLOW));
  if (!created) return audit_io_error("open", directory_);
  const std::string parent = directory_ + "/..";
  TRY(inherit_owner(created.get(), directory_, parent));
  TRY(sync_path(parent));
  return created;
}

Result<void> AuditWriter::append_locked(int directory, std::string_view& entries) {
  if (!is_current(directory)) TRY(catch_up(directory));
  while (!entries.empty()) {
    if (!file_.descriptor || file_.size >= file_size_) TRY(start_file(directory));
    TRY(write_entries(entries));
  }
  return {};
}

bool AuditWriter::is_current(int directory) const {
  struct stat opened{};
  struct stat named{};
  if (!file_.descriptor || ::fstat(file_.descriptor.get(), &opened) != 0) return false;
  if (::stat(file_.path.c_str(), &named) != 0 || named.st_ino != opened.st_ino) return false;
  const bool has_successor = ::faccessat(directory, audit_file_name(head_.sequence + 1).c_str(), F_OK, 0) == 0;
  return static_cast<std::uint64_t>(opened.st_size) == file_.size && !has_successor;
}

Result<void> AuditWriter::catch_up(int directory) {
  file_ = AuditFile();
  const auto files = TRY(list_audit_files(directory_));
  if (files.empty()) return {};
  const std::string name = audit_file_name(files.back());
  const std::string path = directory_ + "/" + name;
  file_ = TRY(adopt_audit_file(::openat(directory, name.c_str(), O_RDWR | O_NOFOLLOW | O_CLOEXEC), path));
  const FileEnd end = TRY(read_file_end(file_));
  const AuditHead found = end.head ? *end.head : TRY(read_earlier_head(directory_, files));
  // If records that this writer has seen were removed or replaced, continuing from them makes that evident.
  if (found.sequence > head_.sequence) head_ = found;

  if (end.torn_offset < file_.size) TRY(replace_torn_line(end.torn_offset, end.torn_beginning));
  if (end.lacks_line_feed) {
    if (write_at(file_, "\n", file_.size) != 1) return audit_io_error("write", path);
    ++file_.size;
  }
  if (!end.has_damage) return {};
  const std::string notice = audit_notice(kAuditDamage, "the lines before this record are not valid records");
  std::string_view entries = notice;
  return write_entries(entries);
}

// The notice overwrites the torn line, so a second crash cannot remove the line without leaving a trace.
Result<void> AuditWriter::replace_torn_line(std::uint64_t offset, const std::string& beginning) {
  std::string entry = audit_notice(
      kAuditTornLine, fmt::format("replaces {} bytes of an interrupted write: {}", file_.size - offset, beginning));
  entry.pop_back();
  std::string line;
  const AuditHead head = append_audit_line(line, entry, head_);
  const int descriptor = file_.descriptor.get();
  const bool is_reserved =
      ::fallocate(descriptor, FALLOC_FL_KEEP_SIZE, static_cast<off_t>(offset), static_cast<off_t>(line.size())) == 0;
  if (!is_reserved && (errno == ENOSPC || errno == EDQUOT)) return audit_io_error("write", file_.path);
  if (write_at(file_, line, offset) != line.size()) return audit_io_error("write", file_.path);
  head_ = head;
  ++records_written_;
  file_.size = offset + line.size();
  if (::ftruncate(descriptor, static_cast<off_t>(file_.size)) != 0) return audit_io_error("truncate", file_.path);
  return {};
}

Result<void> AuditWriter::start_file(int directory) {
  TRY(sync());
  const std::string name = audit_file_name(head_.sequence + 1);
  const std::string path = directory_ + "/" + name;
  file_ = TRY(
      adopt_audit_file(::openat(directory, name.c_str(), O_RDWR | O_CREAT | O_EXCL | O_CLOEXEC, kSecretMode), path));
  TRY(inherit_owner(file_.descriptor.get(), path, directory_));
  if (::fsync(directory) != 0) return audit_io_error("sync", directory_);
  return {};
}

// Writes at least one entry, and as many as suit one write and the current file.
Result<void> AuditWriter::write_entries(std::string_view& entries) {
  const auto append_first = [this](std::string_view& rest, AuditHead& head) {
    const std::size_t end = std::min(rest.find('\n'), rest.size());
    head = append_audit_line(lines_, rest.substr(0, end), head);
    rest.remove_prefix(std::min(end + 1, rest.size()));
  };
  lines_.clear();
  std::string_view rest = entries;
  AuditHead head = head_;
  do {
    append_first(rest, head);
  } while (!rest.empty() && lines_.size() < kAuditWriteSize && file_.size + lines_.size() < file_size_);

  Result<void> result;
  const std::size_t written = write_at(file_, lines_, file_.size);
  if (written < lines_.size()) {
    // Complete lines stay, because a reader may have seen them. The incomplete one will be written again.
    result = audit_io_error("write", file_.path);
    const auto complete = std::ranges::count(std::string_view(lines_).substr(0, written), '\n');
    lines_.clear();
    rest = entries;
    head = head_;
    for (std::ptrdiff_t i = 0; i < complete; ++i) append_first(rest, head);
    // If this fails too, the next append finds a torn line.
    [[maybe_unused]] const int ignored =
        ::ftruncate(file_.descriptor.get(), static_cast<off_t>(file_.size + lines_.size()));
  }
  records_written_ += head.sequence - head_.sequence;
  file_.size += lines_.size();
  head_ = head;
  entries = rest;
  return result;
}

}  // namespace hanse::auth
