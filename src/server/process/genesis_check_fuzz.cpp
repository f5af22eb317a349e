// SPDX-License-Identifier: Apache-2.0
// Copyright the Hanse authors
#include "base/fuzz_target.hpp"
#include "server/process/genesis_check.hpp"

namespace hanse::node {
namespace {

// Whatever a peer repeats, it gets one answer at most, and the operator one short line.
FUZZ_TARGET(genesis_check, .per_byte = 256) {
  int answers = 0;
  GenesisCheck check({}, [&](std::span<const NodeId>, const SharedBytes&) { ++answers; }, [](const NodeId&, bool) {});
  check.passes({}, input);
  check.passes({}, input);
  CHECK(answers <= 1);
  for (const auto& [peer, words] : check.differences()) CHECK(words.size() <= 400 && !words.contains('\n'));
}

}  // namespace
}  // namespace hanse::node
