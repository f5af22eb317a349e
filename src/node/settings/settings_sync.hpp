// SPDX-License-Identifier: Apache-2.0
// Copyright the Hanse authors
// Keeps the shared settings (shared_settings.hpp) of one process of a pair equal to the other's. It offers the
// settings as this process last loaded them, so an edit waits for a reload or a start, as it does on a single node. It
// applies what is newer in the other's offer (failover/setting_versions.hpp), and merges the records of revocations.
//
// Each setting is validated and written on its own, so that one that fails does not hold up a revocation; it is retried
// at each update. A value that the other process never had is copied to config-sync/replaced/ before it is replaced.
// The versions are saved in config-sync/versions. Use it from one thread; problems() is thread-safe.
#pragma once

#include <mutex>

#include "node/failover/setting_versions.hpp"
#include "node/settings/shared_settings.hpp"
#include "protocol/ports/health_port.hpp"

namespace hanse::node {

// The console's users, labels, contracts and alert settings, which are exchanged like one setting.
struct ConsoleData {
  std::function<Result<failover::SettingValue>()> read;  // Returns nothing if the console has never had any.
  std::function<Result<void>(const std::string& value, bool keeps_old)> write;
};

class SettingsSync {
 public:
  SettingsSync(NodeConfig config, Log log, std::optional<ConsoleData> console = {});

  void receive(failover::SettingsOffer offer) { received_ = std::move(offer); }
  // Applies the last received offer and refreshes offer(). Pass `is_loading` if the process is about to load its files.
  // Returns true if it has changed a file, which the process must then reload.
  bool update(bool is_primary, bool is_loading);
  const failover::SettingsOffer& offer() const { return offer_; }  // Empty if [failover] sync_config is off.
  std::vector<port::Problem> problems() const;

 private:
  struct Snapshot {
    SettingValues values;
    std::vector<std::string> revocation_lists;
    std::string revoked_names;      // revocations_text()
    bool has_stale_policy = false;  // It undoes a revocation, so it is not offered.
  };
  using Errors = std::map<std::string, std::string>;  // The text for each setting that cannot be applied.

  bool is_enabled() const { return config_.failover.port && config_.failover.sync_config; }
  Snapshot read_snapshot();  // Also refreshes `config_`.
  bool apply_offer(bool is_primary, Errors& errors);
  Result<void> take_setting(const failover::OfferedSetting& offered);
  Result<bool> merge_revoked_names();
  Result<bool> merge_revocation_lists();
  Result<failover::SettingValue> exchange_console_data(bool is_primary);  // Returns what this process has afterwards.
  Result<void> keep_copy(const PlannedWrite& write, const std::string& name) const;
  Result<void> save_versions();
  void report(Errors errors);

  NodeConfig config_;  // The last valid config.ini.
  const Log log_;
  const std::string directory_;
  const std::optional<ConsoleData> console_;
  failover::SettingVersions versions_;
  Bytes saved_versions_;
  Snapshot snapshot_;  // As it was loaded or received.
  failover::SettingsOffer offer_, received_;

  mutable std::mutex mutex_;  // Guards the next member.
  Errors errors_;
};

}  // namespace hanse::node
