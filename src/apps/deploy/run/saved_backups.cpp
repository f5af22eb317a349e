// SPDX-License-Identifier: Apache-2.0
// Copyright the Hanse authors
#include "apps/deploy/run/saved_backups.hpp"

#include <algorithm>
#include <filesystem>
#include <fstream>

#include "admin/storage/backup_files.hpp"
#include "admin/storage/backup_summary.hpp"
#include "admin/storage/sealed_keys.hpp"
#include "apps/deploy/file/section.hpp"
#include "apps/deploy/plan/steps/backup_steps.hpp"
#include "base/encoding/base64.hpp"
#include "base/hex.hpp"
#include "base/utc_time.hpp"
#include "keys/key_file.hpp"
#include "keys/recovery_key.hpp"
#include "node/config/paths.hpp"
#include "node/journal/staged_files.hpp"
#include "node/stores/recovery/backup.hpp"
#include "node/stores/store_directory.hpp"
#include "os/directories.hpp"
#include "os/files.hpp"

namespace hanse::deploy {
namespace {

namespace fs = std::filesystem;

constexpr std::string_view kFileMarker = "hanse-deploy file ";

// It uses the node's own release and not the agent, so that it works on every host. `--keep` adds a drill. The node's
// schedule has the lock on backup.id while it runs. The inner script must not contain single quotes.
constexpr std::string_view kSendBackup = R"sh(
[ -n "$user" ] || owner="runuser -u hanse --"
exec $sudo $owner sh -c '
set -e
cd "$2"
out=$2/backup.outgoing
rm -rf "$out"
trap "rm -rf \"\$out\"" EXIT
trap "exit 1" HUP INT PIPE TERM
[ "$(df -k --output=avail . | tail -n 1)" -gt $(($(du -skc groups fabric 2>/dev/null | tail -n 1 | cut -f 1) + 262144)) ] ||
  { echo "$2 has no room for a temporary copy of the ledger" >&2; exit 1; }
for attempt in 1 2 3; do
  [ ! -e backup.id ] || flock backup.id true
  if said=$(nice "$1" backup "$2" "$out" --keep 1 2>&1); then break; fi
  [ $attempt != 3 ] || { echo "$said" >&2; exit 1; }
  sleep 2
done
cd "$(ls -d "$out"/*Z | tail -n 1)"
find . -type f -printf "%P\n" | while read -r name; do
  echo && echo "hanse-deploy file $name"
  base64 -w 1048576 "$name"
done
rm -rf "$out"
echo && echo "hanse-deploy done"
' sh "$install/releases/$release/bin/hanse" "$data/$process")sh";

std::string recovery_key_path(const Deployment& deployment) { return deployment.directory + "/" + kRecoveryKeyFile; }

fs::path sealed_keys_of(const Deployment& deployment, const std::string& node) {
  return fs::path(deployment.directory) / kSealedKeysDirectory / node;
}

Result<std::string> node_id_in(const std::string& envelope, const std::string& recovery_key) {
  return to_hex(TRY(key_from_pem(TRY(open_envelope(envelope, recovery_key)))).public_key);
}

Result<void> save_keys(const Deployment& deployment, Connection& agent, const Step& step, const LocalState& local) {
  const std::string recovery_key = TRY(read_text_file(recovery_key_path(deployment)));
  for (const auto& [group, id] : step.node_ids) {
    const Text envelope = TRY(agent.call(SealKeyRequest{step.process, group, local.recovery_certificate}));
    if (!is_plain_name(group) || node_id_in(envelope.text, recovery_key) != id)
      return fail(Code::bad_key, "the host did not send the node's key for {}", group);
    const std::string path = sealed_keys_of(deployment, step.process) / group;
    TRY(node::create_parent_directories(path));
    TRY(write_small_file(path, envelope.text, kSecretMode));
  }
  return {};
}

// The host is not trusted with the paths.
Result<void> receive_files(SshSession& session, const fs::path& to) {
  const std::chrono::seconds timeout(kEncryptionSecondsMax);
  std::ofstream file;
  for (std::string line = TRY(session.read_marker(timeout)); line != "hanse-deploy done";) {
    if (line.starts_with(kFileMarker)) {
      const fs::path name = line.substr(kFileMarker.size());
      if (name.is_absolute() || std::ranges::count(name, fs::path("..")) > 0)
        return fail(Code::bad_frame, "the host sent a file outside the backup");
      TRY(make_directories((to / name).parent_path()));
      file = std::ofstream(to / name, std::ios::binary);
    } else {
      file << TRY(from_base64(line)) << std::flush;
    }
    if (!file) return fail(Code::io, "cannot write to {}: {}", to.string(), std::generic_category().message(errno));
    auto next = session.stream().read_line(timeout);
    if (!next) return std::unexpected(session.explain(next.error()));
    line = std::move(*next);
  }
  return {};
}

Result<std::string> download_backup(const Deployment& deployment, const Step& step, const LocalState& local) {
  if (!is_plain_name(step.text)) return fail(Code::bad_request, "{} is not installed", step.process);
  const fs::path directory = fs::path(deployment.directory) / step.path;
  const admin::ScratchDirectory partial(directory / "partial");
  TRY(admin::make_private_directory(directory));
  TRY(node::begin_filling(partial.path()));
  const std::string script = fmt::format("owner= release={} process={}{}", step.text, step.process, kSendBackup);
  const auto session = TRY(start_script(deployment, *deployment.find_host(step.host), script));
  TRY(receive_files(*session, partial.path()));
  TRY(node::finish_filling(partial.path()));
  TRY(node::verify_backup(partial.path()));
  TRY(admin::open_backup_secrets(partial.path(), recovery_key_path(deployment)));
  std::string name = utc_text_ms(wall_clock_ms());
  std::erase_if(name, [](char c) { return c == '-' || c == ':'; });
  TRY(publish_path(partial.path(), directory / name));
  const auto previous = local.backups.find(directory.filename());
  std::error_code failed;
  for (fs::directory_iterator one(directory, failed), end; one != end; one.increment(failed))
    if (previous != local.backups.end() && one->path().native().ends_with('Z') && one->path().filename() != name &&
        one->path().filename() < fs::path(previous->second.path).filename())
      TRY(node::remove_tree(one->path()));
  return step.path + "/" + name;
}

}  // namespace

Result<void> load_saved_backups(const Deployment& deployment, LocalState& local) {
  if (!node::entry_exists(recovery_key_path(deployment))) return {};
  const std::string recovery_key = TRY(read_text_file(recovery_key_path(deployment)));
  local.recovery_certificate = TRY(recovery_certificate_in(recovery_key));
  for (const auto& [node, stored] : local.own_requests) {
    const fs::path keys = sealed_keys_of(deployment, node);
    for (const std::string& group : TRY(admin::list_files_below(keys)))
      if (auto id = node_id_in(TRY(read_small_file(keys / group)), recovery_key))
        local.sealed_keys[node][group] = std::move(*id);
    std::map<std::string, std::string> node_ids;
    for (const admin::RequestedGroup& group : stored.request.groups) node_ids[group.id] = to_hex(group.node);
    if (auto backup = admin::find_newest_backup(fs::path(deployment.directory) / kBackupsDirectory / node, node_ids))
      local.backups[node] = std::move(*backup);
  }
  return {};
}

Result<std::string> open_sealed_key(const Deployment& deployment, const std::string& node, const std::string& group) {
  const std::string envelope = TRY(read_small_file(sealed_keys_of(deployment, node) / group));
  return open_envelope(envelope, TRY(read_text_file(recovery_key_path(deployment))));
}

Result<std::string> save_recovery_key(const Deployment& deployment) {
  TRY(write_small_file(recovery_key_path(deployment), TRY(create_recovery_key()), kSecretMode));
  return fmt::format("back up this directory: only {} opens the nodes' keys in the backups from now on",
                     kRecoveryKeyFile);
}

Result<std::string> save_backup(const Deployment& deployment, const Fleet& fleet, const Step& step,
                                const LocalState& local) {
  if (!step.path.empty()) return download_backup(deployment, step, local);
  TRY(save_keys(deployment, *TRY(fleet.agent(step.host)), step, local));
  return "";
}

}  // namespace hanse::deploy
