// SPDX-License-Identifier: Apache-2.0
// Copyright the Hanse authors
#include <algorithm>

#include "access/rpc/fisco/errors.hpp"
#include "access/rpc/fisco/handlers.hpp"
#include "access/rpc/web3/handlers.hpp"
#include "protocol/ports/released_messages.hpp"

namespace hanse::rpc::fisco {
namespace {

// The group that the first parameter names; none: it is answered.
const Group* named_group(const Groups& groups, Params& params, Reply& reply) {
  const std::string group_id = params.text(0, "group");
  if (!params.ok()) return reply(params.refusal()), nullptr;
  const Group* group = groups.find(group_id);
  if (group) reply = counted(group->traffic, params.bytes(), std::move(reply));
  else reply(refuse(kGroupNotExist, fmt::format("group {} {}", group_id.substr(0, 100), released::kUnknownGroup)));
  return group;
}

// A handler of one group,
template <void (*Handle)(const Group&, Params&, Reply)>
void of_group(const Groups& groups, Params& params, Reply reply) {
  if (const Group* group = named_group(groups, params, reply)) Handle(*group, params, std::move(reply));
}
// or of one among those that the process knows.
template <void (*Handle)(const Groups&, const Group&, Reply)>
void of_group(const Groups& groups, Params& params, Reply reply) {
  if (const Group* group = named_group(groups, params, reply)) Handle(groups, *group, std::move(reply));
}

// One that Ethereum's clients have too, behind the parameters that name the group.
template <void (*Handle)(const web3::Group&, Params&, Reply)>
void as_web3(const Group& group, Params& params, Reply reply) {
  params.skip(1);
  Handle(group.as_web3, params, std::move(reply));
}

using enum Type;

// `node` names the node that is meant; each answers for itself.
constexpr Param kGroup{"group", text}, kNode{"node", text}, kHash{"hash", hash}, kAddress{"address", Type::address};
constexpr Param kFilter{"filter id", text};
constexpr Param kProof{"with proof", boolean, false}, kHeader{"header only", boolean, false},
    kHashes{"hashes only", boolean, false};

constexpr Method<Groups> kMethods[] = {
    // clang-format off: a table
    {"sendTransaction", {{kGroup, kNode, {"transaction", data}, kProof}}, receipt, of_group<send_transaction>,
     "answers the receipt once the transaction is decided", kRefuses},
    {"call", {{kGroup, kNode, {"to", Type::address}, {"data", data}, {"signature", data, false}}}, any,
     of_group<fisco::call>, "runs a call without effect", kNever, true},
    {"getTransaction", {{kGroup, kNode, kHash, kProof}}, transaction, of_group<get_transaction>, "a decided transaction",
     kNever, true},
    {"getTransactionReceipt", {{kGroup, kNode, kHash, kProof}}, receipt, of_group<get_transaction_receipt>,
     "the receipt of a decided transaction", kNever, true},

    {"getBlockNumber", {{kGroup, kNode}}, number, of_group<get_block_number>, "number of the latest decided block"},
    {"getBlockByNumber", {{kGroup, kNode, {"number", number}, kHeader, kHashes}}, block_object,
     of_group<get_block_by_number>, "a block", kNever, true},
    {"getBlockByHash", {{kGroup, kNode, kHash, kHeader, kHashes}}, block_object, of_group<get_block_by_hash>,
     "a block", kNever, true},
    {"getBlockHashByNumber", {{kGroup, kNode, {"number", number}}}, hash, of_group<get_block_hash_by_number>,
     "header hash of a block, zero if it is not there"},

    {"getCode", {{kGroup, kNode, kAddress}}, data, of_group<get_code>,
     "code of a contract, empty if it is none"},
    {"getABI", {{kGroup, kNode, kAddress}}, text, of_group<get_abi>,
     "the ABI text that came with the deployment"},
    {"getSealerList", {{kGroup, kNode}}, any, of_group<get_sealer_list>, "the nodes that propose and vote"},
    {"getObserverList", {{kGroup, kNode}}, any, of_group<get_observer_list>, "the members that do not vote"},
    {"getNodeListByType", {{kGroup, kNode, {"type", text}}}, any, of_group<get_node_list_by_type>,
     "members of one kind, with their weights"},
    {"getPbftView", {{kGroup, kNode}}, number, of_group<get_pbft_view>, "the present view"},
    {"getConsensusStatus", {{kGroup, kNode}}, text, of_group<get_consensus_status>,
     "leader, view, quorum and sealers, as text"},
    {"getSyncStatus", {{kGroup, kNode}}, text, of_group<get_sync_status>,
     "how far this node is behind, as text"},
    {"getPendingTxSize", {{kGroup, kNode}}, number, of_group<get_pending_tx_size>,
     "transactions that wait in the pool"},
    {"getTotalTransactionCount", {{kGroup, kNode}}, any, of_group<get_total_transaction_count>,
     "decided and failed transactions"},
    {"getSystemConfigByKey", {{kGroup, kNode, {"key", text}}}, any, of_group<get_system_config>,
     "a value of the group's configuration"},
    {"getPeers", {}, any, get_peers, "the processes that this one is connected to, with their nodes"},
    {"getGroupPeers", {{kGroup}}, any, of_group<get_group_peers>, "ids of this node, of connected ones, and of running ones that are no members yet"},

    {"getGroupInfo", {{kGroup}}, any, of_group<get_group_info>, "chain, genesis and node of a group"},
    {"getGroupNodeInfo", {{kGroup, kNode}}, any, of_group<get_group_node_info>, "this node, in a group"},
    {"getGroupInfoList", {}, any, get_group_info_list, "all groups of this node"},
    {"getGroupList", {}, any, get_group_list, "the groups of this node"},
    {"getProof", {{kGroup, {"subject", any}, {"block", Type::block, false}, {"first epoch", quantity, false}}}, any,
     of_group<as_web3<web3::get_whole_proof>>, "as hanse_getProof of the Web3 port", kNotKept | kTooMuch, true},
    {"getGroupUsage", {{kGroup, kNode, {"first block", number}, {"last block", number}, {"account", Type::address, false}}},
     any, of_group<get_group_usage>, "transactions, gas and bytes by account, a page of blocks at a time",
     kNever, true},

    {"getLogs", {{kGroup, {"filter", filter}}}, logs, of_group<as_web3<web3::get_logs_so_far>>, "the logs of some blocks",
     kTooMuch, true},
    {"newFilter", {{kGroup, {"filter", filter}}}, text, of_group<as_web3<web3::new_filter>>, "a filter of new logs"},
    {"newBlockFilter", {{kGroup}}, text, of_group<as_web3<web3::new_block_filter>>, "a filter of new blocks"},
    {"newPendingTransactionFilter", {{kGroup}}, text, of_group<as_web3<web3::new_pending_transaction_filter>>,
     "a filter of what the pool takes"},
    {"getFilterChanges", {{kGroup, kFilter}}, any, of_group<as_web3<web3::get_filter_changes>>,
     "what is new since the last question", kTooMuch, true},
    {"getFilterLogs", {{kGroup, kFilter}}, logs, of_group<as_web3<web3::get_filter_logs>>, "all logs of a filter",
     kTooMuch, true},
    {"uninstallFilter", {{kGroup, kFilter}}, boolean, of_group<as_web3<web3::uninstall_filter>>, "forgets a filter"},
    // clang-format on
};

}  // namespace

const Group* Groups::find(std::string_view group_id) const {
  const auto found = std::ranges::find(groups, group_id, &Group::group_id);
  return found == groups.end() ? nullptr : &*found;
}

std::span<const Method<Groups>> methods() { return kMethods; }

}  // namespace hanse::rpc::fisco
