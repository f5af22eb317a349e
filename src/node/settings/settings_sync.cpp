// SPDX-License-Identifier: Apache-2.0
// Copyright the Hanse authors
#include "node/settings/settings_sync.hpp"

#include "base/hex.hpp"
#include "crypto/suite.hpp"
#include "node/config/paths.hpp"
#include "node/revocation/revocation_record.hpp"
#include "os/files.hpp"

namespace hanse::node {
namespace {

namespace fs = std::filesystem;

constexpr const char* kConsoleData = "console data";
constexpr const char* kRevokedNames = "revocations";

Result<void> write_with_directories(const fs::path& path, std::string_view text, unsigned mode) {
  std::error_code ignored;  // The write reports it.
  if (fs::create_directories(path.parent_path(), ignored)) TRY(sync_path(path.parent_path().parent_path()));
  return write_small_file(path, text, mode);
}

Result<void> carry_out(const PlannedWrite& write) {
  std::error_code failed;
  if (write.text.empty()) {
    fs::remove(write.path, failed);
    if (failed) return fail(Code::io, "cannot remove {}: {}", write.path, failed.message());
    return sync_path(fs::path(write.path).parent_path());
  }
  const fs::file_status status = fs::status(write.path, failed);
  const unsigned mode = fs::exists(status) ? static_cast<unsigned>(status.permissions() & fs::perms::all) : write.mode;
  return write_with_directories(write.path, write.text, mode);
}

}  // namespace

SettingsSync::SettingsSync(NodeConfig config, Log log, std::optional<ConsoleData> console)
    : config_(std::move(config)),
      log_(std::move(log)),
      directory_(fs::path(config_.folder) / "config-sync"),
      console_(std::move(console)) {
  const std::string path = directory_ + "/versions";
  if (!path_exists(path)) return;
  const auto saved = read_small_file(path);
  auto versions = saved ? failover::SettingVersions::decode(as_bytes(*saved)) : pass(saved);
  if (versions) versions_ = std::move(*versions);
  else log_.warn("ignoring {}, so the other process's settings may replace these: {}", path, versions.error().text);
}

// While config.ini is invalid its keys are not shared, but the files that it last named still are.
SettingsSync::Snapshot SettingsSync::read_snapshot() {
  Snapshot snapshot;
  if (auto read = load_node_config(config_.folder)) {
    config_ = std::move(*read);
    snapshot.values = shared_config_keys(config_);
  }
  if (!is_enabled()) return {};
  snapshot.values.merge(read_shared_files(config_));
  snapshot.revocation_lists = read_shared_revocation_lists(config_);
  const auto record = read_revocations(config_.folder);
  if (record) snapshot.revoked_names = revocations_text(*record);
  snapshot.has_stale_policy = !record || !check_policy_keeps_revocations(config_.rpc.access_policy_file, *record);
  return snapshot;
}

bool SettingsSync::update(bool is_primary, bool is_loading) {
  if (is_loading) snapshot_ = read_snapshot();
  if (!is_enabled()) {
    offer_ = {};
    report({});
    return false;
  }
  const bool is_node_directory = !config_.failover.begins_as_standby;
  for (const auto& [name, value] : snapshot_.values) versions_.observe(name, value, is_node_directory);
  Errors errors;
  const bool has_changed = apply_offer(is_primary, errors);
  for (const auto& [name, value] : snapshot_.values) versions_.observe(name, value, is_node_directory);
  auto console_data = exchange_console_data(is_primary);
  if (!console_data)
    errors[kConsoleData] = "cannot exchange the console's data with the other process: " + console_data.error().text;
  if (const auto saved = save_versions(); !saved)
    errors[""] = "cannot save the versions of the shared settings: " + saved.error().text;
  report(std::move(errors));
  offer_ = {.is_primary = is_primary, .revocation_lists = snapshot_.revocation_lists};
  for (const auto& [name, value] : snapshot_.values)
    if (!snapshot_.has_stale_policy || name != "[rpc] access_policy")
      offer_.settings.push_back({name, value, versions_.version_of(name)});
  offer_.settings.push_back({kRevokedNames, snapshot_.revoked_names, {}});
  if (console_data && *console_data)
    offer_.settings.push_back({kConsoleData, std::move(*console_data), versions_.version_of(kConsoleData)});
  return has_changed;
}

// The record comes first, because a policy is checked against it. CAs come before revocation lists, which are accepted
// only from trusted CAs.
bool SettingsSync::apply_offer(bool is_primary, Errors& errors) {
  const auto recorded = merge_revoked_names();
  if (!recorded) errors[kRevokedNames] = "cannot record the other process's revocations: " + recorded.error().text;
  bool has_changed = recorded.value_or(false);
  for (const failover::OfferedSetting& offered : received_.settings) {
    const auto own = snapshot_.values.find(offered.name);
    if (own == snapshot_.values.end()) continue;
    if (own->second == offered.value) {
      versions_.agree(offered);
      continue;
    }
    versions_.observe(offered.name, own->second, !config_.failover.begins_as_standby);
    if (!versions_.should_take(offered, received_.is_primary && !is_primary)) continue;
    const auto taken = take_setting(offered);
    has_changed |= taken.has_value();
    if (!taken)
      errors[offered.name] =
          fmt::format("cannot apply {} from the other process: {}", offered.name, taken.error().text);
  }
  const auto merged = merge_revocation_lists();
  if (!merged) errors["crl.pem"] = "cannot apply the other process's revocation lists: " + merged.error().text;
  return has_changed || merged.value_or(false);
}

Result<void> SettingsSync::take_setting(const failover::OfferedSetting& offered) {
  const bool is_edited = read_snapshot().values[offered.name] != snapshot_.values[offered.name];
  const auto writes = TRY(plan_shared_setting(config_, offered.name, offered.value));
  for (const PlannedWrite& write : writes)
    if (write.is_unrelated || is_edited || !versions_.is_shared(offered.name)) TRY(keep_copy(write, offered.name));
  for (const PlannedWrite& write : writes) TRY(carry_out(write));
  versions_.agree(offered);
  snapshot_ = read_snapshot();
  log_.info("received {} from the other process", offered.name);
  return {};
}

Result<bool> SettingsSync::merge_revoked_names() {
  const auto offered = std::ranges::find(received_.settings, kRevokedNames, &failover::OfferedSetting::name);
  if (offered == received_.settings.end() || offered->value == snapshot_.revoked_names) return false;
  return merge_into_record(config_.folder, parse_revocations(offered->value.value_or("")));
}

Result<bool> SettingsSync::merge_revocation_lists() {
  if (received_.revocation_lists.empty() || received_.revocation_lists == snapshot_.revocation_lists) return false;
  const auto writes = TRY(plan_revocation_merge(config_, received_.revocation_lists));
  for (const PlannedWrite& write : writes) {
    TRY(carry_out(write));
    log_.info("received revocation lists for {} from the other process", write.path);
  }
  if (!writes.empty()) snapshot_.revocation_lists = read_shared_revocation_lists(config_);
  return !writes.empty();
}

// A new or lost database offers nothing, so it never empties the other one.
Result<failover::SettingValue> SettingsSync::exchange_console_data(bool is_primary) {
  if (!console_) return failover::SettingValue();
  auto own = TRY(console_->read());
  if (own) versions_.observe(kConsoleData, own, !config_.failover.begins_as_standby);
  const auto offered = std::ranges::find(received_.settings, kConsoleData, &failover::OfferedSetting::name);
  if (offered == received_.settings.end() || !offered->value) return own;
  if (own != offered->value) {
    if (own && !versions_.should_take(*offered, received_.is_primary && !is_primary)) return own;
    const bool loses_edits = own && !versions_.is_shared(kConsoleData);
    TRY(console_->write(*offered->value, loses_edits));
    if (loses_edits)
      log_.warn(
          "the other process's console data replaces changes that only this process had; they are saved in the "
          "table replaced_data of the console's database");
  }
  versions_.agree(*offered);
  return offered->value;
}

// The copy is named after its content, so a write that keeps failing does not fill the disk with copies.
Result<void> SettingsSync::keep_copy(const PlannedWrite& write, const std::string& name) const {
  if (!path_exists(write.path)) return {};
  const std::string text = TRY(read_small_file(write.path));
  if (text == write.text) return {};
  const std::string copy = fmt::format("{}/replaced/{}.{:.12}", directory_, fs::path(write.path).filename().string(),
                                       to_hex(sha256(as_bytes(text))));
  TRY(write_with_directories(copy, text, kSecretMode));
  log_.warn("the other process's {} replaces a value that only this process had; the old {} is saved as {}", name,
            write.path, copy);
  return {};
}

Result<void> SettingsSync::save_versions() {
  Bytes encoded = versions_.encode();
  if (encoded == saved_versions_) return {};
  TRY(write_with_directories(directory_ + "/versions", as_text(encoded), kSecretMode));
  saved_versions_ = std::move(encoded);
  return {};
}

void SettingsSync::report(Errors errors) {
  const std::lock_guard lock(mutex_);
  for (const auto& [name, text] : errors)
    if (const auto before = errors_.find(name); before == errors_.end() || before->second != text)
      log_.warn("{}", text);
  errors_ = std::move(errors);
}

std::vector<port::Problem> SettingsSync::problems() const {
  const std::lock_guard lock(mutex_);
  std::vector<port::Problem> found;
  found.reserve(errors_.size());
  for (const auto& entry : errors_)
    found.push_back(
        {port::ProblemKind::failover, port::Severity::warning, entry.second,
         "fix the setting, or copy the file that it needs to this process; until then, the old value applies"});
  return found;
}

}  // namespace hanse::node
