// SPDX-License-Identifier: Apache-2.0
// Copyright the Hanse authors
// The health port: what is wrong with a node and its group, as its operator is told. One place judges
// (node/group/health/health.hpp); the pages of the metrics port, the metrics, the log and the commands say what it found.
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
};
// As metrics and JSON name them.
inline constexpr std::array<std::string_view, 18> kProblemNames{
    "halted",    "disk_failing", "not_member",    "behind",    "no_peers",    "no_quorum",
    "stalled",   "votes_lost",   "duplicate_key", "clock_off", "certificate", "disk_room",
    "site_link", "misconduct",   "other_genesis", "executor",  "failover",    "key_service"};
// A node of a later build may tell its services of a kind that they do not know.
constexpr std::string_view name_of(ProblemKind kind) {
  const auto index = static_cast<std::size_t>(kind);
  return index < kProblemNames.size() ? kProblemNames[index] : "unknown";
}
static_assert(name_of(ProblemKind::site_link) == "site_link");

enum class Severity : std::uint8_t {
  warning,    // something is weaker than it should be, or will fail
  error,      // somebody must act
  not_ready,  // and a transaction that is sent here would not be decided
  stopped,    // and this node cannot go on by itself
};

struct Problem {
  ProblemKind kind = ProblemKind::halted;
  Severity severity = Severity::warning;
  std::string text, fix;  // a sentence each
  static void fields(auto& self, auto&& field) {
    field(1, self.kind), field(2, self.severity), field(3, self.text), field(4, self.fix);
  }
};

struct GetProblems {
  using Reply = std::vector<Problem>;
  static void fields(auto&, auto&&) {}
};

using HealthPort = std::tuple<GetProblems>;

}  // namespace hanse::port
