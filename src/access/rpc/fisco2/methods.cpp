// SPDX-License-Identifier: Apache-2.0
// Copyright the Hanse authors
#include <algorithm>

#include "access/rpc/fisco/handlers.hpp"
#include "access/rpc/fisco2/handlers.hpp"
#include "access/rpc/fisco2/shapes.hpp"
#include "protocol/fisco2_id.hpp"

namespace hanse::rpc::fisco2 {
namespace {

// Replies with an error if it returns null.
const Group* checked(const Group* group, const Params& params, Reply& reply) {
  if (!params.ok()) {
    reply(params.refusal());
    return nullptr;
  }
  if (group == nullptr)
    reply(refuse(kUnknownGroup, "GroupID does not exist; `hanse group list` shows this node's groups"));
  else reply = counted(group->traffic, params.bytes(), std::move(reply));
  return group;
}

using Handler = void (*)(const Group&, Params&, Reply);

template <Handler Handle>
void of_group(const Groups& groups, Params& params, Reply reply) {
  const std::string id = std::to_string(params.integer(0, "group"));
  const Group* group = checked(fisco2_number_of(id) ? groups.find(id) : nullptr, params, reply);
  if (group != nullptr) Handle(*group, params, std::move(reply));
}

template <Handler Handle>
void of_node(const Groups& groups, Params& params, Reply reply) {
  const Group* group = checked(first_group(groups), params, reply);
  if (group != nullptr) Handle(*group, params, std::move(reply));
}

// WeBASE asks about several groups at once, and discards all responses after an error.
void query_group_status(const Groups& groups, Params& params, Reply reply) {
  const std::string id = std::to_string(params.integer(0, "group"));
  if (params.ok() && groups.find(id) == nullptr) return reply(R"({"code":"0x0","message":"","status":"INEXISTENT"})");
  of_group<get_group_status>(groups, params, std::move(reply));
}

using BlockHandler = void (*)(const Group&, port::BlockRef, Params&, Reply);

template <BlockHandler Handle>
void by_hash(const Group& group, Params& params, Reply reply) {
  Handle(group, params.hash(1, "block hash"), params, std::move(reply));
}

template <BlockHandler Handle>
void by_number(const Group& group, Params& params, Reply reply) {
  port::BlockRef block;
  if (params.json(1, "block number") != "latest") block = number_param(params, 1, "block number");
  Handle(group, block, params, std::move(reply));
}

// Clients look for a node here before they add it to any group.
void get_node_ids(const Groups& groups, Params& params, Reply reply) {
  const Group* group = checked(first_group(groups), params, reply);
  if (group == nullptr) return;
  const auto is_numbered = [](const std::string& id) { return fisco2_number_of(id).has_value(); };
  fisco::get_connected_nodes(groups, *group, is_numbered, std::move(reply));
}

using enum Type;
using namespace classes;

constexpr Param kGroup{"group", number}, kHash{"hash", hash}, kNumber{"number", text}, kIndex{"index", text};
constexpr Param kFull{"full", boolean, false}, kFrom{"from", text}, kCount{"count", text};
constexpr Param kCompressed{"compressed", boolean, false};

// A name that the 3.x API has too must keep its class there, because roles name methods without their API.
constexpr Method<Groups> kMethods[] = {
    // clang-format off: a table
    {kSendMethod, kOwnSend, {{kGroup, {"transaction", data}}}, hash, of_group<send_transaction>, "Submits a transaction; a Channel client also receives its receipt", kRefuses},
    {kSendAndProveMethod, kSendAndProve, {{kGroup, {"transaction", data}}}, hash, of_group<send_transaction>, "Submits a transaction; a Channel client also receives its receipt with both Merkle proofs", kRefuses},
    {"call", kOwnRead, {{kGroup, {"call", Type::call}}}, any, of_group<fisco2::call>, "Executes a call without changing state", kNever, true},
    {"getCode", kOwnRead, {{kGroup, {"address", address}}}, data, of_group<get_code>, "Returns the code at an address"},
    {"getTransactionByHash", kOwnRead, {{kGroup, kHash}}, transaction, of_group<get_transaction>, "Returns a committed transaction, or null", kNever, true},
    {"getTransactionByBlockHashAndIndex", kOwnRead, {{kGroup, kHash, kIndex}}, transaction, of_group<by_hash<get_transaction_at>>, "Returns a transaction of a block", kNever, true},
    {"getTransactionByBlockNumberAndIndex", kOwnRead, {{kGroup, kNumber, kIndex}}, transaction, of_group<by_number<get_transaction_at>>, "Returns a transaction of a block", kNever, true},
    {"getTransactionReceipt", kOwnRead, {{kGroup, kHash}}, receipt, of_group<get_receipt>, "Returns the receipt of a committed transaction, or null", kNever, true},
    {"getTransactionByHashWithProof", kRead, {{kGroup, kHash}}, any, of_group<get_transaction_proof>, "Returns a committed transaction with its Merkle proof, or null", kNever, true},
    {"getTransactionReceiptByHashWithProof", kRead, {{kGroup, kHash}}, any, of_group<get_receipt_proof>, "Returns a receipt with its Merkle proof, or null", kNever, true},
    {"getBatchReceiptsByBlockHashAndRange", kOwnRead, {{kGroup, kHash, kFrom, kCount, kCompressed}}, any, of_group<by_hash<get_receipts>>, "Returns receipts of a block; a count of -1 means all", kNever, true},
    {"getBatchReceiptsByBlockNumberAndRange", kOwnRead, {{kGroup, kNumber, kFrom, kCount, kCompressed}}, any, of_group<by_number<get_receipts>>, "Returns receipts of a block; a count of -1 means all", kNever, true},
    {"getPendingTransactions", kPool, {{kGroup}}, any, of_group<get_pending_transactions>, "Lists the transactions in the pool", kTooMuch, true},

    {"getBlockNumber", kStatus, {{kGroup}}, quantity, of_group<get_block_number>, "Returns the latest committed block number"},
    {"getBlockByHash", kOwnRead, {{kGroup, kHash, kFull}}, block_object, of_group<by_hash<get_block>>, "Returns a block", kNever, true},
    {"getBlockByNumber", kOwnRead, {{kGroup, kNumber, kFull}}, block_object, of_group<by_number<get_block>>, "Returns a block", kNever, true},
    {"getBlockHeaderByHash", kOwnRead, {{kGroup, kHash, kFull}}, any, of_group<by_hash<get_header>>, "Returns a block's header", kNever, true},
    {"getBlockHeaderByNumber", kOwnRead, {{kGroup, kNumber, kFull}}, any, of_group<by_number<get_header>>, "Returns a block's header", kNever, true},
    {"getBlockHashByNumber", kStatus, {{kGroup, kNumber}}, hash, of_group<by_number<get_block_hash>>, "Returns a block's hash"},

    {"getClientVersion", kStatus, {}, any, of_node<get_client_version>, "Returns the protocol version, crypto suite and chain ID"},
    {"getGroupList", kStatus, {}, any, get_group_list, "Lists this node's groups that have a numeric ID"},
    {"getSystemConfigByKey", kStatus, {{kGroup, {"key", text}}}, text, of_group<get_system_config>, "Returns the value of a group setting"},
    {"getSealerList", kNodeStatus, {{kGroup}}, any, of_group<get_sealers>, "Lists the sealers, including rPBFT candidates"},
    {"getEpochSealersList", kNodeStatus, {{kGroup}}, any, of_group<get_epoch_sealers>, "Lists the sealers that currently vote"},
    {"getObserverList", kNodeStatus, {{kGroup}}, any, of_group<get_observers>, "Lists the observers, which do not vote"},
    {"getPbftView", kNodeStatus, {{kGroup}}, quantity, of_group<get_view>, "Returns the current consensus view"},
    {"getConsensusStatus", kNodeStatus, {{kGroup}}, any, of_group<get_consensus_status>, "Returns the leader, view and sealers"},
    {"getSyncStatus", kNodeStatus, {{kGroup}}, any, of_group<get_sync_status>, "Returns this node's sync progress"},
    {"getPendingTxSize", kNodeStatus, {{kGroup}}, quantity, of_group<get_pending_count>, "Returns the number of transactions in the pool"},
    {"getTotalTransactionCount", kNodeStatus, {{kGroup}}, any, of_group<get_transaction_count>, "Returns the numbers of committed and failed transactions"},
    {"getGroupPeers", kNodeStatus, {{kGroup}}, any, of_group<get_members>, "Lists a group's members, whether they are connected or not"},
    {"queryGroupStatus", kStatus, {{kGroup}}, any, query_group_status, "Returns `RUNNING`, `STOPPED` or `INEXISTENT`"},
    {"getNodeIDList", kNodeStatus, {}, any, get_node_ids, "Lists this node and the connected nodes of all numbered groups"},
    {"getPeers", kNodeStatus, {}, any, get_peers, "Lists the connected nodes and their addresses"},
    {"getNodeInfo", kNodeStatus, {}, any, of_node<get_node_info>, "Returns this node's ID and name"},
    // clang-format on
};

constexpr std::pair<std::string_view, std::string_view> kOmissions[] = {
    {"generateGroup", "`hanse group new`"},    {"startGroup", "`hanse group start`"},
    {"stopGroup", "`hanse group stop`"},       {"removeGroup", "`hanse group remove`"},
    {"recoverGroup", "`hanse group recover`"}, {"addPeers", "`hanse node add`"},
    {"erasePeers", "`hanse node remove`"},     {"queryPeers", "getPeers"},
};

}  // namespace

std::vector<Method<Groups>> methods(bool waits) {
  std::vector<Method<Groups>> all(std::begin(kMethods), std::end(kMethods));
  if (!waits) return all;
  std::ranges::find(all, kSendMethod, &Method<Groups>::name)->handle = of_group<send_and_wait>;
  std::ranges::find(all, kSendAndProveMethod, &Method<Groups>::name)->handle = of_group<send_and_prove>;
  return all;
}

bool is_only_2x(std::string_view method, const Params& params) {
  const auto has_method = [&](const auto& table) {
    return std::ranges::contains(table, method, &Method<Groups>::name);
  };
  if (!has_method(kMethods)) return omission_of(method).has_value();
  return params.starts_with_number() || !has_method(fisco::methods());
}

std::optional<RpcError> omission_of(std::string_view method) {
  for (const auto& [name, replacement] : kOmissions)
    if (name == method)
      return RpcError{kMethodNotFound, fmt::format("Hanse does not serve {}; use {}", name, replacement), {}};
  return std::nullopt;
}

const Group* first_group(const Groups& groups) {
  const Group* first = nullptr;
  for (const Group& group : groups.groups) {
    const auto id = fisco2_number_of(group.group_id);
    if (id && (first == nullptr || id < fisco2_number_of(first->group_id))) first = &group;
  }
  return first;
}

}  // namespace hanse::rpc::fisco2
