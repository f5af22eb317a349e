// SPDX-License-Identifier: Apache-2.0
// Copyright the Hanse authors
// What `hanse recover` does in the folder of a node that does not run, for one of its groups: who lost its consensus
// log, the statements of the others, and what the first make of them (statements.hpp).
#pragma once

#include "node/folder/node_config.hpp"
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

// The log of this node as the others have to name it; none: the node knows what it voted for. Where there is no store,
// one is begun that fetches all blocks.
Result<std::optional<ordering::LostLog>> find_lost_log(const NodeConfig& config, const GroupFolder& group);

// "0a1b2c3d4e5f6071-8899aabbccddeeff"; the first half alone names a sealer that is away for good.
std::string to_text(const ordering::LostLog& lost);

struct StatementRequest {
  std::vector<std::string> lost;  // as to_text() writes them; nobody waits for observers
  std::optional<View> view;       // that others go on in; none: this node finds it
  bool loses_blocks = false;      // allowed, where those who lost their logs are a quorum
};
Result<SignedStatement> make_statement(const NodeConfig& config, const GroupFolder& group,
                                       const StatementRequest& request);

Result<ordering::RecoveryPoint> take_statements(const NodeConfig& config, const GroupFolder& group,
                                                std::span<const SignedStatement> statements);

}  // namespace hanse::node
