// SPDX-License-Identifier: Apache-2.0
// Copyright the Hanse authors
// What a running node or service has in force, as opposed to what its files say. The process publishes it in
// node.running in its directory at startup and after each change, and deletes it on exit. Commands and the console
// compare it with the files. It counts only while its `pid` holds the directory's lock, so a leftover or a copy
// misleads no reader. Processes and commands of different releases share the file, so never change or reuse a tag.
#pragma once

#include <map>

#include "access/auth/policy/policy_files.hpp"
#include "node/config/service_config.hpp"

namespace hanse::node {

// Returns the keys of fabric.ini as they are written, under names that start with kFabricSetting.
ConfigValues read_fabric_values(const std::string& folder);
inline constexpr std::string_view kFabricSetting = "fabric.ini ";

struct RunningSettings {
  std::string folder;  // As the process sees it.
  site::Role role = site::Role::node;
  std::vector<std::pair<std::string, std::string>> values = {};  // ConfigValues
  auth::PolicyFiles policy = {};  // Only a node's. An RPC service shows its policy in its metrics.
  bool stands_by = false;
  std::int64_t pid = 0;
  std::int64_t version = 0;  // It changes with each publication.
  // The CAs and the revocation lists of each port for clients or peers.
  std::optional<std::vector<std::pair<std::string, std::string>>> trust = {};

  std::string value_of(std::string_view name) const;  // Returns "" if the key is not set.
  static void fields(auto& self, auto&& field) {
    field(1, self.folder);
    field(2, self.role);
    field(3, self.values);
    field(4, self.policy);
    field(5, self.stands_by);
    field(6, self.pid);
    field(7, self.version);
    field(8, self.trust);
  }
};

class RunningSettingsFile {
 public:
  explicit RunningSettingsFile(const std::string& folder);  // The caller must hold the directory's lock.
  RunningSettingsFile(const RunningSettingsFile&) = delete;
  ~RunningSettingsFile();

  // Sets `pid` and `version`. After an error there is no file, so that no reader sees outdated settings. Errors: io.
  Result<void> publish(RunningSettings settings);

 private:
  const std::string path_;
  std::int64_t version_ = 0;
};

// Returns nothing if the file is missing or unreadable. The caller compares `pid` with the holder of the lock.
std::optional<RunningSettings> read_running_settings(const std::string& folder);

struct SettingDifference {
  std::string name;
  std::optional<std::string> saved, running;  // Nothing means that the key is not set.
};
// Compares the files in `folder` with what runs. Errors: those of loading config.ini.
Result<std::vector<SettingDifference>> find_setting_differences(const std::string& folder,
                                                                const RunningSettings& running);

}  // namespace hanse::node
