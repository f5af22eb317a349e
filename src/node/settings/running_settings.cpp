// SPDX-License-Identifier: Apache-2.0
// Copyright the Hanse authors
#include "node/settings/running_settings.hpp"

#include <unistd.h>

#include <algorithm>

#include "base/config_file.hpp"
#include "codec/tars.hpp"
#include "node/stores/channel_stores.hpp"
#include "os/files.hpp"

namespace hanse::node {
namespace {

constexpr const char* kRunningSettingsFile = "/node.running";

// A standby reads these again when it takes over.
bool is_read_at_takeover(std::string_view name) {
  return has_trait(name, kAtTakeover) || name.starts_with(kFabricSetting);
}

// Paths are resolved from the process's own view of its directory, which may be mounted elsewhere.
Result<ConfigValues> read_saved_values(const std::string& folder, const RunningSettings& running) {
  const auto text = TRY(read_small_file(folder + "/config.ini"));
  if (running.role != site::Role::node) return config_values(TRY(parse_service_config(text, running.folder)));
  ConfigValues values = config_values(TRY(parse_node_config(text, running.folder)));
  values.merge(read_fabric_values(folder));
  return values;
}

}  // namespace

ConfigValues read_fabric_values(const std::string& folder) {
  ConfigValues values;
  auto file = ConfigFile::load(ChannelFiles{folder}.settings_file());
  if (!file) return values;
  for (const std::string& section : file->sections())
    for (const std::string& key : file->keys(section))
      values[fmt::format("{}[{}] {}", kFabricSetting, section, key)] = file->text_or(section, key, "");
  return values;
}

std::string RunningSettings::value_of(std::string_view name) const {
  for (const auto& [key, value] : values)
    if (key == name) return value;
  return {};
}

RunningSettingsFile::RunningSettingsFile(const std::string& folder) : path_(folder + kRunningSettingsFile) {
  ::unlink(path_.c_str());
}

RunningSettingsFile::~RunningSettingsFile() { ::unlink(path_.c_str()); }

Result<void> RunningSettingsFile::publish(RunningSettings settings) {
  settings.pid = ::getpid();
  settings.version = ++version_;
  auto written = write_small_file(path_, as_text(tars::encode(settings)), kSecretMode, false);
  if (!written) ::unlink(path_.c_str());
  return written;
}

std::optional<RunningSettings> read_running_settings(const std::string& folder) {
  const auto saved = read_whole_file(folder + kRunningSettingsFile, 4 * kSmallFileSizeMax);
  if (!saved) return std::nullopt;
  auto settings = tars::decode<RunningSettings>(as_bytes(*saved));
  return settings ? std::optional(std::move(*settings)) : std::nullopt;
}

Result<std::vector<SettingDifference>> find_setting_differences(const std::string& folder,
                                                                const RunningSettings& running) {
  const ConfigValues saved = TRY(read_saved_values(folder, running));
  std::map<std::string, SettingDifference> all;
  for (const auto& [name, value] : saved) all[name].saved = value;
  for (const auto& [name, value] : running.values) all[name].running = value;
  // A process of 0.4.0 reports these keys, which this release does not read.
  for (const char* name : {"[console] local_role", "[limits] strict_nonces"}) all.erase(name);
  std::vector<SettingDifference> differences;
  for (auto& [name, one] : all) {
    if (one.saved == one.running || (running.stands_by && is_read_at_takeover(name))) continue;
    one.name = name;
    differences.push_back(std::move(one));
  }
  return differences;
}

}  // namespace hanse::node
