// SPDX-License-Identifier: Apache-2.0
// Copyright the Hanse authors
#include "base/fuzz_target.hpp"
#include "node/snapshot/fetch.hpp"
#include "node/snapshot/serve.hpp"
#include "storage/ledger/ledger.hpp"

namespace hanse::node::snapshot {
namespace {

// As a question it is answered by a ledger with tries; as an answer it never begins a store, because nobody signed it.
FUZZ_TARGET(snapshot_messages, .per_byte = 512, .fixed = 8u << 20) {
  if (input.empty()) return;
  Genesis genesis;
  genesis.config.sealers.push_back({KeyPair::from_secret(Suite::standard, U256(1).to_be())->public_key});
  genesis.config.features.set(Feature::state_trie);
  for (std::uint8_t i = 1; i < 20; ++i) genesis.balances[Address{{i}}] = i;
  if (const auto question = decode_message<Question>(input))
    Server(100).answer(ledger::Ledger::open(kv::open_memory(), genesis).value()->view(), *question, 0);
  const auto answer = decode_message<Answer>(input);
  if (!answer) return;
  for (const RecentBlock& block : answer->blocks)
    if (const auto nonce_keys =
            check_recent_block(genesis.config, 1, header_hash(Suite::standard, block.header), block))
      CHECK(nonce_keys->size() <= 2 * Hash::kSize * block.ran.size());
  Fetch fetch(genesis, 0, {[](const auto&, const auto&) {}, nullptr, [](const auto&) {}});
  fetch.on_peer({}, true);
  fetch.advance(0);
  fetch.on_answer({}, *answer);
  fetch.advance(1'000);
  CHECK(fetch.number() == 0);
}

}  // namespace
}  // namespace hanse::node::snapshot
