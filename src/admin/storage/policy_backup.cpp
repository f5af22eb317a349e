// SPDX-License-Identifier: Apache-2.0
// Copyright the Hanse authors
#include "admin/storage/policy_backup.hpp"

#include <filesystem>

#include "access/auth/policy_history.hpp"
#include "admin/layout/policy_holders.hpp"
#include "base/config_file.hpp"
#include "base/text_encoding.hpp"
#include "node/config/paths.hpp"
#include "os/directories.hpp"
#include "os/files.hpp"

namespace hanse::admin {
namespace {

namespace fs = std::filesystem;

constexpr const char* kPolicyRestorePage = "docs/operate/backup-and-archive.md#restore-the-policy-and-the-audit-log";

std::string policy_in_backup(const std::string& backup) { return backup + "/policy/access.ini"; }
std::string copy_for_review(const node::NodeConfig& config) { return config.rpc.access_policy_file + ".restored"; }

Result<void> write_private_file(const fs::path& path, std::string_view text) {
  TRY(make_directories(path.parent_path()));
  return write_small_file(path, text, kSecretMode);
}

// The wallet secret is left out like the private keys, because it can sign sessions.
Result<void> back_up_named_files(const LoadedPolicy& loaded, const node::NodeConfig& config,
                                 const BackupWriter& writer) {
  for (const auto& [name, text] : loaded.files.named_files) {
    if (loaded.policy.wallet && trimmed(text) == loaded.policy.wallet->settings.secret) continue;
    const std::string inside = path_inside(fs::path(loaded.files.path).parent_path() / name, config.folder);
    if (!inside.empty() && !text.contains("PRIVATE KEY-----")) TRY(writer.write("policy/files/" + inside, text));
  }
  return {};
}

// It lists what stays, so that a new kind of credential is left out too.
bool grants_nothing(std::string_view section) {
  return section == "audit" || section.starts_with("role ") || section.starts_with("contract ");
}

Result<std::string> without_credentials(const std::string& saved, const std::string& path) {
  auto file = TRY(ConfigFile::parse(saved, path));
  std::string text =
      fmt::format("## Written by `hanse restore`, without clients and issuers. See {}.\n", kPolicyRestorePage);
  text += "\n[access]\n";
  for (const std::string& section : file.sections()) {
    if (!grants_nothing(section)) continue;
    text += fmt::format("\n[{}]\n", section);
    for (const std::string& key : file.keys(section))
      text += fmt::format("{} = {}\n", key, file.text_or(section, key, ""));
  }
  TRY(load_policy(path, text));
  return text;
}

}  // namespace

Result<bool> back_up_policy(const node::NodeConfig& config, BackupWriter& writer) {
  const std::string& path = config.rpc.access_policy_file;
  if (path.empty()) return false;
  const auto saved = read_small_file(path);
  if (!saved) {
    writer.leave_out(LeftOutFile::Reason::failed, "the access policy was not backed up: " + saved.error().text);
    return false;
  }
  TRY(writer.write("policy/access.ini", *saved));
  if (const auto loaded = load_policy(path, *saved)) TRY(back_up_named_files(*loaded, config, writer));
  else
    writer.leave_out(LeftOutFile::Reason::failed,
                     "the access policy was backed up, but is invalid: " + loaded.error().text);
  return true;
}

bool lacks_policy_of(const std::string& backup, const node::NodeConfig& config) {
  const std::string& path = config.rpc.access_policy_file;
  std::error_code ignored;
  return !path_inside(path, config.folder).empty() && node::path_exists(policy_in_backup(backup)) &&
         fs::symlink_status(path, ignored).type() == fs::file_type::not_found;
}

Result<bool> restore_policy(const std::string& backup, const node::NodeConfig& config, bool trusts_credentials,
                            const Notify& notify) {
  const std::string& path = config.rpc.access_policy_file;
  const std::string source = policy_in_backup(backup);
  if (!lacks_policy_of(backup, config)) {
    if (path.empty() && node::path_exists(source))
      notify(
          fmt::format("warning: the backup has an access policy, but {}/config.ini sets none, so access control is off",
                      config.folder));
    if (!path.empty() && !node::path_exists(path))
      notify(fmt::format("warning: the access policy {} is missing, and {}", path,
                         node::path_exists(source) ? "is not stored in the node's directory; its backup is " + source
                                                   : "is not in this backup"));
    return false;
  }
  const auto saved = TRY(read_small_file(source));
  // Otherwise the node would revoke each credential that the restored file lacks, as if the operator had deleted it.
  std::error_code ignored;
  fs::remove(auth::last_policy_file(config.folder), ignored);
  if (trusts_credentials && !config.failover.port) {
    TRY(write_private_file(path, saved));
    return true;
  }
  std::string review = copy_for_review(config);
  for (int number = 2; read_small_file(review).value_or(saved) != saved; ++number)
    review = fmt::format("{}-{}", copy_for_review(config), number);
  TRY(write_private_file(review, saved));
  // A pair would exchange the installed file, and so replace the other process's newer policy.
  const auto reduced = config.failover.port ? fail(Code::refused, "the other process of the pair may have a newer one")
                                            : without_credentials(saved, path);
  if (reduced) TRY(write_private_file(path, *reduced));
  notify(fmt::format(
      "warning: {}. The backup's policy may list keys that were revoked later, so it is in {} for review; see {}",
      reduced ? path + " was restored WITHOUT ITS CLIENTS AND ISSUERS"
              : fmt::format("the node cannot start, because {} was not restored: {}", path, reduced.error().text),
      review, kPolicyRestorePage));
  return true;
}

}  // namespace hanse::admin
