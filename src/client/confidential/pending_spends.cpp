// SPDX-License-Identifier: Apache-2.0
// Copyright the Hanse authors
#include "client/confidential/pending_spends.hpp"

#include <filesystem>

#include "base/hex.hpp"
#include "base/parse_int.hpp"
#include "base/split.hpp"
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

Result<void> migrate_note_file(const std::string& path, const Hash& domain, outbox::Store& store) {
  if (std::error_code error; !std::filesystem::exists(path, error) && !error) return {};
  for (const std::string& line : split(TRY(read_text_file(path)), '\n')) {
    if (line.empty()) continue;
    std::vector<std::string> fields = split(line, '\t');
    fields.resize(3);
    const auto counter = parse_int<std::uint64_t>(fields[0]);
    const auto remainder = fixed_from_hex<confidential::Point::kSize>(fields[1]);
    if (!counter || !remainder)
      return fail(Code::corrupt, "{} is damaged; check whether your last payment was executed, then delete the file",
                  path);
    const PendingSpend spend{*counter, *remainder, fields[2], domain, {}, false, true};
    TRY(store.add_note("note-" + fields[1], tars::encode(spend)));
  }
  if (std::error_code ignored; store.is_durable()) std::filesystem::remove(path, ignored);
  return {};
}

Result<PendingSpends> PendingSpends::open(const Token& token, const Address& account, const KeyPair* key) {
  const std::string path =
      fmt::format("{}/confidential/{}-{}", shell::user_directory(), to_hex(token.domain()), to_hex(account));
  FileDescriptor lock = TRY(key != nullptr ? lock_account(path) : Result<FileDescriptor>());
  outbox::Outbox outbox = TRY(client::open_outbox(token.endpoint(), account, key));
  TRY(migrate_note_file(path, token.domain(), outbox.store()));
  return PendingSpends(std::move(lock), token.domain(), std::move(outbox));
}

Result<std::vector<PendingSpend>> PendingSpends::load() {
  std::vector<PendingSpend> spends;
  for (const outbox::Payment& payment : TRY(outbox_.store().find_with_notes())) {
    auto spend = TRY(tars::decode<PendingSpend>(payment.note));
    spend.id = payment.id;
    if (!spend.is_migrated && !is_superseded(payment)) spend.state = payment.state;
    // Another node may have accepted what one has rejected.
    if (payment.state == outbox::State::not_sent && payment.transaction)
      spend.state = TRY(outbox_.find(payment.id)).value_or(payment).state;
    if (spend.domain == domain_) spends.push_back(std::move(spend));
  }
  return spends;
}

Result<void> PendingSpends::remove_if(const std::function<bool(const PendingSpend&)>& is_done) {
  for (const PendingSpend& spend : TRY(load()))
    if (is_done(spend)) TRY(outbox_.store().remove_note(spend.id));
  return {};
}

Result<void> PendingSpends::settle() {
  for (const PendingSpend& spend : TRY(load())) {
    if (spend.is_migrated || spend.state != outbox::State::pending) continue;
    if (!spend.has_users_id) TRY(outbox_.cancel(spend.id));
    const auto settled = client::finish_payment(outbox_, spend.id);
    if (!settled)
      return fail(settled.error(), "the earlier {} comes first, but {}", spend.description, settled.error().text);
  }
  return {};
}

Result<bool> PendingSpends::has_payment(const std::string& id) {
  auto payment = TRY(outbox_.find(id));
  if (!payment || payment->state == outbox::State::not_sent) return false;
  if (TRY(outbox_.store().find(id))) return true;
  payment->has_own_digest = true;
  TRY(outbox::check_content(*payment, Hash()));
  return fail(Code::in_use, "payment {} has the status {}", id, name_of(payment->state));
}

}  // namespace hanse::wallet
