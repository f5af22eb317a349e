// SPDX-License-Identifier: Apache-2.0
// Copyright the Hanse authors
#include "storage/kv/tikv/open_tikv.hpp"

#include <ranges>
#include <tuple>

#include "storage/kv/format.hpp"
#include "storage/kv/tikv/catalog.hpp"
#include "storage/kv/tikv/tikv_store.hpp"

namespace hanse::kv {
namespace tikv {
namespace {

// A process that still has the lost journal never reaches a batch this far ahead.
constexpr Sequence kGapSize = Sequence{1} << 32;

template <class T>
Result<T> of_journal(Result<T> result) {
  if (result) return result;
  return fail(result.error(), "local TiKV journal: {}", result.error().text);
}

// Returns nothing if the journal belongs to no database yet.
Result<std::optional<Identity>> read_identity(const Snapshot& journal) {
  const auto row = TRY(journal.get(Bytes{kIdentityTag}));
  if (row) return std::optional(TRY(decode_identity(*row)));
  const auto planned = TRY(journal.get(Bytes{kStartTag}));
  if (planned) return std::nullopt;
  bool has_rows = false;
  TRY(journal.scan(Bytes{kFirstOrderedTag}, Bytes{kWitnessTag + 1}, [&](BytesView, BytesView) {
    has_rows = true;
    return false;
  }));
  if (!has_rows) return std::nullopt;
  return fail(Code::corrupt,
              "found data but no TiKV key prefix; this may be a local ledger database instead of a journal");
}

Result<Recovered> read_batches(const Snapshot& journal) {
  Recovered recovered;
  const auto row = TRY(journal.get(Bytes{kProgressTag}));
  if (row) recovered.progress = TRY(decode_progress(*row));
  Result<void> good;
  TRY(journal.scan(Bytes{kBatchTag}, Bytes{kBatchTag + 1}, [&](BytesView key, BytesView value) {
    const Sequence sequence = recovered.progress.flushed + recovered.batches.size() + 1;
    auto batch = Batch::decode(sequence, to_bytes(value));
    if (!equal(key, batch_key(sequence))) good = fail(Code::corrupt, "batch {} is missing or out of order", sequence);
    else if (!batch) good = pass(batch);
    else recovered.batches.push_back(std::move(*batch));
    return good.has_value();
  }));
  TRY(good);
  return recovered;
}

// Under API V1, a region boundary at a raw key stops TiDB. TiDB keeps its metadata under `m`.
Result<void> check_no_tidb(const TikvCluster& cluster) {
  if (!cluster.keyspace.empty()) return {};
  const auto client = TRY(Client::make(cluster, ""));
  const RawRange metadata{{'m'}, {'n'}};
  const auto rows = TRY(client.scan({&metadata, 1}, 1, Fetch::keys, "write"));
  if (rows.empty()) return {};
  return client.named({Code::bad_config,
                       "TiDB uses this cluster with API version 1, and Hanse's keys would break it; use a separate "
                       "cluster, or API version 2 with [tikv] keyspace"});
}

Result<Identity> create_identity(const TikvCluster& cluster, KvStore& journal) {
  TRY(check_no_tidb(cluster));
  const Identity identity{TRY(random_id())};
  WriteBatch batch;
  batch.put(Bytes{kIdentityTag}, encode_identity(identity));
  batch.erase(Bytes{kStartTag});
  TRY(journal.write(batch, true));
  return identity;
}

// The announcement comes first, so that no old journal opens once the gap exists.
Result<Identity> rebuild_identity(const TikvCluster& cluster, KvStore& journal, const StoreId& id) {
  const auto client = TRY(Client::make(cluster, prefix_of(id)));
  const auto before = TRY(read_marks(client));
  const Sequence last = before.announced + kGapSize;
  TRY(put_mark(client, Space::announced, last));
  const auto marks = TRY(read_marks(client));
  TRY(put_gap(client, {marks.completed, last}));
  TRY(put_mark(client, Space::completed, last));
  const Identity identity{id, true};
  WriteBatch batch;
  batch.put(Bytes{kIdentityTag}, encode_identity(identity));
  batch.put(Bytes{kProgressTag}, encode_progress({last, {}}));
  batch.erase(Bytes{kStartTag});
  TRY(journal.write(batch, true));
  return identity;
}

Result<Identity> find_identity(const TikvCluster& cluster, KvStore& journal, const Catalog& catalog, bool has_owner) {
  const auto identity = TRY(of_journal(read_identity(*journal.snapshot())));
  if (identity) return *identity;
  const auto planned = TRY(journal.get(Bytes{kStartTag}));
  const auto current = TRY(has_owner ? catalog.current() : std::optional<StoreId>());
  if (!current || planned == Bytes{std::to_underlying(TikvStart::new_database)})
    return create_identity(cluster, journal);
  if (planned) return rebuild_identity(cluster, journal, *current);
  return fail(Code::corrupt,
              "the journal is empty, but TiKV has this node's ledger under {}; put the journal back, or run `hanse "
              "storage rebuild-journal`",
              prefix_of(*current));
}

Result<std::unique_ptr<TikvStore>> open_store(const TikvCluster& cluster, std::unique_ptr<KvStore> journal,
                                              const TikvOptions& options, const Tuning& tuning) {
  const auto catalog = TRY(Catalog::open(cluster, options.owner));
  if (options.is_reader) TRY(tikv_prefix(*journal));
  const auto identity = TRY(find_identity(cluster, *journal, catalog, !options.owner.empty()));
  auto recovered = TRY(of_journal(read_batches(*journal->snapshot())));
  auto client = TRY(Client::make(cluster, prefix_of(identity.id)));
  const auto marks = TRY(read_marks(client));
  if (marks.announced == 0 && recovered.progress.flushed > 0)
    return client.named(
        {Code::bad_config, fmt::format("this node's ledger ({}) is not in this cluster or keyspace; check the [tikv] "
                                       "section, or see docs/operate/runbooks/sites.md#tikv-lost-data",
                                       client.prefix())});
  TRY(check_completed(client, marks, recovered.progress.flushed));
  const Sequence last = recovered.progress.flushed + recovered.batches.size();
  if (options.held_at.value_or(marks.announced) > last)
    return fail(Code::corrupt,
                "the journal is older than the data in TiKV under {}: it ends at batch {}, but TiKV has batch {}; use "
                "the most recent journal, or move this one away and run `hanse storage rebuild-journal`",
                client.prefix(), last, marks.announced);
  if (identity.has_gaps) recovered.gaps = TRY(read_gaps(client));
  recovered.witnesses = TRY(of_journal(Witnesses::load(*journal->snapshot())));
  recovered.witnesses.catch_up(marks.completed);
  if (!options.owner.empty()) TRY(catalog.make_current(identity.id));
  return std::make_unique<TikvStore>(std::move(client), std::move(journal), std::move(recovered), options, tuning);
}

}  // namespace

Result<std::unique_ptr<KvStore>> open_tuned(const TikvCluster& cluster, std::unique_ptr<KvStore> journal,
                                            const TikvOptions& options, const Tuning& tuning) {
  return open_store(cluster, std::move(journal), options, tuning);
}

}  // namespace tikv

Result<std::unique_ptr<KvStore>> open_tikv(const TikvCluster& cluster, std::unique_ptr<KvStore> journal,
                                           const TikvOptions& options) {
  return tikv::open_tuned(cluster, std::move(journal), options, {});
}

Result<void> begin_tikv_database(const TikvCluster& cluster, KvStore& journal, const std::string& owner) {
  const auto catalog = TRY(tikv::Catalog::open(cluster, owner));
  TRY(catalog.list());  // Reports a wrong API version before the journal is changed.
  const auto identity = TRY(tikv::create_identity(cluster, journal));
  return catalog.add({identity.id});
}

Result<void> plan_tikv_start(KvStore& journal, TikvStart start) {
  WriteBatch batch;
  batch.put(Bytes{tikv::kStartTag}, Bytes{std::to_underlying(start)});
  return journal.write(batch, true);
}

Result<void> rebuild_tikv_journal(const TikvCluster& cluster, KvStore& journal, const std::string& owner,
                                  const std::string& prefix) {
  const auto catalog = TRY(tikv::Catalog::open(cluster, owner));
  auto entries = TRY(catalog.list());
  const auto prefix_of = [](const tikv::Catalog::Entry& entry) { return tikv::prefix_of(entry.id); };
  std::erase_if(entries,
                [&](const auto& one) { return one.generation == 0 || (!prefix.empty() && prefix_of(one) != prefix); });
  if (entries.empty() && !prefix.empty())
    return fail(Code::not_found,
                "it has no ledger under {}; see `hanse storage status`, and name the prefix's group with --group",
                prefix);
  if (entries.empty()) return fail(Code::not_found, "TiKV has no ledger for this node key and genesis");
  if (entries.size() > 1)
    return fail(Code::refused,
                "TiKV has several ledgers for it: {}. The last was opened most recently, but may be an old backup that "
                "was restored in another directory. Choose one with --group and --prefix; see "
                "docs/operate/runbooks/sites.md#lost-journal",
                fmt::join(std::views::transform(entries, prefix_of), ", "));
  TRY(tikv::rebuild_identity(cluster, journal, entries.front().id));
  return {};
}

Result<void> erase_tikv_ranges(const TikvCluster& cluster, std::unique_ptr<KvStore> journal,
                               std::span<const KeyRange> ranges) {
  const auto store = TRY(tikv::open_store(cluster, std::move(journal), {}, {}));
  TRY(flush_all(*store));
  for (const KeyRange& range : ranges) TRY(store->erase_range(range));
  return {};
}

Result<void> read_tikv(const TikvCluster& cluster, const std::string& prefix,
                       const std::function<Result<void>(const Snapshot&)>& read) {
  auto client = TRY(tikv::Client::make(cluster, prefix));
  tikv::Recovered recovered;
  recovered.progress.flushed = TRY(tikv::read_marks(client)).completed;
  if (recovered.progress.flushed >= tikv::kGapSize) recovered.gaps = TRY(tikv::read_gaps(client));
  const tikv::TikvStore store(std::move(client), open_memory(), std::move(recovered), {.is_reader = true}, {});
  return read(*store.snapshot());
}

Result<std::string> tikv_prefix(const KvStore& journal) {
  const auto identity = TRY(tikv::of_journal(tikv::read_identity(*journal.snapshot())));
  if (!identity) return fail(Code::not_found, "the TiKV journal is empty");
  return tikv::prefix_of(identity->id);
}

Result<std::uint64_t> tikv_last_batch(const KvStore& journal) {
  const auto recovered = TRY(tikv::of_journal(tikv::read_batches(*journal.snapshot())));
  return recovered.progress.flushed + recovered.batches.size();
}

}  // namespace hanse::kv
