// SPDX-License-Identifier: Apache-2.0
// Copyright the Hanse authors
#include "server/console/database.hpp"

#include <sqlite3.h>

#include <filesystem>

#include "base/hex.hpp"
#include "keys/encryption/file_stream.hpp"
#include "os/files.hpp"
#include "server/console/shared_tables.hpp"
#include "sqlite/database.hpp"
#include "sqlite/statements.hpp"

namespace hanse::console {
namespace {

constexpr std::int64_t kSchemaVersion = 1;
constexpr std::chrono::minutes kSamplesSavedEvery{5};
constexpr std::size_t kWalVersionsAt = 18;  // of SQLite's header: two bytes, 2 with a write-ahead log and else 1
constexpr char kSettings[] = "PRAGMA busy_timeout = 2000; PRAGMA foreign_keys = ON";
constexpr char kSchema[] = R"(BEGIN;
CREATE TABLE users (name TEXT PRIMARY KEY COLLATE NOCASE, role TEXT NOT NULL, password TEXT NOT NULL);
CREATE TABLE sessions (token TEXT PRIMARY KEY, name TEXT NOT NULL REFERENCES users ON DELETE CASCADE, until_ms INTEGER);
CREATE TABLE labels (ledger TEXT, address TEXT, label TEXT NOT NULL, PRIMARY KEY (ledger, address));
CREATE TABLE contracts (ledger TEXT, address TEXT, abi TEXT NOT NULL, source TEXT NOT NULL, PRIMARY KEY (ledger, address));
CREATE TABLE sources (name TEXT PRIMARY KEY, text TEXT NOT NULL, author TEXT, at_ms INTEGER);
CREATE TABLE rules (name TEXT PRIMARY KEY, metric TEXT NOT NULL, comparison TEXT NOT NULL, threshold REAL, for_s INTEGER);
CREATE TABLE receivers (name TEXT PRIMARY KEY, kind TEXT, url TEXT, level TEXT, mail_from TEXT, mail_to TEXT, login TEXT,
                        last_error TEXT NOT NULL DEFAULT '');
CREATE TABLE alerts (id INTEGER PRIMARY KEY, key TEXT, kind TEXT, level TEXT, ledger TEXT, text TEXT, since_ms INTEGER,
                     until_ms INTEGER);
CREATE TABLE audit (id INTEGER PRIMARY KEY, at_ms INTEGER, name TEXT, address TEXT, method TEXT, arguments TEXT, error TEXT);
CREATE TABLE samples (ledger TEXT, at_s INTEGER, rate REAL, latency_ms REAL, pending REAL, peers REAL, view_changes REAL,
                      cores REAL, memory_bytes REAL, disk_free_bytes REAL, peer_bytes REAL, PRIMARY KEY (at_s, ledger)) WITHOUT ROWID;
PRAGMA user_version = 1;
COMMIT)";
// Releases that do not know these tables can still use the database, so they need no new schema version.
constexpr char kReceiverOptionsSchema[] =
    "CREATE TABLE IF NOT EXISTS receiver_options (name TEXT PRIMARY KEY REFERENCES receivers ON DELETE CASCADE, "
    "secret TEXT, ca_file TEXT)";
constexpr char kExportersSchema[] = "CREATE TABLE IF NOT EXISTS exporters (name TEXT PRIMARY KEY, url TEXT NOT NULL)";
constexpr char kExternalSessionsSchema[] =
    "CREATE TABLE IF NOT EXISTS external_sessions (token TEXT PRIMARY KEY, name TEXT NOT NULL, "
    "display_name TEXT NOT NULL, role TEXT NOT NULL, fingerprint TEXT NOT NULL, until_ms INTEGER NOT NULL)";
constexpr char kAuditChainedSchema[] = "CREATE TABLE IF NOT EXISTS audit_chained (id INTEGER PRIMARY KEY)";
constexpr char kExplorerSchema[] = R"(
CREATE TABLE IF NOT EXISTS verified_contracts (ledger TEXT, address TEXT, code_hash TEXT, level TEXT, size INTEGER,
                                               abi TEXT, source TEXT, PRIMARY KEY (ledger, address));
CREATE TABLE IF NOT EXISTS member_names (node TEXT PRIMARY KEY, name TEXT NOT NULL);
CREATE TABLE IF NOT EXISTS hourly_samples AS SELECT * FROM samples WHERE false;
CREATE UNIQUE INDEX IF NOT EXISTS sample_hours ON hourly_samples (ledger, at_s / 3600))";

// An SQLite authorizer that allows everything. It sets the bool at `writes_user_data` if the statement can change a
// table other than those of the samples.
int note_written_table(void* writes_user_data, int action, const char* table, const char* /*column*/,
                       const char* /*database*/, const char* /*trigger*/) {
  if (action != SQLITE_INSERT && action != SQLITE_UPDATE && action != SQLITE_DELETE) return SQLITE_OK;
  const std::string_view name = table;
  if (name != "samples" && name != "hourly_samples") *static_cast<bool*>(writes_user_data) = true;
  return SQLITE_OK;
}

Result<Bytes> image_of(sqlite3* handle) {
  sqlite3_int64 size = 0;
  const std::unique_ptr<std::uint8_t, void (*)(void*)> image(sqlite3_serialize(handle, "main", &size, 0), sqlite3_free);
  if (!image && size != 0) return fail(Code::io, "{}", sqlite3_errmsg(handle));
  return Bytes(image.get(), image.get() + size);
}

// A database in memory cannot have a write-ahead log.
Result<Bytes> image_of_plain_file(const std::string& path) {
  sqlite3* handle = nullptr;
  const int opened = sqlite3_open(path.c_str(), &handle);
  auto image = opened == SQLITE_OK ? image_of(handle) : fail(Code::io, "{}", sqlite3_errmsg(handle));
  sqlite3_close(handle);
  if (!image) return fail(Code::io, "{}: {}", path, image.error().text);
  if (image->size() > kWalVersionsAt + 1) (*image)[kWalVersionsAt] = (*image)[kWalVersionsAt + 1] = 1;
  return image;
}

}  // namespace

Result<void> Database::load_encrypted() {
  std::error_code ignored;
  Bytes image;
  if (std::filesystem::exists(path_ + ".enc", ignored)) {
    const auto file = TRY(encryption::DecryptedFile::open(path_ + ".enc"));
    image = TRY(file->read_all());
  } else if (std::filesystem::exists(path_, ignored)) {
    image = TRY(image_of_plain_file(path_));
  }
  if (image.empty()) return {};
  auto* const owned = static_cast<std::uint8_t*>(sqlite3_malloc64(image.size()));
  if (owned == nullptr) return fail(Code::too_large, "cannot load {}: out of memory", path_);
  std::ranges::copy(image, owned);
  const auto size = static_cast<sqlite3_int64>(image.size());
  if (sqlite3_deserialize(handle_, "main", owned, size, size,
                          SQLITE_DESERIALIZE_FREEONCLOSE | SQLITE_DESERIALIZE_RESIZEABLE) != SQLITE_OK)
    return std::unexpected(last_error());
  return {};
}

// Also saves after a key rotation. Fails while the key service cannot supply the new key.
Result<void> Database::save_encrypted(bool is_due) {
  const auto now = std::chrono::steady_clock::now();
  const auto wrapped = encryption::load_wrapped_keys(encryption::keys_file_of(path_).value_or(""));
  const bool has_changed = sqlite3_total_changes64(handle_) != saved_changes_;
  if (!(has_changed && (is_due || now - saved_at_ >= kSamplesSavedEvery)) &&
      (!wrapped || to_hex(wrapped->id) == saved_under_))
    return {};
  const auto keys = TRY(encryption::keys_for(path_));
  const auto image = TRY(image_of(handle_));
  const encryption::Key& key = keys.ring.front();
  TRY(write_small_file(path_ + ".enc", as_text(encrypt(key, image)), kSecretMode));
  saved_under_ = to_hex(key.id());
  saved_changes_ = sqlite3_total_changes64(handle_);
  saved_at_ = now;
  return {};
}

Result<std::unique_ptr<Database>> Database::open(const std::string& path) {
  std::unique_ptr<Database> made(new Database);
  made->path_ = path.empty() ? ":memory:" : path;
  const auto has_run = [&](const char* statements) {
    return sqlite3_exec(made->handle_, statements, nullptr, nullptr, nullptr) == SQLITE_OK;
  };
  const bool is_encrypted = !path.empty() && encryption::keys_file_of(path);
  if (sqlite3_open(is_encrypted ? ":memory:" : made->path_.c_str(), &made->handle_) != SQLITE_OK)
    return std::unexpected(made->last_error());
  TRY(is_encrypted ? made->load_encrypted() : Result<void>());
  if (!has_run(is_encrypted ? "PRAGMA temp_store = MEMORY; PRAGMA foreign_keys = ON" : kSettings))
    return std::unexpected(made->last_error());
  sqlite::use_rollback_journal(made->handle_);
  const auto stored = TRY(made->run("PRAGMA user_version"));
  const std::int64_t version = stored.at(0).at("user_version");
  if (version > kSchemaVersion) return fail(Code::newer_data, "{} was written by a newer version of Hanse", path);
  if (version == 0 && !has_run(kSchema)) return std::unexpected(made->last_error());
  for (const char* table :
       {kReceiverOptionsSchema, kExportersSchema, kExternalSessionsSchema, kAuditChainedSchema, kExplorerSchema})
    if (!has_run(table)) return std::unexpected(made->last_error());
  if (!is_encrypted) return made;
  TRY(made->save_encrypted(true));
  made->is_encrypted_ = true;
  std::error_code ignored;
  for (const char* ending : {"-journal", "-wal", "-shm", ""}) std::filesystem::remove(path + ending, ignored);
  return made;
}

Database::~Database() {
  if (is_encrypted_) std::ignore = save_encrypted(true);  // only samples can be lost
  sqlite3_close(handle_);
}

Error Database::last_error() const { return {Code::io, fmt::format("{}: {}", path_, sqlite3_errmsg(handle_))}; }

Result<Json> Database::run(std::string_view statement, std::initializer_list<Json> values) {
  const std::lock_guard lock(mutex_);
  const std::int64_t changes_before = sqlite3_total_changes64(handle_);
  bool is_read_only = false;
  bool writes_user_data = false;
  sqlite3_set_authorizer(handle_, note_written_table, &writes_user_data);
  auto rows = sqlite::run_statement(handle_, statement, {values.begin(), values.size()}, &is_read_only);
  sqlite3_set_authorizer(handle_, nullptr, nullptr);
  if (!rows) return fail(Code::io, "{}: {}", path_, rows.error().text);
  if (!is_read_only && names_shared_table(statement)) is_export_current_ = false;
  if (!is_encrypted_ || is_read_only) return rows;
  const bool is_due = sqlite3_total_changes64(handle_) != changes_before && writes_user_data;
  TRY(save_encrypted(is_due));
  return rows;
}

// A standby runs no other statement, so this is also where it follows a key rotation.
Result<std::optional<std::string>> Database::export_shared() {
  const std::lock_guard lock(mutex_);
  if (!is_export_current_) exported_ = TRY(export_shared_tables(handle_));
  is_export_current_ = true;
  if (is_encrypted_) std::ignore = save_encrypted(false);  // `hanse encryption status` shows an unfinished rotation.
  return exported_;
}

Result<void> Database::import_shared(const std::string& text, bool keeps_old) {
  const std::lock_guard lock(mutex_);
  is_export_current_ = false;
  TRY(import_shared_tables(handle_, text, keeps_old));
  return is_encrypted_ ? save_encrypted(true) : Result<void>();
}

}  // namespace hanse::console
