// SPDX-License-Identifier: Apache-2.0
// Copyright the Hanse authors
#include "fabric/lifecycle/transaction_contents.hpp"

#include <gtest/gtest.h>

#include "fabric/ledger/test_ledger.hpp"
#include "fabric/lifecycle/test_transactions.hpp"

namespace hanse::fabric {
namespace {

AccessPage accesses_of(const std::string& script, std::size_t first = 0, std::size_t count = 100) {
  return read_accesses(simulate_script(test_ledger(), script).results, first, count);
}

TEST(StoredTransaction, ListsEachKindOfAccess) {
  using enum AccessKind;
  const AccessPage page = accesses_of("get b range c e put x delete y policy f C");
  std::vector<AccessKind> kinds;
  for (const KeyAccess& one : page.scopes.at(0).entries) kinds.push_back(one.kind);
  const auto repeated = std::ranges::unique(kinds);
  kinds.erase(repeated.begin(), repeated.end());
  EXPECT_EQ(kinds, (std::vector{read, range, range_read, write, remove, metadata}));
}

TEST(StoredTransaction, HasOnlyTheHashesOfAPrivateWrite) {
  const ScopeAccesses scope = accesses_of("in secret put k").scopes.at(0);
  EXPECT_EQ(scope.scope.collection, "secret");
  EXPECT_EQ(scope.entries.at(0).key, digest_of("k"));
  EXPECT_EQ(scope.entries.at(0).value, digest_of("new"));
}

TEST(StoredTransaction, MarksARangeThatHasOnlyASummary) {
  EXPECT_TRUE(accesses_of("range n o").scopes.at(0).entries.at(0).is_summarised);
}

TEST(StoredTransaction, IsPagedAcrossScopes) {
  const AccessPage page = accesses_of("put a put b in secret put c put d", 1, 2);
  EXPECT_EQ(page.total, 4u);
  EXPECT_EQ(page.scopes.at(0).entries.at(0).key, "b");
  EXPECT_EQ(page.scopes.at(1).entries.size(), 1u);
}

TEST(StoredTransaction, OmitsMalformedParts) {
  EXPECT_TRUE(read_contents("\xff").arguments.empty());
  EXPECT_TRUE(read_contents(envelope_around("\xff")).arguments.empty());
  EXPECT_EQ(read_contents(envelope_calling({"Put"})).arguments.size(), 1u);
  EXPECT_EQ(read_accesses("\xff", 0, 1).total, 0u);
}

}  // namespace
}  // namespace hanse::fabric
