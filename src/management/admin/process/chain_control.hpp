// SPDX-License-Identifier: Apache-2.0
// Copyright the Hanse authors
// Starts and stops all processes in the directory of a chain, a node or a service.
#pragma once

#include "management/admin/notify.hpp"
#include "management/admin/process/process_control.hpp"

namespace hanse::admin {

struct StartedChain {
  Processes processes;
  std::vector<std::string> errors;  // one for each process; empty if the process serves
};
// Finishes interrupted site commands, then starts what is not running. One process that fails does not fail the call.
Result<StartedChain> start_chain(const std::string& folder, unsigned wait_s, const Notify& notify);

struct StoppedChain {
  Processes processes;
  std::vector<std::string_view> outcomes;  // one for each process, as stop_all() returns them
  std::vector<std::string> notes;          // on related processes that keep running
};
// Warns of each quorum that will be lost, then stops the processes regardless.
Result<StoppedChain> stop_chain(const std::string& folder, const Notify& notify);

}  // namespace hanse::admin
