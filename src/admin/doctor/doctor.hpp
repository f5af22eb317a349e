// SPDX-License-Identifier: Apache-2.0
// Copyright the Hanse authors
// What `hanse doctor` looks at: everything outside the node's own logic that keeps it from running, or soon will. Each
// finding names what is wrong and what to do about it. Looking changes nothing.
#pragma once

#include <sys/types.h>

#include <chrono>
#include <optional>
#include <string>
#include <vector>

#include "base/verdict.hpp"
#include "node/config/node_config.hpp"
#include "node/stores/channel_reports.hpp"

namespace hanse::admin {

struct NodeProblem;

// These return the procedure for a finding's subject, or for a problem that a process reports. An unknown kind, which
// a newer node may report, gets the index of the runbooks.
std::string runbook_for(std::string_view subject);
std::string runbook_for(const NodeProblem& problem);

struct Finding {
  bool stops = true;           // else it will, or it makes something weaker
  std::string subject;  // port, peer, clock, disk, limits, certificate, key, genesis, data, version, config, or a
                        // problem that the running node names (protocol/ports/health_port.hpp)
  std::string text, fix;       // one line each
  std::string runbook = runbook_for(subject);  // a check may name a more specific procedure
  bool is_advisory = false;                    // a warning that does not change the exit code

  bool operator==(const Finding&) const = default;
};
using Findings = std::vector<Finding>;

struct Patient {
  node::NodeConfig config;
  std::optional<pid_t> pid;                  // set: a node runs in the folder
  std::vector<std::string> stopped_peers;    // host:port of nodes of the same chain folder that do not run
  node::ChannelDiagnosis channels = {};
};

constexpr std::uint64_t kFreeBytesMin = 1ull << 30, kFreeBytesLow = 5ull << 30;

// doctor_files.cpp
void look_at_certificates(const Patient& node, std::chrono::system_clock::time_point now, Findings& out);
void look_at_keys(const Patient& node, Findings& out);
void look_at_mode(const std::string& path, Findings& out);
void look_at_channels(const Patient& node, Findings& out);
void look_at_data(const Patient& node, Findings& out);
void look_at_tikv(const Patient& node, Findings& out);
// doctor_history.cpp: covers all nodes of the group in the same parent directory.
void look_at_history(const Patient& node, const node::GroupFolder& group, Findings& out);
// doctor_machine.cpp
void look_at_clock(const Patient& node, std::chrono::system_clock::time_point now, Findings& out);
void look_at_disk(const Patient& node, Findings& out);
std::optional<Finding> space_problem(const std::string& folder, std::uint64_t free_bytes, std::uint64_t free_files);
std::optional<Finding> disk_kind_problem(const std::string& folder, std::uint64_t kind);   // f_type of statfs(2)
void look_at_limits(const Patient& node, Findings& out);
std::optional<Finding> limit_problem(std::uint64_t open_files_max, std::size_t group_count, bool running);
// doctor_network.cpp
void look_at_ports(const Patient& node, Findings& out);
// Warns if the RPC ports accept every origin or host name only because config.ini lacks the keys.
void look_at_peers(const Patient& node, Findings& out);
bool look_at_release(const std::string& build, Findings& out);  // Returns false if it is too old to work with ours.
void look_at_version(const Patient& node, Findings& out);

// doctor_clients.cpp
// Checks the access policy and Web3 TLS of the node or RPC service in `folder`, and of its standby and RPC services.
void look_at_clients(const std::string& folder, TimeMs now_ms, Findings& out);

// doctor_changes.cpp
// Reports interrupted commands in the directory of a chain, an organisation, a CA or a node.
Findings find_interrupted_changes(const std::string& folder);
// Reports revocations of the local CA that the node lacks, and access lists that would cost a group its quorum.
void look_at_pending_trust(const node::NodeConfig& config, Findings& out);

// Of a chain's folder all nodes, and that they agree on the genesis; of a node's folder that one. Errors: neither.
struct Examined {
  std::string name;            // node0
  Findings findings;
  bool runs = false;
  std::vector<std::string> notes = {};  // what somebody chose, and who reads this should know; nothing is wrong with it
  std::vector<std::string> unchecked = {};
};
// Skipping this check accepts a stopped node, whose files alone are examined.
constexpr const char* kHealthCheck = "health";
Result<std::vector<Examined>> examine_folder(const std::string& folder, const std::vector<std::string>& skipped = {});
Verdict verdict_of(const std::vector<Examined>& nodes);
// doctor_site.cpp: adds what is wrong with the services and links of each folder to its entry in `out`.
void look_at_sites(const std::vector<std::string>& folders, std::vector<Examined>& out);

}  // namespace hanse::admin
