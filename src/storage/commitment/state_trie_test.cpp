// SPDX-License-Identifier: Apache-2.0
// Copyright the Hanse authors
#include "storage/commitment/state_trie.hpp"

#include <gtest/gtest.h>

#include "base/hex.hpp"
#include "storage/commitment/list_trie.hpp"
#include "storage/commitment/nodes_on_ways.hpp"
#include "storage/commitment/sized.hpp"
#include "storage/commitment/test_state.hpp"
#include "storage/commitment/test_tries.hpp"
#include "storage/commitment/trie_part.hpp"

namespace hanse::commitment {
namespace {

state::StateDiff all_of(const state::MapState& state) {
  state::StateDiff diff;
  for (const auto& [key, value] : state.rows) diff.put(key, value);
  return diff;
}

// The second is "singleItem" of ethereum/tests.
TEST(ReferenceTrie, GivesTheRootOfAnEmptyTrieAndOfOneLeaf) {
  EXPECT_EQ(to_hex(reference::root_of(Suite::standard, {})),
            "56e81f171bcc55a6ff8345e692c0f86e5b48e01b996cadc001622fb5e363b421");
  EXPECT_EQ(to_hex(reference::root_of(Suite::standard, {{reference::nibbles_of(as_bytes("A")), Bytes(50, 'a')}})),
            "d23786fb4a010da3ce639d66d5e904a11dbc02746d1ce25029e53290cabf28ab");
}

TEST(StateTrie, HasTheRootOfItsContentAfterEachBlockAndNoNodeTooMany) {
  for (std::uint64_t seed = 0; seed < 60; ++seed) {
    const Suite suite = seed % 5 == 4 ? Suite::sm : Suite::standard;
    RandomState random(seed, 2u << seed % 8, suite);
    StoredTries tries(suite);
    for (int block = 0; block < 60; ++block) {
      tries.add(random.next_block(1 + block % 20));
      ASSERT_EQ(tries.trie.root, random.root()) << seed << " " << block;
    }
    StoredTries at_once(suite);
    at_once.add(all_of(random.state));
    EXPECT_EQ(tries.rows, at_once.rows) << seed;
  }
}

TEST(StateTrie, HasTheSameNodesOnAnyNumberOfThreads) {
  for (const std::size_t count : {2, 3, 16, 40}) {
    RandomState random(count, 1'500);
    StoredTries serial, parallel;
    std::size_t loop_count = 0;
    parallel.trie.threads = {count, [&](std::size_t calls, const auto& each) {
                               ++loop_count;
                               temporary_threads().for_each(calls, each);
                             }};
    for (int block = 0; block < 6; ++block) {
      const state::StateDiff changes = random.next_block(block % 2 == 0 ? 4'000 : 600);
      serial.add(changes);
      parallel.add(changes);
      ASSERT_EQ(parallel.trie.root, random.root()) << count << " " << block;
      ASSERT_TRUE(parallel.rows == serial.rows) << count << " " << block;
    }
    EXPECT_GT(loop_count, 6u);
    std::erase_if(parallel.rows, [](const auto& row) { return row.first.back() == 2; });
    EXPECT_FALSE(commit(parallel.trie, random.next_block(4'000)));
  }
}

TEST(StateTrie, ReadsTheNodesOfAChangeLevelByLevel) {
  RandomState random(1, 3'000);
  StoredTries tries;
  for (int block = 0; block < 8; ++block) tries.add(random.next_block(1'000));
  state::StateDiff changes;
  std::vector<BytesView> keys;
  for (const auto& [key, value] : random.state.rows) {
    if (key[0] == 'c' || hash_of(Suite::standard, key).bytes[0] > 50) continue;
    changes.put(key, key[0] == 'a' ? value : to_bytes(U256(999).to_be()), state::StateDiff::Before(value));
    keys.emplace_back(key);
  }
  std::size_t alone = 0, together = 0;
  Trie counted = tries.trie;
  counted.find = [&](BytesView key, const Hash& hash) {
    ++alone;
    return tries.trie.find(key, hash);
  };
  const Hash root = commit(counted, changes).value()->root;
  EXPECT_GT(std::exchange(alone, 0), 200u);

  const ReadRows read = [&](std::span<const Bytes> wanted) {
    std::vector<std::optional<Bytes>> rows;
    for (const Bytes& key : wanted) rows.emplace_back(tries.rows.at(key));
    ++together;
    return rows;
  };
  const auto rows = [&] { return keys; };
  EXPECT_EQ(commit(with_read_ahead(counted, rows, read), changes).value()->root, root);
  EXPECT_EQ(alone, 0u);
  EXPECT_LE(together, 14u);  // down the accounts, then down the slots

  const ReadRows refuse = [](std::span<const Bytes>) { return fail(Code::io, "away"); };
  EXPECT_EQ(commit(with_read_ahead(counted, rows, refuse), changes).value()->root, root);
}

TEST(StateTrie, ProvesWhatIsThereAndWhatIsNot) {
  for (std::uint64_t seed = 0; seed < 40; ++seed) {
    const std::uint64_t count = 2u << seed % 7;
    RandomState random(seed, count);
    StoredTries tries;
    for (int block = 0; block < 5; ++block) tries.add(random.next_block(count));
    for (std::uint64_t i = 0; i < count + 2; ++i) {
      const Address address = RandomState::address(i), owner = RandomState::address(i % 4);
      const auto account =
          proof::account_in(Suite::standard, tries.trie.root, address, account_proof(tries.trie, address).value());
      ASSERT_TRUE(account) << account.error().text;
      EXPECT_EQ(account->balance, random.state.account(address).balance);
      EXPECT_EQ(account->nonce, random.state.account(address).nonce);
      const U256 slot = i == 0 ? 40'364 : i == 1 ? 105'566 : i;
      const auto value = proof::slot_in(Suite::standard, storage_root(tries.trie, owner).value(), slot.to_be(),
                                        storage_proof(tries.trie, owner, slot.to_be()).value());
      EXPECT_EQ(value.value(), random.state.slot(owner, slot).to_be()) << seed << " " << i;
    }
  }
}

TEST(StateTrie, GoesForwardAndBackByTheKeysThatChanged) {
  RandomState random(7, 40);
  StoredTries early, late;
  const state::StateDiff first = random.next_block(80);
  early.add(first);
  late.add(first);
  const state::MapState early_state = random.state;
  std::vector<Bytes> keys;
  for (int block = 0; block < 10; ++block) ASSERT_TRUE(split_keys(late.add(random.next_block(9))->keys, keys));
  EXPECT_EQ(commit_keys(early.trie, keys, random.state).value()->root, late.trie.root);
  EXPECT_EQ(commit_keys(late.trie, keys, early_state).value()->root, early.trie.root);
}

TEST(StateTrie, SaysThatANodeIsMissingInsteadOfGivingARoot) {
  RandomState random(1, 200);
  StoredTries tries;
  tries.add(random.next_block(400));
  tries.rows.erase(to_bytes(NodeKey({}, {})));
  EXPECT_EQ(commit(tries.trie, random.next_block(5)).error().code, Code::not_found);
}

TEST(ListTrie, HasTheReferencesRootAndProvesEachItem) {
  for (const std::size_t count : {1u, 2u, 16u, 17u, 127u, 128u, 129u, 256u, 257u, 1'000u}) {
    Messages items;
    reference::Entries entries;
    std::vector<Bytes> keys(count);
    for (std::uint64_t i = 0; i < count; ++i) {
      rlp::put_uint(keys[i], i);
      append(items.bytes,
             entries[reference::nibbles_of(keys[i])] = Bytes(32 + 7 * i % 400, static_cast<std::uint8_t>(i)));
      items.end_one();
    }
    const Hash root = list_root(Suite::standard, items);
    ASSERT_EQ(root, reference::root_of(Suite::standard, entries)) << count;
    for (std::size_t i = 0; i < count; i += 1 + count / 40)
      EXPECT_EQ(proof::value_in(Suite::standard, root, keys[i], list_prover(Suite::standard, items)(i)).value(),
                entries[reference::nibbles_of(keys[i])]);
  }
}

struct TriePart : testing::Test {
  TriePart() {
    tries.add(random.next_block(900));
    tries.add(random.next_block(900));
  }
  // Shows each part of the state with what was wanted.
  void each_part(std::size_t bytes, const auto& visit) {
    for (std::vector wanted{whole_trie({}, tries.trie.root)}; !wanted.empty();) {
      const WantedPart next = wanted.back();
      wanted.pop_back();
      const Part part = read_part(tries.trie, random.state, next.name, bytes).value();
      const CheckedPart checked = check_part(Suite::standard, next, part).value();
      visit(next, part, checked);
      wanted.insert(wanted.end(), checked.below.begin(), checked.below.end());
    }
  }
  RandomState random{11, 120};
  StoredTries tries;
};

TEST_F(TriePart, AllTogetherAreTheState) {
  for (const std::size_t bytes : {0u, 300u, 1u << 20}) {
    state::MapState copy;
    std::vector<Address> marked;
    each_part(bytes, [&](const auto&, const auto&, const CheckedPart& checked) {
      copy.apply(checked.rows);
      marked.insert(marked.end(), checked.marked.begin(), checked.marked.end());
    });
    for (const Address& address : marked) {
      state::Account account = copy.account(address);
      account.is_restricted = true;
      copy.put(address, account);
    }
    std::erase_if(random.state.rows, [](const auto& row) { return row.first[0] == 'c'; });
    EXPECT_EQ(copy.rows, random.state.rows) << bytes;
  }
}

TEST_F(TriePart, WithAnyByteWrongOrMissingOrTwiceIsRefused) {
  each_part(200, [&](const WantedPart& wanted, const Part& part, const CheckedPart&) {
    for (Bytes Part::* member : {&Part::leaves, &Part::extension, &Part::branch}) {
      if ((part.*member).empty()) continue;
      for (std::size_t at = 0; at < (part.*member).size(); ++at) {
        Part changed = part;
        (changed.*member)[at] ^= static_cast<std::uint8_t>(1u << at % 8);
        EXPECT_FALSE(check_part(Suite::standard, wanted, changed)) << at;
      }
      Part cut = part, twice = part;
      (cut.*member).pop_back();
      append(twice.*member, part.*member);
      EXPECT_FALSE(check_part(Suite::standard, wanted, cut));
      EXPECT_FALSE(check_part(Suite::standard, wanted, twice));
    }
  });
}

}  // namespace
}  // namespace hanse::commitment
