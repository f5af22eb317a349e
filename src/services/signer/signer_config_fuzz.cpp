// SPDX-License-Identifier: Apache-2.0
// Copyright the Hanse authors
#include "base/fuzz_target.hpp"
#include "services/signer/signer_config.hpp"

// A caller that is accepted, written as `hanse signer allow` writes it, has the same rights.
FUZZ_TARGET(signer_config, .per_byte = 1024) {
  using namespace hanse;
  const auto config = signer::parse_signer_config(as_text(input), "/signer");
  if (!config) return;
  for (const signer::Caller& caller : config->callers) {
    const auto again = signer::parse_signer_config(signer::section_of(caller), "/signer");
    CHECK(again && again->callers.size() == 1 && signer::section_of(again->callers[0]) == signer::section_of(caller));
  }
}
