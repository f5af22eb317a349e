// SPDX-License-Identifier: Apache-2.0
// Copyright the Hanse authors
#include "admin/layout/deployment_directory.hpp"

#include <algorithm>

#include "base/split.hpp"
#include "os/files.hpp"

namespace hanse::admin {
namespace {

std::string history_file_in(const std::string& directory) { return directory + "/history"; }

}  // namespace

Result<std::vector<std::string>> read_deployment_history(const std::string& directory) {
  if (!node::path_exists(history_file_in(directory))) return std::vector<std::string>();
  const auto text = TRY(read_text_file(history_file_in(directory)));
  std::vector<std::string> lines = split(text, '\n');
  std::erase(lines, "");
  return lines;
}

Result<void> extend_deployment_history(const std::string& directory, const std::vector<std::string>& lines) {
  auto history = TRY(read_deployment_history(directory));
  const std::size_t count = history.size();
  for (const std::string& line : lines)
    if (std::ranges::count(history, line) == 0) history.push_back(line);
  if (history.size() == count) return {};
  std::string text;
  for (const std::string& line : history) text += line + '\n';
  return write_small_file(history_file_in(directory), text, kPublicMode);
}

}  // namespace hanse::admin
