// SPDX-License-Identifier: Apache-2.0
// Copyright the Hanse authors
#include "os/own_program.hpp"

#include <ranges>

#include "os/files.hpp"

namespace hanse {
namespace {

constexpr const char* kExecutableLink = "/proc/self/exe";
constexpr std::string_view kBinaryPath = "/libexec/hanse", kLoaderPath = "/lib/hanse/glibc/hanse";
constexpr std::size_t kLoaderArgumentCount = 5;  // --library-path DIRECTORIES --preload LIBRARIES BINARY

// The kernel appends a marker to the path of a file that has been removed or replaced.
std::string_view without_deletion_marker(const std::filesystem::path& executable) {
  constexpr std::string_view kMarker = " (deleted)";
  std::string_view path = executable.native();
  if (path.ends_with(kMarker)) path.remove_suffix(kMarker.size());
  return path;
}

bool is_bundled_loader(const std::filesystem::path& executable) {
  return without_deletion_marker(executable).ends_with(kLoaderPath);
}

std::filesystem::path read_executable_link() {
  std::error_code ignored;
  return std::filesystem::read_symlink(kExecutableLink, ignored);
}

}  // namespace

std::filesystem::path launched_program(const std::filesystem::path& executable) {
  const std::string_view path = without_deletion_marker(executable);
  for (const std::string_view suffix : {kBinaryPath, kLoaderPath})
    if (path.ends_with(suffix)) return std::string(path.substr(0, path.size() - suffix.size())) + "/bin/hanse";
  return executable;
}

std::vector<std::string> launched_arguments(const std::filesystem::path& executable, std::string_view command_line) {
  if (command_line.ends_with('\0')) command_line.remove_suffix(1);
  const std::size_t skipped = is_bundled_loader(executable) ? 1 + kLoaderArgumentCount : 1;
  std::vector<std::string> arguments;
  std::size_t index = 0;
  for (const auto argument : std::views::split(command_line, '\0')) {
    if (index >= skipped) arguments.emplace_back(argument.begin(), argument.end());
    ++index;
  }
  return arguments;
}

std::filesystem::path own_program() { return launched_program(read_executable_link()); }

std::filesystem::path bundled_directory(std::string_view name) {
  const std::filesystem::path directory = own_program().parent_path();
  std::error_code absent;
  if (std::filesystem::is_directory(directory / name, absent)) return directory / name;
  return directory.parent_path() / "share/hanse" / name;
}

std::string own_executable() {
  const std::filesystem::path executable = read_executable_link();
  return is_bundled_loader(executable) ? launched_program(executable).string() : kExecutableLink;
}

std::vector<std::string> own_arguments() {
  return launched_arguments(read_executable_link(), read_small_file("/proc/self/cmdline").value_or(""));
}

}  // namespace hanse
