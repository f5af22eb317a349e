// SPDX-License-Identifier: Apache-2.0
// Copyright the Hanse authors
// Lets root run a command in the directory of a node that runs as another user.
#pragma once
#include <filesystem>
#include <set>

namespace hanse::node {

// On destruction, gives the directory's owner all files that root has created below the directory in the meantime. It
// does nothing unless this process is root and the directory belongs to another user. It does not follow symbolic
// links, and ignores errors: a node reports files that it cannot access when it starts.
class NewFilesOwner {
 public:
  explicit NewFilesOwner(const std::filesystem::path& directory);
  ~NewFilesOwner();
  NewFilesOwner(const NewFilesOwner&) = delete;
  NewFilesOwner& operator=(const NewFilesOwner&) = delete;

 private:
  const std::filesystem::path directory_;
  const std::set<std::filesystem::path> earlier_;
};

}  // namespace hanse::node
