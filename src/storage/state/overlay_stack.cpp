// SPDX-License-Identifier: Apache-2.0
// Copyright the Hanse authors
#include "storage/state/overlay_stack.hpp"

#include <bit>

namespace hanse::state {
namespace {

constexpr std::size_t kKeysPerWord = 4;  // With two bits per key, under 2% of other keys pass the filter.

std::optional<Bytes> value_of(const StateDiff::Change& change) {
  return change.value ? std::optional(to_bytes(*change.value)) : std::nullopt;
}

}  // namespace

OverlayStack::OverlayStack(const StateReader& below, std::vector<const StateDiff*> newest_first)
    : below_(below), diffs_(std::move(newest_first)) {
  std::size_t count = 0;
  for (const StateDiff* diff : diffs_) count += diff->size();
  filter_.resize(std::bit_ceil(count / kKeysPerWord + 1));
  for (const StateDiff* diff : diffs_)
    for (const StateDiff::Change change : *diff) {
      const auto [word, bits] = probe(change.key);
      filter_[word] |= bits;
    }
}

OverlayStack::Probe OverlayStack::probe(BytesView key) const {
  const std::uint64_t hash = seeded_hash(key, seed_);
  return {(hash >> 12) & (filter_.size() - 1), std::uint64_t{1} << (hash & 63) | std::uint64_t{1} << (hash >> 6 & 63)};
}

std::optional<StateDiff::Change> OverlayStack::find(BytesView key) const {
  if (diffs_.empty()) return std::nullopt;
  const auto [word, bits] = probe(key);
  if ((filter_[word] & bits) != bits) return std::nullopt;
  for (const StateDiff* diff : diffs_)
    if (auto change = diff->find(key)) return change;
  return std::nullopt;
}

Result<std::optional<Bytes>> OverlayStack::get(BytesView key) const {
  if (const auto change = find(key)) return value_of(*change);
  return below_.get(key);
}

Result<std::vector<std::optional<Bytes>>> OverlayStack::get_all(std::span<const Bytes> keys) const {
  std::vector<std::optional<Bytes>> values(keys.size());
  std::vector<std::size_t> unchanged;
  unchanged.reserve(keys.size());
  for (std::size_t index = 0; index < keys.size(); ++index) {
    if (const auto change = find(keys[index])) values[index] = value_of(*change);
    else unchanged.push_back(index);
  }
  if (unchanged.size() == keys.size()) return below_.get_all(keys);
  std::vector<Bytes> rest;
  rest.reserve(unchanged.size());
  for (const std::size_t index : unchanged) rest.push_back(keys[index]);
  auto stored = TRY(below_.get_all(rest));
  for (std::size_t i = 0; i < unchanged.size(); ++i) values[unchanged[i]] = std::move(stored[i]);
  return values;
}

}  // namespace hanse::state
