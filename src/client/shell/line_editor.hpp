// SPDX-License-Identifier: Apache-2.0
// Copyright the Hanse authors
// Reads lines from a terminal, with editing, history and completion. It loads libedit at run time.
#pragma once

#include <functional>
#include <memory>
#include <optional>
#include <string>
#include <vector>

#include "base/result.hpp"

namespace hanse::shell {

class LineEditor {
 public:
  // Receives the text before the word at the cursor, and returns the words that may follow. If none of them fits, the
  // editor completes a file name.
  using Completer = std::function<std::vector<std::string>(std::string_view before, std::string_view word)>;

  // Errors: not_supported (libedit is missing).
  static Result<std::unique_ptr<LineEditor>> open(std::string history_file, Completer complete);
  ~LineEditor();

  // Returns nothing at the end of input, and an empty line if a signal interrupts the user. Adds the line to the
  // history file unless it starts with a space.
  std::optional<std::string> read_line(std::string prompt);

 private:
  struct Impl;
  explicit LineEditor(std::unique_ptr<Impl> impl);
  std::unique_ptr<Impl> impl_;
};

}  // namespace hanse::shell
