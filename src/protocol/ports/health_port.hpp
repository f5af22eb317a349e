// SPDX-License-Identifier: Apache-2.0
// Copyright the Hanse authors
// The service interface that reports the problems of a node and its group. Only node/group/health/health.hpp diagnoses
// them; the health pages, metrics, log and commands display its findings.
#pragma once

#include <array>
#include <string>
#include <string_view>
#include <tuple>
#include <vector>

#include "protocol/types.hpp"

namespace hanse::port {

enum class ProblemKind : std::uint8_t {
  halted,
  disk_failing,
  not_member,
  behind,
  no_peers,
  no_quorum,
  stalled,
  votes_lost,
  duplicate_key,
  clock_off,
  certificate,
  disk_room,
  site_link,
  misconduct,
  other_genesis,
  executor,
  failover,
  key_service,
  access_control,
  backup,
};
// The names used in metrics and JSON.
inline constexpr std::array<std::string_view, 20> kProblemNames{
    "halted",        "disk_failing",  "not_member", "behind",      "no_peers",       "no_quorum", "stalled",
    "votes_lost",    "duplicate_key", "clock_off",  "certificate", "disk_room",      "site_link", "misconduct",
    "other_genesis", "executor",      "failover",   "key_service", "access_control", "backup"};
// Returns "unknown" for an unknown kind, which a newer node may send to older services.
constexpr std::string_view name_of(ProblemKind kind) {
  const auto index = static_cast<std::size_t>(kind);
  return index < kProblemNames.size() ? kProblemNames[index] : "unknown";
}
static_assert(name_of(ProblemKind::site_link) == "site_link");

enum class Severity : std::uint8_t {
  warning,    // Something is degraded or is going to fail.
  error,      // The operator must act.
  not_ready,  // In addition, a transaction sent to this node would not be decided.
  stopped,    // In addition, the node cannot resume by itself.
};

struct Problem {
  ProblemKind kind = ProblemKind::halted;
  Severity severity = Severity::warning;
  std::string text, fix;     // a sentence each
  std::string subject = {};  // Tells problems of one kind apart: the address of a site link, or kRejectedFiles.
  static void fields(auto& self, auto&& field) {
    field(1, self.kind), field(2, self.severity), field(3, self.text), field(4, self.fix);
    field(5, self.subject);
  }
};
inline constexpr const char* kRejectedFiles =
    "rejected_files";  // A reload failed, and the earlier files stay in force.

struct GetProblems {
  using Reply = std::vector<Problem>;
  static void fields(auto&, auto&&) {}
};

using HealthPort = std::tuple<GetProblems>;

}  // namespace hanse::port
