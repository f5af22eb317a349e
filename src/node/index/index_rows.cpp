// SPDX-License-Identifier: Apache-2.0
// Copyright the Hanse authors
#include "node/index/index_rows.hpp"

#include <ranges>

namespace hanse::node::index {
namespace {

constexpr std::uint8_t kRowsVersion = 1;
// From kv::kFirstOrderedTag on, rows can be read in order.
enum Tag : std::uint8_t {
  kHeadTag = 0x01,
  kCreationTag = 0x02,
  kEntriesTag = 0xa0,
  kNoncesTag = 0xa1,
  kCreationsTag = 0xa2,
  kCoinEntriesTag = 0xa7
};
Tag tag_of(EntryList list) { return list == EntryList::coins ? kCoinEntriesTag : kEntriesTag; }
constexpr std::size_t kNumberSize = sizeof(std::uint64_t);
constexpr std::size_t kRunMax = 512;              // numbers in a row
constexpr std::size_t kRowsLookedAtMax = 20'000;  // for one answer

Bytes key_of(Tag tag, BytesView subject = {}) {
  Bytes key{tag};
  key.reserve(1 + subject.size() + kNumberSize + Address::kSize);
  append(key, subject);
  return key;
}

Bytes key_of(Tag tag, BytesView subject, std::uint64_t number) {
  Bytes key = key_of(tag, subject);
  append_be(key, ~number);
  return key;
}

// Visits the entries with numbers up to `highest`, in descending order.
Result<void> scan_down(const kv::Snapshot& rows, Tag tag, BytesView subject, std::uint64_t highest,
                       const std::function<bool(BytesView key, BytesView value)>& visit) {
  Bytes end = key_of(tag, subject);
  end.insert(end.end(), kNumberSize + Address::kSize + 1, 0xff);
  return rows.scan(key_of(tag, subject, highest), end, visit);
}

std::uint64_t number_at(BytesView row, std::size_t place) {
  return read_be<std::uint64_t>(row.data() + place * kNumberSize);
}

}  // namespace

void put_head(kv::WriteBatch& rows, const Head& head) {
  Bytes row{kRowsVersion, static_cast<std::uint8_t>(head.depth)};
  append_be(row, head.number);
  append(row, head.hash);
  rows.put(key_of(kHeadTag), row);
}

Result<std::optional<Head>> read_head(const kv::Snapshot& rows) {
  const auto row = TRY(rows.get(key_of(kHeadTag)));
  if (!row || row->size() != 2 + kNumberSize + Hash::kSize || row->front() != kRowsVersion) return std::nullopt;
  const BytesView bytes = *row;
  return Head{static_cast<IndexDepth>(bytes[1]), read_be<BlockNumber>(&bytes[2]),
              Hash::of(bytes.subspan(2 + kNumberSize))};
}

void put_entries(kv::WriteBatch& rows, const Address& address, std::span<const Entry> entries, EntryList list) {
  for (Bytes row; !entries.empty(); row.clear()) {
    const auto run = entries.first(std::min(entries.size(), kRunMax));
    row.reserve(run.size() * kNumberSize);
    for (const Entry entry : std::views::reverse(run)) append_be(row, entry);
    rows.put(key_of(tag_of(list), address, run.front() >> kPartBits), row);
    entries = entries.subspan(run.size());
  }
}

Result<Found> newest_before(const kv::Snapshot& rows, const Address& address, unsigned parts, Position before,
                            std::size_t count, Position first, EntryList list) {
  Found found;
  if (before == 0) return found;
  std::size_t looked_at = 0;
  const auto read = scan_down(rows, tag_of(list), address, before - 1, [&](BytesView, BytesView row) {
    const bool has_looked_enough = ++looked_at > kRowsLookedAtMax && parts != kAnyPart;
    for (std::size_t i = 0; i < row.size() / kNumberSize; ++i) {
      const Entry entry = number_at(row, i);
      const Position position = entry >> kPartBits;
      if (position < first) return false;
      const bool is_wanted = position < before && (entry & parts) != 0;
      if (has_looked_enough || (is_wanted && found.positions.size() == count)) {
        found.older = position + 1;
        return false;
      }
      if (is_wanted) found.positions.push_back(position);
    }
    return true;
  });
  return read ? Result<Found>(std::move(found)) : pass(read);
}

Result<Found> history_before(const kv::Snapshot& rows, const Address& address, Position before, std::size_t count,
                             Position first) {
  const Found main = TRY(newest_before(rows, address, kAnyPart, before, count, first));
  const Found coins = TRY(newest_before(rows, address, kAnyPart, before, count, first, EntryList::coins));
  Found found{.older = std::max(main.older, coins.older)};
  std::ranges::set_union(main.positions, coins.positions, std::back_inserter(found.positions), std::greater());
  if (found.positions.size() > count) {
    found.older = std::max(found.older.value_or(0), found.positions[count] + 1);
    found.positions.resize(count);
  }
  return found;
}

// Bisects for the highest end that has at most `count` positions below it.
Result<std::vector<Position>> oldest_from(const kv::Snapshot& rows, const Address& address, Position first,
                                          Position end, std::size_t count) {
  std::vector<Position> best;
  for (Position low = first, high = end; low < high && best.size() < count;) {
    const Position middle = low == first && high == end ? end : low + (high - low + 1) / 2;
    auto found = TRY(newest_before(rows, address, kAnyPart, middle, count + 1, first));
    if (found.positions.size() > count) high = found.positions.front();
    else {
      low = middle;
      best = std::move(found.positions);
    }
  }
  return best;
}

void put_nonces(kv::WriteBatch& rows, const Address& sender, std::span<const NonceAt> nonces) {
  for (Bytes row; !nonces.empty(); row.clear()) {
    const auto run = nonces.first(std::min(nonces.size(), kRunMax / 2));
    row.reserve(2 * run.size() * kNumberSize);
    for (const NonceAt& one : run) {
      append_be(row, one.nonce);
      append_be(row, one.position);
    }
    rows.put(key_of(kNoncesTag, sender, run.front().nonce), row);
    nonces = nonces.subspan(run.size());
  }
}

Result<std::optional<Position>> find_nonce(const kv::Snapshot& rows, const Address& sender, std::uint64_t nonce) {
  std::optional<Position> found;
  const auto read = scan_down(rows, kNoncesTag, sender, nonce, [&](BytesView, BytesView row) {
    for (std::size_t i = 0; i + 1 < row.size() / kNumberSize; i += 2)
      if (number_at(row, i) == nonce) found = number_at(row, i + 1);
    return false;
  });
  return read ? Result<std::optional<Position>>(found) : pass(read);
}

void put_creation(kv::WriteBatch& rows, const Creation& creation) {
  Bytes row = to_bytes(creation.creator), listed = key_of(kCreationsTag, {}, creation.position);
  append_be(row, creation.position);
  rows.put(key_of(kCreationTag, creation.contract), row);
  append(listed, creation.contract);
  rows.put(listed, creation.creator);
}

Result<std::optional<Creation>> find_creation(const kv::Snapshot& rows, const Address& contract) {
  const auto row = TRY(rows.get(key_of(kCreationTag, contract)));
  if (!row || row->size() != Address::kSize + kNumberSize) return std::nullopt;
  return Creation{contract, Address::of(*row), read_be<Position>(row->data() + Address::kSize)};
}

Result<std::vector<Creation>> creations_before(const kv::Snapshot& rows, Position before, std::size_t count) {
  std::vector<Creation> found;
  if (before == 0 || count == 0) return found;
  const auto read = scan_down(rows, kCreationsTag, {}, before - 1, [&](BytesView key, BytesView creator) {
    if (key.size() != 1 + kNumberSize + Address::kSize) return true;
    const Position position = ~read_be<Position>(&key[1]);
    if (found.size() >= count && position != found.back().position) return false;
    found.push_back({Address::of(key.subspan(1 + kNumberSize)), Address::of(creator), position});
    return true;
  });
  return read ? Result<std::vector<Creation>>(std::move(found)) : pass(read);
}

}  // namespace hanse::node::index
