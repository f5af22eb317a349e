// SPDX-License-Identifier: Apache-2.0
// Copyright the Hanse authors
#include "apps/deploy/plan/unit_file.hpp"

#include <fmt/format.h>

#include "apps/deploy/agent/host_layout.hpp"

namespace hanse::deploy {
namespace {

constexpr std::string_view kUnit = R"(# Written by `hanse deploy`. Put local changes in a drop-in file: systemctl edit
[Unit]
Description=Hanse {kind} {name}
Wants=network-online.target
After=network-online.target
RequiresMountsFor={directory}

[Service]
Type=notify
ExecStart={command}
{reload}Restart=on-failure
RestartSec=5
RestartPreventExitStatus={permanent_failures}
TimeoutStartSec=15min
TimeoutStopSec=90
LimitNOFILE=65536
UMask={umask}
NoNewPrivileges=yes
{sandbox}
[Install]
WantedBy={target}
)";

// A user's systemd instance lacks the privileges for these settings.
constexpr std::string_view kSandbox = R"(User={0}
ReadWritePaths={1}
CapabilityBoundingSet=
LockPersonality=yes
{2}
PrivateDevices={3}
PrivateTmp=yes
ProtectClock={3}
ProtectControlGroups=yes
ProtectHome=yes
ProtectHostname=yes
ProtectKernelLogs=yes
ProtectKernelModules=yes
ProtectKernelTunables=yes
ProtectProc=invisible
ProtectSystem=strict
RemoveIPC=yes
RestrictAddressFamilies=AF_UNIX AF_INET AF_INET6 AF_NETLINK
RestrictNamespaces=yes
RestrictRealtime=yes
RestrictSUIDSGID=yes
SystemCallArchitectures=native
SystemCallErrorNumber=ENOSYS
SystemCallFilter=@system-service seccomp landlock_create_ruleset landlock_add_rule landlock_restrict_self
)";

}  // namespace

std::string unit_file_text(const Process& process, bool is_system_unit, const std::string& release_directory,
                           const std::string& process_directory) {
  std::string command = release_directory + "/bin/hanse";
  for (std::string argument : process.command) {
    if (argument.starts_with(kDirectoryPlaceholder))
      argument.replace(0, kDirectoryPlaceholder.size(), process_directory);
    command += " " + argument;
  }
  const bool is_exporter = process.kind == Kind::exporter;
  // A node's chaincode may need a just-in-time compiler, and must not stop the node by running out of memory.
  const char* const memory = process.runs_groups() ? "OOMPolicy=continue" : "MemoryDenyWriteExecute=yes";
  // With the dash, a volume that is not mounted does not keep the process from starting.
  std::string writable = process_directory;
  for (const std::string& path : process.writable_directories) writable += " -" + path;
  // ProtectClock also restricts devices.
  const char* const hides_devices =
      process.key_uris.empty() && process.encryption.service.pkcs11.empty() ? "yes" : "no";
  return fmt::format(
      kUnit, fmt::arg("kind", name_of(process.kind)), fmt::arg("name", process.name),
      fmt::arg("directory", process_directory), fmt::arg("command", command),
      fmt::arg("reload", is_exporter ? "" : "ExecReload=/bin/sh -c \"kill -HUP $MAINPID\"\n"),
      fmt::arg("permanent_failures", is_exporter ? "1 2" : "78"), fmt::arg("umask", is_exporter ? "0027" : "0077"),
      fmt::arg("sandbox", is_system_unit ? fmt::format(kSandbox, kServiceUser, writable, memory, hides_devices) : ""),
      fmt::arg("target", is_system_unit ? "multi-user.target" : "default.target"));
}

}  // namespace hanse::deploy
