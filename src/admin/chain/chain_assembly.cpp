// SPDX-License-Identifier: Apache-2.0
// Copyright the Hanse authors
#include "admin/chain/chain_assembly.hpp"

#include <algorithm>
#include <tuple>

#include "base/hex.hpp"
#include "os/files.hpp"

namespace hanse::admin {
namespace {

std::string groups_text(const auto& groups) {
  std::string text;
  for (const auto& group : groups)
    text += fmt::format("{}{} ({})", text.empty() ? "" : ", ", group.id, group.suite == Suite::sm ? "sm" : "standard");
  return text;
}

Result<void> check_belongs(const ChainPlan& plan, const SavedRequest& saved) {
  const NodeRequest& request = saved.request;
  if (request.chain_id != plan.chain_id)
    return fail(Code::bad_config, "{} is for chain {}, not {}", saved.file, request.chain_id, plan.chain_id);
  const std::string asked = groups_text(request.groups), expected = groups_text(plan.groups);
  if (asked != expected)
    return fail(Code::bad_config, "{} is for groups {}, but this chain has {}", saved.file, asked, expected);
  return {};
}

// Returns why two requests for the same groups cannot be in one chain, or an empty string if they can.
std::string conflict(const NodeRequest& one, const NodeRequest& other) {
  const bool are_one = one.organisation == other.organisation;
  for (std::size_t i = 0; i < one.groups.size(); ++i)
    if (one.groups[i].node == other.groups[i].node)
      return fmt::format("have the same node key in group {}; pass only one of them", one.groups[i].id);
  if ((one.authority == other.authority) != are_one)
    return are_one ? fmt::format("specify different CAs for {}; check whether two organisations chose the same name",
                                 one.organisation)
                   : fmt::format("specify the same CA for {} and {}", one.organisation, other.organisation);
  for (std::size_t i = 0; i < one.groups.size(); ++i)
    if ((one.groups[i].governor == other.groups[i].governor) != are_one)
      return are_one ? fmt::format("specify different governor accounts in group {} for {}", one.groups[i].id,
                                   one.organisation)
                     : fmt::format("specify the same governor account in group {} for {} and {}", one.groups[i].id,
                                   one.organisation, other.organisation);
  if (are_one && one.node == other.node)
    return fmt::format("are both for {} of {}; omit the older request", one.node, one.organisation);
  if (one.address == other.address) return fmt::format("specify the same address, {}", one.address);
  return {};
}

// Returns the lower median of the request times, so that one wrong clock cannot set the genesis time.
TimeMs time_of(const std::vector<NodeRequest>& nodes) {
  std::vector<TimeMs> times;
  times.reserve(nodes.size());
  for (const NodeRequest& node : nodes) times.push_back(node.time_ms);
  std::ranges::sort(times);
  return times[(times.size() - 1) / 2];
}

}  // namespace

Result<std::vector<SavedRequest>> load_requests(const std::vector<std::string>& files) {
  std::vector<SavedRequest> requests;
  for (const std::string& file : files) {
    const auto saved = TRY(read_small_file(file));
    auto request = TRY(read_request(saved, file));
    requests.push_back({file, std::move(request)});
  }
  return requests;
}

Result<Assembly> assemble(ChainPlan plan, std::vector<SavedRequest> requests) {
  if (requests.empty()) return fail(Code::bad_config, "no request files given; a chain needs at least one node");
  std::ranges::sort(plan.groups, {}, &GroupPlan::id);
  for (const SavedRequest& one : requests) TRY(check_belongs(plan, one));
  for (std::size_t i = 0; i < requests.size(); ++i)
    for (std::size_t j = 0; j < i; ++j)
      if (const std::string why = conflict(requests[j].request, requests[i].request); !why.empty())
        return fail(Code::bad_config, "{} and {} {}", requests[j].file, requests[i].file, why);

  Assembly out;
  for (SavedRequest& one : requests) out.nodes.push_back(std::move(one.request));
  std::ranges::sort(out.nodes, {}, [](const NodeRequest& node) {
    return std::tuple(node.organisation, node.node.size(), node.node);  // node10 after node9
  });
  std::vector<const NodeRequest*> organisations;  // the first node of each
  for (const NodeRequest& node : out.nodes)
    if (organisations.empty() || organisations.back()->organisation != node.organisation) {
      organisations.push_back(&node);
      out.chain.authorities += node.authority;
    }
  std::string founding = std::to_string(time_of(out.nodes));
  for (const NodeRequest& node : out.nodes) founding += to_hex(node.groups.front().node);
  assign_chain_ids(plan, founding);
  for (const NodeRequest& node : out.nodes) out.chain.peers.push_back(node.address);
  for (std::size_t i = 0; i < plan.groups.size(); ++i) {
    Founders founders;
    for (const NodeRequest& node : out.nodes) founders.nodes.push_back(node.groups[i].node);
    if (plan.governed)
      for (const NodeRequest* one : organisations) founders.governors.push_back(one->groups[i].governor);
    out.chain.groups.push_back(TRY(planned_genesis(plan, i, founders, time_of(out.nodes))));
  }
  return out;
}

}  // namespace hanse::admin
