// SPDX-License-Identifier: Apache-2.0
// Copyright the Hanse authors
// The read-only methods with which monitoring tools watch the validators and peers of Besu, GoQuorum and geth. A sealer
// appears as the account of its node key, which is also the `miner` of its blocks.
#include <map>

#include "access/rpc/continuation.hpp"
#include "access/rpc/web3/errors.hpp"
#include "access/rpc/web3/handlers.hpp"
#include "base/hex.hpp"
#include "codec/json_writer.hpp"
#include "protocol/ethereum/ethereum_header.hpp"
#include "protocol/ethereum/imported_block.hpp"

namespace hanse::rpc::web3 {
namespace {

constexpr BlockNumber kBesuRange = 100, kGethRange = 64, kRangeMax = 1'000;

Address account_of(const NodeId& node) { return address_of(Suite::standard, node); }

std::string accounts_json(const std::vector<NodeId>& nodes) {
  std::vector<Address> accounts(nodes.size());
  std::ranges::transform(nodes, accounts.begin(), account_of);
  std::ranges::sort(accounts);
  JsonWriter json;
  json.begin_array();
  for (const Address& account : accounts) json.hex(account);
  return json.end_array().take();
}

std::string current_validators_json(const port::GetGroupInfo::Reply& info) {
  std::vector<NodeId> nodes(info.config.sealers.size());
  std::ranges::transform(info.config.sealers, nodes.begin(), &Sealer::node);
  return accounts_json(nodes);
}

Outcome block_validators_json(const port::BlockView& block) {
  if (!is_imported(block.header)) return accounts_json(block.header.sealer_list);
  return refuse(kServerError,
                fmt::format("block {} was imported, and its validators are not stored", block.header.number));
}

// Counts the proposers of the blocks from `first` up to, but not including, `end`. It reads the newest block first.
struct ProposerCount {
  struct Proposals {
    std::uint64_t count = 0, last_block = 0;
  };
  port::Caller<port::NodePort> node;
  std::string (*write)(const ProposerCount&) = nullptr;
  BlockNumber first = 0, end = 0;
  std::uint64_t blocks = 0;
  std::map<Address, Proposals> sealers = {};  // Includes those without a proposal.
};

std::string besu_metrics_json(const ProposerCount& counted) {
  JsonWriter json;
  json.begin_array();
  for (const auto& [account, proposals] : counted.sealers) {
    json.begin_object().key("address").hex(account).key("proposedBlockCount").quantity(proposals.count);
    json.key("lastProposedBlockNumber").quantity(proposals.last_block).end_object();
  }
  return json.end_array().take();
}

std::string geth_status_json(const ProposerCount& counted) {
  JsonWriter json;
  json.begin_object().key("inturnPercent").raw("100").key("numBlocks").number(counted.blocks);
  json.key("sealerActivity").begin_object();
  for (const auto& [account, proposals] : counted.sealers) json.key(to_hex0x(account)).number(proposals.count);
  return json.end_object().end_object().take();
}

void count_proposers(ProposerCount counted, Reply reply) {
  if (counted.end <= counted.first) {
    reply(counted.write(counted));
    return;
  }
  const auto node = counted.node;
  const port::GetBlock request{--counted.end};
  auto add = [counted = std::move(counted)](const port::BlockView& block, Reply reply) mutable {
    ProposerCount::Proposals& proposals = counted.sealers[miner_of(block.header)];
    if (++proposals.count == 1) proposals.last_block = static_cast<std::uint64_t>(block.header.number);
    ++counted.blocks;
    count_proposers(std::move(counted), std::move(reply));
  };
  node->send(request, then(std::move(reply), node_error, std::move(add)));
}

// Limits the range to the blocks that this group's sealers proposed.
void start_count(ProposerCount counted, Reply reply) {
  const auto node = counted.node;
  auto start = [counted = std::move(counted)](const port::GetGroupInfo::Reply& info, Reply reply) mutable {
    counted.first = std::max(counted.first, info.genesis_number + 1);
    if (counted.end - counted.first > kRangeMax) {
      reply(refuse(kLimitExceeded, fmt::format("the range has more than {} blocks", kRangeMax)));
      return;
    }
    for (const Sealer& sealer : info.config.sealers) counted.sealers.try_emplace(account_of(sealer.node));
    count_proposers(std::move(counted), std::move(reply));
  };
  node->send(port::GetGroupInfo{}, then(std::move(reply), node_error, std::move(start)));
}

// Opens an object. An enode URL without an address is valid, and Hanse nodes accept no devp2p connections.
void begin_node(JsonWriter& json, const NodeId& node, std::string_view name) {
  json.begin_object().key("id").bare_hex(node).key("enode").text("enode://" + to_hex(node)).key("name").text(name);
}

}  // namespace

// An idle group makes no block after a change of members, so the latest header may still list the earlier ones.
void get_validators(const Group& group, Params& params, Reply reply) {
  const port::BlockRef block = params.block_ref(0, "block");
  const auto list_current = [node = group.node](const port::GetHead::Reply&, Reply reply) {
    node->send(port::GetGroupInfo{}, answer_with(std::move(reply), node_error, current_validators_json));
  };
  if (!params.ok()) reply(params.refusal());
  else if (std::holds_alternative<std::monostate>(block))
    group.node->send(port::GetHead{.must_be_current = true}, then(std::move(reply), node_error, list_current));
  else group.node->send(port::GetBlock{block}, answer_with(std::move(reply), node_error, block_validators_json));
}

void get_signer_metrics(const Group& group, Params& params, Reply reply) {
  const port::BlockRef first = params.block_ref(0, "first block"), end = params.block_ref(1, "end block");
  if (std::holds_alternative<Hash>(first) || std::holds_alternative<Hash>(end))
    params.refuse("the range must be given as block numbers", kInvalidParams);
  if (!params.ok()) {
    reply(params.refusal());
    return;
  }
  auto start = [node = group.node, first, end, has_first = params.has(0)](const port::GetHead::Reply& head,
                                                                          Reply reply) {
    ProposerCount counted{node, besu_metrics_json, 0, head.number};  // Like Besu, it never counts the latest block.
    if (const auto* number = std::get_if<BlockNumber>(&end)) counted.end = std::min(counted.end, *number);
    const auto* number = std::get_if<BlockNumber>(&first);
    counted.first = number ? *number : counted.end - (has_first ? 0 : kBesuRange);
    start_count(std::move(counted), std::move(reply));
  };
  const port::GetHead request{.must_be_current = !std::holds_alternative<BlockNumber>(end)};
  group.node->send(request, then(std::move(reply), node_error, std::move(start)));
}

void clique_status(const Group& group, Params&, Reply reply) {
  auto start = [node = group.node](const port::GetHead::Reply& head, Reply reply) {
    start_count({node, geth_status_json, head.number + 1 - kGethRange, head.number + 1}, std::move(reply));
  };
  group.node->send(port::GetHead{}, then(std::move(reply), node_error, std::move(start)));
}

void no_votes(const Group&, Params&, Reply reply) { reply("{}"); }

void node_address(const Group& group, Params&, Reply reply) {
  const auto write = [](const auto& info) { return JsonWriter().hex(account_of(info.self)).take(); };
  group.node->send(port::GetGroupInfo{}, answer_with(std::move(reply), node_error, write));
}

void is_validator(const Group& group, Params&, Reply reply) {
  const auto write = [](const auto& info) { return JsonWriter().boolean(is_sealer(info.config, info.self)).take(); };
  group.node->send(port::GetGroupInfo{}, answer_with(std::move(reply), node_error, write));
}

void node_info(const Group& group, Params&, Reply reply) {
  auto next = [node = group.node, name = group.client_version](const port::GetGroupInfo::Reply& info, Reply reply) {
    auto write = [name, self = info.self, chain_id = info.config.web3_chain_id](const port::GetHead::Reply& head) {
      JsonWriter json;
      begin_node(json, self, name);
      json.key("protocols").begin_object().key("eth").begin_object().key("network").number(chain_id);
      json.key("head").hex(head.ethereum_hash.value_or(head.hash));
      json.key("config").begin_object().key("chainId").number(chain_id).end_object();
      return json.end_object().end_object().end_object().take();
    };
    node->send(port::GetHead{}, answer_with(std::move(reply), node_error, std::move(write)));
  };
  group.node->send(port::GetGroupInfo{}, then(std::move(reply), node_error, std::move(next)));
}

void list_peers(const Group& group, Params&, Reply reply) {
  const auto write = [](const port::GetStatus::Reply& status) {
    JsonWriter json;
    json.begin_array();
    for (const PeerHead& peer : status.peers) {
      begin_node(json, peer.node, "hanse");
      json.key("caps").raw("[]").key("network").raw("{}").key("protocols").begin_object().key("eth").begin_object();
      json.key("latestBlock").number(peer.number).end_object().end_object().end_object();
    }
    return json.end_array().take();
  };
  group.node->send(port::GetStatus{}, answer_with(std::move(reply), node_error, write));
}

}  // namespace hanse::rpc::web3
