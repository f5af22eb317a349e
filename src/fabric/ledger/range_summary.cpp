// SPDX-License-Identifier: Apache-2.0
// Copyright the Hanse authors
#include "fabric/ledger/range_summary.hpp"

#include "fabric/wire/envelopes.hpp"

namespace hanse::fabric {
namespace {

std::string take_hash_of(std::vector<std::string>& level) {
  std::string all;
  for (const std::string& hash : std::exchange(level, {})) all += hash;
  return digest_of(all);
}

}  // namespace

void RangeDigest::add(KeyRead read) {
  pending_.reads.push_back(std::move(read));
  if (pending_.reads.size() > degree_) add_leaf();
}

void RangeDigest::add_leaf() {
  std::string hash = digest_of(encode(std::exchange(pending_, {})));
  for (std::size_t level = 0;; ++level) {
    if (level == levels_.size()) levels_.emplace_back();
    levels_[level].push_back(std::move(hash));
    if (levels_[level].size() <= degree_) return;
    hash = take_hash_of(levels_[level]);
  }
}

void RangeDigest::finish(RangeQuery& into) && {
  if (levels_.empty()) {
    if (!pending_.reads.empty()) into.reads = std::move(pending_);
    return;
  }
  if (!pending_.reads.empty()) add_leaf();
  for (std::size_t level = 0; level + 1 < levels_.size(); ++level)
    if (auto& hashes = levels_[level]; !hashes.empty())
      levels_[level + 1].push_back(hashes.size() == 1 ? hashes.front() : take_hash_of(hashes));
  if (levels_.back().size() > degree_) levels_.push_back({take_hash_of(levels_.back())});
  into.summary = {degree_, static_cast<std::uint32_t>(levels_.size()), std::move(levels_.back())};
}

}  // namespace hanse::fabric
