// SPDX-License-Identifier: Apache-2.0
// Copyright the Hanse authors
#include "admin/governance/history_check.hpp"

#include <nlohmann/json.hpp>

#include "admin/governance/sync_status.hpp"
#include "admin/process/quorum_check.hpp"
#include "base/hex.hpp"
#include "node/group/admission/change_risks.hpp"

namespace hanse::admin {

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
  const auto risk = node::history_at_risk(member_ids(members), leaving, oldest_blocks);
  if (!risk) return {};
  return fail(Risk::data_loss,
              "group {} could lose its history: {}. Start or add a member that has all blocks, or run `hanse archive "
              "restore` on one. Nothing was changed; to proceed anyway, add --accept data-loss",
              group, *risk);
}

}  // namespace hanse::admin
