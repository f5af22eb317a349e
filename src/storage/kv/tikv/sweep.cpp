// SPDX-License-Identifier: Apache-2.0
// Copyright the Hanse authors
#include "storage/kv/tikv/sweep.hpp"

#include "storage/kv/format.hpp"

namespace hanse::kv::tikv {
namespace {

constexpr std::uint32_t kPageRows = 512;
constexpr std::size_t kRequestRows = 32;  // The minimum cost of a page.

// Returns the next range to sweep at or after `position`, or nothing at the end of the cycle.
std::optional<RawRange> stretch_from(const Bytes& position) {
  static_assert(std::ranges::is_sorted(kApart, {}, &RowsOfTag::tag));
  const auto before_tag = [](int tag) { return before_versions(Space::rows, Bytes{static_cast<std::uint8_t>(tag)}); };
  Bytes first = std::max(position, before_versions(Space::announced, {}));
  for (const RowsOfTag& apart : kApart) {
    if (apart.rows == Rows::dated) continue;
    if (less(first, before_tag(apart.tag))) return RawRange{first, before_tag(apart.tag)};
    first = std::max(first, before_tag(apart.tag + 1));
  }
  if (less(first, before_tag(kFormatTag))) return RawRange{first, before_tag(kFormatTag)};
  return std::nullopt;
}

}  // namespace

bool is_written_once(BytesView key) {
  return !key.empty() && std::ranges::any_of(kApart, [&](const RowsOfTag& apart) {
    return apart.tag == key[0] && apart.rows != Rows::dated;
  });
}

Result<void> Sweep::advance(std::size_t count, const Horizon& horizon) {
  std::size_t credit = std::exchange(credit_, 0) + count;
  const auto is_held = TRY(credit >= kPageRows ? holds_.is_held(client_) : false);
  while (credit >= kPageRows && !is_held) {
    const auto range = stretch_from(position_);
    if (!range) {
      position_.clear();
      newest_.reset();
      break;
    }
    const auto seen = TRY(sweep_page(*range, horizon));
    credit -= std::max(seen, kRequestRows);
  }
  credit_ = credit % kPageRows;
  return {};
}

Result<std::size_t> Sweep::sweep_page(const RawRange& range, const Horizon& horizon) {
  const auto page = TRY(scan_versions(client_, range, kPageRows, Fetch::keys));
  std::vector<Bytes> versions;
  for (const StoredVersion& stored : page) {
    const Version& version = stored.version;
    if (version.sequence > horizon.sequence) continue;
    const bool is_superseded = newest_ && newest_->space == version.space && newest_->key == version.key &&
                               newest_->sequence > version.sequence;
    const bool is_dead = is_superseded || (version.space == Space::rows && is_in_gap(gaps_, version.sequence));
    if (!is_dead) newest_ = version;
    if (!is_dead && (version.piece_count == 0 || !is_forgotten(version, horizon.forgotten_below))) continue;
    // Pieces go first: without their version nothing would lead to them.
    std::vector<Bytes> pieces;
    for (std::uint16_t index = 1; index < version.piece_count; ++index) pieces.push_back(piece_key(version, index));
    TRY(client_.erase(pieces));
    versions.push_back(encode_version(version));
  }
  TRY(client_.erase(versions));
  position_ = page.size() == kPageRows ? successor(encode_version(page.back().version)) : range.last;
  return page.size();
}

}  // namespace hanse::kv::tikv
