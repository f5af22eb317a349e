// SPDX-License-Identifier: Apache-2.0
// Copyright the Hanse authors
// Nodes and services as processes: started in process groups of their own, waited for until they serve, stopped.
#pragma once

#include <span>

#include "management/admin/site/site_folder.hpp"

namespace hanse::admin {

constexpr unsigned kStartWithinS = 30;

struct StartOptions {
  unsigned within_s = kStartWithinS;
  std::string program;  // empty: this one
};

// Starts those that do not run, nodes before services, and waits until all serve and are linked with the running
// processes of their sites. Answers for each why it does not serve; empty: it does. One that fails holds up only its
// own services, and what serves goes on.
std::vector<std::string> start_each(std::span<LocalProcess> processes, const StartOptions& options = {});
// For a caller that needs all of them: on an error what was started is stopped again.
Result<void> start_all(std::span<LocalProcess> processes, const StartOptions& options = {});

// Stops RPC services, gateways, executors, standbys, then nodes. Answers for each "not running", "stopped", or "killed"
// where it did not obey within 15 s. Errors: refused, timeout.
Result<std::vector<std::string_view>> stop_all(std::span<const LocalProcess> processes);

Result<void> restart_process(LocalProcess& process, const StartOptions& options = {});
// Refuses a process that systemd or another user runs: started from here it would be neither's.
Result<void> check_restartable(const LocalProcess& process);
// Refuses a program that does not run here, or that does not know the Pro form.
Result<void> check_program(const std::string& program);

}  // namespace hanse::admin
