// SPDX-License-Identifier: Apache-2.0
// Copyright the Hanse authors
#include "client/outbox/store.hpp"

#include <sqlite3.h>

#include <filesystem>

#include "base/utc_time.hpp"
#include "client/outbox/store_format.hpp"
#include "codec/tars.hpp"
#include "os/directories.hpp"
#include "os/file_lock.hpp"
#include "os/files.hpp"
#include "os/poll_until.hpp"

namespace hanse::outbox {
namespace {

constexpr std::chrono::milliseconds kLockTimeout{60'000};
constexpr char kSchema[] = R"(BEGIN IMMEDIATE;
  CREATE TABLE payments (id TEXT PRIMARY KEY, network BLOB NOT NULL, finished_ms INTEGER, has_note INTEGER NOT NULL,
                         payment BLOB NOT NULL);
  CREATE INDEX by_finish ON payments (finished_ms);
  CREATE INDEX with_notes ON payments (has_note) WHERE has_note = 1;
  PRAGMA user_version = 2;
  COMMIT)";
constexpr char kSetFormat[] = "PRAGMA user_version = 2";

Result<void> run_once(sqlite::Statement& statement) {
  const auto done = statement.step();
  statement.reset();
  return done ? Result<void>() : pass(done);
}

// Returns a lock, because SQLite does not wait for another process that is setting up the same file.
Result<FileDescriptor> prepare_directory(const std::filesystem::path& file) {
  const std::filesystem::path directory = file.parent_path();
  TRY(make_directories(directory));
  auto lock = FileDescriptor::open(file.string() + ".lock", O_RDWR | O_CREAT, kSecretMode);
  if (!lock || !poll_until(kLockTimeout, [&] { return try_lock_file(lock) != LockStatus::busy; }))
    return fail(Code::io, "cannot lock the outbox {}: {}", file.string(), std::generic_category().message(errno));
  if (std::error_code error; std::filesystem::exists(file, error)) return lock;
  TRY(write_small_file(file, "", kSecretMode));
  for (const auto& parent : {directory.parent_path(), directory.parent_path().parent_path()})
    if (!parent.empty()) TRY(sync_path(parent));
  return lock;
}

Result<std::vector<Payment>> read_payments(sqlite::Statement& statement) {
  std::vector<Payment> payments;
  while (TRY(statement.step())) payments.push_back(TRY(decode_payment(as_bytes(statement.bytes(0)))));
  return payments;
}

}  // namespace

Result<std::unique_ptr<Store>> Store::open(const std::string& path, const Hash& network, const Hash& alias) {
  FileDescriptor lock;
  if (!path.empty()) lock = TRY(prepare_directory(path));
  const auto make_error = [path](int status, std::string_view message) {
    const bool is_damaged = status == SQLITE_CORRUPT || status == SQLITE_NOTADB;
    return fail(is_damaged ? Code::corrupt : Code::io, "cannot use the outbox {}: {}", path, message);
  };
  auto store = std::make_unique<Store>();
  store->network_ = network;
  store->alias_ = alias;
  store->path_ = path;
  store->database_ = TRY(sqlite::Database::open(path.empty() ? ":memory:" : path, SQLITE_OPEN_READWRITE, make_error));
  sqlite3_busy_timeout(store->database_.handle(), static_cast<int>(kLockTimeout.count()));
  const std::int64_t format = TRY(store->query_number("PRAGMA user_version"));
  if (format > kStoreFormat)
    return fail(Code::newer_data, "the outbox {} was written by a later version of Hanse", path);
  if (!sqlite::use_rollback_journal(store->database_.handle()))
    return fail(Code::io, "cannot use the outbox {}: {}", path, sqlite3_errmsg(store->database_.handle()));
  if (format == 0) TRY(store->database_.run(kSchema));
  store->delete_ = TRY(store->database_.prepare("DELETE FROM payments WHERE id = ?"));
  store->find_ = TRY(store->database_.prepare("SELECT payment FROM payments WHERE id = ?"));
  store->save_ = TRY(store->database_.prepare(
      "INSERT INTO payments VALUES (?, ?, ?, ?, ?) ON CONFLICT (id) DO UPDATE SET network = excluded.network, "
      "finished_ms = excluded.finished_ms, has_note = excluded.has_note, payment = excluded.payment"));
  if (format == 1) TRY(store->migrate_from_format_1());
  return store;
}

// Format 1 has rows for gap fillers, and may have other spellings of an ID. If it has two, the one that may have
// paid gets the ID, and the other a generated one. A cancellation of either then applies to both.
Result<void> Store::migrate_from_format_1() {
  TRY(database_.run("BEGIN IMMEDIATE; DELETE FROM payments WHERE id >= char(9) AND id < char(10)"));
  auto odd = TRY(database_.prepare(R"(SELECT payment FROM payments WHERE id GLOB '[" ]*' OR id GLOB '* ')"));
  for (Payment& payment : TRY(read_payments(odd))) {
    const auto id = parse_payment_id(payment.id);
    TRY(save({.id = std::exchange(payment.id, id.value_or(random_id())), .is_in_ledger = true}));
    if (std::optional<Payment> other = TRY(find(payment.id))) {
      const auto rank = [](const Payment& one) {
        return one.state == State::succeeded ? 2 : one.state == State::pending ? 1 : 0;
      };
      if (rank(*other) >= rank(payment)) std::swap(payment, *other);
      payment.is_cancelling |= other->state == State::cancelled || other->is_cancelling;
      other->id = random_id();
      other->is_cancelling = true;
      TRY(save(*other));
    }
    TRY(save(payment));
  }
  TRY(database_.run(kSetFormat));
  return database_.run("COMMIT");
}

Result<std::int64_t> Store::query_number(std::string_view sql) {
  auto statement = TRY(database_.prepare(sql));
  TRY(statement.step());
  return statement.integer(0);
}

Result<void> Store::update(const std::function<Result<void>(OpenPayments&)>& change) {
  TRY(database_.run("BEGIN IMMEDIATE"));
  auto done = change_and_commit(change);
  has_failed_ = !done;
  if (done) return done;
  loaded_version_.reset();
  open_ = OpenPayments();
  finished_.clear();
  std::ignore = database_.run("ROLLBACK");  // SQLite may have rolled back already.
  return done;
}

Result<void> Store::change_and_commit(const std::function<Result<void>(OpenPayments&)>& change) {
  if (has_failed_) TRY(database_.run(kSetFormat));  // Only a write shows that the disk works again.
  const std::int64_t version = TRY(query_number("PRAGMA data_version"));
  if (version != loaded_version_) {
    auto statement = TRY(database_.prepare(
        "SELECT payment FROM payments WHERE finished_ms IS NULL AND network IN (?, ?) ORDER BY rowid"));
    statement.bind_blob(as_text(network_));
    statement.bind_blob(as_text(alias_));
    open_ = OpenPayments(TRY(read_payments(statement)));
    loaded_version_ = version;
  }
  TRY(change(open_));
  TRY(open_.save_changes([&](const Payment& payment) {
    if (payment.state != State::pending) finished_[payment.id] = payment;
    return save(payment);
  }));
  return database_.run("COMMIT");
}

Result<void> Store::save(const Payment& payment) {
  if (payment.is_in_ledger && payment.note.empty()) {
    delete_.bind_text(payment.id);
    return run_once(delete_);
  }
  const bool may_be_sent = payment.state == State::not_sent && payment.transaction;
  const Bytes encoded = tars::encode(payment);
  save_.bind_text(payment.id);
  save_.bind_blob(as_text(payment.network));
  payment.state == State::pending ? save_.bind_null() : save_.bind_integer(may_be_sent ? 0 : wall_clock_ms());
  save_.bind_integer(payment.note.empty() ? 0 : 1);
  save_.bind_blob(as_text(encoded));
  return run_once(save_);
}

Result<std::optional<Payment>> Store::find(const std::string& id) {
  find_.bind_text(id);
  auto found = read_payments(find_);
  find_.reset();
  if (!found) return pass(found);
  return found->empty() ? std::nullopt : std::optional(std::move(found->front()));
}

Result<std::vector<Payment>> Store::find_with_notes() {
  auto statement = TRY(database_.prepare("SELECT payment FROM payments WHERE has_note = 1 ORDER BY rowid"));
  return read_payments(statement);
}

Result<std::vector<Payment>> Store::find_unsettled() {
  auto statement = TRY(
      database_.prepare("SELECT payment FROM payments WHERE finished_ms IS NULL OR finished_ms = 0 ORDER BY rowid"));
  return read_payments(statement);
}

Result<void> Store::add_note(const std::string& id, Bytes note) {
  return update([&](OpenPayments&) -> Result<void> {
    if (TRY(find(id))) return {};
    return save({.id = id, .note = std::move(note), .state = State::cancelled, .network = network_});
  });
}

Result<void> Store::remove_note(const std::string& id) {
  return update([&](OpenPayments& open) -> Result<void> {
    if (Payment* pending = open.change(id)) pending->note.clear();
    std::optional<Payment> payment = TRY(find(id));
    if (!payment || payment->state == State::pending) return {};
    payment->note.clear();
    return save(*payment);
  });
}

}  // namespace hanse::outbox
