// SPDX-License-Identifier: Apache-2.0
// Copyright the Hanse authors
#include "storage/kv/rocksdb/hashed_rows.hpp"

#include <algorithm>
#include <atomic>
#include <bit>
#include <cstring>
#include <limits>
#include <mutex>
#include <span>
#include <vector>

namespace hanse::kv {
namespace {

using rocksdb::Slice;
using Iterator = rocksdb::MemTableRep::Iterator;

constexpr std::size_t kDateSize = 8;
constexpr std::size_t kIteratorBytes = 128;
constexpr std::size_t kFewestSlots = 1'024;
constexpr std::size_t kCacheLine = 64;
constexpr std::size_t kAhead = 12;  // A flush visits entries in random order, and prefetches this far ahead.

void prefetch(const char* entry) {
  __builtin_prefetch(entry);
  __builtin_prefetch(entry + kCacheLine);
}

// An entry is what RocksDB wrote: size, key, sequence number and kind in eight bytes, size, value.
BytesView key_in(const Slice& internal) {
  return {reinterpret_cast<const std::uint8_t*>(internal.data()), internal.size() - 8};
}
BytesView key_of(const char* entry) { return key_in(rocksdb::GetLengthPrefixedSlice(entry)); }

// Entries are scattered in memory, so sorting caches eight key bytes of each and revisits an entry only on a tie.
struct Head {
  std::uint64_t word;
  const char* entry;
};
void sort_from(std::size_t at, std::span<Head> heads, const rocksdb::MemTableRep::KeyComparator& compare) {
  constexpr std::size_t kFew = 8, kLongest = 128;
  bool has_more = false;
  if (heads.size() > kFew && at < kLongest)
    for (std::size_t i = 0; i < heads.size(); ++i) {
      if (i + kAhead < heads.size()) prefetch(heads[i + kAhead].entry);
      Head& head = heads[i];
      const BytesView key = key_of(head.entry);
      std::uint8_t next[8] = {};
      if (at < key.size()) {
        std::ranges::copy(key.subspan(at, std::min(sizeof next, key.size() - at)), next);
        has_more = true;
      }
      head.word = read_be<std::uint64_t>(next);
    }
  if (!has_more) {
    std::ranges::sort(heads, [&](const Head& a, const Head& b) { return compare(a.entry, b.entry) < 0; });
    return;
  }
  std::ranges::sort(heads, {}, &Head::word);
  for (std::size_t first = 0, end = 0; first < heads.size(); first = end) {
    while (end < heads.size() && heads[end].word == heads[first].word) ++end;
    if (end > first + 1) sort_from(at + sizeof(Head::word), heads.subspan(first, end - first), compare);
  }
}

// A pool of iterator storage. RocksDB destroys arena iterators without freeing them, and its Arena type is private.
class Lender {
 public:
  void* take() {
    const std::lock_guard lock(mutex_);
    if (free_.empty()) return all_.emplace_back(std::make_unique<Place>()).get();
    void* place = free_.back();
    free_.pop_back();
    return place;
  }
  void give_back(void* place) {
    const std::lock_guard lock(mutex_);
    free_.push_back(place);
  }

 private:
  struct alignas(std::max_align_t) Place {
    std::byte bytes[kIteratorBytes];
  };
  std::mutex mutex_;
  std::vector<std::unique_ptr<Place>> all_;
  std::vector<void*> free_;
};

// Returns an iterator's storage to the pool. It is the first base class, so it is destroyed last.
class Lent {
 public:
  Lent(Lender* lender, void* place) : lender_(lender), place_(place) {}
  ~Lent() {
    if (lender_ != nullptr) lender_->give_back(place_);
  }
  Lent(const Lent&) = delete;

 private:
  Lender* const lender_;  // Null for a heap iterator, which the caller deletes.
  void* const place_;
};

struct Shared {
  explicit Shared(const HashedKeys& of_keys) : keys(of_keys) {}
  const HashedKeys keys;
  Lender lender;
  std::atomic<std::size_t> last_count{0};  // The previous memtable's key count, used to size the next one.
};

// Precedes each entry, possibly unaligned. It chains a slot's entries from newest to oldest.
struct Link {
  const char* older;  // entry of the same hash, or null
};

class HashedRows final : public rocksdb::MemTableRep {
 public:
  HashedRows(const KeyComparator& compare, rocksdb::Allocator* allocator, rocksdb::Logger* logger,
             std::shared_ptr<Shared> shared)
      : MemTableRep(allocator),
        compare_(compare),
        shared_(std::move(shared)),
        ordered_(rocksdb::SkipListFactory().CreateMemTableRep(compare, allocator, nullptr, logger)) {}

  rocksdb::KeyHandle Allocate(std::size_t size, char** place) override {
    char* with_link = nullptr;
    MemTableRep::Allocate(sizeof(Link) + size, &with_link);
    entry_size_ = size;
    return *place = with_link + sizeof(Link);
  }

  void Insert(rocksdb::KeyHandle handle) override {
    auto* entry = static_cast<char*>(handle);
    const BytesView key = key_of(entry);
    if (is_ordered(key)) return insert_ordered(entry);
    if ((key_count_ + 1) * 4 > slot_count() * 3) grow();
    const auto hash = static_cast<std::uint32_t>(shared_->keys.hash(group_of(key)));
    Slot& slot = table_.load(std::memory_order_relaxed)->find(hash);
    const Link before{slot.newest.load(std::memory_order_relaxed)};
    if (before.older == nullptr) {
      slot.hash = hash;
      ++key_count_;
    }
    if (shared_->keys.are_versioned) note_date(slot, key, before.older != nullptr);
    std::memcpy(entry - sizeof before, &before, sizeof before);
    slot.newest.store(entry, std::memory_order_release);
    ++row_count_;
  }

  bool Contains(const char* entry) const override {
    const Slice wanted = rocksdb::GetLengthPrefixedSlice(entry);
    if (is_ordered(key_of(entry))) return ordered_->Contains(entry);
    const char* found = first_from(wanted);
    return found != nullptr && compare_(found, wanted) == 0;
  }
  void MarkReadOnly() override { shared_->last_count = key_count_; }
  std::size_t ApproximateMemoryUsage() override { return 0; }  // all is the allocator's

  Iterator* GetIterator(rocksdb::Arena* arena) override { return make<AllRows>(arena); }
  Iterator* GetDynamicPrefixIterator(rocksdb::Arena* arena) override { return last_lookup_ = make<RowsOfGroup>(arena); }

  // RocksDB's own Get asks for an iterator on the heap and never deletes it. It cannot be replaced, because LookupKey
  // is not public.
  void Get(const rocksdb::LookupKey& key, void* context, bool (*visit)(void*, const char*)) override {
    last_lookup_ = nullptr;
    MemTableRep::Get(key, context, visit);
    const std::unique_ptr<Iterator> left_behind(last_lookup_);
  }

 private:
  static inline thread_local Iterator* last_lookup_ = nullptr;

  struct Slot {
    std::uint32_t hash;
    std::uint32_t date;  // of the newest row; the writer's alone
    std::atomic<const char*> newest;
  };
  struct Table {
    std::size_t mask;
    Slot* slots;
    // Returns the slot with this hash, or the empty slot where it belongs.
    Slot& find(std::uint32_t hash) const {
      for (std::size_t at = hash & mask;; at = (at + 1) & mask) {
        Slot& slot = slots[at];
        if (slot.newest.load(std::memory_order_acquire) == nullptr || slot.hash == hash) return slot;
      }
    }
  };

  // Iterates over the versions of one key, in order. Point lookups use it.
  class RowsOfGroup final : Lent, public Iterator {
   public:
    RowsOfGroup(const HashedRows& rows, Lender* lender, void* place) : Lent(lender, place), rows_(rows) {}
    ~RowsOfGroup() override { last_lookup_ = nullptr; }  // for a RocksDB that does delete it
    bool Valid() const override { return ordered_ ? ordered_->Valid() : at_ != nullptr; }
    const char* key() const override { return ordered_ ? ordered_->key() : at_; }
    void Seek(const Slice& wanted, const char* entry) override {
      if (rows_.is_ordered(key_in(wanted))) {
        ordered_.reset(rows_.ordered_->GetIterator());
        return ordered_->Seek(wanted, entry);
      }
      ordered_.reset();
      at_ = rows_.first_from(wanted);
    }
    void Next() override {
      if (ordered_) return ordered_->Next();
      at_ = rows_.first_from(rocksdb::GetLengthPrefixedSlice(at_), at_);
    }
    // Point lookups never use these operations.
    void Prev() override { at_ = nullptr; }
    void SeekForPrev(const Slice& /*wanted*/, const char* /*entry*/) override { at_ = nullptr; }
    void SeekToFirst() override { at_ = nullptr; }
    void SeekToLast() override { at_ = nullptr; }

   private:
    const HashedRows& rows_;
    std::unique_ptr<Iterator> ordered_;
    const char* at_ = nullptr;
  };

  // Iterates over all entries in order: first the hashed ones, which are sorted lazily, then the skip list.
  class AllRows final : Lent, public Iterator {
   public:
    AllRows(const HashedRows& rows, Lender* lender, void* place)
        : Lent(lender, place), rows_(rows), ordered_(rows.ordered_->GetIterator()) {}
    bool Valid() const override { return is_hashed_ ? at_ < hashed_.size() : ordered_->Valid(); }
    const char* key() const override { return is_hashed_ ? hashed_[at_].entry : ordered_->key(); }
    void Next() override {
      if (is_hashed_) go_to(at_ + 1);
      else ordered_->Next();
    }
    void Prev() override {
      if (is_hashed_) return static_cast<void>(--at_);  // before the first one: nowhere
      ordered_->Prev();
      if (!ordered_->Valid()) go_to_last_hashed();
    }
    void Seek(const Slice& wanted, const char* entry) override {
      if (rows_.is_ordered(key_in(wanted))) {
        is_hashed_ = false;
        return ordered_->Seek(wanted, entry);
      }
      sort();
      go_to(count_if_before([&](const char* row) { return rows_.compare_(row, wanted) < 0; }));
    }
    void SeekForPrev(const Slice& wanted, const char* entry) override {
      is_hashed_ = false;
      if (rows_.is_ordered(key_in(wanted))) ordered_->SeekForPrev(wanted, entry);
      if (rows_.is_ordered(key_in(wanted)) && ordered_->Valid()) return;
      go_to_last_hashed();
      at_ = count_if_before([&](const char* row) { return rows_.compare_(row, wanted) <= 0; }) - 1;
    }
    void SeekToFirst() override {
      sort();
      go_to(0);
    }
    void SeekToLast() override {
      is_hashed_ = false;
      ordered_->SeekToLast();
      if (!ordered_->Valid()) go_to_last_hashed();
    }

   private:
    void sort() {
      if (!is_sorted_) {
        hashed_ = rows_.sorted();
        is_sorted_ = true;
      }
    }
    void go_to(std::size_t at) {
      if (at + kAhead < hashed_.size()) prefetch(hashed_[at + kAhead].entry);
      at_ = at;
      is_hashed_ = at < hashed_.size();
      if (!is_hashed_) ordered_->SeekToFirst();
    }
    void go_to_last_hashed() {
      sort();
      is_hashed_ = true;
      at_ = hashed_.size() - 1;
    }
    template <class Test>
    std::size_t count_if_before(const Test& is_before) const {
      return static_cast<std::size_t>(std::ranges::partition_point(hashed_, is_before, &Head::entry) - hashed_.begin());
    }

    const HashedRows& rows_;
    const std::unique_ptr<Iterator> ordered_;
    std::vector<Head> hashed_;
    std::size_t at_ = 0;  // of `hashed_`; nowhere when it is not below its size
    bool is_hashed_ = false;
    bool is_sorted_ = false;
  };

  template <class Kind>
  Iterator* make(const rocksdb::Arena* arena) const {
    static_assert(sizeof(Kind) <= kIteratorBytes);
    if (arena == nullptr) return new Kind(*this, nullptr, nullptr);
    void* place = shared_->lender.take();
    return new (place) Kind(*this, &shared_->lender, place);
  }

  static const char* older(const char* entry) {
    Link link{};
    std::memcpy(&link, entry - sizeof link, sizeof link);
    return link.older;
  }
  bool is_ordered(BytesView key) const { return !key.empty() && key[0] >= shared_->keys.first_ordered; }
  BytesView group_of(BytesView key) const { return shared_->keys.are_versioned ? without_version(key) : key; }

  // Returns the first entry at or after `wanted`, or strictly after it if `after` is set.
  const char* first_from(const Slice& wanted, const char* after = nullptr) const {
    const Table* table = table_.load(std::memory_order_acquire);
    if (table == nullptr) return nullptr;
    const BytesView key = key_in(wanted), group = group_of(key);
    const char* best = nullptr;
    const char* entry =
        table->find(static_cast<std::uint32_t>(shared_->keys.hash(group))).newest.load(std::memory_order_acquire);
    for (; entry != nullptr; entry = older(entry)) {
      const BytesView found = key_of(entry);
      if (!std::ranges::equal(group_of(found), group)) continue;  // two groups can have one hash
      const int order = compare_(entry, wanted);
      if (order > 0 || (order == 0 && after == nullptr)) {
        if (best == nullptr || compare_(entry, best) < 0) best = entry;
        if (!shared_->keys.are_versioned) return best;
      } else if (dates_rise_.load(std::memory_order_relaxed) && std::ranges::lexicographical_compare(found, key)) {
        break;
      }
    }
    return best;
  }

  std::vector<Head> sorted() const {
    std::vector<Head> rows;
    const Table* table = table_.load(std::memory_order_acquire);
    if (table == nullptr) return rows;
    rows.reserve(row_count_.load(std::memory_order_relaxed));
    for (std::size_t at = 0; at <= table->mask; ++at)
      if (const char* row = table->slots[at].newest.load(std::memory_order_acquire)) rows.push_back({0, row});
    for (std::size_t i = 0; i < rows.size(); ++i) {
      if (i + kAhead < rows.size()) prefetch(rows[i + kAhead].entry - sizeof(Link));
      if (const char* row = older(rows[i].entry)) rows.push_back({0, row});
    }
    sort_from(0, rows, compare_);
    return rows;
  }

  void insert_ordered(const char* entry) {
    char* copy = nullptr;
    const rocksdb::KeyHandle handle = ordered_->Allocate(entry_size_, &copy);
    std::memcpy(copy, entry, entry_size_);
    ordered_->Insert(handle);
  }

  // While each slot's block numbers arrive in ascending order, a search can stop at the first entry that is too old.
  void note_date(Slot& slot, BytesView key, bool has_earlier) {
    constexpr std::uint64_t kMost = std::numeric_limits<std::uint32_t>::max();
    const std::uint64_t date =
        key.size() > kDateSize ? read_be<std::uint64_t>(key.data() + key.size() - kDateSize) : kMost;
    if (date >= kMost || (has_earlier && date < slot.date)) dates_rise_.store(false, std::memory_order_relaxed);
    slot.date = static_cast<std::uint32_t>(std::min(date, kMost));
  }

  std::size_t slot_count() const {
    const Table* table = table_.load(std::memory_order_relaxed);
    return table == nullptr ? 0 : table->mask + 1;
  }
  // Concurrent readers keep using the old table, which lives as long as the memtable.
  void grow() {
    const Table* before = table_.load(std::memory_order_relaxed);
    const std::size_t count = before != nullptr
                                  ? 2 * (before->mask + 1)
                                  : std::bit_ceil(std::max(kFewestSlots, shared_->last_count.load() * 3 / 2));
    char* memory = nullptr;
    MemTableRep::Allocate(count * sizeof(Slot) + sizeof(Table) + kCacheLine, &memory);
    memory += kCacheLine - reinterpret_cast<std::uintptr_t>(memory) % kCacheLine;
    auto* slots = reinterpret_cast<Slot*>(memory);
    std::uninitialized_value_construct_n(slots, count);
    const auto* table = new (memory + count * sizeof(Slot)) Table{count - 1, slots};
    for (std::size_t i = 0; before != nullptr && i <= before->mask; ++i) {
      const Slot& from = before->slots[i];
      const char* newest = from.newest.load(std::memory_order_relaxed);
      if (newest == nullptr) continue;
      Slot& to = table->find(from.hash);
      to.hash = from.hash;
      to.date = from.date;
      to.newest.store(newest, std::memory_order_relaxed);
    }
    table_.store(table, std::memory_order_release);
  }

  const KeyComparator& compare_;
  const std::shared_ptr<Shared> shared_;
  const std::unique_ptr<MemTableRep> ordered_;
  std::atomic<const Table*> table_{nullptr};
  std::atomic<std::size_t> row_count_{0};
  std::atomic<bool> dates_rise_{true};
  std::size_t key_count_ = 0;   // of different hashes
  std::size_t entry_size_ = 0;  // of what was allocated last, and is inserted next
};

class Factory final : public rocksdb::MemTableRepFactory {
 public:
  explicit Factory(const HashedKeys& keys) : shared_(std::make_shared<Shared>(keys)) {}
  const char* Name() const override { return "hanse.hashed_rows"; }
  using MemTableRepFactory::CreateMemTableRep;
  rocksdb::MemTableRep* CreateMemTableRep(const rocksdb::MemTableRep::KeyComparator& compare,
                                          rocksdb::Allocator* allocator, const rocksdb::SliceTransform* /*prefixes*/,
                                          rocksdb::Logger* logger) override {
    return new HashedRows(compare, allocator, logger, shared_);
  }

 private:
  const std::shared_ptr<Shared> shared_;
};

}  // namespace

BytesView without_version(BytesView key) { return key.size() > kDateSize ? key.first(key.size() - kDateSize) : key; }

std::shared_ptr<rocksdb::MemTableRepFactory> hashed_rows(const HashedKeys& keys) {
  return std::make_shared<Factory>(keys);
}

}  // namespace hanse::kv
