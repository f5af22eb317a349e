// SPDX-License-Identifier: Apache-2.0
// Copyright the Hanse authors
// The configuration of a group in one epoch. It changes only by executing a block (its hash stands in that block's
// header), and is equal on every node.
#pragma once

#include <optional>
#include <string>
#include <vector>

#include "protocol/consensus_kind.hpp"
#include "protocol/types.hpp"

namespace hanse {

struct Sealer {
  NodeId node;
  Weight weight = 1;
  Weight term_weight = 0;  // its chance in the draw of a rotating committee, where 0 counts as 1

  bool operator==(const Sealer&) const = default;
  static void fields(auto& self, auto&& field) {
    field(1, self.node), field(2, self.weight), field(3, self.term_weight);
  }
};

// What a transaction set, as clients read it back (protocol/settings.hpp).
struct Setting {
  std::string key, value;
  BlockNumber enabled_at = 0;  // the first block that it holds for

  bool operator==(const Setting&) const = default;
  static void fields(auto& self, auto&& field) { field(1, self.key), field(2, self.value), field(3, self.enabled_at); }
};

// A candidate that missed its turn is drawn behind the others up to this round.
struct MissedTurn {
  NodeId node;
  std::uint64_t last_round = 0;

  bool operator==(const MissedTurn&) const = default;
  static void fields(auto& self, auto&& field) { field(1, self.node), field(2, self.last_round); }
};

// The state of a rotating committee (protocol/rotation.hpp).
struct Rotation {
  std::uint32_t seats = 4;      // working sealers
  std::uint32_t period = 1000;  // blocks between two rotations
  std::uint64_t round = 0;      // rotations so far
  BlockNumber rotated_at = 0;   // the block of the last one
  Hash seed;                    // its random value
  std::vector<MissedTurn> missed;
  std::uint32_t turn_ms = 10'000;  // the least time that a candidate has to claim its seat

  bool operator==(const Rotation&) const = default;
  static void fields(auto& self, auto&& field) {
    field(1, self.seats), field(2, self.period), field(3, self.round), field(4, self.rotated_at), field(5, self.seed);
    field(6, self.missed), field(7, self.turn_ms);
  }
};

struct GroupConfig {
  std::string chain_id = "chain0";
  std::string group_id = "group0";
  std::uint64_t web3_chain_id = 20200;     // EIP-155
  Suite suite = Suite::standard;
  Epoch epoch = 0;
  std::vector<Sealer> sealers;             // a NodeIndex is a place in this list
  std::vector<NodeId> observers;
  std::uint32_t tx_count_limit = 1000;     // transactions in one proposal
  std::uint64_t tx_gas_limit = 300'000'000;
  std::uint64_t block_gas_limit = 1'000'000'000;
  std::uint32_t leader_period = 1;         // consecutive numbers of one leader
  std::uint32_t block_limit_span = 1000;   // native: number < block_limit <= number + span
  U256 gas_price;                          // zero: gas is metered, not paid for
  Features features;
  std::vector<Setting> settings;            // by key; what a key stands for is in the other members
  std::uint32_t empty_blocks = 0;           // that follow a block with transactions while there are no others
  std::uint32_t empty_block_period_ms = 0;  // from the block before; 0: a second
  std::optional<Rotation> rotation;         // with Feature::rpbft, where `sealers` are the working ones
  std::vector<Sealer> candidates;           // sealers without a seat, the next to enter first

  bool operator==(const GroupConfig&) const = default;
  static void fields(auto& self, auto&& field) {   // wire order; append only
    field(1, self.chain_id), field(2, self.group_id), field(3, self.web3_chain_id), field(4, self.suite);
    field(5, self.epoch), field(6, self.sealers), field(7, self.observers), field(8, self.tx_count_limit);
    field(9, self.tx_gas_limit), field(10, self.block_gas_limit), field(11, self.leader_period);
    field(12, self.block_limit_span), field(13, self.gas_price), field(14, self.features);
    field(15, self.settings), field(16, self.empty_blocks), field(17, self.empty_block_period_ms);
    field(18, self.rotation), field(19, self.candidates);
  }
};

constexpr std::size_t kSealerCountMax = 1024, kObserverCountMax = 1024;
constexpr Weight kSealerWeightMax = 1u << 20;
constexpr std::uint64_t kWeb3ChainIdMax = (1ull << 53) - 1;       // what a JSON client holds exactly
constexpr std::uint32_t kTxCountLimitMax = 100'000;
constexpr std::uint64_t kTxGasLimitMin = 21'000;
constexpr std::uint64_t kBlockGasLimitMax = 1ull << 60;           // sums of a few stay below 2^63
constexpr std::uint32_t kBlockLimitSpanMax = 100'000;
constexpr std::uint32_t kEmptyBlocksMax = 100, kEmptyBlockPeriodMsMax = 3'600'000;

constexpr TimeMs empty_block_period(const GroupConfig& config) {
  return config.empty_block_period_ms == 0 ? 1'000 : config.empty_block_period_ms;
}

inline ConsensusKind consensus_of(const GroupConfig& config) { return consensus_of(config.features); }

Hash config_hash(const GroupConfig& config);          // with the config's own suite
bool is_sealer(const GroupConfig& config, const NodeId& node);
bool is_candidate(const GroupConfig& config, const NodeId& node);
std::vector<Sealer> sealers_and_candidates(const GroupConfig& config);
bool is_member(const GroupConfig& config, const NodeId& node);  // a sealer, a candidate or an observer
Result<void> check_config(const GroupConfig& config); // weights, limits, duplicate nodes; names what is wrong

}  // namespace hanse
