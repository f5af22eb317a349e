// SPDX-License-Identifier: Apache-2.0
// Copyright the Hanse authors
#include "admin/storage/newest_history.hpp"

#include <gtest/gtest.h>

#include <algorithm>

#include "base/prng.hpp"

namespace hanse::admin {
namespace {

// A generated copy knows the hashes of the blocks from `first` on, like a node that has joined by snapshot.
struct ModelCopy {
  std::vector<Hash> chain;
  BlockNumber first = 0;
  bool is_readable = true;

  BlockNumber last() const { return std::ssize(chain) - 1; }
  std::optional<Hash> at(BlockNumber number) const {
    if (!is_readable || number < first || number > last()) return std::nullopt;
    return chain[static_cast<std::size_t>(number)];
  }
  bool extends(const ModelCopy& other) const {
    return last() >= other.last() && std::ranges::equal(other.chain, std::span(chain).first(other.chain.size()));
  }
};

// Each copy is a prefix of an earlier one, and may then continue with blocks of its own.
std::vector<ModelCopy> generate_copies(std::uint64_t seed, bool has_snapshots) {
  Prng random(seed);
  std::vector<ModelCopy> copies;
  std::vector<Hash> chain(1);
  for (std::uint64_t count = random.between(1, 7); count > 0; --count) {
    if (!copies.empty()) chain = copies[random.below(copies.size())].chain;
    if (random.chance(1, 2)) chain.resize(random.between(1, chain.size()));
    for (std::uint64_t added = random.chance(1, 2) ? random.below(20) : 0; added > 0; --added)
      chain.push_back(sha256(as_bytes(std::to_string(random.next()))));
    const std::uint64_t first = has_snapshots && random.chance(1, 3) ? random.below(chain.size()) : 0;
    copies.push_back({chain, static_cast<BlockNumber>(first), !random.chance(1, 10)});
  }
  return copies;
}

LedgerCopies as_ledger_copies(const std::vector<ModelCopy>& models) {
  LedgerCopies copies;
  for (const ModelCopy& model : models) {
    const auto read = [&model](const std::set<BlockNumber>& numbers) {
      BlockHashes hashes;
      for (const BlockNumber number : numbers)
        if (const auto hash = model.at(number)) hashes[number] = *hash;
      return hashes;
    };
    copies.push_back({.path = std::to_string(copies.size()),
                      .error = model.is_readable ? "" : "damaged",
                      .last = model.last(),
                      .last_hash = model.chain.back(),
                      .read_hashes = read});
  }
  return copies;
}

std::optional<BlockNumber> first_visible_difference(const ModelCopy& one, const ModelCopy& other) {
  for (BlockNumber number = 0; number <= one.last(); ++number)
    if (one.at(number) && other.at(number) && one.at(number) != other.at(number)) return number;
  return std::nullopt;
}

constexpr std::uint64_t kSeedCount = 3000;

TEST(NewestHistory, NeedsEachCopyUnlessANewestOneHasItsBlocks) {
  for (std::uint64_t seed = 0; seed < kSeedCount; ++seed) {
    const auto models = generate_copies(seed, true);
    const NewestHistory history = find_newest_history(as_ledger_copies(models));
    for (std::size_t i = 0; i < models.size(); ++i) {
      const auto has_its_blocks = [&](const LedgerCopy& copy) {
        const ModelCopy& newest = models[std::stoul(copy.path)];
        return models[i].is_readable && newest.extends(models[i]) && (newest.at(1) || !models[i].at(1));
      };
      ASSERT_TRUE(history.needs(std::to_string(i)) || std::ranges::any_of(history.newest, has_its_blocks))
          << "seed " << seed << ", copy " << i;
    }
  }
}

TEST(NewestHistory, ListsNoCompleteCopyThatAnotherContains) {
  for (std::uint64_t seed = 0; seed < kSeedCount; ++seed) {
    const auto models = generate_copies(seed, false);
    const LedgerCopies newest = find_newest_history(as_ledger_copies(models)).newest;
    ASSERT_TRUE(std::ranges::is_sorted(newest, std::greater(), &LedgerCopy::last)) << "seed " << seed;
    for (const LedgerCopy& one : newest)
      for (const LedgerCopy& other : newest)
        ASSERT_TRUE(&one == &other || !models[std::stoul(one.path)].extends(models[std::stoul(other.path)]))
            << "seed " << seed;
  }
}

TEST(NewestHistory, FindsAForkExactlyIfTwoCopiesDifferAndNamesItsFirstBlock) {
  std::uint64_t fork_count = 0;
  for (std::uint64_t seed = 0; seed < kSeedCount; ++seed) {
    const auto models = generate_copies(seed, true);
    bool differs = false;
    for (const ModelCopy& one : models)
      for (const ModelCopy& other : models) differs |= first_visible_difference(one, other).has_value();
    const std::vector<Fork> forks = find_newest_history(as_ledger_copies(models)).forks;
    ASSERT_EQ(!forks.empty(), differs) << "seed " << seed;
    for (const auto& [longer, shorter, number] : forks)
      ASSERT_EQ(number, first_visible_difference(models[std::stoul(longer.path)], models[std::stoul(shorter.path)]))
          << "seed " << seed;
    fork_count += forks.size();
  }
  EXPECT_GT(fork_count, kSeedCount / 10);
}

TEST(NewestHistory, ComparesChannelsByHashAtTheSameHeight) {
  const auto channel = [](const char* path, BlockNumber last, const char* block) {
    return LedgerCopy{.path = path, .last = last, .last_hash = sha256(as_bytes(block))};
  };
  const auto history = find_newest_history(
      {channel("new", 5, "a"), channel("same", 5, "a"), channel("other", 5, "b"), channel("old", 4, "c")});
  EXPECT_TRUE(history.needs("new"));
  EXPECT_TRUE(history.needs("other"));
  EXPECT_FALSE(history.needs("same"));
  EXPECT_FALSE(history.needs("old"));
}

}  // namespace
}  // namespace hanse::admin
