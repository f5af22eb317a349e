// SPDX-License-Identifier: Apache-2.0
// Copyright the Hanse authors
#include "client/confidential/pending_spends.hpp"

#include <filesystem>

#include "base/hex.hpp"
#include "base/parse_int.hpp"
#include "base/split.hpp"
#include "os/directories.hpp"
#include "os/file_lock.hpp"
#include "os/files.hpp"
#include "os/poll_until.hpp"

namespace hanse::wallet {

SpendStatus status_of(const PendingSpend& spend, const AccountState& account) {
  if (account.counter == spend.counter) return SpendStatus::waiting;
  for (const StoredBucket& bucket : account.buckets)
    if (confidential::Point::of(bucket.data) == spend.remainder) return SpendStatus::executed;
  return SpendStatus::unknown;
}

std::string describe(const PendingSpend& spend, SpendStatus status) {
  const char* outcome = "may have been executed; look for it in the account's transactions";
  if (status == SpendStatus::waiting) outcome = "has not been executed; the account's next spend replaces it";
  if (status == SpendStatus::executed) outcome = "was executed";
  return fmt::format("the {} {}", spend.description, outcome);
}

Result<void> PendingSpends::lock() {
  TRY(make_directories(std::filesystem::path(path_).parent_path()));
  lock_ = FileDescriptor::open(path_ + ".lock", O_RDWR | O_CREAT, kSecretMode);
  LockStatus status = LockStatus::failed;
  const auto try_lock = [&] {
    if (lock_) status = try_lock_file(lock_);
    return status != LockStatus::busy;
  };
  if (!poll_until(std::chrono::minutes(2), try_lock))
    return fail(Code::in_use, "another command is still spending from this account");
  if (status == LockStatus::locked) return {};
  return fail(Code::io, "cannot lock {}.lock: {}", path_, std::generic_category().message(errno));
}

Result<std::vector<PendingSpend>> PendingSpends::load() const {
  std::vector<PendingSpend> spends;
  if (std::error_code error; !std::filesystem::exists(path_, error) && !error) return spends;
  const std::string text = TRY(read_text_file(path_));
  for (const std::string& line : split(text, '\n')) {
    if (line.empty()) continue;
    std::vector<std::string> fields = split(line, '\t');
    fields.resize(3);
    const auto counter = parse_int<std::uint64_t>(fields[0]);
    const auto remainder = fixed_from_hex<confidential::Point::kSize>(fields[1]);
    if (!counter || !remainder)
      return fail(Code::corrupt, "{} is damaged; check whether your last payment was executed, then delete the file",
                  path_);
    spends.push_back({*counter, *remainder, fields[2]});
  }
  return spends;
}

Result<void> PendingSpends::save(std::span<const PendingSpend> spends) const {
  std::string text;
  for (const PendingSpend& spend : spends)
    text += fmt::format("{}\t{}\t{}\n", spend.counter, to_hex(spend.remainder), spend.description);
  return write_small_file(path_, text, kSecretMode);
}

}  // namespace hanse::wallet
