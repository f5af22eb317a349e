// SPDX-License-Identifier: Apache-2.0
// Copyright the Hanse authors
#include "protocol/ethereum/bloom.hpp"

#include <boost/unordered/unordered_flat_map.hpp>

#include "base/seeded_hash.hpp"

namespace hanse {
namespace {

void set_bits(Bloom& bloom, const Hash& hash) {
  for (std::size_t i = 0; i < 6; i += 2) {
    const std::size_t bit = (std::size_t{hash.bytes[i]} << 8 | hash.bytes[i + 1]) & 2047;
    bloom.bytes[255 - bit / 8] |= static_cast<std::uint8_t>(1u << bit % 8);
  }
}

struct ItemHash {  // contracts choose the topics
  std::size_t operator()(std::string_view item) const { return seeded_hash(as_bytes(item), process_hash_seed()); }
};

}  // namespace

LogHashes::LogHashes(std::span<const Receipt> receipts) {
  boost::unordered_flat_map<std::string_view, std::uint32_t, ItemHash> places;
  std::vector<BytesView> messages;
  const auto add = [&](BytesView item) {
    const auto [place, is_new] = places.try_emplace(as_text(item), messages.size());
    if (is_new) messages.push_back(item);
    items_.push_back(place->second);
  };
  std::size_t count = 0;
  for (const Receipt& receipt : receipts)
    for (const LogEntry& log : receipt.logs) count += 1 + log.topics.size();
  items_.reserve(count);
  places.reserve(count / 2);  // Addresses and event signatures repeat.
  ends_.reserve(receipts.size());
  for (const Receipt& receipt : receipts) {
    for (const LogEntry& log : receipt.logs) {
      add(log.address);
      for (const Hash& topic : log.topics) add(topic);
    }
    log_count_ += receipt.logs.size();
    ends_.push_back(items_.size());
  }
  hashes_.resize(messages.size());
  hash_each(Suite::standard, messages, hashes_);
}

Bloom LogHashes::bloom_of(std::size_t receipt) const {
  Bloom bloom;
  for (std::size_t at = receipt == 0 ? 0 : ends_[receipt - 1]; at < ends_[receipt]; ++at)
    set_bits(bloom, hashes_[items_[at]]);
  return bloom;
}

Bloom LogHashes::bloom_of_all() const {
  Bloom bloom;
  for (const Hash& hash : hashes_) set_bits(bloom, hash);
  return bloom;
}

}  // namespace hanse
