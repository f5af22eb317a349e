// SPDX-License-Identifier: Apache-2.0
// Copyright the Hanse authors
// Creates a directory atomically, by writing it next to its target and renaming it.
#pragma once

#include <filesystem>
#include <functional>
#include <optional>
#include <string>
#include <string_view>

#include "base/result.hpp"

namespace hanse::node {

// A list of files to write, so that the straight line of a caller does not branch on each: after an error it writes no
// more.
class FolderWriter {
 public:
  FolderWriter(std::filesystem::path root, bool durable) : root_(std::move(root)), durable_(durable) {}
  void file(const std::string& name, std::string_view text, unsigned mode);  // with the folders that it needs
  void link(const std::string& name, const std::string& target);             // symbolic, as `target` stands
  const std::filesystem::path& root() const { return root_; }
  const std::optional<Error>& error() const { return error_; }

 private:
  bool make_parent(const std::filesystem::path& path);

  std::filesystem::path root_;
  bool durable_;
  std::optional<Error> error_;
};

// `folder` must be absent or empty. Errors: io, and those of `write`.
Result<void> write_folder(const std::string& folder, bool durable,
                          const std::function<Result<void>(FolderWriter& writer)>& write);

}  // namespace hanse::node
