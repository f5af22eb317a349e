// SPDX-License-Identifier: Apache-2.0
// Copyright the Hanse authors
#include "server/process/key_service_monitor.hpp"

#include "keys/encryption/node_keys.hpp"

namespace hanse::node {
namespace {

constexpr std::chrono::minutes kCheckInterval{60}, kRetryInterval{1};

// Bypasses the process's cache of unwrapped keys.
Result<void> check_key_service(const std::string& keys_file) {
  const auto keys = TRY(encryption::load_wrapped_keys(keys_file));
  const auto secret = encryption::unwrap(keys.service, keys.cipher, keys.wrapped);
  if (secret) return {};
  return fail(secret.error(), "{} cannot unwrap the key: {}", encryption::describe(keys.service), secret.error().text);
}

}  // namespace

KeyServiceMonitor::KeyServiceMonitor(std::string keys_file)
    : keys_file_(std::move(keys_file)), thread_([this](const std::stop_token& stop) { run(stop); }) {}

void KeyServiceMonitor::request_check() {
  const std::lock_guard lock(mutex_);
  is_requested_ = true;
  requested_.notify_one();
}

std::vector<port::Problem> KeyServiceMonitor::problems() const {
  const std::lock_guard lock(mutex_);
  return problems_;
}

void KeyServiceMonitor::run(const std::stop_token& stop) {
  std::unique_lock lock(mutex_);
  for (;;) {
    requested_.wait_for(lock, stop, problems_.empty() ? kCheckInterval : kRetryInterval,
                        [this] { return is_requested_; });
    if (stop.stop_requested()) return;
    is_requested_ = false;
    lock.unlock();
    const auto checked = check_key_service(keys_file_);
    lock.lock();
    problems_.clear();
    if (!checked)
      problems_.push_back(
          {port::ProblemKind::key_service, port::Severity::warning,
           "this node would fail to restart: " + checked.error().text,
           "keep the node running; renew its token or restore its key service, then send SIGHUP to recheck"});
  }
}

}  // namespace hanse::node
