// SPDX-License-Identifier: Apache-2.0
// Copyright the Hanse authors
#include "access/rpc/process_status.hpp"

#include <cmath>

#include "base/hex.hpp"
#include "base/metric_series.hpp"

namespace hanse::rpc {
namespace {

constexpr double kExactIntegerMax = 0x1p53;

// Returns the sample of another metric with the same labels as `series`, or 0 if there is none.
std::int64_t sibling_sample(const Series& all, std::string_view series, std::string metric) {
  const auto found = all.find(metric.append(series.substr(metric_of(series).size())));
  return found == all.end() ? 0 : static_cast<std::int64_t>(found->second);
}

}  // namespace

ProcessStatus status_from_metrics(std::string_view page) {
  Series all = parse_series(page);
  std::erase_if(all, [](const auto& one) { return std::isnan(one.second) || std::abs(one.second) > kExactIntegerMax; });
  ProcessStatus status;
  for (const auto& [series, sample] : all) {
    const std::string_view metric = metric_of(series);
    const auto value = static_cast<std::int64_t>(sample);
    if (metric == "hanse_build_info") {
      status.build = label_value(series, "version");
    } else if (metric == "hanse_failover_primary") {
      status.is_primary = value > 0;
    } else if (metric == "hanse_standby_in_step") {
      status.is_standby_in_sync = value > 0;
    } else if (metric == "hanse_access_policy_hash") {
      status.policy_fingerprint = static_cast<std::uint64_t>(value);
    } else if (metric == "hanse_block_number") {
      status.groups.push_back({label_value(series, "group"), value, sibling_sample(all, series, "hanse_peers")});
    } else if (metric == "hanse_channel_quorum_margin") {
      status.channels.push_back(
          {label_value(series, "channel"), value, sibling_sample(all, series, "hanse_channel_unavailable_consenters")});
    } else if (metric == "hanse_link_up") {
      status.site_links.emplace_back(label_value(series, "to"), value);
    } else if (metric == "hanse_gateway_sessions") {
      status.session_count = value;
    } else if (metric == "hanse_gateway_peer_connected" && value == 1) {
      status.connected_peers.push_back(label_value(series, "peer"));
    } else if (metric == "hanse_gateway_peer_certificate" && value == 1) {
      if (const auto node = fixed_from_hex<NodeId::kSize>(label_value(series, "node_id")))
        status.certificates.push_back({*node, label_value(series, "issuer"), label_value(series, "serial")});
    }
  }
  return status;
}

}  // namespace hanse::rpc
