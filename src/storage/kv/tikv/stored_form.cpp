// SPDX-License-Identifier: Apache-2.0
// Copyright the Hanse authors
#include "storage/kv/tikv/stored_form.hpp"

#include <sys/random.h>
#include <xxhash.h>

#include "base/hex.hpp"
#include "storage/kv/format.hpp"

namespace hanse::kv::tikv {
namespace {

constexpr std::uint8_t kForm = 1, kFormWithGaps = 2;
constexpr std::size_t kGroupBytes = 8;
constexpr std::uint8_t kMoreGroups = kGroupBytes + 1;
constexpr std::size_t kSuffixBytes = sizeof(Sequence) + sizeof(std::uint16_t);
constexpr std::uint32_t kErased = ~std::uint32_t{0};
constexpr Sequence kSequenceMax = Sequence{1} << 63;  // so that counting on cannot overflow

std::uint32_t checksum(BytesView piece, Sequence sequence) {
  return static_cast<std::uint32_t>(XXH3_64bits_withSeed(piece.data(), piece.size(), sequence));
}

std::unexpected<Error> no_version(BytesView stored) {
  return fail(Code::corrupt, "key {} was not written by Hanse",
              to_hex(stored.first(std::min<std::size_t>(stored.size(), 64))));
}

}  // namespace

Bytes successor(BytesView key) {
  Bytes next = to_bytes(key);
  next.push_back(0);
  return next;
}

// Encodes the key in groups of eight bytes, each followed by its length. The encoding is prefix-free and needs no
// escaping for the many zeros in storage keys.
Bytes before_versions(Space space, BytesView key) {
  Bytes out;
  out.reserve(1 + (key.size() / kGroupBytes + 1) * (kGroupBytes + 1) + kSuffixBytes);
  out.push_back(static_cast<std::uint8_t>(space));
  for (; key.size() > kGroupBytes; key = key.subspan(kGroupBytes)) {
    append(out, key.first(kGroupBytes));
    out.push_back(kMoreGroups);
  }
  append(out, key);
  out.resize(out.size() + kGroupBytes - key.size());
  out.push_back(static_cast<std::uint8_t>(key.size()));
  return out;
}

Bytes versions_from(Space space, BytesView key, Sequence sequence) {
  Bytes out = before_versions(space, key);
  append_be(out, ~sequence);
  return out;
}

Bytes behind_versions(Space space, BytesView key) { return versions_from(space, key, 0); }

Bytes encode_version(const Version& version) {
  Bytes out = versions_from(version.space, version.key, version.sequence);
  append_be(out, version.piece_count);
  return out;
}

Result<Version> decode_version(BytesView stored) {
  if (stored.empty()) return no_version(stored);
  Version version{.space = static_cast<Space>(stored[0])};
  if (version.space != Space::announced && version.space != Space::completed && version.space != Space::rows)
    return no_version(stored);
  BytesView rest = stored.subspan(1);
  for (std::uint8_t count = kMoreGroups; count == kMoreGroups; rest = rest.subspan(kGroupBytes + 1)) {
    if (rest.size() <= kGroupBytes) return no_version(stored);
    count = rest[kGroupBytes];
    if (count > kMoreGroups || (count == 0 && !version.key.empty())) return no_version(stored);
    const std::size_t used = std::min<std::size_t>(count, kGroupBytes);
    if (std::ranges::any_of(rest.subspan(used, kGroupBytes - used), std::identity())) return no_version(stored);
    append(version.key, rest.first(used));
  }
  if (rest.size() != kSuffixBytes) return no_version(stored);
  version.sequence = ~read_be<Sequence>(rest.data());
  version.piece_count = read_be<std::uint16_t>(rest.data() + sizeof(Sequence));
  if (version.sequence == 0) return no_version(stored);
  return version;
}

Bytes piece_key(const Version& version, std::uint16_t index) {
  Bytes out = versions_from(version.space, version.key, version.sequence);
  out[0] = kPiecesSpace;
  append_be(out, index);
  return out;
}

std::uint16_t piece_count_of(BytesView value) {
  static_assert(kErased / kPieceBytes < 0xffff, "the piece count of the largest batch value must fit in 16 bits");
  return static_cast<std::uint16_t>(std::max<std::size_t>(1, (value.size() + kPieceBytes - 1) / kPieceBytes));
}

Bytes encode_piece(BytesView piece, Sequence sequence) {
  Bytes out;
  out.reserve(piece.size() + sizeof(std::uint32_t));
  append(out, piece);
  append_be(out, checksum(piece, sequence));
  return out;
}

Result<BytesView> decode_piece(BytesView stored, Sequence sequence) {
  constexpr std::size_t kChecksumBytes = sizeof(std::uint32_t);
  if (stored.size() >= kChecksumBytes && stored.size() <= kPieceBytes + kChecksumBytes) {
    const BytesView piece = stored.first(stored.size() - kChecksumBytes);
    if (read_be<std::uint32_t>(stored.data() + piece.size()) == checksum(piece, sequence)) return piece;
  }
  return fail(Code::corrupt, "checksum mismatch in a value written by batch {}", sequence);
}

bool stays_in_journal(BytesView key) { return !key.empty() && (key[0] == kLogTag || key[0] == kFormatTag); }

Bytes batch_key(Sequence sequence) {
  Bytes key{kBatchTag};
  append_be(key, sequence);
  return key;
}

void append_change(Bytes& batch, const Change& change) {
  CHECK(change.key.size() <= kKeyBytesMax);
  append_be(batch, static_cast<std::uint16_t>(change.key.size()));
  append_be(batch, change.value ? static_cast<std::uint32_t>(change.value->size()) : kErased);
  append(batch, change.key);
  if (change.value) append(batch, *change.value);
}

Result<std::vector<Change>> decode_changes(BytesView batch) {
  constexpr std::size_t kSizesBytes = sizeof(std::uint16_t) + sizeof(std::uint32_t);
  std::vector<Change> changes;
  while (!batch.empty()) {
    if (batch.size() < kSizesBytes) return fail(Code::corrupt, "a batch has a truncated entry header");
    const std::size_t key_size = read_be<std::uint16_t>(batch.data());
    const auto stated = read_be<std::uint32_t>(batch.data() + sizeof(std::uint16_t));
    const std::size_t value_size = stated == kErased ? 0 : stated;
    batch = batch.subspan(kSizesBytes);
    if (key_size > kKeyBytesMax || key_size + value_size > batch.size())
      return fail(Code::corrupt, "invalid batch entry: {}-byte key and {}-byte value, with {} bytes remaining",
                  key_size, value_size, batch.size());
    Change& change = changes.emplace_back(Change{.key = batch.first(key_size)});
    if (stated != kErased) change.value = batch.subspan(key_size, value_size);
    batch = batch.subspan(key_size + value_size);
  }
  return changes;
}

Result<StoreId> random_id() {
  StoreId id;
  if (::getentropy(id.bytes.data(), StoreId::kSize) != 0) return fail(Code::io, "cannot generate random bytes");
  return id;
}

Bytes encode_identity(const Identity& identity) {
  Bytes out{identity.has_gaps ? kFormWithGaps : kForm};
  append(out, identity.id);
  return out;
}

Result<Identity> decode_identity(BytesView stored) {
  if (!stored.empty() && stored[0] > kFormWithGaps)
    return fail(Code::newer_data,
                "the data in TiKV uses format {}, but this version supports formats up to {}; run the newer version of "
                "hanse that wrote it",
                stored[0], kFormWithGaps);
  if (stored.size() != 1 + StoreId::kSize || stored[0] < kForm) return fail(Code::corrupt, "invalid key prefix entry");
  return Identity{StoreId::of(stored.subspan(1)), stored[0] == kFormWithGaps};
}

std::string prefix_of(const StoreId& id) { return "hanse/" + to_hex(id) + "/"; }

Bytes encode_progress(const Progress& progress) {
  Bytes out;
  append_be(out, progress.flushed);
  append(out, progress.swept_to);
  return out;
}

Result<Progress> decode_progress(BytesView stored) {
  if (stored.size() < sizeof(Sequence) || stored.size() > 2 * kKeyBytesMax ||
      read_be<Sequence>(stored.data()) > kSequenceMax)
    return fail(Code::corrupt, "invalid flush progress entry");
  return Progress{read_be<Sequence>(stored.data()), to_bytes(stored.subspan(sizeof(Sequence)))};
}

Bytes encode_horizon(const Horizon& horizon) {
  Bytes out;
  append_be(out, horizon.sequence);
  append_be(out, horizon.forgotten_below);
  return out;
}

Result<Horizon> decode_horizon(BytesView stored) {
  if (stored.size() != 2 * sizeof(Sequence)) return fail(Code::corrupt, "invalid witness entry");
  return Horizon{read_be<Sequence>(stored.data()), read_be<std::uint64_t>(stored.data() + sizeof(Sequence))};
}

Bytes encode_gap(const Gap& gap) {
  Bytes out{kGapsSpace};
  append_be(out, gap.after);
  append_be(out, gap.last);
  return out;
}

Result<Gap> decode_gap(BytesView stored) {
  if (stored.size() != 1 + 2 * sizeof(Sequence) || stored[0] != kGapsSpace) return no_version(stored);
  const Gap gap{read_be<Sequence>(&stored[1]), read_be<Sequence>(&stored[1 + sizeof(Sequence)])};
  if (gap.after >= gap.last || gap.last > kSequenceMax) return no_version(stored);
  return gap;
}

Sequence skip_gaps(std::span<const Gap> gaps, Sequence sequence) {
  const auto contains = [&](const Gap& gap) { return gap.after < sequence && sequence <= gap.last; };
  for (auto gap = std::ranges::find_if(gaps, contains); gap != gaps.end(); gap = std::ranges::find_if(gaps, contains))
    sequence = gap->after;
  return sequence;
}

}  // namespace hanse::kv::tikv
