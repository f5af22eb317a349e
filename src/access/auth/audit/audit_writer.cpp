// SPDX-License-Identifier: Apache-2.0
// Copyright the Hanse authors
#include "access/auth/audit/audit_writer.hpp"

#include <fcntl.h>
#include <sys/stat.h>
#include <unistd.h>

#include <algorithm>
#include <cerrno>

#include "access/auth/audit/audit_encryption.hpp"
#include "base/utc_time.hpp"
#include "keys/encryption/node_keys.hpp"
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

// Adds the last record to each file, and omits files without one. A file is read only if it differs from `known`.
Result<std::vector<AuditExtent>> read_extents(const std::string& directory, const std::vector<AuditExtent>& files,
                                              const std::vector<AuditExtent>& known) {
  std::vector<AuditExtent> extents;
  for (const AuditExtent& file : files) {
    const auto same = std::ranges::lower_bound(known, file.first_sequence, {}, &AuditExtent::first_sequence);
    const bool is_known = same != known.end() && same->first_sequence == file.first_sequence && same->size == file.size;
    std::optional<AuditHead> last;
    if (is_known && same->modified_ns == file.modified_ns) {
      last = same->head();
    } else {
      const AuditFile opened = TRY(open_audit_file(directory + "/" + audit_file_name(file.first_sequence)));
      last = TRY(read_file_end(opened)).head;
    }
    if (last) extents.push_back({file.first_sequence, file.size, file.modified_ns, last->sequence, last->hash});
  }
  return extents;
}

// Returns true if another writer has recorded the loss of everything up to `head`.
Result<bool> is_loss_recorded(const std::string& directory, const std::vector<AuditExtent>& files,
                              const AuditHead& head) {
  if (std::ranges::count(files, head.sequence + 1, &AuditExtent::first_sequence) == 0) return false;
  const auto record = TRY(read_first_audit_record(directory, head.sequence + 1));
  return record && is_audit_loss(*record) && record->previous == head.hash;
}

// Removes the first line from `text`, and returns it without its line feed.
std::string_view consume_line(std::string_view& text) {
  const std::string_view line = text.substr(0, text.find('\n'));
  text.remove_prefix(std::min(line.size() + 1, text.size()));
  return line;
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
  TRY(load_key());
  return with_lock([&](int directory) { return append_locked(directory, entries); });
}

Result<void> AuditWriter::sync() {
  TRY(sync_file());  // This can be slow, so other writers must not wait for it.
  return with_lock([this](int directory) -> Result<void> {
    TRY(catch_up(directory));
    return save_checkpoint();
  });
}

Result<std::string> AuditWriter::acknowledge(AuditEvent event) {
  TRY(load_key());
  std::string acknowledged;
  const auto record = [&](int directory) -> Result<void> {
    TRY(catch_up(directory));
    TRY(save_checkpoint());
    if (!open_loss_) return {};
    acknowledged = describe_open_loss(*open_loss_);
    event.kind = AuditKind::change;
    event.action = kAuditAcknowledge;
    event.target = fmt::format("record {}", open_loss_->sequence);
    event.outcome = "ok";
    std::string fields;
    append_audit_fields(fields, event);
    std::string entry;
    append_audit_entry(entry, wall_clock_ms(), fields);
    TRY(write_first_in_file(directory, entry));
    return save_checkpoint();
  };
  TRY(with_lock(record));
  return acknowledged;
}

// If the key service fails after a rotation, the earlier key stays in use, because the node's key ring still has it.
Result<void> AuditWriter::load_key() {
  const auto file = encryption::keys_file_of(directory_);
  if (!file) return {};
  std::string text = read_small_file(*file).value_or("");
  if (key_ && text == keys_text_) return {};
  keys_text_ = std::move(text);
  const auto keys = encryption::load_node_keys(*file);
  if (keys) key_ = keys->ring.front();
  else if (!key_) return pass(keys);
  return {};
}

Result<void> AuditWriter::with_lock(const std::function<Result<void>(int directory)>& action) {
  const FileDescriptor directory = TRY(open_directory());
  TRY(lock_audit_directory(directory, LockMode::exclusive, directory_));
  auto done = action(directory.get());
  unlock_file(directory);
  if (done) return {};
  file_ = AuditFile();
  if (done.error().code == Code::bad_encoding) done.error().code = Code::corrupt;
  return done;
}

Result<void> AuditWriter::sync_file() {
  if (!file_.descriptor || head_ == synced_head_) return {};
  if (::fdatasync(file_.descriptor.get()) != 0) return audit_io_error("sync", file_.path);
  synced_head_ = head_;
  return {};
}

// The checkpoint names only durable records, and need not be durable itself, because an older one remains true.
Result<void> AuditWriter::save_checkpoint() {
  TRY(sync_file());
  if (!std::ranges::equal(known_.files, open_loss_files_, {}, &AuditExtent::first_sequence)) {
    open_loss_ = TRY(find_open_loss(directory_, known_.files));
    open_loss_files_.clear();
    for (const AuditExtent& file : known_.files) open_loss_files_.push_back(file.first_sequence);
  }
  known_.open_loss = open_loss_ ? open_loss_->sequence : 0;
  std::string encoded = encode_audit_checkpoint(known_);
  if (encoded == saved_checkpoint_) return {};
  const std::string path = audit_checkpoint_file(directory_);
  TRY(write_small_file(path, encoded, kSecretMode, false));
  saved_checkpoint_ = std::move(encoded);
  return inherit_owner(FileDescriptor::open(path, O_RDONLY | O_NOFOLLOW).get(), path, directory_);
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
  if (known_.files.empty() || known_.files.back().modified_ns != modified_ns_of(file_)) return false;
  const bool has_successor = ::faccessat(directory, audit_file_name(head_.sequence + 1).c_str(), F_OK, 0) == 0;
  return static_cast<std::uint64_t>(opened.st_size) == file_.size && !has_successor;
}

Result<void> AuditWriter::catch_up(int directory) {
  file_ = AuditFile();
  const auto files = TRY(stat_audit_files(directory_));
  TRY(check_files(files));
  known_.files = TRY(read_extents(directory_, files, known_.files));
  if (!files.empty()) {
    first_sequence_ = files.back().first_sequence;
    const std::string name = audit_file_name(first_sequence_);
    file_ = TRY(
        adopt_audit_file(::openat(directory, name.c_str(), O_RDWR | O_NOFOLLOW | O_CLOEXEC), directory_ + "/" + name));
    // Numbers are never used twice, so the chain is whole again if the lost records are put back.
    if (!known_.files.empty() && known_.files.back().last_sequence > head_.sequence) head_ = known_.files.back().head();
    if (first_sequence_ - 1 > head_.sequence) head_ = {first_sequence_ - 1, {}};
  }
  if (!unwritten_loss_.empty()) {
    // What is left of the log is evidence, so it is not repaired.
    TRY(write_first_in_file(directory, audit_notice(kAuditLoss, unwritten_loss_)));
    unwritten_loss_.clear();
    return save_checkpoint();
  }
  return file_.descriptor ? repair_end() : Result<void>();
}

// Compares the files with what this writer has seen, and with a checkpoint that another writer or run has saved.
Result<void> AuditWriter::check_files(const std::vector<AuditExtent>& files) {
  std::string loss = TRY(compare_with_checkpoint(directory_, files, known_));
  if (!loss.empty() && TRY(is_loss_recorded(directory_, files, head_))) loss.clear();
  std::string saved = TRY(read_audit_checkpoint(directory_));
  if (saved != saved_checkpoint_) {
    auto checkpoint = decode_audit_checkpoint(saved);
    if (loss.empty() && !checkpoint) loss = checkpoint.error().text;
    if (checkpoint && !checkpoint->files.empty()) {
      if (loss.empty()) loss = TRY(compare_with_checkpoint(directory_, files, *checkpoint));
      if (checkpoint->files.back().last_sequence > head_.sequence) head_ = checkpoint->files.back().head();
      known_ = std::move(*checkpoint);
    }
    saved_checkpoint_ = std::move(saved);
  }
  if (!loss.empty()) {
    if (unwritten_loss_.empty()) unwritten_loss_ = std::move(loss);
  } else if (!files.empty() && !known_.files.empty() &&
             known_.files.front().first_sequence < files.front().first_sequence) {
    unwritten_notices_ += audit_notice(
        kAuditArchived, fmt::format("records {} to {} were moved away or deleted", known_.files.front().first_sequence,
                                    files.front().first_sequence - 1));
  }
  return {};
}

Result<void> AuditWriter::repair_end() {
  const FileEnd end = TRY(read_file_end(file_));
  if (end.torn_offset < file_.size) TRY(replace_torn_line(end.torn_offset, end.torn_beginning));
  if (end.lacks_line_feed) {
    if (write_at(file_, "\n", file_.size) != 1) return audit_io_error("write", file_.path);
    ++file_.size;
  }
  note_written();
  std::string notices = std::exchange(unwritten_notices_, {});
  if (end.has_damage)
    notices.insert(0, audit_notice(kAuditDamage, "the lines before this record are not valid records"));
  for (std::string_view entries = notices; !entries.empty();) TRY(write_entries(entries));
  return {};
}

Result<void> AuditWriter::write_first_in_file(int directory, std::string_view entry) {
  if (!file_.descriptor || first_sequence_ != head_.sequence + 1) TRY(start_file(directory));
  return write_entries(entry);
}

void AuditWriter::note_written() {
  if (head_.sequence < first_sequence_) return;
  if (known_.files.empty() || known_.files.back().first_sequence != first_sequence_) known_.files.emplace_back();
  known_.files.back() = {first_sequence_, file_.size, modified_ns_of(file_), head_.sequence, head_.hash};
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
  TRY(sync_file());
  first_sequence_ = head_.sequence + 1;
  const std::string name = audit_file_name(first_sequence_);
  const std::string path = directory_ + "/" + name;
  file_ = TRY(
      adopt_audit_file(::openat(directory, name.c_str(), O_RDWR | O_CREAT | O_EXCL | O_CLOEXEC, kSecretMode), path));
  TRY(inherit_owner(file_.descriptor.get(), path, directory_));
  if (::fsync(directory) != 0) return audit_io_error("sync", directory_);
  return {};
}

// Writes at least one entry, and as many as suit one write and the current file.
Result<void> AuditWriter::write_entries(std::string_view& entries) {
  lines_.clear();
  std::string_view rest = entries;
  AuditHead head = head_;
  do {
    const std::string_view entry = consume_line(rest);
    head = append_audit_line(lines_, key_ ? std::string_view(encrypt_audit_entry(*key_, entry)) : entry, head);
  } while (!rest.empty() && lines_.size() < kAuditWriteSize && file_.size + lines_.size() < file_size_);

  Result<void> result;
  const std::size_t written = write_at(file_, lines_, file_.size);
  if (written < lines_.size()) {
    // Complete lines stay, because a reader may have seen them. The incomplete one will be written again.
    result = audit_io_error("write", file_.path);
    lines_.resize(std::string_view(lines_).substr(0, written).rfind('\n') + 1);
    rest = entries;
    head = head_;
    for (std::string_view complete = lines_; !complete.empty(); consume_line(rest)) {
      const AuditRecord record = parse_audit_line(consume_line(complete)).value();
      head = {record.sequence, record.hash};
    }
    // If this fails too, the next append finds a torn line.
    [[maybe_unused]] const int ignored =
        ::ftruncate(file_.descriptor.get(), static_cast<off_t>(file_.size + lines_.size()));
  }
  records_written_ += head.sequence - head_.sequence;
  file_.size += lines_.size();
  head_ = head;
  entries = rest;
  note_written();
  return result;
}

}  // namespace hanse::auth
