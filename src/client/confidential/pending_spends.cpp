// SPDX-License-Identifier: Apache-2.0
// Copyright the Hanse authors
#include "client/confidential/pending_spends.hpp"

#include <filesystem>

#include "base/hex.hpp"
#include "base/parse_int.hpp"
#include "base/split.hpp"
#include "base/utc_time.hpp"
#include "client/requests/sending.hpp"
#include "client/shell/named_files.hpp"
#include "codec/tars.hpp"
#include "os/directories.hpp"
#include "os/file_lock.hpp"
#include "os/files.hpp"
#include "os/poll_until.hpp"

namespace hanse::wallet {
namespace {

Result<FileDescriptor> lock_account(const std::string& path) {
  TRY(make_directories(std::filesystem::path(path).parent_path()));
  auto lock = FileDescriptor::open(path + ".lock", O_RDWR | O_CREAT, kSecretMode);
  LockStatus status = LockStatus::failed;
  const auto try_lock = [&] {
    if (lock) status = try_lock_file(lock);
    return status != LockStatus::busy;
  };
  if (!poll_until(std::chrono::minutes(2), try_lock))
    return fail(Code::in_use, "another command is still spending from this account");
  if (status == LockStatus::locked) return lock;
  return fail(Code::io, "cannot lock {}.lock: {}", path, std::generic_category().message(errno));
}

}  // namespace

SpendStatus status_of(const PendingSpend& spend, const AccountState& account) {
  if (account.counter == spend.counter) return SpendStatus::waiting;
  for (const StoredBucket& bucket : account.buckets)
    if (confidential::Point::of(bucket.data) == spend.remainder) return SpendStatus::executed;
  if (account.counter < spend.counter || spend.state == outbox::State::pending) return SpendStatus::unknown;
  return spend.state == outbox::State::succeeded ? SpendStatus::executed : SpendStatus::failed;
}

std::string describe(const PendingSpend& spend, SpendStatus status) {
  const char* outcome = "may have been executed; look for it in the account's transactions";
  if (status == SpendStatus::waiting) outcome = "has not been executed; the account's next spend replaces it";
  if (status == SpendStatus::executed) outcome = "was executed";
  if (status == SpendStatus::failed) outcome = "was not executed";
  return fmt::format("the {} {}", spend.description, outcome);
}

Result<std::vector<PendingSpend>> load_note_file(const std::string& path) {
  std::vector<PendingSpend> spends;
  if (std::error_code error; !std::filesystem::exists(path, error) && !error) return spends;
  const std::string text = TRY(read_text_file(path));
  for (const std::string& line : split(text, '\n')) {
    if (line.empty()) continue;
    std::vector<std::string> fields = split(line, '\t');
    fields.resize(3);
    const auto counter = parse_int<std::uint64_t>(fields[0]);
    const auto remainder = fixed_from_hex<confidential::Point::kSize>(fields[1]);
    if (!counter || !remainder)
      return fail(Code::corrupt, "{} is damaged; check whether your last payment was executed, then delete the file",
                  path);
    spends.push_back({*counter, *remainder, fields[2]});
  }
  return spends;
}

Result<PendingSpends> PendingSpends::open(const Token& token, const Address& account, const KeyPair* key) {
  std::string path =
      fmt::format("{}/confidential/{}-{}", shell::user_directory(), to_hex(token.domain()), to_hex(account));
  FileDescriptor lock = TRY(key != nullptr ? lock_account(path) : Result<FileDescriptor>());
  outbox::Outbox outbox = TRY(client::open_outbox(token.endpoint(), account, key));
  return PendingSpends(std::move(path), std::move(lock), token.domain(), std::move(outbox));
}

Result<std::vector<PendingSpend>> PendingSpends::load() {
  auto spends = TRY(load_note_file(path_));
  for (const outbox::Payment& payment : TRY(outbox_.store().find_with_notes())) {
    auto spend = TRY(tars::decode<PendingSpend>(payment.note));
    spend.id = payment.id;
    spend.state = payment.state;
    if (spend.domain == domain_) spends.push_back(std::move(spend));
  }
  return spends;
}

Result<void> PendingSpends::remove_if(const std::function<bool(const PendingSpend&)>& is_done) {
  std::string kept;
  bool changes_file = false;
  for (const PendingSpend& spend : TRY(load())) {
    if (!spend.id.empty())
      TRY(is_done(spend) ? outbox_.store().remove_note(spend.id, wall_clock_ms()) : Result<void>());
    else if (is_done(spend)) changes_file = true;
    else kept += fmt::format("{}\t{}\t{}\n", spend.counter, to_hex(spend.remainder), spend.description);
  }
  return changes_file ? write_small_file(path_, kept, kSecretMode) : Result<void>();
}

Result<void> PendingSpends::settle() {
  for (const PendingSpend& spend : TRY(load())) {
    if (spend.id.empty() || spend.state != outbox::State::pending) continue;
    if (!spend.has_users_id) TRY(outbox_.cancel(spend.id));
    const auto settled = client::finish_payment(outbox_, spend.id);
    if (!settled)
      return fail(settled.error(), "the earlier {} comes first, but {}", spend.description, settled.error().text);
  }
  return {};
}

Result<bool> PendingSpends::has_payment(const std::string& id) { return TRY(outbox_.store().find(id)).has_value(); }

}  // namespace hanse::wallet
