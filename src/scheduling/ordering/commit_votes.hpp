// SPDX-License-Identifier: Apache-2.0
// Copyright the Hanse authors
// The Commits for one undecided number. Of each sealer, the first one of each of its highest views is kept.
#pragma once

#include "scheduling/ordering/effects.hpp"
#include "scheduling/ordering/sealer_set.hpp"

namespace hanse::ordering {

class CommitVotes {
 public:
  static constexpr std::size_t kViewsMax = 4;  // of one sealer
  void add(NodeIndex from, const Commit& vote, const Bytes& signature);
  const Commit* find(NodeIndex from, View view) const;
  std::size_t size() const;
  // A quorum equal in view, proposal and header. Votes of different views never mix: a vote of a dead view would help
  // to certify an undecided fork.
  std::optional<Certificate> quorum(const SealerSet& sealers) const;
  // Weight of the sealers that signed, for `proposal` in any view, a header other than `header`; and whether some
  // header can still reach a quorum when everybody who has not voted chooses it.
  WeightSum weight_against(const SealerSet& sealers, const Hash& proposal, const Hash& header) const;
  bool some_header_can_win(const SealerSet& sealers, const Hash& proposal) const;
  std::optional<Hash> other_header(const Hash& proposal, const Hash& header) const;

 private:
  struct Vote {
    Commit vote;
    Bytes signature;
  };
  std::map<NodeIndex, std::vector<Vote>> votes_;  // of each sealer, rising views
};

std::vector<SignatureCheck> signatures_of(const GroupName& group, const SealerSet& sealers, const Certificate& decided);

}  // namespace hanse::ordering
