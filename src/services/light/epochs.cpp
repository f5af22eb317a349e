// SPDX-License-Identifier: Apache-2.0
// Copyright the Hanse authors
#include "services/light/epochs.hpp"

#include "codec/tars.hpp"

namespace hanse::light {

BlockNumber claimed_number(const proof::SignedHeader& signed_header) {
  constexpr std::size_t kNumberAt = 140;  // docs/reference/proof-format.md, rule 2
  const Bytes& header = signed_header.header;
  return header.size() < kNumberAt + sizeof(BlockNumber) ? 0 : read_be<BlockNumber>(&header[kNumberAt]);
}

Result<bool> Epochs::follow(const proof::EpochEnd& end) {
  if (std::ranges::binary_search(ends_, claimed_number(end.last))) return false;
  proof::Members next = members_.back();
  auto last = TRY(next.follow(end));
  ends_.push_back(last.header.number);
  last_end_ = std::make_shared<const Block>(Block{std::move(last), members_.back().config()});
  members_.push_back(std::move(next));
  return true;
}

Result<BlockPtr> Epochs::check(const proof::SignedHeader& signed_header) const {
  const auto end = std::ranges::lower_bound(ends_, claimed_number(signed_header));
  const proof::Members& members = members_[static_cast<std::size_t>(end - ends_.begin())];
  auto proven = TRY(members.check(signed_header));
  return std::make_shared<const Block>(Block{std::move(proven), members.config()});
}

std::size_t Epochs::replay(BytesView records) {
  constexpr std::size_t kSizeBytes = 4, kMemoryMax = 32u << 20;
  BytesView rest = records;
  while (rest.size() >= kSizeBytes) {
    const std::size_t size = read_be<std::uint32_t>(rest.data());
    if (size > rest.size() - kSizeBytes) break;
    const auto end = tars::decode<proof::EpochEnd>(rest.subspan(kSizeBytes, size), kMemoryMax);
    if (!end || !follow(*end).value_or(false)) break;
    rest = rest.subspan(kSizeBytes + size);
  }
  return records.size() - rest.size();
}

Bytes Epochs::record_of(const proof::EpochEnd& end) {
  const Bytes encoded = tars::encode(end);
  Bytes record;
  append_be(record, static_cast<std::uint32_t>(encoded.size()));
  append(record, encoded);
  return record;
}

}  // namespace hanse::light
