// SPDX-License-Identifier: Apache-2.0
// Copyright the Hanse authors
#include "base/fuzz_target.hpp"
#include "node/development/state_file.hpp"

namespace hanse::node {

// A state that is accepted compressed is the same uncompressed. The memory limit allows for gzip's ratio of 1,032.
FUZZ_TARGET(development_state, .per_byte = 32'768, .fixed = 8U << 20) {
  const auto plain = parse_state(input);
  const auto compressed = parse_state(gzipped(input));
  if (!compressed) return;
  CHECK(plain && plain->timestamp_s == compressed->timestamp_s);
  CHECK(plain->accounts.size() == compressed->accounts.size() && plain->rows.size() == compressed->rows.size());
}

}  // namespace hanse::node
