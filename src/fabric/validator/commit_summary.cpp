// SPDX-License-Identifier: Apache-2.0
// Copyright the Hanse authors
#include "fabric/validator/commit_summary.hpp"

#include <algorithm>

#include "base/hex.hpp"

namespace hanse::fabric {

std::string describe_difference(const CommitSummary& theirs, const CommitSummary& own) {
  const auto [their_code, own_code] = std::ranges::mismatch(theirs.codes, own.codes);
  if (their_code != theirs.codes.end() && own_code != own.codes.end())
    return fmt::format("validation code {} for transaction {} of block {}, but this peer has {}",
                       static_cast<std::uint8_t>(*their_code), own_code - own.codes.begin(), own.block,
                       static_cast<std::uint8_t>(*own_code));
  if (theirs.commit_hash.empty() || theirs.commit_hash == own.commit_hash) return "";
  return fmt::format("commit hash {:.16} at block {}, but this peer has {:.16}", to_hex(as_bytes(theirs.commit_hash)),
                     own.block, to_hex(as_bytes(own.commit_hash)));
}

CommitSummary summary_in(const Block& block) {
  const std::vector<std::string>& slots = block.metadata.slots;
  CommitSummary summary{block.header.number};
  if (slots.size() > kFilterSlot)
    summary.codes = slots[kFilterSlot].substr(0, block.data ? block.data->envelopes.size() : std::string::npos);
  if (slots.size() > kCommitHashSlot)
    summary.commit_hash = decode<Metadata>(slots[kCommitHashSlot]).value_or(Metadata()).value;
  return summary;
}

}  // namespace hanse::fabric
