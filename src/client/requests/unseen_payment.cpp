// SPDX-License-Identifier: Apache-2.0
// Copyright the Hanse authors
#include "client/requests/unseen_payment.hpp"

#include <unistd.h>

#include <deque>
#include <filesystem>
#include <mutex>

#include "base/hex.hpp"
#include "client/outbox/payment.hpp"
#include "os/directories.hpp"
#include "os/file_lock.hpp"
#include "os/files.hpp"

namespace hanse::client {
namespace {

constexpr std::size_t kSettledCountMax = 100;  // Each keeps a file open.

struct Settled {
  std::mutex mutex;
  std::deque<UnseenPayment> payments;
};

Settled& settled() {
  static Settled all;
  return all;
}

}  // namespace

Result<UnseenPayment> UnseenPayment::claim(const std::string& directory, const Hash& digest) {
  TRY(make_directories(directory));
  const std::string prefix = fmt::format("{}/{}.", directory, to_hex(digest));
  UnseenPayment payment;
  std::error_code error;
  for (std::filesystem::directory_iterator one(directory, error), end; one != end; one.increment(error)) {
    payment.path_ = one->path();
    if (!payment.path_.starts_with(prefix)) continue;
    payment.id_ = payment.path_.substr(prefix.size());
    payment.lock_ = FileDescriptor::open(payment.path_, O_RDWR);
    // Its command removes the file before it releases the lock.
    payment.is_taken_over_ =
        try_lock_file(payment.lock_) == LockStatus::locked && ::access(payment.path_.c_str(), F_OK) == 0;
    if (payment.is_taken_over_) return payment;
  }
  if (error) return fail(Code::io, "cannot read {}: {}", directory, error.message());
  payment.id_ = outbox::random_id();
  payment.path_ = prefix + payment.id_;
  const std::string temporary = fmt::format("{}/{}", directory, payment.id_);
  payment.lock_ = FileDescriptor::open(temporary, O_RDWR | O_CREAT, kSecretMode);
  if (!payment.lock_ || try_lock_file(payment.lock_) != LockStatus::locked)
    return fail(Code::io, "cannot create {}: {}", temporary, std::generic_category().message(errno));
  TRY(publish_path(temporary, payment.path_));
  return payment;
}

bool UnseenPayment::is_kept(const std::string& directory, const Hash& digest, const std::string& own_id) {
  std::error_code error;
  for (std::filesystem::recursive_directory_iterator one(directory, error), end; one != end; one.increment(error))
    if (one->path().stem() == to_hex(digest) && one->path().extension() != "." + own_id) return true;
  return false;
}

void UnseenPayment::settle() && {
  const std::lock_guard lock(settled().mutex);
  auto& payments = settled().payments;
  payments.push_back(std::move(*this));
  if (payments.size() <= kSettledCountMax) return;
  ::unlink(payments.front().path_.c_str());
  payments.pop_front();
}

void UnseenPayment::settle_id(const std::string& directory, const std::string& id) {
  std::error_code error;
  for (std::filesystem::directory_iterator one(directory, error), end; one != end; one.increment(error)) {
    UnseenPayment payment;
    payment.path_ = one->path();
    if (payment.path_.ends_with("." + id)) std::move(payment).settle();
  }
}

// If a power cut brought a file back, the user's next equal payment would be taken for a repeat.
void confirm_outcomes_shown() {
  const std::lock_guard lock(settled().mutex);
  for (const UnseenPayment& payment : settled().payments) {
    ::unlink(payment.path_.c_str());
    std::ignore = sync_path(std::filesystem::path(payment.path_).parent_path());
  }
  settled().payments.clear();
}

}  // namespace hanse::client
