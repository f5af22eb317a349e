// SPDX-License-Identifier: Apache-2.0
// Copyright the Hanse authors
#include "admin/storage/sqlite_backup.hpp"

#include <filesystem>

#include "admin/process/node_pair.hpp"
#include "admin/storage/config_backup.hpp"
#include "base/utc_time.hpp"
#include "node/config/paths.hpp"
#include "node/stores/encrypted_node.hpp"
#include "node/stores/store_directory.hpp"
#include "os/directories.hpp"
#include "os/files.hpp"
#include "server/console/database.hpp"
#include "sqlite/whole_file.hpp"

namespace hanse::admin {
namespace {

namespace fs = std::filesystem;

// Returns the file that the console loads from this directory, which need not exist.
std::string console_file_in(const std::string& directory) {
  const std::string plain = directory + "/console.db";
  return node::path_exists(plain + ".enc") ? plain + ".enc" : plain;
}

std::string ca_database_of(const std::string& node_folder) { return node_folder + "/" + kCaInNode + "/ca.db"; }

Result<bool> write_database_image(const Result<std::string>& image, const std::string& name, BackupWriter& writer) {
  if (image) TRY(writer.write("sqlite/" + name, *image));
  else writer.leave_out(LeftOutFile::Reason::failed, image.error().text);
  return image.has_value();
}

// SQLite would apply the journal or write-ahead log of a lost database to the restored one.
Result<void> set_aside_sqlite_log(const std::string& database, const Notify& notify) {
  for (const std::string& path : {database + "-journal", database + "-wal", database + "-shm"}) {
    if (!node::path_exists(path)) continue;
    const std::string aside = fmt::format("{}.before-{}", path, wall_clock_ms());
    TRY(publish_path(path, aside));
    notify(fmt::format("warning: {} belongs to the lost database, and was renamed to {}", path, aside));
  }
  return {};
}

// Returns the number of disabled passwords. No password hashes to a text that ends in a hyphen.
Result<std::size_t> end_console_logins(const std::string& path, bool keeps_passwords) {
  const auto database = TRY(console::Database::open(path));
  TRY(database->run("DELETE FROM sessions"));
  TRY(database->run("DELETE FROM external_sessions"));
  if (keeps_passwords) return std::size_t{0};
  const auto users =
      TRY(database->run("UPDATE users SET password = substr(password, 1, length(password) - 1) || '-' RETURNING name"));
  return users.size();
}

}  // namespace

// The console replaces its encrypted file atomically.
Result<bool> back_up_console(const node::NodeConfig& config, BackupWriter& writer) {
  const fs::path path = console_file_in(node::console_folder(config.folder));
  if (!node::path_exists(path)) return false;
  return write_database_image(path.extension() == ".enc" ? read_whole_file(path) : sqlite::read_image(path),
                              path.filename(), writer);
}

Result<bool> back_up_ca(const std::string& node_folder, BackupWriter& writer) {
  if (!node::entry_exists(node_folder + "/" + kCaInNode)) return false;
  return write_database_image(sqlite::read_image(ca_database_of(node_folder)), "ca.db", writer);
}

bool has_console_in(const std::string& source) { return node::path_exists(console_file_in(source + "/sqlite")); }
bool has_ca_in(const std::string& source) { return node::path_exists(source + "/sqlite/ca.db"); }

bool lacks_console_of(const std::string& source, const std::string& node_folder) {
  return has_console_in(source) && std::ranges::none_of(pair_members(node_folder), [](const LocalProcess& member) {
           return node::entry_exists(console_file_in(node::console_folder(member.folder)));
         });
}

// A missing link may have been deleted on purpose, and a dangling one may lead to a volume that is not mounted.
bool lacks_ca_of(const std::string& source, const std::string& node_folder, bool trusts_credentials) {
  const std::string database = ca_database_of(node_folder);
  if (!has_ca_in(source) || !node::path_exists(node_folder + "/" + kCaInNode)) return false;
  return !node::entry_exists(database) && (trusts_credentials || !node::entry_exists(database + ".restored"));
}

Result<void> restore_console(const std::string& source, const std::string& node_folder, bool trusts_credentials,
                             const Notify& notify) {
  const fs::path saved = console_file_in(source + "/sqlite"), folder = node::console_folder(node_folder);
  TRY(make_private_directory(folder));
  const ScratchDirectory scratch(folder / "restoring");
  scratch.clear();
  TRY(make_private_directory(scratch.path()));
  TRY(write_small_file(scratch.path() / saved.filename(), TRY(read_whole_file(saved)), kSecretMode, false));
  const std::size_t disabled = TRY(end_console_logins(scratch.path() + "/console.db", trusts_credentials));
  if (disabled > 0)
    notify(
        fmt::format("warning: the passwords of {} console user(s) are disabled, because users may have been removed "
                    "after the backup; set new ones with `hanse console {} save-user --accept overwrite`",
                    disabled, node_folder));
  TRY(set_aside_sqlite_log(folder / "console.db", notify));
  const fs::path ready = console_file_in(scratch.path());
  TRY(sync_path(ready));
  TRY(sync_path(node_folder));
  return publish_path(ready, folder / ready.filename());
}

Result<void> restore_ca(const std::string& source, const std::string& node_folder, bool trusts_credentials,
                        const Notify& notify) {
  const std::string database = ca_database_of(node_folder);
  TRY(restore_ca_files(source, node_folder, notify));
  TRY(set_aside_sqlite_log(database, notify));
  if (!trusts_credentials)
    notify(
        fmt::format("warning: the Fabric CA does not start yet. Its backup lacks later revocations, so it is in "
                    "{}.restored for review; see docs/operate/fabric-ca.md#back-up-a-ca",
                    database));
  return write_small_file(trusts_credentials ? database : database + ".restored",
                          TRY(read_whole_file(source + "/sqlite/ca.db")), kSecretMode);
}

Result<void> verify_console_copy(const std::string& copy) {
  const std::string path = copy + "/sqlite/console.db";
  if (node::path_exists(path)) return sqlite::check_integrity(path);
  TRY(encryption::keys_for(path));  // Without keys, the next line would create an empty database.
  const auto database = TRY(console::Database::open(path));
  const auto rows = TRY(database->run("PRAGMA integrity_check(1)"));
  const std::string verdict = rows.empty() ? "no result" : rows.front().value("integrity_check", "no result");
  if (verdict == "ok") return {};
  return fail(Code::corrupt, "{}.enc: {}", path, verdict);
}

}  // namespace hanse::admin
