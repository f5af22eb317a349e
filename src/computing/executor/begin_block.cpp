// SPDX-License-Identifier: Apache-2.0
// Copyright the Hanse authors
#include "computing/executor/begin_block.hpp"

#include "base/hex.hpp"
#include "computing/precompiled/precompiled.hpp"
#include "computing/vm/evm.hpp"

namespace hanse::executor {
namespace {

constexpr std::uint64_t kHashesKept = 8'191;
constexpr BlockNumber kBlockHashCount = 256;  // BlockContext::block_hash knows this many.

struct Contract {
  Address address;
  Bytes code;
};

const Contract& hash_history() {
  static const Contract contract{
      *fixed_from_hex<Address::kSize>("0000f90827f1c53a10cb7a02335b175320002935"),
      *from_hex("3373fffffffffffffffffffffffffffffffffffffffe14604657602036036042575f35600143038111604257"
                "611fff81430311604257611fff9006545f5260205ff35b5f5ffd5b5f35611fff60014303065500")};
  return contract;
}

const Contract& beacon_roots() {
  static const Contract contract{
      *fixed_from_hex<Address::kSize>("000f3df6d732807ef1319fb7b8bb8522d0beac02"),
      *from_hex("3373fffffffffffffffffffffffffffffffffffffffe14604d57602036146024575f5ffd5b5f35801560495762"
                "001fff810690815414603c575f5ffd5b62001fff01545f5260205ff35b5f5ffd5b62001fff42064281555f3590"
                "62001fff015500")};
  return contract;
}

U256 slot_of_parent(BlockNumber number) { return U256((static_cast<std::uint64_t>(number) - 1) % kHashesKept); }

void put_contract(const Contract& contract, state::Journal& journal) {
  journal.set_nonce(contract.address, 1);
  journal.set_code(contract.address, contract.code, vm::analyse_code(contract.code));
}

// Only a genesis has its header hash in place of a proposal hash.
bool follows_imported_history(const BlockContext& context) {
  return context.head.number > 1 && context.head.parent == context.parent_header && !context.parent_header.is_zero();
}

void store_parent_hash(BlockNumber number, const Hash& parent, state::Journal& journal) {
  state::Journal::Before before;
  // A fault stays in the journal.
  journal.store_slot(hash_history().address, slot_of_parent(number), U256::from_be(parent), false, before);
}

}  // namespace

void begin_block(const BlockContext& context, state::Journal& journal) {
  if (context.is_over) return;
  precompiled::end_suspensions(*context.config, {context.head.number, context.head.time_ms / 1000}, journal);
  precompiled::end_missed_turn(*context.config, context.head.number, context.head.time_ms, journal);
  if (!context.config->features.has(Feature::block_hash_history)) return;
  const Address& history = hash_history().address;
  journal.begin_transaction();
  const auto* account = journal.peek_account(history);
  if (account && account->code_hash.is_zero()) {  // the first block of the feature
    put_contract(hash_history(), journal);
    put_contract(beacon_roots(), journal);
  }
  // The genesis block is not executed, so the slot of the last imported block would keep a stale hash.
  if (follows_imported_history(context))
    for (auto at = std::max<BlockNumber>(context.head.number - kBlockHashCount, 0); at < context.head.number - 1; ++at)
      store_parent_hash(at + 1, context.block_hash(at), journal);
  const bool is_ethereum = context.config->features.has(Feature::ethereum_header);
  const Hash parent = is_ethereum ? context.block_hash(context.head.number - 1) : context.parent_header;
  store_parent_hash(context.head.number, parent, journal);
  journal.end_transaction(true);
}

Bytes row_read_at_beginning(BlockNumber number) {
  return to_bytes(state::slot_key(hash_history().address, slot_of_parent(number).to_be()));
}

}  // namespace hanse::executor
