// SPDX-License-Identifier: Apache-2.0
// Copyright the Hanse authors
#include "storage/kv/tikv/versions.hpp"

#include "storage/kv/format.hpp"

namespace hanse::kv::tikv {
namespace {

// Limits per client call, which keep requests and responses far below the size limits of Raft and gRPC.
constexpr std::size_t kPutBytes = 512u << 10, kPutRows = 2'048, kKeysTogether = kValuesPerScanMax;
constexpr std::uint16_t kPiecesTogether = 16;

Result<StoredVersion> stored_version(const Client& client, RawRow row) {
  auto version = decode_version(row.key);
  if (!version) return client.named(version.error());
  return StoredVersion{std::move(*version), std::move(row.value)};
}

RawRange range_of(Space space, BytesView key, Sequence sequence) {
  return {versions_from(space, key, sequence), behind_versions(space, key)};
}

}  // namespace

Version version_of(const NewVersion& version) {
  const auto& [key, value] = version.change;
  return {Space::rows, to_bytes(key), version.sequence, value ? piece_count_of(*value) : std::uint16_t{0}};
}

Result<void> put_versions(const Client& client, std::span<const NewVersion> versions) {
  std::vector<RawRow> rows;
  std::size_t bytes = 0;
  for (const NewVersion& next : versions) {
    BytesView rest = next.change.value.value_or(BytesView());
    const Version version = version_of(next);
    for (std::uint16_t index = 0; index == 0 || index < version.piece_count; ++index) {
      const BytesView piece = rest.first(std::min(rest.size(), kPieceBytes));
      rest = rest.subspan(piece.size());
      rows.push_back(
          {index == 0 ? encode_version(version) : piece_key(version, index), encode_piece(piece, version.sequence)});
      bytes += rows.back().key.size() + piece.size();
      if (bytes < kPutBytes && rows.size() < kPutRows) continue;
      TRY(client.put(rows));
      rows.clear();
      bytes = 0;
    }
  }
  return client.put(rows);
}

Result<std::vector<std::optional<StoredVersion>>> newest_versions(const Client& client, std::span<const BytesView> keys,
                                                                  Sequence sequence, std::span<const Gap> gaps,
                                                                  Fetch fetch) {
  std::vector<std::optional<StoredVersion>> newest(keys.size());
  sequence = skip_gaps(gaps, sequence);
  for (std::size_t begin = 0; begin < keys.size() && sequence > 0; begin += kKeysTogether) {
    const auto some = keys.subspan(begin, std::min(kKeysTogether, keys.size() - begin));
    std::vector<RawRange> ranges;
    ranges.reserve(some.size());
    for (const BytesView key : some) ranges.push_back(range_of(Space::rows, key, sequence));
    auto rows = TRY(client.scan(ranges, 1, fetch));
    std::size_t at = 0;
    for (RawRow& row : rows) {
      while (!less(row.key, ranges[at].last)) ++at;  // The client has checked that each row is in a range.
      auto stored = TRY(stored_version(client, std::move(row)));
      if (is_in_gap(gaps, stored.version.sequence)) {
        auto older = TRY(newest_versions(client, some.subspan(at, 1), stored.version.sequence, gaps, fetch));
        newest[begin + at] = std::move(older.front());
      } else {
        newest[begin + at] = std::move(stored);
      }
    }
  }
  return newest;
}

bool is_forgotten(const Version& version, std::uint64_t forgotten_below) {
  const Bytes& key = version.key;
  const auto is_its_tag = [&](const RowsOfTag& apart) { return apart.rows == Rows::dated && apart.tag == key[0]; };
  return key.size() > sizeof forgotten_below && std::ranges::any_of(kApart, is_its_tag) &&
         read_be<std::uint64_t>(&key[key.size() - sizeof forgotten_below]) < forgotten_below;
}

Result<std::optional<Bytes>> value_of(const Client& client, StoredVersion stored,
                                      const std::atomic<std::uint64_t>& forgotten_below) {
  const Version& version = stored.version;
  const auto first = decode_piece(stored.first_piece, version.sequence);
  if (!first) return client.named(first.error());
  if (version.piece_count == 0) return std::nullopt;
  Bytes value = std::move(stored.first_piece);
  value.resize(first->size());
  for (std::uint16_t index = 1; index < version.piece_count;) {
    const auto count = static_cast<std::uint16_t>(std::min<int>(kPiecesTogether, version.piece_count - index));
    const RawRange range{piece_key(version, index), piece_key(version, static_cast<std::uint16_t>(index + count))};
    const auto rows = TRY(client.scan({&range, 1}, count, Fetch::rows));
    if (rows.size() != count) {
      if (is_forgotten(version, forgotten_below)) return std::nullopt;
      return client.named({Code::corrupt, fmt::format("a value of batch {} is incomplete", version.sequence)});
    }
    for (const RawRow& row : rows) {
      const auto piece = decode_piece(row.value, version.sequence);
      if (!piece) return client.named(piece.error());
      append(value, *piece);
      ++index;
    }
  }
  return value;
}

Result<Marks> read_marks(const Client& client) {
  const std::array ranges{range_of(Space::announced, {}, ~Sequence{0}), range_of(Space::completed, {}, ~Sequence{0})};
  auto rows = TRY(client.scan(ranges, 1, Fetch::keys));
  Marks marks;
  for (RawRow& row : rows) {
    const auto stored = TRY(stored_version(client, std::move(row)));
    Sequence& mark = stored.version.space == Space::announced ? marks.announced : marks.completed;
    mark = std::max(mark, stored.version.sequence);
  }
  return marks;
}

Result<void> put_mark(const Client& client, Space space, Sequence sequence) {
  const RawRow row{encode_version({space, {}, sequence, 1}), encode_piece({}, sequence)};
  return client.put({&row, 1});
}

Result<void> put_heartbeat(const Client& client) {
  const StoreId value = TRY(random_id());
  const RawRow row{{kHeartbeatSpace}, to_bytes(value)};
  return client.put({&row, 1});
}

Result<Bytes> read_heartbeat(const Client& client) {
  const RawRange range{{kHeartbeatSpace}, successor(Bytes{kHeartbeatSpace})};
  const auto rows = TRY(client.scan({&range, 1}, 1, Fetch::rows));
  return rows.empty() ? Bytes() : rows.front().value;
}

Result<std::vector<Gap>> read_gaps(const Client& client) {
  const RawRange all{{kGapsSpace}, {kGapsSpace + 1}};
  const auto rows = TRY(client.scan({&all, 1}, kPageRowsMax, Fetch::keys));
  if (rows.empty())
    return client.named(
        {Code::corrupt, fmt::format("the record of a rebuilt journal is missing under {}", client.prefix())});
  if (rows.size() == kPageRowsMax)
    return client.named({Code::io, "the journal was rebuilt too many times; restore the ledger from a backup"});
  std::vector<Gap> gaps;
  for (const RawRow& row : rows) {
    const auto gap = decode_gap(row.key);
    if (!gap) return client.named(gap.error());
    gaps.push_back(*gap);
  }
  return gaps;
}

Result<void> put_gap(const Client& client, const Gap& gap) {
  const RawRow row{encode_gap(gap), encode_piece({}, gap.last)};
  return client.put({&row, 1});
}

Result<std::vector<StoredVersion>> scan_versions(const Client& client, const RawRange& range, std::uint32_t limit,
                                                 Fetch fetch) {
  auto rows = TRY(client.scan({&range, 1}, limit, fetch));
  std::vector<StoredVersion> versions;
  versions.reserve(rows.size());
  for (RawRow& row : rows) versions.push_back(TRY(stored_version(client, std::move(row))));
  return versions;
}

}  // namespace hanse::kv::tikv
