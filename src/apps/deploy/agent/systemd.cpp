// SPDX-License-Identifier: Apache-2.0
// Copyright the Hanse authors
#include "apps/deploy/agent/systemd.hpp"

#include <unistd.h>

#include <filesystem>

#include "base/config_file.hpp"
#include "base/text_encoding.hpp"
#include "node/config/paths.hpp"
#include "node/journal/staged_files.hpp"
#include "os/files.hpp"

namespace hanse::deploy {

Unit::Unit(const HostLayout& layout, const std::string& process)
    : is_user_unit_(layout.has_user_units), name_(HostLayout::unit_name(process)), file_(layout.unit_file(process)) {}

Result<std::string> Unit::systemctl(std::vector<std::string> arguments) const {
  arguments.insert(arguments.begin(), {"systemctl", is_user_unit_ ? "--user" : "--system"});
  return run_tool(arguments);
}

Result<UnitStatus> Unit::status() const {
  const auto output =
      TRY(systemctl({"show", "--property=ActiveState,SubState,UnitFileState,MainPID,InvocationID,NRestarts", name_}));
  auto properties = TRY(ConfigFile::parse(output, "the output of systemctl show"));
  const auto get = [&](std::string_view key) { return properties.text_or("", key, ""); };
  return UnitStatus{.is_active = get("ActiveState") == "active" || get("ActiveState") == "reloading",
                    .is_starting = get("SubState") == "start",
                    .crashes = number_in(get("NRestarts"), 0, 1u << 30).value_or(0),
                    .has_failed = get("ActiveState") == "failed" || get("SubState").starts_with("auto-restart"),
                    .is_enabled = get("UnitFileState") == "enabled",
                    .pid = static_cast<pid_t>(number_in(get("MainPID"), 0, 1u << 30).value_or(0)),
                    .invocation = get("InvocationID")};
}

Result<std::string> Unit::text() const { return node::path_exists(file_) ? read_small_file(file_) : std::string(); }

Result<void> Unit::install(const std::string& text) const {
  if (text.empty()) {
    if (!node::path_exists(file_)) return {};
    TRY(systemctl({"disable", "--no-reload", name_}));
    if (std::error_code failed; !std::filesystem::remove(file_, failed))
      return fail(Code::io, "cannot remove {}: {}", file_, failed.message());
    TRY(systemctl({"daemon-reload"}));
    return {};
  }
  TRY(node::create_parent_directories(file_));
  TRY(write_small_file(file_, text, kPublicMode));
  TRY(systemctl({"enable", name_}));  // This also reloads the unit file.
  // The link that enables the unit must survive a power failure, like the record that says it is installed.
  const std::filesystem::path directory = std::filesystem::path(file_).parent_path();
  TRY(sync_path(directory / (is_user_unit_ ? "default.target.wants" : "multi-user.target.wants")));
  return sync_path(directory);
}

Result<void> Unit::enable() const {
  TRY(systemctl({"enable", name_}));
  return {};
}

Result<void> Unit::start() const {
  (void)systemctl({"reset-failed", name_});  // It fails for a unit that is not loaded, which is harmless.
  TRY(systemctl({"start", "--no-block", name_}));
  return {};
}

Result<void> Unit::stop() const {
  const auto stopped = systemctl({"stop", name_});
  if (stopped) return {};
  return TRY(status()).pid == 0 ? Result<void>() : pass(stopped);  // systemctl rejects a unit that does not exist.
}

Result<void> Unit::reload() const {
  TRY(systemctl({"reload", name_}));
  return {};
}

std::string Unit::journal_tail() const {
  const std::string unit = (is_user_unit_ ? "--user-unit=" : "--unit=") + name_;
  return std::string(trimmed(run_tool({"journalctl", "--quiet", "--output=cat", "--lines=6", unit}).value_or("")));
}

Result<void> enable_lingering() {
  const auto name = TRY(run_tool({"id", "-un"}));
  const std::string user(trimmed(name));
  if (node::path_exists("/var/lib/systemd/linger/" + user)) return {};
  if (run_tool({"loginctl", "--no-ask-password", "enable-linger"})) return {};
  return fail(Code::refused,
              "the processes of {0} would stop at logout; ask an administrator to run `loginctl enable-linger {0}`",
              user);
}

}  // namespace hanse::deploy
