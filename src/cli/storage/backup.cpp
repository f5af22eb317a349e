// SPDX-License-Identifier: Apache-2.0
// Copyright the Hanse authors
#include "admin/storage/backup_drill.hpp"
#include "admin/storage/backup_rotation.hpp"
#include "base/hex.hpp"
#include "cli/command.hpp"
#include "cli/parser/risks.hpp"
#include "cli/progress/progress_bar.hpp"
#include "codec/json_writer.hpp"
#include "server/backup/backup_schedule.hpp"
#include "services/signer/signer_directory.hpp"

namespace hanse::cli {
namespace {

constexpr const char* kRecoveryKeyHelp = "your recovery.key, which decrypts the node's keys in the backup";

std::string line_of(const std::string& name, std::string_view verb, std::uint64_t number, const Hash& block,
                    bool silent, bool waits_for_members) {
  std::string line = fmt::format("{}  {} through block {} ({:.18}…)", name, verb, number, to_hex0x(block));
  if (silent) line += "; voting resumes after about 16 more blocks, or under Raft after an election";
  if (waits_for_members) line += "; voting resumes once the other members are running and this node is in sync";
  return line + "\n";
}

Answer render_backup(const node::BackedUp& all, std::string_view folder, std::string_view verb,
                     const std::vector<std::string>& deleted = {}) {
  Answer answer;
  JsonWriter json;
  json.begin_object().key("folder").text(folder).key("groups").begin_array();
  for (const std::string& id : all.kept) answer.text += id + "  already has a database, which was left unchanged\n";
  for (const node::BackedUpGroup& group : all.groups) {
    answer.text += line_of(group.id, verb, static_cast<std::uint64_t>(group.number), group.block, group.silent,
                           group.waits_for_members);
    json.begin_object().key("group").text(group.id).key("block_number").number(group.number);
    json.key("block_hash").hex(group.block);
    json.key("silent").boolean(group.silent).end_object();
  }
  json.end_array().key("channels").begin_array();
  for (const auto& [store, number, block, silent, waits_for_members] : all.channels) {
    answer.text +=
        line_of(fmt::format("channel {} ({})", store.id, store.role), verb, number, block, silent, waits_for_members);
    json.begin_object().key("channel").text(store.id).key("role").text(store.role).key("block_number").number(number);
    json.key("block_hash").hex(block).key("silent").boolean(silent).end_object();
  }
  json.end_array().key("access_policy").boolean(all.has_policy).key("audit_logs").begin_array();
  if (all.has_policy) answer.text += fmt::format("access policy  {}\n", verb);
  for (const std::string& name : all.audit_logs) {
    answer.text += fmt::format("audit log ({})  {}\n", name, verb);
    json.text(name);
  }
  const auto list = [&](std::string_view key, const std::vector<std::string>& names, std::string_view outcome) {
    json.end_array().key(key).begin_array();
    for (const std::string& name : names) {
      answer.text += fmt::format("{}  {}\n", name, outcome);
      json.text(name);
    }
  };
  list("parts", all.parts, verb);
  list("kept_parts", all.kept_parts, "was left unchanged, because the node's own may be newer");
  list("left_out", all.left_out, "is not in the backup; keep a copy elsewhere");
  list("deleted", deleted, "deleted");
  answer.json = json.end_array().end_object().take();
  return answer;
}

Result<Answer> run_signer_backup(const std::string& folder, const std::string& to) {
  Answer answer{fmt::format("backed up the signer to {}\n", to)};
  JsonWriter json;
  json.begin_object().key("left_out").begin_array();
  for (const std::string& name : TRY(signer::back_up_signer(folder, to))) {
    answer.text += fmt::format("{} is not in the backup; keep a copy elsewhere\n", name);
    json.text(name);
  }
  answer.json = json.end_array().end_object().take();
  answer.verdict = Verdict();
  return answer;
}

Result<Answer> run_backup(const std::string& node_folder, const std::string& to, std::optional<std::uint32_t> keep,
                          BackupOptions options, Format format) {
  if (signer::is_signer_directory(node_folder)) {
    if (keep || options.with_keys) return fail(Code::bad_request, "--keep and --with-keys do not apply to a signer");
    return run_signer_backup(node_folder, to);
  }
  options.is_scheduled = TRY(node::attach_to_schedule());
  ProgressBar bar(format);
  options.on_progress = bar.on_progress();
  const RotatedBackup written = keep ? TRY(rotate_backups(node_folder, to, *keep, options, bar.notify()))
                                     : RotatedBackup{to, TRY(back_up(node_folder, to, bar.notify(), options))};
  Answer answer = render_backup(written.report.contents, written.path, "backed up", written.deleted);
  if (keep) answer.text += written.path + "  passed its drill\n";
  answer.verdict = written.report.verdict;
  // A schedule repeats a failed backup early, which would push the older backups out of the series.
  if (!options.is_scheduled) answer.verdict->add(written.report.keys);
  return answer;
}

Result<Answer> run_drill(const DrillRequest& request, Format format) {
  ProgressBar bar(format);
  const auto checks = TRY(drill_backup(request, bar.on_progress()));
  const Verdict verdict = verdict_of(checks);
  Answer answer{.verdict = verdict};
  JsonWriter json;
  json.begin_object().key("passed").boolean(verdict.has_passed()).key("checks").begin_array();
  for (const auto& [subject, is_good, detail, is_omitted] : checks) {
    if (!is_omitted) answer.text += fmt::format("{:<6}  {}: {}\n", is_good ? "ok" : "FAILED", subject, detail);
    json.begin_object().key("subject").text(subject).key("passed").boolean(is_good);
    json.key("detail").text(detail).end_object();
  }
  answer.json = json.end_array().end_object().take();
  return answer;
}

void add_drill(Commands& commands) {
  auto request = std::make_shared<DrillRequest>();
  Command& drill = commands.add(
      commands.root(), "drill",
      "restore a backup into a temporary directory and verify it, without contacting the chain",
      "hanse drill /mnt/backups/node0-monday", [request](Format format) { return run_drill(*request, format); });
  drill.add_option("BACKUP", request->backup, "backup directory written by `hanse backup`")->required();
  drill.add_option("--into", request->into, "use this new or empty directory, and keep the restored files");
  drill.add_option("--recovery-key", request->recovery_key_file, kRecoveryKeyHelp)->type_name("FILE");
  drill.add_option("--encryption-file", request->keys_file,
                   "the node's current encryption.ini, if the password or key service has changed since the backup");
}

Result<Answer> run_restore(const std::string& from, const std::string& node_folder, node::RestoreOptions options,
                           Format format) {
  ProgressBar bar(format);
  options.on_progress = bar.on_progress();
  const RestoreReport restored = TRY(restore_backup(from, node_folder, options, bar.notify()));
  Answer answer = render_backup(restored.contents, node_folder, "restored");
  answer.text += restored.next_step;
  return answer;
}

}  // namespace

void add_backup(Commands& commands) {
  struct Options {
    std::string node, backup;
    std::optional<std::uint32_t> keep;
    BackupOptions written;
    node::RestoreOptions restore;
  };
  auto options = std::make_shared<Options>();
  Command& backup =
      commands.add(commands.root(), "backup", "back up a whole running or stopped node, and verify the backup",
                   "hanse backup /tmp/chain/node0 /mnt/backups/node0-monday", [options](Format format) {
                     return run_backup(options->node, options->backup, options->keep, options->written, format);
                   });
  backup.add_option("DIR", options->node, "node or signer directory")->required();
  backup.add_option("TO", options->backup, "new or empty directory on another disk")->required();
  backup
      .add_option("--keep", options->keep,
                  "add a numbered backup to TO, drill it, and keep only this many of the node's verified backups there")
      ->check(Range(1U, 100'000U));
  backup.add_flag("--with-keys", options->written.with_keys,
                  "include an unencrypted node's private keys in plaintext, instead of encrypted for the recovery key");
  Command& restored = commands.add(
      commands.root(), "restore", "restore a whole node, or the parts that it has lost, from a backup",
      "hanse restore /mnt/backups/node0-monday /tmp/chain/node0",
      [options](Format format) { return run_restore(options->backup, options->node, options->restore, format); });
  restored.add_option("FROM", options->backup, "backup directory written by `hanse backup`")->required();
  restored.add_option("DIR", options->node, "directory of a stopped node, or a new directory")->required();
  restored.add_option("--recovery-key", options->restore.recovery_key_file, kRecoveryKeyHelp)->type_name("FILE");
  restored.add_option("--group", options->restore.group, "restore only this group, instead of all missing databases");
  add_risks(
      restored, options->restore.accepted,
      {{Risk::rollback, "voting resumes from the newest backup; only for restoring every member"},
       {Risk::data_loss, "newer blocks in TiKV, or in another backup, database or archive, are abandoned"},
       {Risk::absent_members, "members that are offline are not waited for, and blocks that only they have are lost"},
       {Risk::old_credentials,
        "the backup's API keys, console passwords and Fabric CA come into force, even if revoked later"}});
  add_drill(commands);
}

}  // namespace hanse::cli
