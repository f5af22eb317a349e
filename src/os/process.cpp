// SPDX-License-Identifier: Apache-2.0
// Copyright the Hanse authors
#include "os/process.hpp"

#include <fcntl.h>
#include <spawn.h>
#include <sys/mman.h>
#include <sys/wait.h>
#include <unistd.h>

#include <algorithm>
#include <array>
#include <csignal>
#include <cstring>
#include <thread>

namespace hanse::console {
namespace {

constexpr int kFileCount = 4;  // input, output, errors, secret input

class MemoryFile {
 public:
  explicit MemoryFile(std::string_view text = {}) {
    const int made = ::memfd_create("hanse", MFD_CLOEXEC);
    descriptor_ = ::fcntl(made, F_DUPFD_CLOEXEC, kFileCount);  // above those that it will stand for
    ::close(made);
    is_good_ = descriptor_ >= 0 && ::pwrite(descriptor_, text.data(), text.size(), 0) == std::ssize(text);
  }
  ~MemoryFile() { ::close(descriptor_); }
  MemoryFile(const MemoryFile&) = delete;

  bool is_good() const { return is_good_; }
  int descriptor() const { return descriptor_; }
  std::string text() const {
    std::string text(1u << 20, '\0');
    text.resize(static_cast<std::size_t>(std::max<ssize_t>(0, ::pread(descriptor_, text.data(), text.size(), 0))));
    return text;
  }

 private:
  int descriptor_ = -1;
  bool is_good_ = false;
};

Result<pid_t> spawn_with(std::vector<std::string> words, const std::array<MemoryFile, kFileCount>& files) {
  posix_spawn_file_actions_t actions;
  posix_spawn_file_actions_init(&actions);
  for (int i = 0; i < kFileCount; ++i) posix_spawn_file_actions_adddup2(&actions, files.at(i).descriptor(), i);
  posix_spawn_file_actions_addclosefrom_np(&actions, kFileCount);
  posix_spawnattr_t attributes;
  posix_spawnattr_init(&attributes);
  sigset_t none;
  sigemptyset(&none);
  posix_spawnattr_setsigmask(&attributes, &none);
  posix_spawnattr_setflags(&attributes, POSIX_SPAWN_SETSIGMASK);
  std::vector<char*> arguments(words.size() + 1);
  std::ranges::transform(words, arguments.begin(), [](std::string& word) { return word.data(); });
  pid_t child = 0;
  const int failed = ::posix_spawnp(&child, words.front().c_str(), &actions, &attributes, arguments.data(), environ);
  posix_spawnattr_destroy(&attributes);
  posix_spawn_file_actions_destroy(&actions);
  if (failed == ENOENT) return fail(Code::not_found, "{} is not installed on the node's machine", words.front());
  if (failed != 0) return fail(Code::io, "{} does not start: {}", words.front(), std::strerror(failed));
  return child;
}

}  // namespace

Result<ProgramEnd> run_program(const Program& program, const std::stop_token& stop) {
  const std::array<MemoryFile, kFileCount> files{MemoryFile(program.input), MemoryFile(), MemoryFile(),
                                                 MemoryFile(program.secret_input)};
  if (!std::ranges::all_of(files, &MemoryFile::is_good)) return fail(Code::io, "no memory or no files are left");
  const auto child = spawn_with(program.words, files);
  if (!child) return pass(child);
  const auto until = std::chrono::steady_clock::now() + program.time_max;
  int status = -1;
  while (::waitpid(*child, &status, WNOHANG) == 0) {
    if (stop.stop_requested() || std::chrono::steady_clock::now() > until) {
      ::kill(*child, SIGKILL);
      ::waitpid(*child, &status, 0);
      return fail(Code::timeout, "{} has not ended within {} s", program.words.front(), program.time_max.count());
    }
    std::this_thread::sleep_for(std::chrono::milliseconds(10));
  }
  return ProgramEnd{status == 0, files[1].text(), files[2].text()};
}

}  // namespace hanse::console
