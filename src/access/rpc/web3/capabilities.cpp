// SPDX-License-Identifier: Apache-2.0
// Copyright the Hanse authors
// The rules that the chain runs (eth_config, EIP-7910) and the data that this node retains (eth_capabilities).
#include <boost/crc.hpp>

#include "access/rpc/continuation.hpp"
#include "access/rpc/web3/errors.hpp"
#include "access/rpc/web3/handlers.hpp"
#include "codec/json_writer.hpp"
#include "protocol/ethereum_header.hpp"
#include "protocol/ethereum_precompiles.hpp"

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

void fork_config(const Group& group, Params&, Reply reply) {
  const auto next = [node = group.node](const port::BlockView& genesis, Reply reply) {
    const auto write = [hash = web3_hash_of(genesis.header, genesis.hash)](const port::GetGroupInfo::Reply& info) {
      return fork_config_json(info.config, hash);
    };
    node->send(port::GetGroupInfo{}, answer_with(std::move(reply), node_error, write));
  };
  group.node->send(port::GetBlock{BlockNumber{0}}, then(std::move(reply), node_error, next));
}

void capabilities(const Group& group, Params&, Reply reply) {
  group.node->send(port::GetRetention{}, answer_with(std::move(reply), node_error, capabilities_json));
}

}  // namespace hanse::rpc::web3
