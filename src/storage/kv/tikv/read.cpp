// SPDX-License-Identifier: Apache-2.0
// Copyright the Hanse authors
#include "storage/kv/format.hpp"
#include "storage/kv/tikv/tikv_store.hpp"

namespace hanse::kv::tikv {
namespace {

constexpr std::uint32_t kFirstPageRows = 4;   // most scans want one row
constexpr std::size_t kPageBytes = 1u << 20;  // pages grow until they have this
constexpr std::size_t kGrowthMax = 16;
constexpr std::chrono::seconds kFilterRetryAfter{5};

// Merges two sorted lists; the overlay wins on equal keys. Omits tombstones and keys at or above `last`.
std::vector<Overlay::Row> merged(std::vector<Overlay::Row> overlay, std::vector<Overlay::Row> cluster, BytesView last) {
  std::vector<Overlay::Row> rows;
  std::set_union(std::move_iterator(overlay.begin()), std::move_iterator(overlay.end()),
                 std::move_iterator(cluster.begin()), std::move_iterator(cluster.end()), std::back_inserter(rows),
                 [](const Overlay::Row& a, const Overlay::Row& b) { return less(a.key, b.key); });
  std::erase_if(rows, [&](const Overlay::Row& row) { return !row.value || !less(row.key, last); });
  return rows;
}

// Returns the end of the range from `first` whose keys are either all in the journal or all in the cluster.
Bytes end_of_stretch(BytesView first, BytesView last) {
  for (const int tag : {int{kLogTag}, kLogTag + 1, int{kFormatTag}})
    if (Bytes end{static_cast<std::uint8_t>(tag)}; less(first, end) && less(end, last)) return end;
  return to_bytes(last);
}

}  // namespace

// Keeps the versions that a reader at the store's present sequence needs.
class TikvStore::Pin {
 public:
  explicit Pin(const TikvStore& store) : store_(store) {
    const std::lock_guard lock(store_.pins_mutex_);
    place_ = store_.pins_.insert(store_.sequence_);
  }
  ~Pin() {
    const std::lock_guard lock(store_.pins_mutex_);
    store_.pins_.erase(place_);
  }
  Pin(const Pin&) = delete;
  Pin& operator=(const Pin&) = delete;
  Sequence sequence() const { return *place_; }

 private:
  const TikvStore& store_;
  std::multiset<Sequence>::iterator place_;
};

class TikvStore::TikvSnapshot final : public Snapshot {
 public:
  explicit TikvSnapshot(const TikvStore& store) : store_(store), pin_(store), journal_(store.journal_->snapshot()) {}

  Result<std::optional<Bytes>> get(BytesView key) const override {
    return stays_in_journal(key) ? journal_->get(key) : store_.read_one(key, pin_.sequence());
  }

  Result<Values> get_all(std::span<const Bytes> keys) const override {
    if (std::ranges::any_of(keys, stays_in_journal)) return Snapshot::get_all(keys);
    return store_.read(std::vector<BytesView>(keys.begin(), keys.end()), pin_.sequence());
  }

  Result<void> scan(BytesView first, BytesView last, const Visit& visit) const override {
    bool more = true;
    const Visit watched = [&](BytesView key, BytesView value) { return more = visit(key, value); };
    for (Bytes from = to_bytes(first); more && less(from, last);) {
      Bytes end = end_of_stretch(from, last);
      TRY(stays_in_journal(from) ? journal_->scan(from, end, watched)
                                 : store_.scan(from, end, pin_.sequence(), watched));
      from = std::move(end);
    }
    return {};
  }

 private:
  const TikvStore& store_;
  Pin pin_;
  std::unique_ptr<Snapshot> journal_;
};

std::unique_ptr<Snapshot> TikvStore::snapshot() const {
  const std::lock_guard lock(write_mutex_);  // the journal's rows and the sequence are of one moment
  return std::make_unique<TikvSnapshot>(*this);
}

Result<std::optional<Bytes>> TikvStore::get(BytesView key) const {
  if (stays_in_journal(key)) return journal_->get(key);
  const Pin pin(*this);
  return read_one(key, pin.sequence());
}

Result<std::optional<Bytes>> TikvStore::read_one(BytesView key, Sequence sequence) const {
  auto values = TRY(read({&key, 1}, sequence));
  return std::move(values.front());
}

Result<Values> TikvStore::read(std::span<const BytesView> keys, Sequence sequence) const {
  Values values(keys.size());
  std::vector<std::size_t> missed;
  Sequence flushed = 0;
  {
    const std::shared_lock lock(rows_mutex_);
    flushed = std::min<Sequence>(sequence, flushed_);
    for (std::size_t i = 0; i < keys.size(); ++i) {
      if (const auto* value = overlay_.find(keys[i], sequence)) {
        if (*value) values[i] = to_bytes(**value);
      } else if (flushed > 0 && keys[i].size() <= kKeyBytesMax && filter_.may_contain(keys[i]) &&
                 !cache_.find(keys[i], flushed, values[i])) {
        missed.push_back(i);
      }
    }
  }
  if (missed.empty()) return values;

  std::ranges::sort(missed, less, [&](std::size_t i) { return keys[i]; });
  std::vector<BytesView> wanted;
  for (const std::size_t i : missed)
    if (wanted.empty() || !equal(wanted.back(), keys[i])) wanted.push_back(keys[i]);
  std::vector<Fetched> fetched(wanted.size());
  TRY(confirm(fetch(wanted, flushed, fetched)));
  std::size_t at = 0;
  for (const std::size_t i : missed) {
    if (!equal(wanted[at], keys[i])) ++at;
    values[i] = fetched[at].value;
  }
  const std::shared_lock lock(rows_mutex_);
  if (flushed != flushed_) return values;  // there may be newer versions
  for (std::size_t i = 0; i < wanted.size(); ++i) cache_.put({wanted[i], fetched[i].value}, fetched[i].since);
  return values;
}

Result<void> TikvStore::fetch(std::span<const BytesView> keys, Sequence sequence, std::span<Fetched> fetched) const {
  auto newest = TRY(newest_versions(client_, keys, sequence, gaps_, Fetch::rows));
  for (std::size_t i = 0; i < keys.size(); ++i) {
    std::optional<StoredVersion>& stored = newest[i];
    if (!stored) continue;
    fetched[i].since = stored->version.sequence;
    fetched[i].value = TRY(value_of(client_, std::move(*stored), forgotten_below_));
  }
  return {};
}

// Each page is read by itself, overlay and cluster as of one moment, so a long scan holds no batch in the overlay.
Result<void> TikvStore::scan(BytesView first, BytesView last, Sequence sequence, const Visit& visit) const {
  std::uint32_t limit = kFirstPageRows;
  for (Bytes from = to_bytes(first); less(from, last);) {
    std::vector<Overlay::Row> recent, stored;
    Sequence flushed = 0;
    {
      const std::shared_lock lock(rows_mutex_);
      flushed = std::min<Sequence>(sequence, flushed_);
      recent = overlay_.range(from, last, sequence, limit);
    }
    RawRange keys{std::move(from), recent.size() == limit ? successor(recent.back().key) : to_bytes(last)};
    if (flushed > 0) TRY(confirm(fetch_page(keys, flushed, limit, recent, stored)));
    std::size_t bytes = 0;
    for (const auto& [key, value] : merged(std::move(recent), std::move(stored), keys.last)) {
      if (!visit(key, *value)) return {};
      bytes += value->size();
    }
    from = std::move(keys.last);
    const std::size_t fitting = limit * std::min(kGrowthMax, kPageBytes / (bytes + 1));
    limit = static_cast<std::uint32_t>(
        std::clamp<std::size_t>(fitting == 0 ? limit / 2 : fitting, kFirstPageRows, kValuesPerScanMax));
  }
  return {};
}

Result<void> TikvStore::fetch_page(RawRange& keys, Sequence sequence, std::uint32_t limit,
                                   std::span<const Overlay::Row> replacing, std::vector<Overlay::Row>& rows) const {
  const auto is_visible = [&](const Version& version) {
    return version.sequence <= sequence && !is_in_gap(gaps_, version.sequence);
  };
  const RawRange range{versions_from(Space::rows, keys.first, sequence), before_versions(Space::rows, keys.last)};
  auto page = TRY(scan_versions(client_, range, limit, Fetch::rows));
  if (page.size() == limit) {
    // If the page ends before the visible version of its last key, the next page starts with that key.
    const Version& reached = page.back().version;
    keys.last = is_visible(reached) ? successor(reached.key) : reached.key;
  }
  for (StoredVersion& stored : page) {
    if (!is_visible(stored.version) || (!rows.empty() && rows.back().key == stored.version.key)) continue;
    if (std::ranges::binary_search(replacing, stored.version.key, less, &Overlay::Row::key)) continue;
    Bytes key = stored.version.key;
    auto value = TRY(value_of(client_, std::move(stored), forgotten_below_));
    rows.push_back({std::move(key), std::move(value)});
  }
  return {};
}

void TikvStore::fill_filter() {
  for (const std::uint8_t tag : KeyFilter::tags()) {
    auto is_complete = fill_filter(tag);
    for (; !is_complete; is_complete = fill_filter(tag)) {
      std::unique_lock lock(shared_->mutex);
      if (shared_->changed.wait_for(lock, kFilterRetryAfter, [&] { return shared_->stopped || shared_->broken; }))
        return;
    }
    if (*is_complete) filter_.mark_complete(tag);
  }
}

// Returns false if the filter is full. An unavailable cluster is not reported, because nothing waits for this scan.
Result<bool> TikvStore::fill_filter(std::uint8_t tag) {
  RawRange rest{before_versions(Space::rows, Bytes{tag}),
                before_versions(Space::rows, Bytes{static_cast<std::uint8_t>(tag + 1)})};
  for (;;) {
    const auto page = TRY(scan_versions(client_, rest, kPageRowsMax, Fetch::keys));
    TRY(confirm({}));
    for (const StoredVersion& stored : page)
      if (!filter_.add(stored.version.key)) return false;
    if (page.size() < kPageRowsMax) return true;
    rest.first = successor(encode_version(page.back().version));
  }
}

}  // namespace hanse::kv::tikv
