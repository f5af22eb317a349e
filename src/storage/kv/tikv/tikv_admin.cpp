// SPDX-License-Identifier: Apache-2.0
// Copyright the Hanse authors
#include "storage/kv/tikv/tikv_admin.hpp"

#include "storage/kv/tikv/catalog.hpp"
#include "storage/kv/tikv/sweep_hold.hpp"

namespace hanse::kv {

Result<void> check_tikv(const TikvCluster& cluster) {
  const auto client = TRY(tikv::Client::make(cluster, "hanse/"));
  const tikv::RawRange nothing{{0}, {1}};
  TRY(client.scan({&nothing, 1}, 1, tikv::Fetch::keys));
  return {};
}

Result<std::vector<TikvStoreInfo>> tikv_stores(const TikvCluster& cluster) {
  const auto client = TRY(tikv::Client::make(cluster, "hanse/"));
  return client.stores();
}

Result<std::vector<TikvDatabase>> tikv_databases(const TikvCluster& cluster, const std::string& owner) {
  const auto catalog = TRY(tikv::Catalog::open(cluster, owner));
  const auto entries = TRY(catalog.list());
  std::vector<TikvDatabase> databases;
  databases.reserve(entries.size());
  for (const auto& entry : entries)
    databases.push_back(
        {tikv::prefix_of(entry.id), entry.generation > 0 && &entry == &entries.back(), entry.generation == 0});
  return databases;
}

Result<std::uint64_t> tikv_announced_batch(const TikvCluster& cluster, const std::string& prefix) {
  const auto client = TRY(tikv::Client::make(cluster, prefix));
  return TRY(tikv::read_marks(client)).announced;
}

Result<std::optional<std::string>> find_open_tikv_database(const TikvCluster& cluster,
                                                           const std::vector<TikvDatabase>& databases,
                                                           std::chrono::milliseconds period) {
  using Activity = std::pair<tikv::Sequence, Bytes>;
  const auto read_activity = [&](const TikvDatabase& database) -> Result<Activity> {
    const auto client = TRY(tikv::Client::make(cluster, database.prefix));
    const auto marks = TRY(tikv::read_marks(client));
    return Activity(marks.announced, TRY(tikv::read_heartbeat(client)));
  };
  std::vector<Activity> before;
  before.reserve(databases.size());
  for (const TikvDatabase& database : databases) before.push_back(TRY(read_activity(database)));
  constexpr int kLookCount = 20;
  for (int look = 0; look < kLookCount && !databases.empty(); ++look) {
    std::this_thread::sleep_for(period / kLookCount);
    for (std::size_t i = 0; i < databases.size(); ++i)
      if (TRY(read_activity(databases[i])) != before[i]) return databases[i].prefix;
  }
  return std::nullopt;
}

// The entry is first demoted, so that a partly deleted database is never recovered, but can be deleted again.
Result<void> delete_tikv_database(const TikvCluster& cluster, const std::string& owner, const std::string& prefix) {
  const auto catalog = TRY(tikv::Catalog::open(cluster, owner));
  const auto entries = TRY(catalog.list());
  const auto entry = std::ranges::find(entries, prefix, [](const auto& one) { return tikv::prefix_of(one.id); });
  if (entry == entries.end()) return fail(Code::not_found, "this node has no database under {} in TiKV", prefix);
  TRY(catalog.add({entry->id}));
  const auto client = TRY(tikv::Client::make(cluster, prefix));
  TRY(client.erase_range({{}, tikv::end_of_keys()}));
  return catalog.remove(entry->id);
}

Result<TikvHold> TikvHold::place(const TikvCluster& cluster, const std::string& prefix) {
  auto client = TRY(tikv::Client::make(cluster, prefix));
  auto hold = TRY(tikv::SweepHold::place(std::move(client)));
  const auto marks = TRY(tikv::read_marks(hold->client()));
  return TikvHold(std::move(hold), marks.announced);
}

Result<void> TikvHold::check() const { return hold_->check(); }

}  // namespace hanse::kv
