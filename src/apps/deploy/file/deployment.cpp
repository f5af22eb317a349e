// SPDX-License-Identifier: Apache-2.0
// Copyright the Hanse authors
#include "apps/deploy/file/deployment.hpp"

#include <algorithm>
#include <array>
#include <utility>

namespace hanse::deploy {

const Host* Deployment::find_host(std::string_view name) const {
  const auto found = std::ranges::find(hosts, name, &Host::name);
  return found == hosts.end() ? nullptr : &*found;
}

const Process* Deployment::find_process(std::string_view name) const {
  const auto found = std::ranges::find(processes, name, &Process::name);
  return found == processes.end() ? nullptr : &*found;
}

const AddedGroup* Deployment::find_added_group(std::string_view id) const {
  const auto found = std::ranges::find(added_groups, id, &AddedGroup::id);
  return found == added_groups.end() ? nullptr : &*found;
}

const Process* Deployment::find_partner(const Process& process) const {
  const auto found = std::ranges::find_if(processes, [&](const Process& other) {
    return process.runs_groups() && other.runs_groups() && other.node == process.node && other.name != process.name;
  });
  return found == processes.end() ? nullptr : &*found;
}

std::string_view name_of(Kind kind) {
  constexpr std::array<std::string_view, 7> kNames{"node",   "executor", "gateway", "rpc",
                                                   "signer", "exporter", "standby"};
  return kNames.at(std::to_underlying(kind));
}

}  // namespace hanse::deploy
