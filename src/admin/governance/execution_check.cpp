// SPDX-License-Identifier: Apache-2.0
// Copyright the Hanse authors
#include "admin/governance/execution_check.hpp"

#include <algorithm>
#include <nlohmann/json.hpp>

#include "admin/governance/sync_status.hpp"
#include "admin/process/node_client.hpp"
#include "base/hex.hpp"
#include "client/requests/built_in_calls.hpp"
#include "protocol/limits.hpp"

namespace hanse::admin {
namespace {

constexpr std::string_view kExecutionKey = "feature_execution_v2";
constexpr std::string_view kUpgradeAdvice =
    "Upgrade all nodes of the group, then pass the proposal `setting feature_execution_v2 1`";

bool sets_gas_price(const ProposedChange& change) {
  return change.type == ProposalType::setting && change.name == "tx_gas_price" &&
         !U256::from_quantity(change.value).value_or(U256()).is_zero();
}

// Returns the entry for `node` in a list of getSyncStatus, or an empty object.
nlohmann::json peer_entry(const nlohmann::json& status, const char* list, const NodeId& node) {
  for (const auto& entry : status.value(list, nlohmann::json::array()))
    if (entry.contains("nodeID") && entry["nodeID"] == to_hex(node)) return entry;
  return nlohmann::json::object();
}

}  // namespace

Result<FeatureSupport> query_feature_support(const net::ServerUrl& url, const std::string& group,
                                             const NamedFeature& feature) {
  using nlohmann::json;
  const auto members = TRY(ask_members(url, group));
  const json status = TRY(query_sync_status(url, group));
  std::vector<NodeId> nodes = members.observers;
  for (const Sealer& sealer : members.sealers) nodes.push_back(sealer.node);
  FeatureSupport support;
  const json own = status.value("features", json::array());
  for (const NodeId& node : nodes) {
    const bool is_queried = status["nodeID"] == to_hex(node);
    const json features = is_queried ? own : peer_entry(status, "peerFeatures", node).value("features", json::array());
    if (!is_queried && features.empty()) support.unknown.push_back(node);
    else if (std::find(features.begin(), features.end(), json(feature.name)) == features.end())
      support.outdated.push_back(node);
  }
  return support;
}

Result<void> check_members_upgraded(const net::ServerUrl& url, const std::string& group,
                                    std::span<const ProposedChange> changes) {
  for (const NamedFeature& feature : std::span(kFeatures).subspan(std::to_underlying(Feature::execution_v2))) {
    const std::string key = fmt::format("feature_{}", feature.name);
    if (std::ranges::count(changes, key, &ProposedChange::name) == 0) continue;
    const auto support = TRY(query_feature_support(url, group, feature));
    std::string lines;
    for (const NodeId& node : support.outdated)
      lines += fmt::format("\n  node {:.16} runs an older version", to_hex(node));
    for (const NodeId& node : support.unknown)
      lines += fmt::format("\n  the version of node {:.16} is unknown", to_hex(node));
    if (lines.empty()) continue;
    return fail(
        Risk::outage,
        "older versions halt at the block that proposes {}. Upgrade and start all members of group {} first, or "
        "add --accept outage. These are not ready:{}",
        key, group, lines);
  }
  return {};
}

Result<std::string> check_execution_rules(client::GroupClient& group, std::span<const ProposedChange> changes) {
  const bool mints = std::ranges::count(changes, ProposalType::mint, &ProposedChange::type) > 0;
  if (!mints && std::ranges::none_of(changes, sets_gas_price)) return "";
  const auto enabled = TRY(client::ask_setting(group, kExecutionKey));
  if (enabled == "1") return "";
  if (mints) return fail(Code::not_supported, "this group cannot mint coins yet. {}", kUpgradeAdvice);
  return fmt::format(
      "\nWarning: voting costs gas in this group, so governors without coins cannot vote once a gas price is set. {} "
      "to make votes free.",
      kUpgradeAdvice);
}

}  // namespace hanse::admin
