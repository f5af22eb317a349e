// SPDX-License-Identifier: Apache-2.0
// Copyright the Hanse authors
#include "admin/storage/backup_drill.hpp"

#include <cerrno>
#include <cstdlib>
#include <cstring>
#include <filesystem>
#include <set>

#include "access/auth/audit/audit_search.hpp"
#include "admin/storage/sqlite_backup.hpp"
#include "base/hex.hpp"
#include "keys/encryption/encrypted_pem.hpp"
#include "keys/key_file.hpp"
#include "node/config/paths.hpp"
#include "node/stores/closed_group.hpp"
#include "node/stores/encrypted_node.hpp"
#include "node/stores/store_directory.hpp"
#include "os/files.hpp"
#include "server/backup/channels.hpp"
#include "sqlite/whole_file.hpp"
#include "storage/kv/verify_store.hpp"
#include "storage/ledger/verify_ledger.hpp"

namespace hanse::admin {
namespace {

namespace fs = std::filesystem;

// Tables never change, so on the backup's file system a hard link saves their space.
Result<void> clone_database(const fs::path& from, const fs::path& to) {
  TRY(make_private_directory(to));
  const auto names = TRY(list_files_below(from));
  if (names.empty()) return fail(Code::corrupt, "{} has no database", from.string());
  for (const std::string& name : names) {
    const bool is_table = name.contains(".sst") || name.contains(".blob");
    if (is_table && ::link((from / name).c_str(), (to / name).c_str()) == 0) continue;
    std::error_code error;
    fs::copy_file(from / name, to / name, error);
    if (!error) fs::permissions(to / name, fs::perms::owner_write, fs::perm_options::add, error);
    if (error) return fail(Code::io, "cannot write {}: {}", (to / name).string(), error.message());
  }
  return {};
}

// Each check returns what it found.
struct Drill {
  fs::path backup, ledgers, files;
  ConfigFile facts;
  OnProgress on_progress;
  const DrillRequest& request;
  Secrets secrets;
  std::vector<DrillCheck> checks = {};

  void record(std::string subject, const Result<std::string>& found) {
    checks.push_back({std::move(subject), found.has_value(), found ? *found : found.error().text});
  }
  void record_database(std::string subject, const Result<void>& checked) {
    record(std::move(subject), checked ? Result<std::string>("passed SQLite's integrity check") : pass(checked));
  }

  Result<void> check_last_block(const std::string& section, const Hash& block) {
    if (to_hex(block) == facts.text_or(section, "block_hash", "")) return {};
    return fail(Code::corrupt, "its last block does not match backup.ini");
  }

  Result<std::string> check_group(const std::string& id) {
    const fs::path source = backup / "groups" / id, data = ledgers / "groups" / id / "data";
    const auto genesis = TRY(Genesis::load(source / "genesis"));
    TRY(clone_database(source / "data", data));
    TRY(kv::verify_rocksdb(data));
    const auto ledger = TRY(node::open_ledger(data, genesis, node::NodeConfig().history_blocks));
    const auto verified = TRY(ledger::verify_ledger(*ledger->view(), with_subject(on_progress, id)));
    TRY(check_last_block(id, verified.block));
    return fmt::format("verified through block {}, {}", verified.number,
                       verified.state_root ? "with its state root" : "and its state by checksums, as it has no trie");
  }

  Result<std::string> check_channel(const node::ChannelStore& store) {
    const node::ChannelFiles copy{ledgers};
    report_progress(on_progress, {store.name() + ": verifying"});
    TRY(clone_database(node::ChannelFiles{backup}.folder_of(store), copy.folder_of(store)));
    const auto last = TRY(node::verify_channel(copy, store));
    TRY(check_last_block(store.name(), last.block));
    return fmt::format("verified through block {}", last.number);
  }

  void check_ledgers() {
    const std::vector<std::string> sections = facts.sections();
    for (const std::string& section : sections) {
      if (facts.find(section, "node")) record("group " + section, check_group(section));
      for (const std::string_view role : node::kChannelRoles) {
        if (!section.starts_with(fmt::format("{}/", role))) continue;
        const node::ChannelStore store{role, section.substr(role.size() + 1)};
        record(fmt::format("channel {} ({})", store.id, role), check_channel(store));
      }
    }
  }

  Result<std::string> check_configuration() const {
    const std::string text = TRY(read_small_file(files / "files/config.ini"));
    const auto config = TRY(node::parse_node_config(text, files / "files"));
    return fmt::format("of {} on chain {}", config.name, config.chain_id);
  }

  // A file that refers to a key device is not followed.
  Result<std::string> check_keys(const std::string& keys_file) {
    const fs::path folder = files / "keys";
    for (const std::string& group : std::vector(facts.sections()))
      if (facts.find(group, "node") && !node::path_exists(folder / "groups" / group / "node.key") &&
          !node::path_exists(files / "files/groups" / group / "node.key"))
        return fail(Code::bad_key,
                    "the backup lacks the node's key for {}, so it cannot restore a lost host; see "
                    "docs/operate/backup-and-archive.md#the-recovery-key",
                    group);
    const auto names = TRY(list_files_below(folder));
    for (const fs::path name : names) {
      std::string text = TRY(read_whole_file(folder / name));
      if (encryption::is_encrypted_pem(text)) {
        const auto keys = TRY(encryption::load_node_keys(keys_file));
        const auto sealed = encryption::encrypted_bytes_in(text);
        const auto plain = sealed ? encryption::decrypt(keys.ring, *sealed) : sealed;
        if (!plain) return std::unexpected(keys.explain(name.native(), plain.error()));
        text = as_text(*plain);
      }
      const std::string id = facts.text_or(name.parent_path().filename().native(), "node", "");
      if (name.filename() != "node.key" || id.empty() || !encryption::has_open_private_key(text)) continue;
      if (to_hex(TRY(key_from_pem(text)).public_key) != id)
        return fail(Code::bad_key, "{} is not the key of the node whose ledger was backed up", name.native());
    }
    return fmt::format("{} file(s)", names.size());
  }

  Result<std::string> check_policy() const {
    const auto policy = TRY(ConfigFile::load(files / "policy/access.ini"));
    return fmt::format("{} section(s)", policy.sections().size());
  }

  // A loss that the log itself records happened before the backup.
  Result<std::string> check_audit_log(const std::string& name) const {
    const auto log = TRY(auth::verify_audit_log(files / "audit-logs" / name));
    if (log.problem && log.problem->text != log.open_loss)
      return fail(Code::corrupt, "{}: {}", fs::path(log.problem->file).filename().string(), log.problem->text);
    return fmt::format("{} record(s) verified{}", log.records, log.open_loss.empty() ? "" : "; " + log.open_loss);
  }

  Result<void> check_files(const std::string& keys_file) {
    const auto left_out = TRY(read_left_out(backup));
    if (!left_out) {
      checks.push_back({"other parts", false, "none, so this backup of release 0.2.0 cannot restore a lost host"});
      return {};
    }
    TRY(unpack_backup(backup, kBackupParts, keys_file, files));
    record("configuration", check_configuration());
    TRY(write_secret_files(secrets, files / "keys"));
    const bool has_keys = node::path_exists(files / "keys");
    if (!has_keys && !request.skips_sealed_keys && node::path_exists(backup / kSealedKeysFile))
      checks.push_back({"private keys", false, "they are encrypted; add --recovery-key to check them", true});
    else if (has_keys || !request.skips_sealed_keys) record("private keys", check_keys(keys_file));
    if (node::path_exists(files / "policy")) record("access policy", check_policy());
    const auto audit_files = TRY(list_files_below(files / "audit-logs"));
    std::set<std::string> logs;
    for (const std::string& file : audit_files) logs.insert(fs::path(file).parent_path());
    for (const std::string& log : logs) record(fmt::format("audit log ({})", log), check_audit_log(log));
    if (has_console_in(files)) record_database("console data", verify_console_copy(files));
    if (has_ca_in(files)) record_database("Fabric CA", sqlite::check_integrity(files / "sqlite/ca.db"));
    for (const auto& [reason, text] : *left_out)
      checks.push_back({"not in the backup", reason != LeftOutFile::Reason::failed, text});
    return {};
  }
};

// A new host would not have the password file either.
Result<void> use_sealed_password(const std::string& password, const std::string& directory) {
  if (password.empty()) return {};
  std::error_code ignored;
  auto keys = TRY(encryption::load_wrapped_keys(node::keys_file_in(directory)));
  keys.service.password_file = fs::absolute(directory + "/encryption.password", ignored);
  TRY(write_small_file(keys.service.password_file, password, kSecretMode, false));
  return write_small_file(node::keys_file_in(directory), encryption::to_text(keys), kSecretMode, false);
}

Result<std::string> make_drill_directory() {
  std::error_code error;
  std::string path = fs::temp_directory_path(error) / "hanse-drill-XXXXXX";
  if (error || ::mkdtemp(path.data()) == nullptr)
    return fail(Code::io, "cannot create a temporary directory: {}; set TMPDIR or use --into",
                error ? error.message() : std::strerror(errno));
  return path;
}

}  // namespace

Verdict verdict_of(const std::vector<DrillCheck>& checks) {
  Verdict verdict;
  for (const DrillCheck& check : checks)
    if (check.is_omitted) verdict.omit(check.subject + ": " + check.detail);
    else if (!check.is_good) verdict.fail();
  return verdict;
}

Result<std::vector<DrillCheck>> drill_backup(const DrillRequest& request, const OnProgress& on_progress) {
  std::error_code ignored;
  if (!request.into.empty() && !node::is_vacant(request.into))
    return fail(Code::bad_config, "{} already exists; use a new or empty directory", request.into);
  const fs::path inside = fs::relative(fs::absolute(request.into, ignored), request.backup, ignored);
  if (!request.into.empty() && !inside.empty() && *inside.begin() != "..")
    return fail(Code::bad_config, "{} is inside the backup; use another directory", request.into);
  TRY(check_is_one_backup(request.backup));
  auto facts = TRY(node::verify_backup(request.backup, on_progress));
  const std::string ledgers = TRY(request.into.empty() ? make_drill_directory() : Result<std::string>(request.into));
  std::optional<ScratchDirectory> temporary;
  if (request.into.empty()) temporary.emplace(ledgers);
  const std::string files = request.files_into.empty() ? ledgers : request.files_into;
  Secrets secrets = TRY(open_backup_secrets(request.backup, request.recovery_key_file));
  Drill drill{request.backup, ledgers, files, std::move(facts), on_progress, request, std::move(secrets)};
  drill.checks.push_back({"checksums", true, "all files match"});
  const std::string own_keys = node::keys_file_in(request.backup), keys_file = node::keys_file_in(files);
  for (const std::string& directory : std::set{ledgers, files}) {
    TRY(make_private_directory(directory));
    if (node::path_exists(own_keys))
      TRY(node::copy_keys_file(request.keys_file.empty() ? own_keys : request.keys_file, directory));
    if (request.keys_file.empty()) TRY(use_sealed_password(drill.secrets.password, directory));
  }
  if (node::path_exists(own_keys)) {
    TRY(encryption::load_node_keys(keys_file));
    drill.checks.push_back({"encryption key", true, "unwrapped by its key service"});
  }
  drill.check_ledgers();
  if (const auto checked = drill.check_files(keys_file); !checked) drill.record("other parts", pass(checked));
  return std::move(drill.checks);
}

}  // namespace hanse::admin
