// SPDX-License-Identifier: Apache-2.0
// Copyright the Hanse authors
// Who seals, who observes and who is suspended, in a configuration that is being changed.
#pragma once

#include <optional>
#include <string_view>

#include "base/uint256.hpp"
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

std::optional<NodeId> node_in(std::string_view text);  // 128 digits and nothing in front of them, as in the original
std::optional<Weight> weight_in(const U256& number);
bool is_observer(const GroupConfig& config, const NodeId& node);
Sealer* sealer_of(GroupConfig& config, const NodeId& node);  // working or a candidate; null: neither

// Each changes the configuration or says why not.
MemberRefusal add_sealer(GroupConfig& config, const NodeId& node, Weight weight, Weight term_weight);
MemberRefusal add_observer(GroupConfig& config, const NodeId& node);
MemberRefusal remove_member(GroupConfig& config, const NodeId& node);

// A sealer without a vote for a time. It observes, and the setting "suspended.<node id>" holds the other three numbers.
// Whatever else is decided about the node ends the suspension, and the node stays what that makes of it.
struct Suspension {
  NodeId node;
  BlockNumber last_block = 0;  // without its vote
  Weight weight = 0, term_weight = 0;
};
constexpr std::string_view kSuspended = "suspended.";
std::optional<Suspension> read_suspension(const Setting& setting);
std::vector<Suspension> suspensions_of(const GroupConfig& config);
MemberRefusal suspend(GroupConfig& config, const NodeId& node, BlockNumber first_block, BlockNumber last_block);
// As block `number` leaves it, where a suspension ends with that block: the node seals again. None: nothing ends.
std::optional<GroupConfig> after_suspensions(const GroupConfig& config, BlockNumber number);

// Refused: the sealer would weigh more than all others together, or, by rules 0 of the committee, the group could bear
// the loss of any sealer before and not of this one.
Result<void> check_weight_of(const NodeId& sealer, const GroupConfig& before, const GroupConfig& after,
                             std::uint8_t committee_rules);

}  // namespace hanse::precompiled
