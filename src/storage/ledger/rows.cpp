// SPDX-License-Identifier: Apache-2.0
// Copyright the Hanse authors
#include "storage/ledger/rows.hpp"

#include <algorithm>
#include <array>

#include "base/check.hpp"
#include "codec/tars.hpp"
#include "protocol/ethereum/ethereum_header.hpp"
#include "storage/kv/format.hpp"

namespace hanse::ledger {

static_assert(std::ranges::equal(kv::kApart,
                                 std::array{Tag::transaction_place, Tag::body, Tag::receipt, Tag::payload, Tag::refused,
                                            Tag::history},
                                 {}, &kv::RowsOfTag::tag, [](Tag tag) { return static_cast<std::uint8_t>(tag); }));

namespace {

Bytes short_key(Tag tag, const Hash& transaction) {
  Bytes key(1 + Address::kSize, static_cast<std::uint8_t>(tag));
  std::copy_n(transaction.bytes.begin(), Address::kSize, key.begin() + 1);
  return key;
}

}  // namespace

Bytes key_of(Tag tag) { return {static_cast<std::uint8_t>(tag)}; }

Bytes key_of(Tag tag, BlockNumber number) {
  Bytes key;
  key.reserve(45);
  key.push_back(static_cast<std::uint8_t>(tag));
  append_be(key, number);
  return key;
}

Bytes key_of(Tag tag, const Hash& hash) {
  Bytes key;
  key.reserve(33);
  key.push_back(static_cast<std::uint8_t>(tag));
  append(key, hash);
  return key;
}

Bytes key_of(Tag tag, BlockNumber number, const Hash& hash) {
  Bytes key = key_of(tag, number);
  append(key, hash);
  return key;
}

Bytes body_key(BlockNumber number, const Hash& payload_hash, std::uint32_t place) {
  Bytes key = key_of(Tag::body, number, payload_hash);
  append_be(key, place / kTogether);
  return key;
}

Bytes receipt_key(BlockNumber number, std::uint32_t index) {
  Bytes key = key_of(Tag::receipt, number);
  append_be(key, index / kTogether);
  return key;
}

Bytes place_key(const Hash& transaction) { return short_key(Tag::transaction_place, transaction); }
Bytes number_value(BlockNumber number) {
  Bytes value;
  append_be(value, number);
  return value;
}

void add_header(kv::WriteBatch& batch, const Hash& hash, const BlockHeader& header) {
  Bytes value = to_bytes(hash);
  tars::encode_to(value, header);
  batch.put(key_of(Tag::header, header.number), value);
  batch.put(key_of(Tag::block_number, hash), number_value(header.number));
  if (const auto head = ethereum_head_of(header))
    batch.put(key_of(Tag::block_number, head->hash), number_value(header.number));
}

Bytes refused_key(const Hash& transaction) { return short_key(Tag::refused, transaction); }

BlockNumber number_in(BytesView key) {
  CHECK(key.size() >= kNumberedKeySize);
  return read_be<BlockNumber>(key.data() + 1);
}

void append_sized(Bytes& row, BytesView value) {
  append_be(row, static_cast<std::uint32_t>(value.size()));
  append(row, value);
}

Result<BytesView> take_sized(BytesView& row) {
  const std::size_t size = row.size() < 4 ? row.size() : read_be<std::uint32_t>(row.data());
  if (row.size() < 4 || size > row.size() - 4) return fail(Code::corrupt, "ledger: a multi-value entry is truncated");
  const BytesView value = row.subspan(4, size);
  row = row.subspan(4 + size);
  return value;
}

Result<BytesView> sized_at(BytesView row, std::size_t place) {
  for (; place > 0; --place) TRY(take_sized(row));
  return take_sized(row);
}

Bytes body_value(const Transaction& tx) {
  Bytes value;
  value.reserve(1 + Address::kSize + tx.encoded.size());
  value.push_back(static_cast<std::uint8_t>(tx.kind));
  append(value, tx.sender);
  append(value, tx.encoded);
  return value;
}

Result<StoredTransaction> parse_body(BytesView value) {
  if (value.size() < 21 || value[0] > static_cast<std::uint8_t>(TransactionKind::web3))
    return fail(Code::corrupt, "ledger: a stored transaction of {} bytes has no valid type and sender", value.size());
  return StoredTransaction{static_cast<TransactionKind>(value[0]), Address::of(value.subspan(1)),
                           to_bytes(value.subspan(21))};
}

std::vector<Hash> split_hashes(BytesView bytes) {
  std::vector<Hash> hashes;
  hashes.reserve(bytes.size() / Hash::kSize);
  for (; bytes.size() >= Hash::kSize; bytes = bytes.subspan(Hash::kSize)) hashes.push_back(Hash::of(bytes));
  return hashes;
}

Hash nonce_key_of(Suite suite, std::string_view nonce_text) { return hash_of(suite, as_bytes(nonce_text)); }

}  // namespace hanse::ledger
