// SPDX-License-Identifier: Apache-2.0
// Copyright the Hanse authors
// What `hanse deploy check` learns about the hosts, and the pure functions that turn it into findings.
#pragma once

#include <optional>

#include "apps/deploy/check/check.hpp"
#include "apps/deploy/check/check_messages.hpp"
#include "apps/deploy/plan/plan.hpp"

namespace hanse::deploy {

// What a shell reports without the agent.
struct LoginFacts {
  std::string kernel, machine, user;
  bool has_sudo = false;
  std::vector<std::string> missing_tools;
};

struct ClockOffset {
  std::int64_t ahead_ms = 0;        // of the operator's clock
  std::int64_t uncertainty_ms = 0;  // half of the round trip
};

// The fields are filled in this order, and the survey of a host ends at the first error.
struct HostSurvey {
  std::optional<Error> login_error;
  LoginFacts login;
  std::string release_machine;  // the architecture in the release's name; may be empty
  std::optional<Error> agent_error;
  std::optional<HostFacts> facts;
  std::optional<ClockOffset> clock;
  std::optional<Error> network_error;
  std::map<std::uint16_t, PortState> ports;
  std::map<std::string, std::string> probe_failures;  // of connections from this host, by address
};
using Surveys = std::map<std::string, HostSurvey>;  // by host

// A port that other processes of the deployment connect to.
struct NeededPort {
  std::string host, process;
  Port port;
  std::string address;            // HOST:PORT
  std::set<std::string> sources;  // the hosts that connect
};

struct NetworkNeeds {
  std::vector<NeededPort> ports;
  std::set<std::string> member_addresses;  // of other organisations' nodes
  std::set<std::string> p2p_hosts;         // those that connect to other organisations
};

// Returns the processes that are not removed: those of one host, or all if `host` is empty.
std::vector<const Process*> active_processes(const Deployment& deployment, const std::string& host = "");

// host_findings.cpp. The first one returns what prevents the agent from being unpacked and started.
CheckFindings login_findings(const Host& host, const HostSurvey& survey);
CheckFindings host_findings(const Deployment& deployment, const Host& host, const HostSurvey& survey);

// network_findings.cpp
NetworkNeeds network_needs(const Deployment& deployment, const LocalState& local);
CheckFindings network_findings(const NetworkNeeds& needs, const Surveys& surveys);

// fleet_findings.cpp
CheckFindings clock_findings(const Surveys& surveys);
// Uses the sealers that a node reports. Before the chain exists, uses the file and the other founders' requests.
CheckFindings quorum_findings(const Deployment& deployment, const LocalState& local, const Observations& hosts);
// Returns all findings. A host without active processes gets only warnings.
CheckReport make_check_report(const Deployment& deployment, const LocalState& local, const Surveys& surveys,
                              const Observations& hosts);

}  // namespace hanse::deploy
