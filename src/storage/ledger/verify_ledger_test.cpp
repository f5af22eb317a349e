// SPDX-License-Identifier: Apache-2.0
// Copyright the Hanse authors
#include "storage/ledger/verify_ledger.hpp"

#include "base/hex.hpp"
#include "storage/commitment/test_state.hpp"
#include "storage/ledger/test_block.hpp"

namespace hanse::ledger {
namespace {

using Entries = std::map<Bytes, Bytes>;

Result<std::unique_ptr<Ledger>> open_entries(const Entries& entries) {
  kv::WriteBatch batch;
  for (const auto& [key, value] : entries) batch.put(key, value);
  auto store = kv::open_memory();
  TRY(store->write(batch, false));
  Genesis genesis = genesis_of();
  genesis.balances.clear();
  genesis.config.features.set(Feature::state_trie);
  return Ledger::open(std::move(store), genesis);
}

// Returns the entries of a ledger with six blocks that change a random state.
Entries sample_entries() {
  const auto ledger = open_entries({}).value();
  commitment::RandomState random(1, 60);
  for (BlockNumber number = 1; number <= 6; ++number) {
    TestBlock block(number);
    block.diff = random.next_block(60);
    block.tries = commit_after(*ledger->view(), {}, block.diff).value();
    block.header.parent_hash = ledger->view()->head().header;
    block.header.state_root = block.tries->root;
    block.header_hash = header_hash(Suite::standard, block.header);
    block.append_to(*ledger);
  }
  ledger->settle();
  Entries entries;
  EXPECT_TRUE(ledger->written()->scan({}, Bytes{kv::kFormatTag}, [&](BytesView key, BytesView value) {
    return entries.emplace(to_bytes(key), to_bytes(value)).second;
  }));
  return entries;
}

Result<VerifiedLedger> verify_entries(const Entries& entries) {
  const auto ledger = TRY(open_entries(entries));
  return verify_ledger(*ledger->view());
}

TEST(VerifyLedger, AcceptsAnIntactLedger) {
  const auto verified = verify_entries(sample_entries());
  ASSERT_TRUE(verified) << verified.error().text;
  EXPECT_EQ(verified->number, 6);
  EXPECT_TRUE(verified->state_root);
  EXPECT_GT(verified->state_entry_count, 20u);
}

TEST(VerifyLedger, FindsAnyMissingPartOfTheStateOrOfABlock) {
  const Entries intact = sample_entries();
  std::set<std::uint8_t> unseen{'a', 's', 't'};
  for (const Tag tag :
       {Tag::header, Tag::proposal, Tag::certificate, Tag::transaction_place, Tag::receipt, Tag::trie_node})
    unseen.insert(std::to_underlying(tag));
  const std::set<std::uint8_t> tags = unseen;
  for (const auto& [key, value] : intact) {
    if (!tags.contains(key[0])) continue;
    unseen.erase(key[0]);
    Entries damaged = intact;
    damaged.erase(key);
    const auto verified = verify_entries(damaged);
    ASSERT_FALSE(verified) << to_hex(key);
    EXPECT_EQ(verified.error().code, Code::corrupt) << verified.error().text;
  }
  EXPECT_TRUE(unseen.empty());
}

TEST(VerifyLedger, FindsAnOldBalanceAnExtraAccountAndMissingCode) {
  const Entries intact = sample_entries();
  const Bytes account = tars::encode(state::Account{.balance = U256(12'345)});
  Entries changed = intact, extended = intact, without_code = intact;
  changed.lower_bound({'a'})->second = account;
  extended[to_bytes(state::account_key(address(99)))] = account;
  std::erase_if(without_code, [](const auto& entry) { return entry.first[0] == 'c'; });
  for (const Entries* damaged : {&changed, &extended, &without_code}) {
    const auto verified = verify_entries(*damaged);
    ASSERT_FALSE(verified);
    EXPECT_TRUE(verified.error().text.contains("state root")) << verified.error().text;
  }
}

}  // namespace
}  // namespace hanse::ledger
