// SPDX-License-Identifier: Apache-2.0
// Copyright the Hanse authors
// What the native façade serves: every group of the process. A group is named by the first parameter; the second, a node
// name, is taken and not looked at, because the port belongs to one node.
#pragma once

#include <memory>
#include <string_view>
#include <vector>

#include "access/rpc/server.hpp"
#include "access/rpc/web3/group.hpp"

namespace hanse::rpc::fisco {

class EventNews;
class GroupNews;
using Node = port::Caller<port::NodePort>;

struct Group : GroupEndpoint {
  std::uint32_t receipt_timeout_ms = 0;
  web3::Group as_web3;  // for what both kinds of client ask alike: logs and filters
  std::shared_ptr<GroupNews> news;
  std::shared_ptr<EventNews> events;
  bool is_wasm_port = false;  // see wasm_port.hpp

  // Whether a request names a contract by its path. The native port requires a leading slash, and treats the names of
  // built-in contracts as aliases of their addresses.
  bool is_path(std::string_view text) const;
};

struct Groups {
  std::vector<Group> groups;
  Neighbours neighbours;  // none: the process is alone

  const Group* find(std::string_view group_id) const;
};

}  // namespace hanse::rpc::fisco
