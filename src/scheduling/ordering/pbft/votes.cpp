// SPDX-License-Identifier: Apache-2.0
// Copyright the Hanse authors
#include "scheduling/ordering/pbft/votes.hpp"

#include <algorithm>

namespace hanse::ordering::pbft {

void PrepareVotes::add(NodeIndex from, const Prepare& vote, const Bytes& signature) {
  auto [it, added] = votes_.try_emplace(from, Vote{vote, signature});
  if (!added && vote.view > it->second.vote.view) it->second = {vote, signature};
}

std::optional<PreparedCertificate> PrepareVotes::quorum(const SealerSet& sealers, View view,
                                                        const Hash& proposal) const {
  WeightSum voters = 0;  // asked after every vote, so copy no signature before a quorum is possible
  for (const auto& [from, one] : votes_) voters += sealers.weight(from);
  if (voters < sealers.quorum()) return std::nullopt;
  PreparedCertificate certificate;
  WeightSum sum = 0;
  for (const auto& [from, one] : votes_) {
    if (one.vote.view != view || one.vote.proposal != proposal) continue;
    if (sum >= sealers.quorum()) break;  // a quorum is proof enough
    sum += sealers.weight(from);
    certificate.epoch = one.vote.epoch;
    certificate.signatures.push_back({from, one.signature});
  }
  if (sum < sealers.quorum()) return std::nullopt;
  const auto& any = votes_.at(certificate.signatures.front().node).vote;
  certificate.view = view;
  certificate.number = any.number;
  certificate.proposal = proposal;
  return certificate;
}

std::optional<Hash> PrepareVotes::quorum_proposal(const SealerSet& sealers, View view) const {
  std::map<Hash, WeightSum> sums;
  for (const auto& [from, one] : votes_) {
    if (one.vote.view != view) continue;
    const WeightSum sum = sums[one.vote.proposal] += sealers.weight(from);
    if (sum >= sealers.quorum()) return one.vote.proposal;
  }
  return std::nullopt;
}

std::vector<NodeIndex> PrepareVotes::voters(View view, const Hash& proposal) const {
  std::vector<NodeIndex> out;
  for (const auto& [from, one] : votes_)
    if (one.vote.view == view && one.vote.proposal == proposal) out.push_back(from);
  return out;
}

}  // namespace hanse::ordering::pbft
