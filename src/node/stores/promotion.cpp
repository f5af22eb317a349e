// SPDX-License-Identifier: Apache-2.0
// Copyright the Hanse authors
#include "node/stores/promotion.hpp"

#include <charconv>
#include <filesystem>

#include "node/stores/channel_stores.hpp"
#include "node/stores/closed_group.hpp"
#include "node/stores/open_store.hpp"
#include "os/files.hpp"
#include "storage/kv/format.hpp"
#include "storage/kv/tikv/tikv_admin.hpp"

namespace hanse::node {
namespace {

using failover::StoreMark;

constexpr std::uint32_t kAnswerWithinMs = 3'000;

using StoreAction = std::function<Result<void>(const StorePlace&, std::unique_ptr<kv::KvStore>, const StoreMark&)>;

Result<void> with_store(const NodeConfig& config, const GroupFolder& group, const Log& log, const StoreAction& act) {
  const auto own = TRY(identity_of(group, group.genesis_file));
  const StorePlace place = place_of(config, group, own.genesis, own.key.public_key, {});
  auto store = TRY(open_store(place, log));
  const auto mark = TRY(failover::read_mark(*store));
  return act(place, std::move(store), mark);
}

StoreMark mark_of(const GroupFolder& group) {
  if (is_given_up(group.data_folder)) return {};
  const auto store = kv::open_rocksdb(group.data_folder);
  const StoreMark mark = store ? failover::read_mark(**store).value_or(StoreMark()) : StoreMark();
  return mark.state == StoreMark::State::incomplete ? StoreMark() : mark;
}

// Leaves out the databases that are missing, incomplete or have no history.
failover::Lineage lineage_of(const NodeConfig& config) {
  failover::Lineage lineage;
  const auto add = [&](const std::string& name, const std::string& folder) {
    if (is_given_up(folder)) return;
    const auto store = kv::open_rocksdb(folder);
    if (!store) return;
    const StoreMark mark = failover::read_mark(**store).value_or(StoreMark());
    auto history = failover::read_history(**store, mark.term);
    if (!history || !history->is_known() || mark.state == StoreMark::State::incomplete) return;
    lineage.generation = std::max(lineage.generation, mark.generation);
    lineage.databases.emplace_back(name, std::move(*history));
  };
  for (const GroupFolder& group : config.groups)
    if (group.status == GroupStatus::running) add(group.id, group.data_folder);
  // The groups' marks say whether the channels' databases are complete, and whether their histories are current.
  if (lineage.databases.empty()) return lineage;
  const ChannelFiles channels{config.folder};
  for (const ChannelStore& store : channels.stores()) add(store.name(), channels.folder_of(store));
  return lineage;
}

bool lacks_writes_of(const failover::Lineage& own, const failover::Lineage& other) {
  return failover::find_missing(own, failover::report_of(other)).has_value();
}

Result<failover::Revision> exchange_with_etcd(const FailoverSettings& settings,
                                              const std::optional<failover::Revision>& swap) {
  const auto etcd = TRY(open_etcd(settings, kAnswerWithinMs));
  return etcd->exchange_and_wait(swap);
}

}  // namespace

Result<std::unique_ptr<failover::EtcdClient>> open_etcd(const FailoverSettings& failover, std::uint32_t timeout_ms) {
  std::vector<net::HostPort> endpoints;
  for (const std::string& endpoint : failover.etcd)
    if (auto address = net::parse_host_port(endpoint)) endpoints.push_back(std::move(*address));
  if (endpoints.empty()) return fail(Code::bad_config, "etcd endpoints must be HOST:PORT");
  const auto& [ca_file, cert_file, key_file, user, password_file] = failover.etcd_credentials;
  return failover::EtcdClient::open(
      {std::move(endpoints), failover.key, timeout_ms, ca_file, cert_file, key_file, user, password_file});
}

Result<std::uint64_t> life_in_etcd(const FailoverSettings& failover) {
  const auto known = exchange_with_etcd(failover, failover::write_probe());
  if (known) return known->row ? known->row->life : 0;
  return fail(known.error(), "etcd {}, so nothing was changed: {}",
              known.error().code == Code::unreachable ? "is unavailable" : "cannot be used", known.error().text);
}

Result<void> check_tikv_answers(const NodeConfig& config) {
  if (config.storage != StorageEngine::tikv) return {};
  kv::TikvCluster cluster = cluster_of(config.tikv);
  cluster.timeout = std::chrono::milliseconds(kAnswerWithinMs);
  if (const auto checked = kv::check_tikv(cluster); !checked)
    return fail(Code::unreachable, "TiKV is unavailable, so nothing was changed: {}", checked.error().text);
  return {};
}

// Terms are not comparable if the pair has been created again.
bool has_led_later(const NodeConfig& one, const NodeConfig& other) {
  const auto age = [](const StoreMark& mark) { return std::pair(mark.term, mark.state == StoreMark::State::own); };
  const failover::Lineage of_one = lineage_of(one), of_other = lineage_of(other);
  const bool is_newer = lacks_writes_of(of_other, of_one), is_older = lacks_writes_of(of_one, of_other);
  return std::ranges::any_of(one.groups, [&](const GroupFolder& group) {
    const auto same = std::ranges::find(other.groups, group.id, &GroupFolder::id);
    if (group.status != GroupStatus::running || same == other.groups.end()) return false;
    const StoreMark mine = mark_of(group), theirs = mark_of(*same);
    if (is_newer != is_older && mine.term > 0 && theirs.term > 0) return is_newer;
    return mine.term > 0 && (theirs.pair == 0 || theirs.pair == mine.pair) && age(mine) > age(theirs);
  });
}

std::optional<std::string> find_newer_database(const NodeConfig& one, const NodeConfig& other) {
  const auto missing = failover::find_missing(lineage_of(other), failover::report_of(lineage_of(one)));
  return missing ? std::optional(missing->database) : std::nullopt;
}

Result<void> forget_pair_history(const std::string& folder) {
  const auto store = TRY(kv::open_rocksdb(folder));
  return failover::erase_mark(*store);
}

Freshness check_freshness(const NodeConfig& config) {
  const auto row = exchange_with_etcd(config.failover, std::nullopt).value_or(failover::Revision()).row;
  const auto promotion = read_promotion(config.folder).value_or(std::nullopt);
  if (promotion && (!row || row->life == *promotion)) return Freshness::current;

  const failover::Lineage lineage = lineage_of(config);
  if (row && failover::find_missing(lineage, row->progress)) return Freshness::stale;
  Freshness freshness = Freshness::current;
  for (const GroupFolder& group : config.groups) {
    if (group.status != GroupStatus::running) continue;
    const StoreMark mark = mark_of(group);
    if (mark.objection && failover::find_missing(lineage, mark.objection->report)) return Freshness::stale;
    if (row && row->term >= mark.term && row->holders.contains(group.id)) {
      if (row->holders.at(group.id) != mark.id) return Freshness::stale;
    } else if (mark.state != StoreMark::State::own) {
      return Freshness::stale;
    } else if (mark.term > 0) {
      freshness = Freshness::unknown;
    }
  }
  return freshness;
}

Result<void> check_has_ledger(const std::string& folder, const kv::KvStore& store) {
  const StoreMark mark = TRY(failover::read_mark(store));
  bool has_rows = false;
  auto scanned = store.snapshot()->scan({}, Bytes{kv::kFormatTag}, [&](BytesView, BytesView) {
    has_rows = true;
    return false;
  });
  if (!scanned || (has_rows && mark.state != StoreMark::State::incomplete)) return scanned;
  return fail(Code::refused, "{} is {}; use the pair's other process or restore a backup", folder,
              has_rows ? "an incomplete copy" : "empty");
}

bool has_pair_marks(const NodeConfig& config) {
  return std::ranges::any_of(config.groups, [](const GroupFolder& group) {
    return group.status == GroupStatus::running && mark_of(group).id != 0;
  });
}

Result<void> promote(const NodeConfig& config, bool has_votes, const std::function<Result<void>()>& prepare_channels) {
  const auto life = TRY(config.failover.port ? life_in_etcd(config.failover) : 0);
  const auto check = [&](const StorePlace& place, std::unique_ptr<kv::KvStore> local,
                         const StoreMark& mark) -> Result<void> {
    TRY(check_has_ledger(place.folder, *local));
    if (!config.failover.port && mark.id == 0)
      return fail(Code::refused, "{} is not part of a failover pair and needs no promotion", place.folder);
    if (!has_votes && !can_fetch_again(place))
      return fail(Risk::double_vote,
                  "the group has no quorum without this node, so the node could never resume voting. To resume "
                  "from {}, and lose any newer blocks and votes of this node, add --accept double-vote",
                  place.folder);
    return {};
  };
  const auto prepare = [&](const StorePlace& place, std::unique_ptr<kv::KvStore> local,
                           const StoreMark&) -> Result<void> {
    auto store = TRY(ledger_store(place, std::move(local)));
    const auto ledger = TRY(ledger::Ledger::open(std::move(store), place.genesis, config.history()));
    if (!has_votes) TRY(note_votes_lost(*ledger));
    return {};
  };
  for (const GroupFolder& group : config.groups)
    if (group.status == GroupStatus::running) TRY(with_store(config, group, Log(), check));
  TRY(prepare_channels());
  for (const GroupFolder& group : config.groups)
    if (group.status == GroupStatus::running) TRY(with_store(config, group, Log(), prepare));
  return write_small_file(promotion_file(config.folder), fmt::format("{}\n", life), kPublicMode);
}

std::string promotion_file(const std::string& folder) { return folder + "/promote"; }

Result<std::optional<std::uint64_t>> read_promotion(const std::string& folder) {
  if (std::error_code ignored; !std::filesystem::exists(promotion_file(folder), ignored)) return std::nullopt;
  const auto text = TRY(read_small_file(promotion_file(folder)));
  std::uint64_t life = 0;
  if (std::from_chars(text.data(), text.data() + text.size(), life).ec == std::errc()) return life;
  return fail(Code::bad_config, "{} is not a valid promotion file; delete it", promotion_file(folder));
}

Result<void> remove_promotion(const std::string& folder) {
  std::error_code failed;
  if (std::filesystem::remove(promotion_file(folder), failed)) return sync_path(folder);
  return failed ? fail(Code::io, "cannot remove {}: {}", promotion_file(folder), failed.message()) : Result<void>();
}

Result<void> leave_pair_if_promoted(const NodeConfig& config, const Log& log) {
  const auto promotion = TRY(read_promotion(config.folder));
  if (!promotion) return {};
  for (const GroupFolder& group : config.groups) {
    const bool runs = group.status == GroupStatus::running;
    // promote() did not check the databases of stopped groups.
    const auto leave = [&](const StorePlace&, std::unique_ptr<kv::KvStore> store, const StoreMark& mark) {
      return runs || mark.state == StoreMark::State::own ? failover::erase_mark(*store) : Result<void>();
    };
    if (runs || !is_given_up(group.data_folder)) TRY(with_store(config, group, log, leave));
  }
  return remove_promotion(config.folder);
}

}  // namespace hanse::node
