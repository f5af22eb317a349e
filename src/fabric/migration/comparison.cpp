// SPDX-License-Identifier: Apache-2.0
// Copyright the Hanse authors
#include "fabric/migration/comparison.hpp"

#include "fabric/validator/commit_summary.hpp"
#include "fabric/wire/envelopes.hpp"

namespace hanse::fabric {

Result<Comparison> compare_ledgers(LedgerSource& own, LedgerSource& other, std::uint64_t first,
                                   const OnProgress& on_progress) {
  constexpr std::uint64_t kLagBlocksMax = 10;  // Peers that follow a busy channel are rarely at the same height.
  Comparison result{std::max({first, own.first_block(), other.first_block()})};
  const std::uint64_t end = std::min(own.height(), other.height());
  if (result.first_block >= end)
    return fail(Code::not_found, "the peers have no blocks in common at or after block {}", result.first_block);
  ProgressStage stage(on_progress, "comparing", ProgressUnit::blocks, end - result.first_block);
  for (std::uint64_t number = result.first_block; number < end && result.difference.empty(); ++number) {
    const SourceBlock own_block = TRY(own.read(number));
    const SourceBlock other_block = TRY(other.read(number));
    const CommitSummary ours = summary_in(own_block.block), theirs = summary_in(other_block.block);
    if (number > 0 && theirs.codes.size() != other_block.block.data->envelopes.size())
      return fail(Code::bad_encoding, "the other peer sent block {} without its validation codes", number);
    result.last_block = number;
    result.commit_hash = ours.commit_hash;
    result.other_has_commit_hash = !theirs.commit_hash.empty();
    result.difference = hash_of(own_block.block.header) == hash_of(other_block.block.header)
                            ? describe_difference(theirs, ours)
                            : fmt::format("a different block {}", number);
    stage.advance();
  }
  if (!result.difference.empty()) result.verdict.fail();
  if (result.first_block > first)
    result.verdict.omit(fmt::format(
        "a peer has no blocks before {0}; to compare only the rest, pass `--from-block {0}`", result.first_block));
  if (result.difference.empty() && !result.other_has_commit_hash && result.last_block > 0)
    result.verdict.omit("the other peer has no commit hash, so the state was not compared");
  if (other.height() > end + kLagBlocksMax)
    result.verdict.omit(fmt::format("the Hanse peer does not have blocks {} to {} yet", end, other.height() - 1));
  return result;
}

}  // namespace hanse::fabric
