// SPDX-License-Identifier: Apache-2.0
// Copyright the Hanse authors
// Replaces a set of files in two phases. Staging writes each file next to its target, in its final form and with its
// final mode, so a key never leaves its directory and is never unencrypted on an encrypted node. Installing only
// renames and unlinks, and can be repeated. change_journal.hpp records which phase an interrupted command had reached.
#pragma once

#include <string>
#include <vector>

#include "base/bytes.hpp"
#include "base/result.hpp"

namespace hanse::node {

struct FileWrite {
  std::string path, text;  // an empty text removes the file
  unsigned mode = 0;
  bool is_as_stored = false;  // if false, a private key is encrypted where its node encrypts keys
};
using FileWrites = std::vector<FileWrite>;  // the last entry for a path wins

// Paths below the plan's base directory are relative to it, so that the directory can be moved or copied.
struct StagePlan {
  std::vector<std::pair<std::string, Hash>> targets;  // each with the SHA-256 of its old contents
  std::vector<std::string> new_directories;           // parents first

  static void fields(auto& self, auto&& field) {
    field(1, self.targets);
    field(2, self.new_directories);
  }
};

// Returns where the new contents of `path` are staged. An empty staged file stands for a removal.
std::string staged_path(const std::string& path);

// Lists what stage_files() will create. Errors: io (a target cannot be read).
Result<StagePlan> plan_staging(const FileWrites& files, const std::string& base);
// Durably stages the files. Under root, they get the owner of their directory. Errors: io, and those of the key
// service.
Result<void> stage_files(const FileWrites& files);
// Moves the files that are still staged into place. Errors: io, refused (a target was edited after the plan was made).
Result<void> install_staged(const StagePlan& plan, const std::string& base);
// Deletes the staged files and the directories that were created for them.
void discard_staged(const StagePlan& plan, const std::string& base);

// Durably creates the missing directories above `file`, with the owner of their parent. Errors: io.
Result<void> create_parent_directories(const std::string& file);
// Under root, gives the file to the owner of its directory, who is the user that the node runs as. Errors: io.
Result<void> inherit_owner(const std::string& path);

}  // namespace hanse::node
