// SPDX-License-Identifier: Apache-2.0
// Copyright the Hanse authors
#include "storage/kv/tikv/catalog.hpp"

namespace hanse::kv::tikv {
namespace {

constexpr std::uint8_t kEntryTag = 'd';

Bytes entry_key(const StoreId& id) {
  Bytes key{kEntryTag};
  append(key, id);
  return key;
}

}  // namespace

Result<Catalog> Catalog::open(const TikvCluster& cluster, const std::string& owner) {
  return Catalog(TRY(Client::make(cluster, "hanse/owners/" + owner + "/")));
}

Result<std::vector<Catalog::Entry>> Catalog::list() const {
  std::vector<Entry> entries;
  for (RawRange rest{{kEntryTag}, {kEntryTag + 1}};;) {
    const auto rows = TRY(client_.scan({&rest, 1}, kPageRowsMax, Fetch::rows));
    for (const RawRow& row : rows) {
      if (row.key.size() != 1 + StoreId::kSize || row.value.size() != sizeof(std::uint64_t))
        return client_.named({Code::io, fmt::format("an entry under {} was not written by Hanse", client_.prefix())});
      entries.push_back({StoreId::of(BytesView(row.key).subspan(1)), read_be<std::uint64_t>(row.value.data())});
    }
    if (rows.size() < kPageRowsMax) break;
    rest.first = successor(rows.back().key);
  }
  std::ranges::stable_sort(entries, {}, &Entry::generation);
  return entries;
}

Result<std::optional<StoreId>> Catalog::current() const {
  const auto entries = TRY(list());
  if (entries.empty() || entries.back().generation == 0) return std::nullopt;
  return entries.back().id;
}

Result<void> Catalog::add(const Entry& entry) const {
  RawRow row{entry_key(entry.id), {}};
  append_be(row.value, entry.generation);
  return client_.put({&row, 1});
}

Result<void> Catalog::make_current(const StoreId& id) const {
  const auto entries = TRY(list());
  const Entry last = entries.empty() ? Entry() : entries.back();
  if (last.generation > 0 && last.id == id) return {};
  return add({id, last.generation + 1});
}

Result<void> Catalog::remove(const StoreId& id) const {
  const Bytes key = entry_key(id);
  return client_.erase({&key, 1});
}

}  // namespace hanse::kv::tikv
