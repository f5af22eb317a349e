// SPDX-License-Identifier: Apache-2.0
// Copyright the Hanse authors
// Fills the directory of a database or a backup in place. It may be a mount point or a link to another volume, so it
// cannot be replaced by a rename. Instead it has a subdirectory HANSE-INCOMPLETE while it is being filled. That mark is
// inside the directory so that it can never apply to other data that an operator moves there. All errors are io.
#pragma once

#include <string>
#include <vector>

#include "base/progress.hpp"
#include "base/result.hpp"

namespace hanse::node {

// Returns true if the directory is missing, or has nothing but a file system's lost+found and damaged databases that
// were set aside in it.
bool is_vacant(const std::string& directory);
bool is_incomplete(const std::string& directory);
inline bool can_fill(const std::string& directory) { return is_vacant(directory) || is_incomplete(directory); }
// Returns true for a symbolic link or a mount point.
bool is_own_volume(const std::string& directory);

// Moves a damaged database out of the way, and returns its new path. That is next to the directory, or inside it if it
// is a volume. After an interruption, a second call moves the remaining files to another path.
Result<std::string> move_damaged_store(const std::string& directory);
// Returns the paths that move_damaged_store() has created.
std::vector<std::string> damaged_stores_of(const std::string& directory);

// Creates the directory, marks it durably as incomplete, and deletes its contents.
Result<void> begin_filling(const std::string& directory);
// Copies the files of `from`, without subdirectories.
Result<void> copy_files(const std::string& from, const std::string& directory, const OnProgress& on_progress = {});
// Creates `to` with the permissions of `from`, and then calls copy_files().
Result<void> copy_directory(const std::string& from, const std::string& to, const OnProgress& on_progress);
// Syncs the contents, then removes the mark durably.
Result<void> finish_filling(const std::string& directory);
// Deletes an incomplete directory, or only its contents if it is a volume. Leaves any other directory alone.
void abandon_filling(const std::string& directory);

// Deletes a file or a directory with its contents. A missing path is not an error.
Result<void> remove_tree(const std::string& path);
// Copies a file so that `to` is either absent or complete and durable.
Result<void> copy_file_atomically(const std::string& from, const std::string& to);

}  // namespace hanse::node
