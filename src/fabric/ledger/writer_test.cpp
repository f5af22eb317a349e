// SPDX-License-Identifier: Apache-2.0
// Copyright the Hanse authors
#include <gtest/gtest.h>

#include "fabric/ledger/test_ledger.hpp"

namespace hanse::fabric {
namespace {

TEST(LedgerWrites, LeaveEarlierViewsUnchanged) {
  const StateKey key{{"basic"}, "b"};
  const ViewPtr before = test_ledger();
  const ViewPtr after = commit_changes(before, [&](LedgerWriter& writer) { writer.set_public(key, std::nullopt); });
  EXPECT_TRUE(RowReader(*before).state(key));
  EXPECT_FALSE(RowReader(*after).state(key));
}

TEST(LedgerWrites, KeepAPrivateValueOnlyWhileItMatchesItsHash) {
  const PrivateValue value{"tx", {"basic", "secret"}, {"key", false, "value"}};
  const PrivateRef ref = ref_of(value);
  const StateRow hashed{ref.version, ref.value_hash};
  const PrivateRef later{"later", {2, 0}, ref.scope, ref.key_hash, "another hash"};
  const StateRow later_hashed{later.version, later.value_hash};
  using Step = std::function<void(LedgerWriter&)>;
  const Step receive = [&](auto& out) { out.put(row_key(RowTag::transient, ref), encode(TransientRow{value.write})); };
  const Step sweep = [&](auto& out) { out.drop_transient(1); };
  const Step commit = [&](auto& out) { out.set_hashed(ref, hashed, true, false, true); };
  const Step commit_as_outsider = [&](auto& out) { out.set_hashed(ref, hashed, true, false, false); };
  const Step overwrite = [&](auto& out) { out.set_hashed(later, later_hashed, true, false, true); };
  const Step remove = [&](auto& out) { out.set_hashed(later, std::nullopt, true, false, true); };
  const Step purge = [&](auto& out) { out.set_hashed(later, std::nullopt, true, true, true); };
  const Step reconcile = [&](auto& out) { out.add_missing(ref, value.write); };
  const Step set_expiry = [&](auto& out) { out.schedule_expiry(ref, 4); };
  const Step expire = [&](auto& out) { out.expire(5); };
  const struct {
    const char* name;
    std::vector<Step> steps;
    const char* read;
    bool can_serve_write;
  } cases[] = {
      {"not committed", {receive}, "", true},
      {"committed", {receive, commit, sweep}, "value", true},
      {"swept first", {receive, sweep, commit}, "only the hash", false},
      {"not a member", {receive, commit_as_outsider}, "only the hash", false},
      {"reconciled", {commit, reconcile}, "value", true},
      {"overwritten", {receive, commit, overwrite}, "only the hash", true},
      {"reconciled late", {commit, overwrite, reconcile}, "only the hash", true},
      {"deleted", {receive, commit, remove}, "", true},
      {"purged", {receive, commit, purge}, "", false},
      {"reconciled after a purge", {commit, purge, reconcile}, "", false},
      {"expired", {receive, commit, set_expiry, expire}, "", false},
      {"overwritten before expiry", {receive, commit, set_expiry, overwrite, expire}, "only the hash", false},
  };
  for (const auto& test : cases) {
    ViewPtr view = test_ledger();
    for (const Step& step : test.steps) view = commit_changes(view, step);
    EXPECT_EQ(Simulation(view, "").value({value.scope, "key"}).value_or("only the hash"), test.read) << test.name;
    EXPECT_EQ(RowReader(*view).private_write(ref).has_value(), test.can_serve_write) << test.name;
  }
}

}  // namespace
}  // namespace hanse::fabric
