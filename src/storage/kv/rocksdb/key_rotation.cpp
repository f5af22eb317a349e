// SPDX-License-Identifier: Apache-2.0
// Copyright the Hanse authors
#include "storage/kv/rocksdb/key_rotation.hpp"

#include <chrono>
#include <condition_variable>
#include <filesystem>
#include <tuple>

#include "crypto/pem_file.hpp"

namespace hanse::kv {
namespace {

constexpr std::chrono::milliseconds kLookEvery{500}, kLookAfterProblem{10'000};

void follow(const std::stop_token& stop, EncryptedFiles& files, const std::string& keys_file) {
  const std::string problem_file = files.folder().path() + kRotationProblem;
  std::error_code ignored;
  std::mutex mutex;
  std::unique_lock lock(mutex);
  std::condition_variable_any stopped;
  std::filesystem::remove(problem_file, ignored);
  for (auto pause = kLookEvery; !stopped.wait_for(lock, stop, pause, [&] { return stop.stop_requested(); });) {
    if (pause != kLookEvery) std::filesystem::remove(problem_file, ignored);
    const auto keys = encryption::load_node_keys(keys_file);
    const auto rotated = keys ? files.rotate(*keys, stop) : pass(keys);
    pause = rotated ? kLookEvery : kLookAfterProblem;
    if (!rotated && !stop.stop_requested())  // a disk that takes no note has an alarm of its own
      std::ignore = write_small_file(problem_file, rotated.error().text, kPublicMode, false);
  }
}

}  // namespace

std::jthread follow_keys(EncryptedFiles& files, std::string keys_file) {
  return std::jthread(follow, std::ref(files), std::move(keys_file));
}

}  // namespace hanse::kv
