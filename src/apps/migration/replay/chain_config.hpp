// SPDX-License-Identifier: Apache-2.0
// Copyright the Hanse authors
// The rules of a geth, Besu or GoQuorum chain at each block, as the section "config" of its genesis file states them.
#pragma once

#include <functional>
#include <map>

#include "protocol/transaction.hpp"

namespace hanse::replay {

// The program that the genesis file was written for.
enum class Client : std::uint8_t { geth, besu, goquorum };
// `istanbul` is GoQuorum's IBFT 1.0. The seals of ethash and proof_of_stake blocks are not verified.
enum class Consensus : std::uint8_t { ethash, clique, istanbul, ibft2, qbft, proof_of_stake };
// The forks that change execution, in their order.
enum class Fork : std::uint8_t {
  frontier,
  homestead,
  tangerine_whistle,
  spurious_dragon,
  byzantium,
  constantinople,
  petersburg,
  istanbul,
  berlin,
  london,
  paris,
  shanghai,
  cancun,
  prague,
  osaka,
};

// Releases of one client execute some blocks differently, and only a block's header shows which of them sealed it.
// `usual` follows the releases that are known to depart from the file, and `literal` follows the file.
enum class Reading : std::uint8_t { usual, literal };

std::optional<Client> client_named(std::string_view name);  // In any case.

std::string_view name_of(Client client);        // Such as "GoQuorum".
std::string_view name_of(Consensus consensus);  // Such as "QBFT".
std::string_view name_of(Fork fork);            // Such as "Berlin".

struct Rules {
  Fork fork = Fork::frontier;
  Consensus consensus = Consensus::ethash;
  std::uint64_t block_period_s = 0;  // Zero if the genesis file has none.
  std::uint64_t epoch_length = 30'000, epoch_start = 0;
  bool has_2f_plus_1_quorum = false;   // GoQuorum's older quorum, in place of ceil(2N / 3).
  U256 block_reward;                   // In wei.
  std::optional<Address> beneficiary;  // Receives fees and rewards in place of the proposer.
  bool uses_validator_contract = false;
  Address validator_contract;
  std::size_t code_size_max = kCodeSizeMax;
  std::uint64_t blob_fee_fraction = 0;  // EIP-4844's update fraction, or zero if blobs are free.
  std::string unsupported_key;          // Names a fork that is active and that the importer does not implement.
  bool operator==(const Rules&) const = default;
};

// A change that applies from a block number or a timestamp on.
struct RuleChange {
  std::uint64_t from = 0;
  bool is_time = false;
  std::optional<Reading> only_in;  // Never set for a rule that seals depend on.
  std::function<void(Rules&)> apply;
};

struct ChainConfig {
  Client client = Client::geth;
  std::uint64_t chain_id = 0;
  bool is_quorum = false;  // GoQuorum's isQuorum, which allows private transactions.
  std::optional<U256> terminal_total_difficulty;
  std::vector<Address> request_contracts;                        // Called at the end of each block since Prague.
  std::vector<RuleChange> changes;                               // In the order in which they apply.
  std::map<std::uint64_t, std::vector<Address>> validator_sets;  // By the first block that they seal.
  std::vector<std::string> ignored_keys;                         // The paths of the keys that the client ignores.

  // Only a block's difficulty shows whether it follows the merge. Pass the largest numbers for the last scheduled
  // rules.
  Rules rules_at(std::uint64_t number, std::uint64_t timestamp, bool is_after_merge = false,
                 Reading reading = Reading::usual) const;
};

// Returns true if both select validators and verify seals alike, up to the block with this number and timestamp.
bool has_same_seal_rules(const ChainConfig& a, const ChainConfig& b, std::uint64_t number, std::uint64_t timestamp);

class JsonSection;

// Guesses the client if none is given. Errors: bad_config and not_supported, which name the key.
Result<ChainConfig> read_chain_config(const JsonSection& config, std::optional<Client> client);

}  // namespace hanse::replay
