// SPDX-License-Identifier: Apache-2.0
// Copyright the Hanse authors
#include "fabric/snapshot/join_progress.hpp"

#include <chrono>
#include <filesystem>
#include <sstream>
#include <tuple>

#include "os/files.hpp"

namespace hanse::fabric {
namespace {

constexpr const char* kJoinProgressFile = "/joining";
constexpr std::chrono::milliseconds kJoinProgressInterval{250};

}  // namespace

OnProgress make_join_progress_writer(const std::string& snapshot_directory) {
  using Clock = std::chrono::steady_clock;
  std::error_code ignored;
  std::filesystem::create_directories(snapshot_directory, ignored);
  return [path = snapshot_directory + kJoinProgressFile, due = Clock::time_point()](const Progress& progress) mutable {
    if (progress.done > 0 && Clock::now() < due) return;
    due = Clock::now() + kJoinProgressInterval;
    const std::string line = fmt::format("{} {} {}\n", progress.done, progress.total, progress.stage);
    std::ignore = write_small_file(path, line, kPublicMode, false);
  };
}

std::optional<Progress> read_join_progress(const std::string& snapshot_directory) {
  std::istringstream line(read_small_file(snapshot_directory + kJoinProgressFile).value_or(""));
  Progress progress{"", ProgressUnit::bytes};
  line >> progress.done >> progress.total >> std::ws;
  if (!std::getline(line, progress.stage)) return std::nullopt;
  return progress;
}

void remove_join_progress(const std::string& snapshot_directory) {
  std::error_code ignored;
  std::filesystem::remove(snapshot_directory + kJoinProgressFile, ignored);
}

}  // namespace hanse::fabric
