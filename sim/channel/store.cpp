// SPDX-License-Identifier: Apache-2.0
// Copyright the Hanse authors
#include "sim/channel/store.hpp"

#include "codec/tars.hpp"
#include "fabric/consenter/cut_block.hpp"
#include "storage/ledger/rows.hpp"

namespace hanse::channel {
namespace {

constexpr std::uint8_t kOrdererPrefix = 0xfe, kOrdererHeadTag = 0xa1;  // the tag is that of ordered_blocks.cpp

struct OrdererRecord {
  group::Record record;
  fabric::BlockSeal seal;
  static void fields(auto& self, auto&& field) { field(1, self.record), field(2, self.seal); }
};

Bytes prefixed(BytesView key) {
  Bytes out{kOrdererPrefix};
  append(out, key);
  return out;
}

void add_group_rows(kv::WriteBatch& batch, BytesView key, BytesView value) {
  using ledger::Tag;
  if (key[0] == kOrdererHeadTag) {
    const auto number = static_cast<BlockNumber>(tars::decode<fabric::BlockSeal>(value).value().number);
    batch.put(ledger::key_of(Tag::head), tars::encode(ledger::Head{number}));
  } else if (static_cast<Tag>(key[0]) == Tag::body) {
    batch.put(key, {});
  } else if (static_cast<Tag>(key[0]) == Tag::log_record) {
    const group::Record record = tars::decode<OrdererRecord>(value.subspan(8)).value().record;
    Bytes row = to_bytes(value.first(8));
    append(row, tars::encode(record));
    batch.put(key, row);
    if (const Proposal* proposal = ordering::proposal_in(record))
      batch.put(ledger::key_of(Tag::payload, proposal->head.number, proposal->head.payload_hash), {});
  }
}

class PrefixedSnapshot final : public kv::Snapshot {
 public:
  explicit PrefixedSnapshot(std::unique_ptr<kv::Snapshot> rows) : rows_(std::move(rows)) {}
  Result<std::optional<Bytes>> get(BytesView key) const override { return rows_->get(prefixed(key)); }
  Result<void> scan(BytesView first, BytesView last,
                    const std::function<bool(BytesView, BytesView)>& visit) const override {
    return rows_->scan(prefixed(first), prefixed(last),
                       [&](BytesView key, BytesView value) { return visit(key.subspan(1), value); });
  }

 private:
  std::unique_ptr<kv::Snapshot> rows_;
};

class PrefixedStore final : public kv::KvStore {
 public:
  explicit PrefixedStore(std::unique_ptr<kv::KvStore> rows) : rows_(std::move(rows)) {}
  Result<void> write(const kv::WriteBatch& batch, bool sync) override {
    kv::WriteBatch both;
    batch.for_each([&](BytesView key, const std::optional<BytesView>& value) {
      if (value) both.put(prefixed(key), *value), add_group_rows(both, key, *value);
      else both.erase(prefixed(key)), both.erase(key);
    });
    return rows_->write(both, sync);
  }
  Result<std::optional<Bytes>> get(BytesView key) const override { return rows_->get(prefixed(key)); }
  std::unique_ptr<kv::Snapshot> snapshot() const override {
    return std::make_unique<PrefixedSnapshot>(rows_->snapshot());
  }

 private:
  std::unique_ptr<kv::KvStore> rows_;
};

}  // namespace

std::unique_ptr<kv::KvStore> open_store(whole::Disk& disk) { return std::make_unique<PrefixedStore>(disk.open()); }

}  // namespace hanse::channel
