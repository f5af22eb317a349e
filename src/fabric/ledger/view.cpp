// SPDX-License-Identifier: Apache-2.0
// Copyright the Hanse authors
#include "fabric/ledger/view.hpp"

#include <algorithm>

#include "fabric/wire/envelopes.hpp"
#include "storage/kv/packed_rows.hpp"

namespace hanse::fabric {

Result<ViewPtr> LedgerView::of(std::shared_ptr<kv::KvStore> store, const LedgerView* same_indexes) {
  auto view = std::make_shared<LedgerView>();
  view->rows = store->snapshot();
  view->store = std::move(store);
  RowReader reader(*view);
  view->head = reader.row<LedgerHead>(row_key(RowTag::head)).value_or(LedgerHead());
  if (same_indexes) {
    view->indexes = same_indexes->indexes;
    view->first_block = same_indexes->first_block;
  } else {
    reader.scan(row_key(RowTag::index), [&](std::string_view, std::string_view value) {
      view->indexes.push_back(reader.decoded<Index>(value));
      return true;
    });
    view->first_block = reader.row<SnapshotOrigin>(row_key(RowTag::origin)).value_or(SnapshotOrigin()).first_block;
  }
  TRY(reader.status());
  return view;
}

Result<StoredConfig> read_stored_config(const LedgerView& view) {
  RowReader reader(view);
  if (view.head.last_config < view.first_block) {
    auto origin = reader.row<SnapshotOrigin>(row_key(RowTag::origin)).value_or(SnapshotOrigin());
    TRY(reader.status());
    return StoredConfig{std::move(origin.channel_id), std::move(origin.config)};
  }
  const auto block = reader.decoded<Block>(reader.block(view.head.last_config).value_or(""));
  TRY(reader.status());
  const bool is_intact =
      block.data && block.data->envelopes.size() == 1 && hash_of(*block.data) == block.header.data_hash;
  const auto envelope = decode_committed<Envelope>(is_intact ? block.data->envelopes.front() : "");
  auto payload = open_committed_payload(envelope.payload);
  if (!is_intact || !payload || payload->channel.type != HeaderType::config)
    return fail(Code::corrupt, "configuration block {} is missing or corrupt", view.head.last_config);
  return StoredConfig{std::move(payload->channel.channel_id), std::move(payload->data)};
}

std::optional<std::string> RowReader::bytes(std::string_view key) {
  const auto value = rows_.get(as_bytes(key));
  if (!value && status_) status_ = pass(value);
  if (!value || !*value) return std::nullopt;
  return std::string(as_text(**value));
}

std::optional<std::string> RowReader::block(std::uint64_t number) {
  auto row = rows_.get(as_bytes(row_key(RowTag::block, number)));
  if (row && !*row) return std::nullopt;
  const auto plain = row ? kv::unpacked(std::move(**row)) : pass(row);
  if (plain) return std::string(as_text(*plain));
  if (status_) status_ = pass(plain);
  return std::nullopt;
}

void RowReader::scan(std::string_view first, std::string_view last, const Visit& visit) {
  if (first >= last) return;
  const auto scanned = rows_.scan(as_bytes(first), as_bytes(last),
                                  [&](BytesView key, BytesView value) { return visit(as_text(key), as_text(value)); });
  if (status_) status_ = scanned;
}

std::optional<KeyWrite> RowReader::private_write(const PrivateRef& ref) {
  if (auto transient = row<TransientRow>(row_key(RowTag::transient, ref))) return std::move(transient->write);
  if (auto committed = row<KeyWrite>(row_key(RowTag::private_write, ref))) return committed;
  // A snapshot has the version of a key's last change, which may have changed only its metadata.
  const auto hashed = state({ref.scope, ref.key_hash});
  if (!hashed || hashed->private_key.empty() || hashed->value != ref.value_hash) return std::nullopt;
  auto plain = row<StateRow>(row_key(RowTag::private_state, ref.scope, hashed->private_key));
  return plain ? std::optional(KeyWrite{hashed->private_key, false, std::move(plain->value)}) : std::nullopt;
}

RowCursor::RowCursor(RowReader& reader, std::vector<Range> ranges, bool is_descending)
    : reader_(reader), ranges_(std::move(ranges)), is_descending_(is_descending) {
  std::erase_if(ranges_, [](const Range& range) { return range.first >= range.end; });
  if (!is_descending_) std::ranges::reverse(ranges_);
}

std::optional<RowCursor::Row> RowCursor::next() {
  while (rows_.empty() && !ranges_.empty() && reader_.status()) read_batch();
  if (rows_.empty()) return std::nullopt;
  Row row = std::move(rows_.front());
  rows_.pop_front();
  return row;
}

void RowCursor::read_batch() {
  constexpr std::size_t kBatchSizeMax = 256, kBatchBytesMax = 1U << 20;
  Range& range = ranges_.back();
  std::size_t bytes = 0;
  bool is_full = false;
  const auto add = [&](BytesView key, BytesView value) {
    rows_.emplace_back(as_text(key), as_text(value));
    bytes += value.size();
    is_full = rows_.size() >= batch_size_ || bytes >= kBatchBytesMax;
    return !is_full;
  };
  reader_.status_ = is_descending_ ? reader_.rows_.scan_reverse(as_bytes(range.first), as_bytes(range.end), add)
                                   : reader_.rows_.scan(as_bytes(range.first), as_bytes(range.end), add);
  if (is_full && is_descending_) range.end = rows_.back().first;
  else if (is_full) range.first = rows_.back().first + '\0';
  if (!is_full || range.first >= range.end) ranges_.pop_back();
  else batch_size_ = std::min(2 * batch_size_, kBatchSizeMax);
}

}  // namespace hanse::fabric
