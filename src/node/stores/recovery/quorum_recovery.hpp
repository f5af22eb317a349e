// SPDX-License-Identifier: Apache-2.0
// Copyright the Hanse authors
// The steps of `hanse recover` for one group of a stopped node: find the members that lost their consensus logs, create
// the other members' statements, and apply those statements (statements.hpp).
#pragma once

#include "node/config/node_config.hpp"
#include "node/group/statements.hpp"

namespace hanse::node {

struct LogState {
  enum class Kind : std::uint8_t {
    intact,
    lost,
    blank,  // it shows no vote: the node has never voted, or has lost its whole directory
  };
  Kind kind = Kind::blank;
  NodeId node;
  std::optional<GroupConfig> config = {};  // none: there is no database
};
// Reads the state of the node's consensus log, and changes nothing.
Result<LogState> inspect_log(const NodeConfig& config, const GroupFolder& group);

// Returns the ID by which statements name this node's lost log, or nothing if the node still has its votes. If there is
// no database, creates one that will fetch all blocks.
Result<std::optional<ordering::LostLog>> find_lost_log(const NodeConfig& config, const GroupFolder& group);

// Formats the ID as "0a1b2c3d4e5f6071-8899aabbccddeeff". The first half alone names a permanently absent sealer.
std::string to_text(const ordering::LostLog& lost);

struct StatementRequest {
  std::vector<std::string> lost;  // In the format of to_text(). Observers are not waited for.
  std::optional<View> view;       // The view in which others resume. If absent, this node chooses it.
  Risks accepted = {};            // data_loss: the members that lost their logs may be a quorum.
  bool trusts_blank_log = false;  // The caller knows that a log without votes has not replaced a lost one.
};
Result<SignedStatement> make_statement(const NodeConfig& config, const GroupFolder& group,
                                       const StatementRequest& request);

Result<ordering::RecoveryPoint> take_statements(const NodeConfig& config, const GroupFolder& group,
                                                std::span<const SignedStatement> statements);

struct GroupRecovery {
  enum class Outcome : std::uint8_t {
    unused,  // no member has voted yet
    intact,
    tolerated,  // the members in `lost` return by themselves
    recovered,
  };
  Outcome outcome = Outcome::intact;
  std::vector<const NodeConfig*> lost = {};
};

// Runs all the steps for one group whose stopped members are on this machine.
// Each of `nodes` lists the group. Nothing is changed unless some member has an intact log, and it may be repeated
// after an interruption. `accepted` is as in StatementRequest. An error names the node that caused it.
Result<GroupRecovery> recover_group(std::span<const NodeConfig* const> nodes, const std::string& id, Risks accepted);

}  // namespace hanse::node
