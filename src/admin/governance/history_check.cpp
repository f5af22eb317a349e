// SPDX-License-Identifier: Apache-2.0
// Copyright the Hanse authors
#include "admin/governance/history_check.hpp"

#include <algorithm>
#include <limits>
#include <nlohmann/json.hpp>

#include "admin/governance/sync_status.hpp"
#include "admin/process/quorum_check.hpp"
#include "base/hex.hpp"

namespace hanse::admin {

std::optional<std::string> history_at_risk(const std::set<NodeId>& members, const std::set<NodeId>& leaving,
                                           const std::map<NodeId, BlockNumber>& oldest_blocks) {
  constexpr BlockNumber kNone = std::numeric_limits<BlockNumber>::max();
  BlockNumber kept = kNone, lost = kNone;
  for (const NodeId& member : members) {
    const auto known = oldest_blocks.find(member);
    if (leaving.contains(member)) lost = std::min(lost, known == oldest_blocks.end() ? 1 : known->second);
    else if (known != oldest_blocks.end()) kept = std::min(kept, known->second);
  }
  if (kept <= std::max<BlockNumber>(lost, 1)) return std::nullopt;
  return fmt::format("no other connected member has {}",
                     kept == kNone ? "its blocks" : fmt::format("the blocks below {}", kept));
}

Result<void> check_history_kept(const net::ServerUrl& url, const std::string& group, const GroupMembers& members,
                                const std::set<NodeId>& leaving) {
  if (leaving.empty()) return {};
  const auto status = TRY(query_sync_status(url, group));
  nlohmann::json nodes = status.value("peers", nlohmann::json::array());
  nodes.push_back(status);
  std::map<NodeId, BlockNumber> oldest_blocks;
  for (const nlohmann::json& node : nodes)
    if (const auto id = fixed_from_hex<NodeId::kSize>(node.value("nodeID", "")))
      oldest_blocks[*id] = node.value("archivedBlockNumber", BlockNumber{0});
  const auto risk = history_at_risk(member_ids(members), leaving, oldest_blocks);
  if (!risk) return {};
  return fail(Risk::data_loss,
              "group {} could lose its history: {}. Start or add a member that has all blocks, or run `hanse archive "
              "restore` on one. Nothing was changed; to proceed anyway, add --accept data-loss",
              group, *risk);
}

}  // namespace hanse::admin
