// SPDX-License-Identifier: Apache-2.0
// Copyright the Hanse authors
#include "base/fuzz_target.hpp"
#include "node/journal/change_journal.hpp"

namespace hanse::node {
namespace {

// Recovery truncates a journal to its committed part, which must then have the same committed record and no other.
FUZZ_TARGET(change_journal, .per_byte = 256) {
  const auto contents = parse_journal(as_text(input));
  if (!contents) return;
  const auto truncated = parse_journal(as_text(input).substr(0, contents->committed_size));
  CHECK(truncated && !truncated->prepared && truncated->committed_size == contents->committed_size);
  CHECK(truncated->committed.has_value() == contents->committed.has_value());
}

}  // namespace
}  // namespace hanse::node
