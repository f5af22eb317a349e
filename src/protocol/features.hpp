// SPDX-License-Identifier: Apache-2.0
// Copyright the Hanse authors
// Features of a group: one bit each, set in its configuration and so active from a known block on. There is no version
// comparison anywhere else. Append to the table; a number is never used again.
#pragma once

#include <cstdint>
#include <string_view>

namespace hanse {

enum class Feature : std::uint8_t {
  evm_osaka = 0,           // EVM rules of the Osaka fork (revm SpecId OSAKA)
  write_set_root = 1,      // state root = Merkle root of the block's sorted write set
  precompiled = 2,         // the contracts of FISCO BCOS that are built in
  membership = 3,          // contracts that change this configuration: SystemConfig and Consensus
  system_contracts = 4,    // tables, the file system of paths, and the other contracts of FISCO BCOS's clients
  call_address_error = 5,  // a native transaction with data is refused where no contract reads it
  sharding = 6,            // the contract Sharding keeps names, as FISCO BCOS does with feature_sharding
  block_hash_history = 7,  // contracts find the hashes of 8,191 blocks (EIP-2935), and no beacon roots (EIP-4788)
  native_limits = 8,       // long code by native transactions; tx_gas_limit takes the limit of a block along
  native_rules = 9,        // contracts see what FISCO BCOS shows them, where Ethereum shows something else
  governance = 10,         // a committee decides about members, settings and permissions (protocol/committee.hpp)
  raft = 11,               // the kind of consensus, where it is not PBFT (protocol/consensus_kind.hpp)
  rpbft = 12,
  state_trie = 13,       // headers commit to Ethereum's tries of the state, transactions and receipts
                         // (docs/reference/proof-format.md)
  ethereum_header = 14,  // the Web3 port and contracts know a block by the hash of its Ethereum header
  privacy_contracts =
      15,  // group and ring signatures, Paillier sums, zero-knowledge proofs (docs/reference/privacy-formats.md)
  execution_v2 =
      16,  // blocks skip invalid transactions, governance is free, coins can be minted (docs/develop/transactions.md)
  messages_v2 = 17,            // built-in contracts revert with the current wording of their errors
  wasm = 18,                   // WebAssembly contracts (docs/reference/wasm.md)
  tx_identity_v2 = 19,         // native identities cover field boundaries (protocol/transactions/identity.hpp)
  confidential_payments = 20,  // the verifier of encrypted transfers (docs/reference/confidential-formats.md)
  timed_governance = 21,       // proposals and emergency freezes expire by block time (docs/reference/permissions.md)
  adjustable_limits = 22,      // the code size limit and the declared gas limit are settings (protocol/limits.hpp)
  fisco2_rules = 23,           // the transactions and contracts of FISCO BCOS 2.x (docs/develop/fisco-bcos-2.md)
  payment_ids = 24,            // at most one transaction runs per sender and payment ID (protocol/payment_id.hpp)
  explicit_grants = 25,        // deploying gives no power over a contract; tables and links belong to their creators
  no_ring_signatures = 26,     // the ring signature contract, whose signatures name their signer, is disabled
  fisco2_addresses = 27,       // contracts are created at their FISCO BCOS 2.x addresses; set only at genesis
  fisco2_rules_v2 = 28,        // unset fields, cheaper scans, and the permissions of FISCO BCOS 2.5
};

struct NamedFeature {
  Feature feature;
  std::string_view name;   // in a genesis file
  bool is_chosen = false;  // a group has it only where its founder asks for it
};
constexpr NamedFeature kFeatures[] = {
    {Feature::evm_osaka, "evm_osaka"},
    {Feature::write_set_root, "write_set_root"},
    {Feature::precompiled, "precompiled"},
    {Feature::membership, "membership"},
    {Feature::system_contracts, "system_contracts"},
    {Feature::call_address_error, "call_address_error"},
    {Feature::sharding, "sharding"},
    {Feature::block_hash_history, "block_hash_history"},
    {Feature::native_limits, "native_limits"},
    {Feature::native_rules, "native_rules", true},
    {Feature::governance, "governance", true},
    {Feature::raft, "raft", true},
    {Feature::rpbft, "rpbft", true},
    {Feature::state_trie, "state_trie", true},
    {Feature::ethereum_header, "ethereum_header", true},
    {Feature::privacy_contracts, "privacy_contracts"},
    {Feature::execution_v2, "execution_v2"},
    {Feature::messages_v2, "messages_v2"},
    {Feature::wasm, "wasm"},
    {Feature::tx_identity_v2, "tx_identity_v2"},
    {Feature::confidential_payments, "confidential_payments"},
    {Feature::timed_governance, "timed_governance"},
    {Feature::adjustable_limits, "adjustable_limits", true},
    {Feature::fisco2_rules, "fisco2_rules", true},
    {Feature::payment_ids, "payment_ids"},
    {Feature::explicit_grants, "explicit_grants"},
    {Feature::no_ring_signatures, "no_ring_signatures"},
    {Feature::fisco2_addresses, "fisco2_addresses", true},
    {Feature::fisco2_rules_v2, "fisco2_rules_v2", true},
};

struct Features {
  std::uint64_t bits = 0;

  // What a new group has.
  static constexpr Features newest() {
    Features all;
    for (const NamedFeature& one : kFeatures)
      if (!one.is_chosen) all.set(one.feature);
    return all;
  }
  // What this build can run.
  static constexpr Features known() {
    Features all;
    for (const NamedFeature& one : kFeatures) all.set(one.feature);
    return all;
  }
  constexpr bool has(Feature feature) const { return bits >> static_cast<int>(feature) & 1; }
  constexpr void set(Feature feature) { bits |= 1ull << static_cast<int>(feature); }
  bool operator==(const Features&) const = default;
  static void fields(auto& self, auto&& field) { field(1, self.bits); }
};

// The name that people read: a group is born with one kind of rules and keeps it.
constexpr std::string_view rules_of(Features features) {
  return features.has(Feature::native_rules) ? "native" : "ethereum";
}

}  // namespace hanse
