// SPDX-License-Identifier: Apache-2.0
// Copyright the Hanse authors
// hanse-random-blocks COUNT: random changes of a state as lines, and after each block the root that a node computes,
// for another implementation to compare (ethereum/roots.go). It fails where the plain trie of the tests has another
// root.
#include "base/hex.hpp"
#include "storage/commitment/node_cache.hpp"
#include "storage/commitment/state_trie.hpp"
#include "storage/commitment/test_state.hpp"

namespace hanse::commitment {
namespace {

void print_change(BytesView key, const std::optional<BytesView>& value) {
  const BytesView bytes = value.value_or(BytesView());
  if (key[0] == 's')
    fmt::print("slot {} {} {}\n", to_hex0x(key.subspan(1, Address::kSize)), to_hex0x(key.last(Hash::kSize)),
               to_hex0x(bytes));
  if (key[0] == 't') fmt::print("row {} {} {}\n", to_hex0x(key), to_hex0x(bytes), value.has_value());
  if (key[0] != 'a') return;
  const auto account = tars::decode<state::Account>(bytes).value();
  fmt::print("account {} {:#x} {} {} {}\n", to_hex0x(key.subspan(1)), account.nonce, account.balance.to_quantity(),
             to_hex0x(account.code_hash.value_or(keccak256({}))), account.is_restricted);
}

bool print_chain(std::uint64_t seed, std::uint64_t block_count) {
  RandomState random(seed, 2u << seed % 8);
  NodeCache cache(std::size_t{1} << 30);
  Trie trie{.find = [&](BytesView key, const Hash& hash) { return cache.find(key, hash); }};
  fmt::print("new\n");
  for (std::uint64_t block = 0; block < block_count; ++block) {
    const state::StateDiff changes = random.next_block(1 + block % 12);
    const TrieDiffPtr diff = commit(trie, changes).value();
    trie.root = diff->root;
    cache.add(*diff);
    for (const auto& [key, value] : changes) print_change(key, value);
    fmt::print("root {}\n", to_hex0x(trie.root));
    if (trie.root != random.root()) return false;
  }
  return true;
}

}  // namespace
}  // namespace hanse::commitment

int main(int count, char** arguments) {
  constexpr std::uint64_t kBlocksOfAChain = 200;
  const std::uint64_t blocks = count == 2 ? std::strtoull(arguments[1], nullptr, 10) : 0;
  for (std::uint64_t seed = 0; seed * kBlocksOfAChain < blocks; ++seed)
    if (!hanse::commitment::print_chain(seed, kBlocksOfAChain)) return 1;
  return blocks == 0 ? 2 : 0;
}
