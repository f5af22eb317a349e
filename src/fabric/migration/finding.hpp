// SPDX-License-Identifier: Apache-2.0
// Copyright the Hanse authors
// One result of `hanse migrate check`.
#pragma once
#include <string>

namespace hanse::fabric {

struct MigrationFinding {
  std::string kind;         // Such as "idemix". docs/operate/migrate-from-fabric.md lists them.
  bool is_blocker = false;  // True if a peer that joins at block 0 would halt, diverge or endorse other results.
  std::string text, remedy;
};

}  // namespace hanse::fabric
