// SPDX-License-Identifier: Apache-2.0
// Copyright the Hanse authors
// Makes a command with several files or steps safe to kill at any point. The journal is the file
// DIRECTORY/TOPIC.journal, which is also the lock of the commands of that topic. It lists paths and never file
// contents, so it contains no keys.
//
// commit() appends a record, stages each file next to its target (staged_files.hpp), appends a commit line and renames
// the files. After a kill, open() deletes staged files that were not committed and renames those that were. The last
// committed record stays pending, and `hanse doctor` reports it, until the command has done its other steps and calls
// finish(). Those steps must be safe to repeat.
#pragma once

#include <functional>
#include <optional>

#include "node/journal/staged_files.hpp"
#include "os/file_descriptor.hpp"

namespace hanse::node {

struct JournalRecord {
  std::string operation;           // what the change does, such as "client new payments"; identifies a repeated command
  std::vector<std::string> state;  // whatever the command needs to resume; no secrets
  std::string command_line;        // of the process that wrote the record, quoted for a shell
  StagePlan plan;

  static void fields(auto& self, auto&& field) {
    field(1, self.operation);
    field(2, self.state);
    field(3, self.command_line);
    field(4, self.plan);
  }
};

class ChangeJournal {
 public:
  // Locks the journal and recovers the files of interrupted commands, so call it before reading what you will change.
  // Errors: in_use (another command kept the lock for 10 s), io, corrupt, and those of install_staged().
  static Result<ChangeJournal> open(const std::string& directory, const std::string& topic);
  ChangeJournal(ChangeJournal&&) noexcept = default;
  ChangeJournal& operator=(ChangeJournal&&) = delete;
  // Unlocks the journal, and deletes it unless a record is pending.
  ~ChangeJournal();

  // The last record that was committed and not finished. After open(), it is that of an interrupted command.
  const std::optional<JournalRecord>& pending() const { return pending_; }

  // Durably writes all of `files` and a new pending record, or none of them. It may be called once for each step.
  // `validate` runs when the files are staged, and its error cancels the change. Errors: also io.
  Result<void> commit(std::string operation, std::vector<std::string> state = {}, const FileWrites& files = {},
                      const std::function<Result<void>()>& validate = {});
  // Marks the change as complete.
  void finish() { pending_.reset(); }

 private:
  ChangeJournal(std::string path, FileDescriptor file) : path_(std::move(path)), file_(std::move(file)) {}

  std::string path_;
  FileDescriptor file_;
  std::optional<JournalRecord> pending_;
};

// Recovers the files of the interrupted commands of every topic in the directory and, for a node, in its chain's
// directory. Their records stay pending. Errors: as for open().
Result<void> recover_journaled_files(const std::string& directory);

// Returns the last record of each journal in the directory that no running command has locked. Changes nothing.
// Errors: io, corrupt.
Result<std::vector<JournalRecord>> interrupted_changes(const std::string& directory);

struct JournalContents {
  std::optional<JournalRecord> committed, prepared;  // the last committed record, and an uncommitted one after it
  std::size_t committed_size = 0;                    // in bytes, including the last commit line
};
// Ignores a torn tail. Errors: corrupt (a committed record cannot be decoded).
Result<JournalContents> parse_journal(std::string_view text);

}  // namespace hanse::node
