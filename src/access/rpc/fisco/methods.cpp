// SPDX-License-Identifier: Apache-2.0
// Copyright the Hanse authors
#include <algorithm>

#include "access/rpc/fisco/errors.hpp"
#include "access/rpc/fisco/handlers.hpp"
#include "access/rpc/web3/handlers.hpp"
#include "protocol/contract_path.hpp"
#include "protocol/system_contracts.hpp"

namespace hanse::rpc::fisco {
namespace {

// The group that the first parameter names; none: it is answered.
const Group* named_group(const Groups& groups, Params& params, Reply& reply) {
  const std::string group_id = params.text(0, "group");
  if (!params.ok()) return reply(params.refusal()), nullptr;
  const Group* group = groups.find(group_id);
  if (group) reply = counted(group->traffic, params.bytes(), std::move(reply));
  else reply(refuse(kGroupNotExist, fmt::format("group {} does not exist on this node", group_id.substr(0, 100))));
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
  if (group.is_wasm_port) params.accept_paths(group.suite);
  Handle(group.as_web3, params, std::move(reply));
}

using enum Type;
using namespace classes;

// `node` names the node that is meant; each answers for itself.
constexpr Param kGroup{"group", text}, kNode{"node", text}, kHash{"hash", hash}, kAddress{"address", Type::address};
constexpr Param kFilter{"filter id", text};
constexpr Param kProof{"with proof", boolean, false}, kHeader{"header only", boolean, false},
    kHashes{"hashes only", boolean, false};

constexpr Method<Groups> kMethods[] = {
    // clang-format off: a table
    {"sendTransaction", kOwnSend, {{kGroup, kNode, {"transaction", data}, kProof}}, receipt, of_group<send_transaction>,
     "Submits a transaction and returns its receipt once it is committed", kRefuses},
    {"call", kOwnRead, {{kGroup, kNode, {"to", Type::address}, {"data", data}, {"signature", data, false}}}, any,
     of_group<fisco::call>, "Executes a call without changing state", kNever, true},
    {"getTransaction", kOwnRead, {{kGroup, kNode, kHash, kProof}}, transaction, of_group<get_transaction>, "Returns a committed transaction",
     kNever, true},
    {"getTransactionReceipt", kOwnRead, {{kGroup, kNode, kHash, kProof}}, receipt, of_group<get_transaction_receipt>,
     "Returns the receipt of a committed transaction", kNever, true},

    {"getBlockNumber", kStatus, {{kGroup, kNode}}, number, of_group<get_block_number>, "Returns the latest committed block number"},
    {"getBlockByNumber", kOwnRead, {{kGroup, kNode, {"number", number}, kHeader, kHashes}}, block_object,
     of_group<get_block_by_number>, "Returns a block", kNever, true},
    {"getBlockByHash", kOwnRead, {{kGroup, kNode, kHash, kHeader, kHashes}}, block_object, of_group<get_block_by_hash>,
     "Returns a block", kNever, true},
    {"getBlockHashByNumber", kStatus, {{kGroup, kNode, {"number", number}}}, hash, of_group<get_block_hash_by_number>,
     "Returns a block's header hash, or zero if the block does not exist"},

    {"getCode", kOwnRead, {{kGroup, kNode, kAddress}}, data, of_group<get_code>,
     "Returns the code at an address; empty if it is not a contract"},
    {"getABI", kOwnRead, {{kGroup, kNode, kAddress}}, text, of_group<get_abi>,
     "Returns the ABI supplied when the contract was deployed"},
    {"getSealerList", kNodeStatus, {{kGroup, kNode}}, any, of_group<get_sealer_list>, "Lists the sealers, which propose and vote on blocks"},
    {"getObserverList", kNodeStatus, {{kGroup, kNode}}, any, of_group<get_observer_list>, "Lists the observers, which do not vote"},
    {"getNodeListByType", kNodeStatus, {{kGroup, kNode, {"type", text}}}, any, of_group<get_node_list_by_type>,
     "Lists the members of the given type, with their weights"},
    {"getPbftView", kNodeStatus, {{kGroup, kNode}}, number, of_group<get_pbft_view>, "Returns the current consensus view"},
    {"getConsensusStatus", kNodeStatus, {{kGroup, kNode}}, text, of_group<get_consensus_status>,
     "Returns the leader, view, quorum and sealers as a JSON string"},
    {"getSyncStatus", kNodeStatus, {{kGroup, kNode}}, text, of_group<get_sync_status>,
     "Returns this node's sync progress as a JSON string"},
    {"getPendingTxSize", kNodeStatus, {{kGroup, kNode}}, number, of_group<get_pending_tx_size>,
     "Returns the number of transactions in the pool"},
    {"getTotalTransactionCount", kNodeStatus, {{kGroup, kNode}}, any, of_group<get_total_transaction_count>,
     "Returns the numbers of committed and failed transactions"},
    {"getSystemConfigByKey", kStatus, {{kGroup, kNode, {"key", text}}}, any, of_group<get_system_config>,
     "Returns the value of a group setting"},
    {"getPeers", kNodeStatus, {}, any, get_peers, "Lists the connected processes and their nodes"},
    {"getGroupPeers", kNodeStatus, {{kGroup}}, any, of_group<get_group_peers>, "Lists the IDs of this node, its connected peers, and running nodes that are not yet members"},

    {"getGroupInfo", kStatus, {{kGroup}}, any, of_group<get_group_info>, "Returns a group's chain ID, genesis configuration and node"},
    {"getGroupNodeInfo", kStatus, {{kGroup, kNode}}, any, of_group<get_group_node_info>, "Describes this node in the given group"},
    {"getGroupInfoList", kStatus, {}, any, get_group_info_list, "Returns `getGroupInfo` for every group on this node"},
    {"getGroupList", kStatus, {}, any, get_group_list, "Lists the IDs of this node's groups"},
    {"getProof", kRead, {{kGroup, {"subject", any}, {"block", Type::block, false}, {"first epoch", quantity, false}}}, any,
     of_group<as_web3<web3::get_whole_proof>>, "Same as `hanse_getProof` on the Web3 port", kNotKept | kTooMuch, true},
    {"getPayment", kOwnRead, {{kGroup, kAddress, {"payment ID", text}}}, any,
     of_group<as_web3<web3::get_payment>>, "Same as `hanse_getPayment` on the Web3 port"},
    {"readExport", kRead, {{kGroup, {"query", data}, {"awaited block", quantity, false}, {"timeout in ms", quantity, false}}}, text,
     of_group<as_web3<web3::read_export>>, "Same as `hanse_readExport` on the Web3 port", kNever, true},
    {"getGroupUsage", kRead, {{kGroup, kNode, {"first block", number}, {"last block", number}, {"account", Type::address, false}}},
     any, of_group<get_group_usage>, "Returns transactions, gas and bytes per account, paginated by block",
     kNever, true},

    {"getLogs", kOwnRead, {{kGroup, {"filter", filter}}}, logs, of_group<as_web3<web3::get_logs_so_far>>, "Returns the logs that match a filter",
     kTooMuch, true},
    {"newFilter", kOwnSubscribe, {{kGroup, {"filter", filter}}}, text, of_group<as_web3<web3::new_filter>>, "Creates a filter for new logs"},
    {"newBlockFilter", kOwnSubscribe, {{kGroup}}, text, of_group<as_web3<web3::new_block_filter>>, "Creates a filter for new blocks"},
    {"newPendingTransactionFilter", kPool, {{kGroup}}, text, of_group<as_web3<web3::new_pending_transaction_filter>>,
     "Creates a filter for new pending transactions"},
    {"getFilterChanges", kOwnSubscribe, {{kGroup, kFilter}}, any, of_group<as_web3<web3::get_filter_changes>>,
     "Returns a filter's matches since the last poll", kTooMuch, true},
    {"getFilterLogs", kOwnSubscribe, {{kGroup, kFilter}}, logs, of_group<as_web3<web3::get_filter_logs>>, "Returns all logs that match an installed filter",
     kTooMuch, true},
    {"uninstallFilter", kOwnSubscribe, {{kGroup, kFilter}}, boolean, of_group<as_web3<web3::uninstall_filter>>, "Removes a filter"},

    {"callAtBlock", kOwnRead, {{kGroup, {"call", Type::call}, {"block", Type::block, false}}}, data,
     of_group<as_web3<web3::call>>, "Same as `eth_call` on the Web3 port", kNotKept | kReverts, true},
    // clang-format on
};

}  // namespace

bool Group::is_path(std::string_view text) const {
  return (is_wasm_port || (text.starts_with('/') && !system_contract(text))) && canonical_contract_path(text);
}

const Group* Groups::find(std::string_view group_id) const {
  const auto found = std::ranges::find(groups, group_id, &Group::group_id);
  return found == groups.end() ? nullptr : &*found;
}

std::span<const Method<Groups>> methods() { return kMethods; }

}  // namespace hanse::rpc::fisco
