// SPDX-License-Identifier: Apache-2.0
// Copyright the Hanse authors
#include "admin/governance/local_group.hpp"

#include <algorithm>

#include "admin/governance/signed_act.hpp"
#include "admin/layout/chain_config.hpp"
#include "admin/process/node_pair.hpp"
#include "admin/process/stale_node.hpp"
#include "node/config/group_status.hpp"

namespace hanse::admin {

const node::GroupFolder* LocalGroup::part_of(const LocalNode& node) const { return find_group(node.config, id); }

bool LocalGroup::has_sealer(const NodeId& node) const {
  return std::ranges::find(members.sealers, node, &Sealer::node) != members.sealers.end();
}

Result<LocalGroup> find_local_group(const std::string& folder, const std::string& id) {
  auto nodes = TRY(load_nodes(folder));
  const auto serves = [&](const LocalNode& node) {
    return is_node_running(node) && (id.empty() || runs_group(node.config, id)) && native_url(node.config);
  };
  const auto is_current = [&](const LocalNode& node) {
    if (!serves(node) || node.config.groups.empty()) return false;
    const std::string& asked = id.empty() ? node.config.groups.front().id : id;
    return answers(native_url(node.config).value_or(""), asked) && check_is_current(node, asked).has_passed();
  };
  auto running = std::ranges::count_if(nodes, serves) > 1 ? std::ranges::find_if(nodes, is_current) : nodes.end();
  if (running == nodes.end()) running = std::ranges::find_if(nodes, serves);
  const auto url = running == nodes.end() ? std::nullopt : native_url(running->config);
  if (!url)
    return fail(Code::unreachable, "no running node in {} has a native RPC port or an RPC service{}", folder,
                id.empty() ? "" : " for group " + id);
  LocalGroup group{.id = id.empty() ? running->config.groups.front().id : id};
  group.chain_id = TRY(chain_id_of(running->config));
  group.client = TRY(client::connect_native(*url, group.id, client::IfStale::read_local_head));
  group.members = TRY(ask_members(*url, group.id));
  group.head = TRY(ask_status(*url, group.id)).block_number;
  group.nodes = std::move(nodes);
  group.url = *url;
  return group;
}

Result<std::vector<KeyPair>> keys_of_sealers(const LocalGroup& group) {
  std::vector<KeyPair> keys;
  for (const LocalNode& node : group.nodes) {
    const node::GroupFolder* part = group.part_of(node);
    const auto url = native_url(node.config);
    if (part == nullptr || !is_node_running(node) || !url) continue;
    const auto client = TRY(client::connect_native(*url, group.id, client::IfStale::read_local_head));
    if (const auto count = ask_act_count(*client); !count)
      return fail(count.error(), "{}: {}; upgrade all nodes of the group first", node.folder, count.error().text);
    const auto key = TRY(load_key_file(part->key_file));
    if (group.has_sealer(key.public_key)) keys.push_back(key);
  }
  if (!keys.empty()) return keys;
  return fail(Code::not_found, "no sealer of group {} is running in this directory", group.id);
}

}  // namespace hanse::admin
