// SPDX-License-Identifier: Apache-2.0
// Copyright the Hanse authors
// Edits the sealers, observers and suspensions of a group configuration.
#pragma once

#include <optional>
#include <string_view>

#include "base/uint256.hpp"
#include "computing/precompiled/deadline.hpp"
#include "protocol/group_config.hpp"

namespace hanse::precompiled {

enum class MemberRefusal : std::int32_t {
  none = 0,
  bad_node_id = -51100,
  last_sealer = -51101,
  bad_weight = -51102,
  no_such_node = -51103,
  not_an_observer = -51104,
};
std::string_view text_of(MemberRefusal refusal);

std::optional<NodeId> node_in(std::string_view text);  // Parses 128 hex digits without a prefix, as FISCO BCOS does.
std::optional<Weight> weight_in(const U256& number);
bool is_observer(const GroupConfig& config, const NodeId& node);
Sealer* sealer_of(GroupConfig& config, const NodeId& node);  // Finds a working or candidate sealer, or returns null.

// Each function changes the configuration, or returns the reason why it cannot.
MemberRefusal add_sealer(GroupConfig& config, const NodeId& node, Weight weight, Weight term_weight);
MemberRefusal add_observer(GroupConfig& config, const NodeId& node);
MemberRefusal remove_member(GroupConfig& config, const NodeId& node);

// A sealer that is temporarily an observer. The setting "suspended.<node id>" stores its numbers. Any other
// decision about the node ends the suspension and determines its role.
struct Suspension {
  NodeId node;
  Deadline end;  // The last block, or the time from which a block is the last, without its vote.
  Weight weight = 0, term_weight = 0;
};
constexpr std::string_view kSuspended = "suspended.";
std::optional<Suspension> read_suspension(const Setting& setting);
std::vector<Suspension> suspensions_of(const GroupConfig& config);
MemberRefusal suspend(GroupConfig& config, const NodeId& node, BlockNumber first_block, const Deadline& end);
// Returns the configuration with the sealers restored whose suspension ends at block `now`, or nothing if none does.
std::optional<GroupConfig> after_suspensions(const GroupConfig& config, const Moment& now);

// Fails with refused if the sealer would outweigh all others together. Under committee rules 0, also if the group
// tolerated the loss of any sealer before but would not tolerate the loss of this one.
Result<void> check_weight_of(const NodeId& sealer, const GroupConfig& before, const GroupConfig& after,
                             std::uint8_t committee_rules);

}  // namespace hanse::precompiled
