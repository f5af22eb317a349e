// SPDX-License-Identifier: Apache-2.0
// Copyright the Hanse authors
#include "fabric/peer/fork_detector.hpp"

#include <algorithm>

#include "base/text_encoding.hpp"

namespace hanse::fabric {

void ForkDetector::record_report(const Identity& peer, const std::string& address, CommitSummary report,
                                 TimeMs now_ms) {
  if ((report.commit_hash.empty() && report.codes.empty()) || report.commit_hash.size() > Hash::kSize) return;
  auto& of_organisation = reporters_[peer.msp_id];
  if (of_organisation.size() >= kPeersPerOrganisationMax && !of_organisation.contains(peer.fingerprint)) return;
  Reporter& reporter = of_organisation[peer.fingerprint];
  reporter.address = address;
  reporter.heard_ms = now_ms;
  if (report == reporter.compared) return;
  if (CommitSummary& waiting = reporter.waiting[report.block]; waiting.codes.empty()) waiting = std::move(report);
  // The earliest reports stay. Otherwise, a peer that is always far ahead of this one would never be compared.
  if (reporter.waiting.size() > kWaitingMax) reporter.waiting.erase(std::prev(reporter.waiting.end()));
  compare_waiting(reporter);
}

void ForkDetector::compare_waiting(Reporter& reporter) const {
  while (!reporter.waiting.empty()) {
    const auto own = own_(reporter.waiting.begin()->first);
    if (!own) return;
    reporter.compared = std::move(reporter.waiting.extract(reporter.waiting.begin()).mapped());
    std::string difference = describe_difference(*reporter.compared, *own);
    // Only an equal commit hash clears a difference, and the first description points closest to the cause.
    const bool is_cleared = difference.empty() && !reporter.compared->commit_hash.empty();
    if (is_cleared || reporter.difference.empty()) reporter.difference = std::move(difference);
  }
}

void ForkDetector::update(TimeMs now_ms) {
  for (auto& [msp_id, of_organisation] : reporters_) {
    std::erase_if(of_organisation, [&](const auto& one) { return now_ms - one.second.heard_ms > kForgetAfterMs; });
    for (auto& [fingerprint, reporter] : of_organisation) compare_waiting(reporter);
  }
}

std::vector<std::string> ForkDetector::differences() const {
  std::vector<std::string> all;
  for (const auto& [msp_id, of_organisation] : reporters_)
    for (const auto& [fingerprint, reporter] : of_organisation)
      if (!reporter.difference.empty())
        all.push_back(
            fmt::format("peer {} of {} has {}", printable(reporter.address), printable(msp_id), reporter.difference));
  return all;
}

bool ForkDetector::is_outvoted(std::span<const Organisation> organisations) const {
  std::size_t peer_count = 0, organisation_count = 0;
  for (const auto& [msp_id, of_organisation] : reporters_) {
    if (std::ranges::count(organisations, msp_id, &Organisation::msp_id) == 0) continue;
    std::size_t agreeing = 0, differing = 0;
    for (const auto& [fingerprint, reporter] : of_organisation)
      if (reporter.compared) ++(reporter.difference.empty() ? agreeing : differing);
    if (differing <= agreeing) continue;
    peer_count += differing;
    ++organisation_count;
  }
  return peer_count >= 2 && 2 * organisation_count > organisations.size();
}

}  // namespace hanse::fabric
