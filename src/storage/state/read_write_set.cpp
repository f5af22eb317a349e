// SPDX-License-Identifier: Apache-2.0
// Copyright the Hanse authors
#include "storage/state/read_write_set.hpp"

#include <algorithm>
#include <numeric>

#include "storage/state/flat_map.hpp"

namespace hanse::state {

// Every set that reads a key is connected to the key's first writer, and through it to the other writers. Blind writers
// are connected only through a reader.
Conflicts find_conflicts(std::span<const ReadWriteSet* const> sets) {
  Conflicts conflicts{.component_of = std::vector<std::size_t>(sets.size()), .component_count = sets.size()};
  std::iota(conflicts.component_of.begin(), conflicts.component_of.end(), std::size_t{0});
  const auto connect = [&](std::size_t writer, std::size_t set, const KeyAccess& key) {
    const std::size_t a = conflicts.component_of[writer], b = conflicts.component_of[set];
    if (a == b) return;
    std::ranges::replace(conflicts.component_of, std::max(a, b), std::min(a, b));
    --conflicts.component_count;
    if (key.owner < sets[set]->accounts.size()) conflicts.accounts.push_back(sets[set]->accounts[key.owner]);
  };

  std::size_t key_count = 0;
  for (const ReadWriteSet* set : sets) key_count += set->keys.size();
  FlatMap<std::uint64_t, std::vector<std::size_t>> blind_writers;
  for (std::size_t set = 0; set < sets.size(); ++set)
    for (const KeyAccess& key : sets[set]->keys) {
      if (!key.is_blind || !key.is_written) continue;
      const std::uint32_t at = blind_writers.find(key.key_hash);
      blind_writers[at != kAbsent ? at : blind_writers.insert(key.key_hash, {})].push_back(set);
    }
  FlatMap<std::uint64_t, std::size_t> first_writers;
  first_writers.reserve(key_count);
  for (const bool writes : {true, false})
    for (std::size_t set = 0; set < sets.size(); ++set)
      for (const KeyAccess& key : sets[set]->keys) {
        if (key.is_written != writes || key.is_blind) continue;
        if (const std::uint32_t at = blind_writers.find(key.key_hash); at != kAbsent)
          for (const std::size_t writer : blind_writers[at]) connect(writer, set, key);
        if (const std::uint32_t at = first_writers.find(key.key_hash); at != kAbsent)
          connect(first_writers[at], set, key);
        else if (writes) first_writers.insert(key.key_hash, set);
      }
  return conflicts;
}

}  // namespace hanse::state
