// SPDX-License-Identifier: Apache-2.0
// Copyright the Hanse authors
#include "node/journal/change_journal.hpp"

#include <fcntl.h>
#include <sys/stat.h>
#include <unistd.h>

#include <algorithm>
#include <cctype>
#include <cerrno>
#include <cstring>
#include <filesystem>
#include <sstream>
#include <thread>

#include "base/display/shell_quote.hpp"
#include "base/hex.hpp"
#include "codec/tars.hpp"
#include "node/stores/open_store.hpp"
#include "os/file_lock.hpp"
#include "os/files.hpp"
#include "os/own_program.hpp"

namespace hanse::node {
namespace {

namespace fs = std::filesystem;

constexpr std::string_view kJournalExtension = ".journal", kPrepareLine = "hanse-change ", kCommitLine = "commit";
constexpr auto kJournalLockTimeout = std::chrono::seconds(10), kNoLockTimeout = std::chrono::seconds(0);

std::string own_command_line() {
  std::error_code ignored;
  std::string line = fmt::format("cd {} && hanse", quote_for_shell(fs::current_path(ignored)));
  for (const std::string& word : own_arguments()) line += ' ' + quote_for_shell(word);
  return line;
}

// Returns the locked descriptor. The previous holder may have deleted the file, which then has to be opened again.
Result<FileDescriptor> lock_journal(const std::string& path, int flags, std::chrono::seconds timeout) {
  const auto deadline = std::chrono::steady_clock::now() + timeout;
  for (;;) {
    auto file = FileDescriptor::open(path, flags | O_APPEND | O_NOFOLLOW, kPublicMode);
    if (!file) {
      const int reason = errno;
      const bool is_gone = reason == ENOENT && (flags & O_CREAT) == 0;
      return fail(is_gone ? Code::not_found : Code::io, "cannot open {}: {}", path, std::strerror(reason));
    }
    const bool is_busy = try_lock_file(file) == LockStatus::busy;
    struct stat status{};
    if (!is_busy && ::fstat(file.get(), &status) == 0 && status.st_nlink > 0) return file;
    if (std::chrono::steady_clock::now() >= deadline)
      return fail(Code::in_use, "another hanse command has locked {}; wait for it to finish", path);
    std::this_thread::sleep_for(std::chrono::milliseconds(20));
  }
}

Result<JournalContents> read_journal(const std::string& path) {
  const auto text = TRY(read_small_file(path));
  auto contents = parse_journal(text);
  if (!contents)
    return fail(Code::corrupt, "{} is damaged ({}); move any .*.staged files into place, then delete the journal", path,
                contents.error().text);
  return contents;
}

// Rolls the files of a locked journal back or forward, and returns its pending record.
Result<std::optional<JournalRecord>> recover_journal(const std::string& path, int descriptor) {
  auto contents = TRY(read_journal(path));
  const std::string base = fs::path(path).parent_path();
  if (contents.prepared) discard_staged(contents.prepared->plan, base);
  if (::ftruncate(descriptor, static_cast<off_t>(contents.committed_size)) != 0)
    return fail(Code::io, "cannot write {}: {}", path, std::strerror(errno));
  std::optional<JournalRecord>& record = contents.committed;
  if (!record || record->plan.targets.empty()) return record;
  TRY(install_staged(record->plan, base));
  // Another command may stage the same paths while this record is pending, so the record must stop listing them.
  record->plan = {};
  const std::string lines = fmt::format("{}{}\n{}\n", kPrepareLine, to_hex(tars::encode(*record)), kCommitLine);
  TRY(write_and_sync(descriptor, lines, path));
  return record;
}

// Calls `visit` with the path and locked descriptor of each journal that has a record and is not in use.
Result<void> visit_idle_journals(const fs::path& directory, int flags,
                                 const std::function<Result<void>(const std::string&, int)>& visit) {
  std::error_code ignored;
  for (const auto& entry : fs::directory_iterator(directory, ignored)) {
    const std::string path = entry.path();
    if (!path.ends_with(kJournalExtension) || !read_small_file(path).value_or("").starts_with(kPrepareLine)) continue;
    const auto descriptor = lock_journal(path, flags, kNoLockTimeout);
    if (!descriptor && descriptor.error().code == Code::io) return pass(descriptor);
    if (!descriptor) continue;
    TRY(visit(path, descriptor->get()));
  }
  return {};
}

Result<JournalRecord> decode_journal_record(std::string_view line) {
  if (!line.starts_with(kPrepareLine)) return fail(Code::corrupt, "a commit line has no record");
  const auto bytes = TRY(from_hex(line.substr(kPrepareLine.size())));
  return tars::decode<JournalRecord>(bytes);
}

}  // namespace

Result<JournalContents> parse_journal(std::string_view text) {
  JournalContents contents;
  std::string_view previous;
  std::size_t begin = 0;
  for (std::size_t end = text.find('\n'); end != text.npos; end = text.find('\n', begin)) {
    const std::string_view line = text.substr(begin, end - begin);
    begin = end + 1;
    if (line == kCommitLine) {
      auto record = decode_journal_record(previous);
      if (!record) return fail(Code::corrupt, "{}", record.error().text);
      contents.committed = std::move(*record);
      contents.committed_size = begin;
    }
    previous = line;
  }
  if (auto record = decode_journal_record(previous)) contents.prepared = std::move(*record);
  return contents;
}

Result<ChangeJournal> ChangeJournal::open(const std::string& directory, const std::string& topic) {
  std::error_code failed;
  const fs::path base = fs::canonical(directory, failed);
  if (failed) return fail(Code::io, "cannot open {}: {}", directory, failed.message());
  const std::string path = base / fmt::format("{}{}", topic, kJournalExtension);
  auto file = TRY(lock_journal(path, O_RDWR | O_CREAT, kJournalLockTimeout));
  auto pending = TRY(recover_journal(path, file.get()));
  ChangeJournal journal(path, std::move(file));
  journal.pending_ = std::move(pending);
  TRY(inherit_owner(path));
  TRY(recover_journaled_files(base));
  return journal;
}

// The deletion is not synced. A journal that reappears after a power failure only repeats steps that are safe to
// repeat.
ChangeJournal::~ChangeJournal() {
  if (file_ && !pending_) ::unlink(path_.c_str());
}

Result<void> ChangeJournal::commit(std::string operation, std::vector<std::string> state, const FileWrites& files,
                                   const std::function<Result<void>()>& validate) {
  const std::string base = fs::path(path_).parent_path();
  auto plan = TRY(plan_staging(files, base));
  JournalRecord record{std::move(operation), std::move(state), own_command_line(), std::move(plan)};
  // Another command, such as `chain start`, may carry out a step of the pending operation.
  if (pending_ && pending_->operation == record.operation) record.command_line = pending_->command_line;
  auto done = write_and_sync(file_.get(), fmt::format("{}{}\n", kPrepareLine, to_hex(tars::encode(record))), path_);
  if (done) done = sync_path(base);
  if (done) done = stage_files(files);
  if (done && validate) done = validate();
  if (done) done = write_and_sync(file_.get(), fmt::format("{}\n", kCommitLine), path_);
  // The journal decides what happens to the staged files, exactly as it does after a kill.
  auto recovered = recover_journal(path_, file_.get());
  pending_ = recovered ? std::move(*recovered) : std::optional(std::move(record));
  if (done && !recovered) return pass(recovered);
  return done;
}

Result<void> recover_journaled_files(const std::string& directory) {
  const auto recover = [](const std::string& path, int descriptor) -> Result<void> {
    const auto pending = TRY(recover_journal(path, descriptor));
    if (!pending) ::unlink(path.c_str());
    return {};
  };
  std::error_code failed;
  const fs::path base = fs::canonical(directory, failed);
  if (failed) return {};
  TRY(visit_idle_journals(base, O_RDWR, recover));
  if (!fs::exists(base / "config.ini", failed)) return {};
  return visit_idle_journals(base.parent_path(), O_RDWR, recover);
}

Result<std::vector<JournalRecord>> interrupted_changes(const std::string& directory) {
  std::vector<JournalRecord> records;
  const auto visited = visit_idle_journals(directory, O_RDONLY, [&](const std::string& path, int) -> Result<void> {
    const auto contents = TRY(read_journal(path));
    if (const auto& last = contents.committed ? contents.committed : contents.prepared) records.push_back(*last);
    return {};
  });
  if (!visited) return pass(visited);
  return records;
}

}  // namespace hanse::node
