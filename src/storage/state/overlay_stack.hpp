// SPDX-License-Identifier: Apache-2.0
// Copyright the Hanse authors
// The state after several undecided blocks. It returns what nested Overlays would, but a Bloom filter over the changed
// keys lets most reads skip the binary search of each diff. Construction hashes every changed key, so use an Overlay
// where only a few keys are read.
#pragma once

#include "base/seeded_hash.hpp"
#include "storage/state/state.hpp"

namespace hanse::state {

class OverlayStack final : public StateReader {
 public:
  // `below` and the diffs must outlive the stack.
  OverlayStack(const StateReader& below, std::vector<const StateDiff*> newest_first);
  Result<std::optional<Bytes>> get(BytesView key) const override;
  Result<std::vector<std::optional<Bytes>>> get_all(std::span<const Bytes> keys) const override;

 private:
  struct Probe {
    std::size_t word;
    std::uint64_t bits;
  };
  Probe probe(BytesView key) const;
  std::optional<StateDiff::Change> find(BytesView key) const;

  const StateReader& below_;
  const std::vector<const StateDiff*> diffs_;
  const HashSeed seed_ = process_hash_seed();
  std::vector<std::uint64_t> filter_;  // Its size is a power of two.
};

}  // namespace hanse::state
