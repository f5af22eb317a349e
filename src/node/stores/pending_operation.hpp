// SPDX-License-Identifier: Apache-2.0
// Copyright the Hanse authors
// Records that a command is working on a node's databases, in the file NAME.incomplete in the node's directory. The
// command holds a lock on that file, so an unlocked one means that the command was killed. These commands are too large
// for a journal; instead, each of their steps can be repeated.
#pragma once

#include <string>
#include <vector>

#include "base/result.hpp"
#include "os/file_descriptor.hpp"

namespace hanse::node {

inline constexpr std::string_view kRestoreOperation = "restore";

class PendingOperation {
 public:
  // `command` is what the operator has to run again. Errors: in_use (the same operation is running), io.
  static Result<PendingOperation> begin(const std::string& node_folder, std::string_view name,
                                        std::string_view command);

  PendingOperation(PendingOperation&& other) noexcept;
  PendingOperation& operator=(PendingOperation&&) = delete;
  // A command that fails reports that itself, so this removes the record unless an interrupted run had left it.
  ~PendingOperation();

  bool is_resumed() const { return is_resumed_; }
  // Removes the record durably. Errors: io.
  Result<void> finish();

 private:
  PendingOperation(std::string path, FileDescriptor file) : path_(std::move(path)), file_(std::move(file)) {}

  std::string path_;
  FileDescriptor file_;
  bool is_resumed_ = false, must_remove_ = false;
};

struct InterruptedOperation {
  std::string name, command, file;
};
std::vector<InterruptedOperation> interrupted_operations(const std::string& node_folder);

}  // namespace hanse::node
