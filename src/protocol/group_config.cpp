// SPDX-License-Identifier: Apache-2.0
// Copyright the Hanse authors
#include "protocol/group_config.hpp"

#include <algorithm>

#include "base/hex.hpp"
#include "protocol/bound_hash.hpp"
#include "protocol/fisco2_id.hpp"
#include "protocol/rotation.hpp"

namespace hanse {
namespace {

// An id stands in folder names, metric labels and INI text.
Result<void> check_id(std::string_view what, std::string_view id) {
  constexpr std::size_t kIdSizeMax = 64;
  const auto allowed = [](char c) {
    return (c >= 'a' && c <= 'z') || (c >= 'A' && c <= 'Z') || (c >= '0' && c <= '9') || c == '_' || c == '-';
  };
  if (id.empty() || id.size() > kIdSizeMax || !std::ranges::all_of(id, allowed))
    return fail(Code::bad_config, "{} must be 1 to {} letters, digits, _ or -, got \"{}\"", what, kIdSizeMax, id);
  return {};
}

Result<void> check_members(const GroupConfig& config) {
  if (config.sealers.empty()) return fail(Code::bad_config, "a group needs at least one sealer");
  const std::vector<Sealer> sealers = sealers_and_candidates(config);
  if (sealers.size() > kSealerCountMax)
    return fail(Code::bad_config, "too many sealers: {} (limit {})", sealers.size(), kSealerCountMax);
  if (config.observers.size() > kObserverCountMax)
    return fail(Code::bad_config, "too many observers: {} (limit {})", config.observers.size(), kObserverCountMax);
  std::vector<NodeId> nodes = config.observers;
  for (const Sealer& sealer : sealers) {
    nodes.push_back(sealer.node);
    if (sealer.weight == 0 || sealer.weight > kSealerWeightMax)
      return fail(Code::bad_config, "the weight of sealer {} is {}, but must be between 1 and {}", to_hex(sealer.node),
                  sealer.weight, kSealerWeightMax);
  }
  std::ranges::sort(nodes);
  const auto twice = std::ranges::adjacent_find(nodes);
  if (twice != nodes.end()) return fail(Code::bad_config, "node {} is listed twice", to_hex(*twice));
  return {};
}

}  // namespace

Hash config_hash(const GroupConfig& config) {
  return bound_hash_of(config.suite, "hanse.config.v1", config.chain_id, config.group_id, config);
}

bool is_sealer(const GroupConfig& config, const NodeId& node) {
  return std::ranges::find(config.sealers, node, &Sealer::node) != config.sealers.end();
}

bool is_candidate(const GroupConfig& config, const NodeId& node) {
  return std::ranges::find(config.candidates, node, &Sealer::node) != config.candidates.end();
}

std::vector<Sealer> sealers_and_candidates(const GroupConfig& config) {
  std::vector<Sealer> all = config.sealers;
  all.insert(all.end(), config.candidates.begin(), config.candidates.end());
  return all;
}

bool is_member(const GroupConfig& config, const NodeId& node) {
  return is_sealer(config, node) || is_candidate(config, node) ||
         std::ranges::find(config.observers, node) != config.observers.end();
}

Result<void> check_config(const GroupConfig& config) {
  if (config.features.has(Feature::fisco2_rules) &&
      !(config.features.has(Feature::native_rules) && config.features.has(Feature::execution_v2) &&
        fisco2_number_of(config.chain_id) && fisco2_number_of(config.group_id)))
    return fail(Code::bad_config,
                "fisco2_rules requires native_rules, execution_v2, and positive numbers as chain and group IDs");
  if (!config.features.has(Feature::fisco2_rules) &&
      (config.features.has(Feature::fisco2_addresses) || config.features.has(Feature::fisco2_rules_v2)))
    return fail(Code::bad_config, "fisco2_addresses and fisco2_rules_v2 require fisco2_rules");
  TRY(check_id("chain_id", config.chain_id));
  TRY(check_id("group_id", config.group_id));
  if (config.features.has(Feature::raft) && config.features.has(Feature::rpbft))
    return fail(Code::bad_config, "a group cannot use both raft and rpbft; choose one");
  if (config.features.has(Feature::ethereum_header) &&
      (!config.features.has(Feature::state_trie) || config.suite != Suite::standard))
    return fail(Code::bad_config, "the ethereum_header feature requires state_trie and the standard crypto suite");
  TRY(check_rotation(config));
  TRY(check_members(config));
  if (config.web3_chain_id == 0 || config.web3_chain_id > kWeb3ChainIdMax)
    return fail(Code::bad_config, "the Web3 chain ID is {}, but must be between 1 and {}", config.web3_chain_id,
                kWeb3ChainIdMax);
  if (config.tx_count_limit == 0 || config.tx_count_limit > kTxCountLimitMax)
    return fail(Code::bad_config, "tx_count_limit is {}, but must be between 1 and {}", config.tx_count_limit,
                kTxCountLimitMax);
  if (config.tx_gas_limit < kTxGasLimitMin || config.tx_gas_limit > config.block_gas_limit)
    return fail(Code::bad_config,
                "the transaction gas limit is {}, but must be between {} and the block gas limit ({})",
                config.tx_gas_limit, kTxGasLimitMin, config.block_gas_limit);
  if (config.block_gas_limit > kBlockGasLimitMax)
    return fail(Code::bad_config, "the block gas limit is {}, but must be at most {}", config.block_gas_limit,
                kBlockGasLimitMax);
  if (config.leader_period == 0) return fail(Code::bad_config, "leader_period is 0, but must be at least 1");
  if (config.block_limit_span == 0 || config.block_limit_span > kBlockLimitSpanMax)
    return fail(Code::bad_config, "block_limit is {}, but must be between 1 and {}", config.block_limit_span,
                kBlockLimitSpanMax);
  if (config.empty_blocks >
      std::min(kEmptyBlocksMax, config.block_limit_span))  // so far back a node remembers what was empty
    return fail(Code::bad_config, "empty_blocks is {}, but must be at most {}", config.empty_blocks,
                std::min(kEmptyBlocksMax, config.block_limit_span));
  if (config.empty_block_period_ms > kEmptyBlockPeriodMsMax)
    return fail(Code::bad_config, "empty_block_period_ms is {}, but must be at most {}", config.empty_block_period_ms,
                kEmptyBlockPeriodMsMax);
  if (config.features.bits & ~Features::known().bits)
    return fail(Code::bad_config, "the group uses features that this version does not support (0x{:x}); upgrade Hanse",
                config.features.bits & ~Features::known().bits);
  return {};
}

}  // namespace hanse
