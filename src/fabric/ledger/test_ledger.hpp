// SPDX-License-Identifier: Apache-2.0
// Copyright the Hanse authors
// For tests: a ledger in memory, and transactions written as short scripts.
#pragma once
#include <sstream>

#include "base/check.hpp"
#include "fabric/ledger/simulation.hpp"
#include "fabric/ledger/writer.hpp"
#include "fabric/policy/policy.hpp"

namespace hanse::fabric {

// Returns a policy that requires one member of the organisation.
inline SignaturePolicyEnvelope member_policy(const std::string& msp_id) {
  return n_out_of(1, {principal_of(msp_id, Role::member)});
}

// Writes the changes to the view's store and returns the new view.
inline ViewPtr commit_changes(const ViewPtr& view, const std::function<void(LedgerWriter&)>& change) {
  LedgerWriter writer(*view);
  change(writer);
  CHECK(view->store->write(std::move(writer).finish().value(), true).has_value());
  return LedgerView::of(view->store).value();
}

// Returns a ledger in which the chaincode "basic" has the keys b, d, f, n100 to n299, and "owned", whose key-level
// policy requires the organisation C.
inline ViewPtr test_ledger() {
  return commit_changes(LedgerView::of(kv::open_memory()).value(), [](LedgerWriter& writer) {
    StateRow row{{1, 0}, "old"};
    for (const char* key : {"b", "d", "f"}) writer.set_public({{"basic"}, key}, row);
    for (int i = 100; i < 300; ++i) writer.set_public({{"basic"}, "n" + std::to_string(i)}, row);
    row.metadata = {{kKeyPolicy, encode(member_policy("C"))}};
    writer.set_public({{"basic"}, "owned"}, row);
  });
}

// Simulates a script for the chaincode "basic". Its steps are "get KEY", "put KEY", "delete KEY", "policy KEY MSP",
// "range FROM TO", "first FROM TO" (which reads one result), and "in COLLECTION" (which applies to the later steps).
inline Simulated simulate_script(const ViewPtr& view, const std::string& script) {
  Simulation simulation(view, "tx");
  std::istringstream input(script);
  StateKey key{{"basic"}};
  for (std::string step, argument; input >> step >> key.key;) {
    if (step == "in") {
      key.scope.collection = key.key;
    } else if (step == "get") {
      CHECK(simulation.value(key).has_value());
    } else if (step == "put" || step == "delete") {
      CHECK(simulation.put(key, step == "put" ? "new" : "").has_value());
    } else if (step == "policy") {
      input >> argument;
      CHECK(simulation.put_metadata(key, {kKeyPolicy, encode(member_policy(argument))}).has_value());
    } else {
      CHECK(step == "range" || step == "first");
      input >> argument;
      const Cursor next = simulation.range(key.scope, key.key, argument);
      while (next() && step == "range") continue;
    }
  }
  return simulation.finish().value();
}

}  // namespace hanse::fabric
