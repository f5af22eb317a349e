// SPDX-License-Identifier: Apache-2.0
// Copyright the Hanse authors
// Starts nodes and services in their own process groups, waits until they serve, and stops them.
#pragma once

#include <chrono>
#include <functional>
#include <span>

#include "admin/layout/site_folder.hpp"
#include "base/notify.hpp"

namespace hanse::admin {

constexpr unsigned kStartWithinS = 30;

struct StartOptions {
  unsigned within_s = kStartWithinS;
  std::string program;  // empty: this one
};

// Starts the stopped processes, nodes before services, and waits until all serve and are linked to the running
// processes of their sites. Returns an error text for each process, empty on success. A failed process blocks only its
// own services; the others keep running.
std::vector<std::string> start_each(std::span<LocalProcess> processes, const StartOptions& options = {});
// Like start_each(), but on an error it stops the processes that it started.
Result<void> start_all(std::span<LocalProcess> processes, const StartOptions& options = {});

// Stops RPC services, gateways, executors, standbys, then nodes. Returns "not running", "stopped" or "killed" (no exit
// within 15 s) for each process. Errors: refused, timeout.
Result<std::vector<std::string_view>> stop_all(std::span<const LocalProcess> processes);

Result<void> restart_process(LocalProcess& process, const StartOptions& options = {});
// Fails if systemd or another user runs the process, because a restart from here would take it out of their control.
Result<void> check_restartable(const LocalProcess& process);
// Fails if the binary does not run on this machine, or is older than the last release.
Result<void> check_program(const std::string& program);

// `hanse chain stop` and the site commands must be able to stop any node, so they warn where other commands refuse
// (quorum_check.hpp).
//
// Passes a warning to `notify` for each group and channel in which the other members lose their quorum when these
// processes stop. A node whose other member keeps running does not count. `duration` ends the warning's first clause.
void warn_of_lost_quorums(const Processes& stopping, std::string_view duration, const Notify& notify);

}  // namespace hanse::admin
