// SPDX-License-Identifier: Apache-2.0
// Copyright the Hanse authors
#include <boost/crc.hpp>

#include "access/rpc/continuation.hpp"
#include "access/rpc/web3/errors.hpp"
#include "access/rpc/web3/handlers.hpp"
#include "codec/json_writer.hpp"
#include "protocol/ethereum/ethereum_header.hpp"
#include "protocol/ethereum/ethereum_precompiles.hpp"
#include "protocol/genesis.hpp"

namespace hanse::rpc::web3 {
namespace {

// EIP-2124, for a chain whose rules all apply from the genesis block.
std::string fork_id(const Hash& genesis_hash) {
  const BytesView bytes = genesis_hash;
  boost::crc_32_type crc;
  crc.process_bytes(bytes.data(), bytes.size());
  return fmt::format("0x{:08x}", crc.checksum());
}

std::string fork_config_json(const GroupConfig& config, const Hash& genesis_hash) {
  JsonWriter json;
  json.begin_object().key("current").begin_object().key("activationTime").raw("0");
  json.key("blobSchedule").raw(R"({"baseFeeUpdateFraction":5007716,"max":0,"target":0})");
  json.key("chainId").quantity(config.web3_chain_id).key("forkId").text(fork_id(genesis_hash));
  json.key("precompiles").begin_object();
  for (const EthereumPrecompile& precompile : ethereum_precompiles(config.features))
    json.key(precompile.name).hex(precompile.address());
  json.end_object().key("systemContracts").begin_object();
  if (config.features.has(Feature::block_hash_history)) {
    json.key("BEACON_ROOTS_ADDRESS").text("0x000f3df6d732807ef1319fb7b8bb8522d0beac02");
    json.key("HISTORY_STORAGE_ADDRESS").text("0x0000f90827f1c53a10cb7a02335b175320002935");
  }
  return json.end_object().end_object().key("next").null().key("last").null().end_object().take();
}

void write_resource(JsonWriter& json, std::optional<BlockNumber> oldest, std::optional<BlockNumber> window) {
  json.begin_object().key("disabled").boolean(!oldest);
  if (oldest) json.key("oldestBlock").quantity(static_cast<std::uint64_t>(*oldest));
  if (oldest && window) {
    json.key("deleteStrategy").begin_object().key("type").text("window");
    json.key("retentionBlocks").quantity(static_cast<std::uint64_t>(*window)).end_object();
  }
  json.end_object();
}

std::string capabilities_json(const port::GetRetention::Reply& kept) {
  JsonWriter json;
  json.begin_object().key("head").begin_object().key("number").quantity(static_cast<std::uint64_t>(kept.head));
  json.key("hash").hex(kept.head_hash).end_object();
  write_resource(json.key("state"), kept.oldest_state, kept.state_blocks);
  for (const char* name : {"tx", "logs", "receipts", "blocks"}) write_resource(json.key(name), kept.oldest_body, {});
  write_resource(json.key("stateproofs"), kept.oldest_proof, kept.proof_blocks);
  return json.end_object().take();
}

}  // namespace

void client_version(const Group& group, Params&, Reply reply) { reply(JsonWriter().text(group.client_version).take()); }

void sha3(const Group&, Params& params, Reply reply) {
  const Bytes data = params.bytes(0, "data");
  if (!params.ok()) return reply(params.refusal());
  reply(JsonWriter().hex(keccak256(data)).take());
}

void net_version(const Group& group, Params&, Reply reply) {
  group.node->send(port::GetGroupInfo{}, answer_with(std::move(reply), node_error, [](const auto& info) {
                     return JsonWriter().text(std::to_string(info.config.web3_chain_id)).take();
                   }));
}

void net_listening(const Group&, Params&, Reply reply) { reply("true"); }

void net_peer_count(const Group& group, Params&, Reply reply) {
  group.node->send(port::GetStatus{}, answer_with(std::move(reply), node_error, [](const auto& status) {
                     return JsonWriter().quantity(std::uint64_t{status.peers.size()}).take();
                   }));
}

void protocol_version(const Group&, Params&, Reply reply) { reply("\"0x41\""); }

void chain_id(const Group& group, Params&, Reply reply) {
  group.node->send(port::GetGroupInfo{}, answer_with(std::move(reply), node_error, [](const auto& info) {
                     return JsonWriter().quantity(info.config.web3_chain_id).take();
                   }));
}

void genesis_chain_id(const Group& group, Params&, Reply reply) {
  group.node->send(port::GetGroupInfo{}, answer_with(std::move(reply), node_error, [](const auto& info) -> std::string {
                     const auto genesis = Genesis::parse(info.genesis);
                     return genesis ? JsonWriter().quantity(genesis->config.web3_chain_id).take() : "null";
                   }));
}

// Who is no member of the group hears of no block: it is behind, however far.
void syncing(const Group& group, Params&, Reply reply) {
  group.node->send(
      port::GetGroupInfo{}, then(std::move(reply), node_error, [node = group.node](const auto& info, Reply reply) {
        const bool is_a_member = is_member(info.config, info.self);
        node->send(port::GetStatus{},
                   answer_with(std::move(reply), node_error, [is_a_member](const auto& status) -> std::string {
                     if (!status.syncing && !status.is_stale && is_a_member) return "false";
                     const auto current = static_cast<std::uint64_t>(status.number);
                     JsonWriter json;
                     json.begin_object().key("startingBlock").quantity(current).key("currentBlock").quantity(current);
                     json.key("highestBlock").quantity(static_cast<std::uint64_t>(status.highest_known));
                     return json.end_object().take();
                   }));
      }));
}

void accounts(const Group& group, Params&, Reply reply) {
  if (!group.development) return reply("[]");
  group.development->send(port::ListAccounts{}, answer_with(std::move(reply), node_error, [](const auto& addresses) {
                            JsonWriter json;
                            json.begin_array();
                            for (const Address& address : addresses) json.hex(address);
                            return json.end_array().take();
                          }));
}
void no(const Group&, Params&, Reply reply) { reply("false"); }
void zero(const Group&, Params&, Reply reply) { reply("\"0x0\""); }
void one(const Group&, Params&, Reply reply) { reply("\"0x1\""); }
void no_address(const Group&, Params&, Reply reply) { reply(JsonWriter().hex(Address()).take()); }
void empty_list(const Group&, Params&, Reply reply) { reply("[]"); }

void block_number(const Group& group, Params&, Reply reply) {
  group.node->send(port::GetHead{}, answer_with(std::move(reply), node_error, [](const auto& head) {
                     return JsonWriter().quantity(static_cast<std::uint64_t>(head.number)).take();
                   }));
}

// The rules that the chain runs (eth_config, EIP-7910) and the data that this node retains (eth_capabilities).
void fork_config(const Group& group, Params&, Reply reply) {
  const auto next = [node = group.node](const port::GetGroupInfo::Reply& info, Reply reply) {
    const auto write = [config = info.config](const port::BlockView& genesis) {
      return fork_config_json(config, web3_hash_of(genesis.header, genesis.hash));
    };
    node->send(port::GetBlock{info.genesis_number}, answer_with(std::move(reply), node_error, write));
  };
  group.node->send(port::GetGroupInfo{}, then(std::move(reply), node_error, next));
}

void capabilities(const Group& group, Params&, Reply reply) {
  group.node->send(port::GetRetention{}, answer_with(std::move(reply), node_error, capabilities_json));
}

}  // namespace hanse::rpc::web3
