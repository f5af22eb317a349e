// SPDX-License-Identifier: Apache-2.0
// Copyright the Hanse authors
#include "storage/kv/tikv/witnesses.hpp"

#include "base/hex.hpp"

namespace hanse::kv::tikv {
namespace {

constexpr std::size_t kWitnessesPerRegion = 6;
constexpr std::uint64_t kAllForgotten = ~std::uint64_t{0};

Bytes witness_key(BytesView version_key) {
  Bytes key{kWitnessTag};
  append(key, version_key);
  return key;
}

Sequence sequence_in(const Bytes& version_key) { return decode_version(version_key).value().sequence; }

}  // namespace

Result<Witnesses> Witnesses::load(const Snapshot& journal) {
  const auto row = TRY(journal.get(Bytes{kWitnessTag}));
  Witnesses witnesses;
  if (row) witnesses.flush_ = TRY(decode_horizon(*row));
  Result<Version> version;
  TRY(journal.scan(Bytes{kWitnessTag, 0}, Bytes{kWitnessTag + 1}, [&](BytesView key, BytesView) {
    version = decode_version(key.subspan(1));
    witnesses.keys_.insert(to_bytes(key.subspan(1)));
    return version.has_value();
  }));
  if (!version) return pass(version);
  return witnesses;
}

// It is unknown how much history that process has collected, so history entries can no longer be witnesses.
bool Witnesses::catch_up(Sequence completed) {
  if (completed <= flush_.sequence) return false;
  flush_.sequence = completed;
  for (auto next = keys_.begin(); next != keys_.end();) {
    const auto witness = next++;
    if (!is_forgotten(decode_version(*witness).value(), kAllForgotten)) continue;
    unsaved_.erase(witness_key(*witness));
    keys_.erase(witness);
  }
  return true;
}

Result<void> Witnesses::check(const Client& client, std::span<const RawRange> regions) const {
  std::map<Bytes, Sequence> expected;  // The oldest acceptable version of each key.
  for (const RawRange& region : regions)
    for (auto next = keys_.lower_bound(region.first); next != keys_.end() && *next < region.last; ++next) {
      auto witness = TRY(decode_version(*next));
      if (is_forgotten(witness, flush_.forgotten_below)) continue;
      Sequence& oldest = expected[std::move(witness.key)];
      oldest = std::max(oldest, witness.sequence);
    }
  std::vector<BytesView> keys;
  keys.reserve(expected.size());
  for (const auto& [key, sequence] : expected) keys.emplace_back(key);
  const auto found = TRY(newest_versions(client, keys, flush_.sequence, {}, Fetch::keys));
  auto stored = found.begin();
  for (const auto& [key, sequence] : expected) {
    if (!*stored || (*stored)->version.sequence < sequence)
      return client.named(
          {Code::corrupt, fmt::format("a region has lost data: key {:.64} of batch {} is missing under {}", to_hex(key),
                                      sequence, client.prefix())});
    ++stored;
  }
  return {};
}

Result<void> Witnesses::add(const Client& client, std::span<const NewVersion> versions, const Horizon& flush) {
  flush_ = {std::max(flush_.sequence, flush.sequence), std::max(flush_.forgotten_below, flush.forgotten_below)};
  while (!versions.empty()) {
    Bytes newest = encode_version(version_of(versions.back()));
    const auto region = TRY(client.region_of(newest));
    const auto first = keys_.lower_bound(region.first), last = keys_.lower_bound(region.last);
    if (static_cast<std::size_t>(std::distance(first, last)) >= kWitnessesPerRegion) {
      const auto previous = std::ranges::max_element(first, last, {}, sequence_in);
      unsaved_.erase(witness_key(*previous));
      keys_.erase(previous);
    }
    unsaved_.put(witness_key(newest), {});
    keys_.insert(std::move(newest));
    const auto is_before = [&](const NewVersion& version) {
      return encode_version(version_of(version)) < region.first;
    };
    versions = {versions.begin(), std::ranges::partition_point(versions, is_before)};
  }
  return {};
}

void Witnesses::erase(const RawRange& range) {
  for (auto next = keys_.lower_bound(range.first); next != keys_.end() && *next < range.last; next = keys_.erase(next))
    unsaved_.erase(witness_key(*next));
}

void Witnesses::save(WriteBatch& batch) {
  batch.append(std::exchange(unsaved_, {}));
  batch.put(Bytes{kWitnessTag}, encode_horizon(flush_));
}

}  // namespace hanse::kv::tikv
