// SPDX-License-Identifier: Apache-2.0
// Copyright the Hanse authors
// The input is an envelope, an action and a read and write set. A page has exactly the entries that were asked for.
#include "base/fuzz_target.hpp"
#include "fabric/lifecycle/test_transactions.hpp"
#include "fabric/lifecycle/transaction_contents.hpp"

FUZZ_TARGET(fabric_transaction_contents, .per_byte = 1024, .fixed = 1u << 20) {
  using namespace hanse::fabric;
  const std::string bytes(hanse::as_text(input));
  for (const std::string& results :
       {bytes, read_contents(bytes).action.results, read_contents(envelope_around(bytes)).action.results}) {
    const AccessPage page = read_accesses(results, 0, 3);
    std::size_t count = 0;
    for (const ScopeAccesses& scope : page.scopes) count += scope.entries.size();
    CHECK(count == std::min<std::size_t>(page.total, 3));
  }
}
