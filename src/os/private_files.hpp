// SPDX-License-Identifier: Apache-2.0
// Copyright the Hanse authors
// Keeps what the program writes from the machine's other users. main() restricts the umask before any command runs, so
// the rule also covers files that libraries and child processes create. Code that shares a file has to ask for that.
#pragma once

#include <sys/types.h>

#include <string>

#include "base/result.hpp"

namespace hanse {

// Makes every file and directory that the process creates from now on accessible only to its owner.
void restrict_new_files();

// Applies the umask that the process started with, for output that has neither ledger data nor keys and that other
// users need. The umask belongs to the process, so other threads must meanwhile write only inside private directories.
class SharedFiles {
 public:
  SharedFiles();
  ~SharedFiles();
  SharedFiles(const SharedFiles&) = delete;
  SharedFiles& operator=(const SharedFiles&) = delete;

 private:
  mode_t previous_umask_;
};

// Returns true if SharedFiles would give access to nobody beyond the owner's group.
bool shares_only_with_group();

// Creates a directory and its missing parents under SharedFiles. Errors: io.
Result<void> make_shared_directory(const std::string& path);

// Removes other users' access to an existing directory, and so to everything in it. It follows symbolic links, and
// skips a directory that belongs to another user, such as the root of a volume. Errors: io.
Result<void> restrict_directory(const std::string& path);

}  // namespace hanse
