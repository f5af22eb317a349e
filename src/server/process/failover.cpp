// SPDX-License-Identifier: Apache-2.0
// Copyright the Hanse authors
#include "server/process/failover.hpp"

#include <sys/resource.h>

#include <random>

#include "access/amop/amop.hpp"
#include "access/amop/list_store.hpp"
#include "access/auth/gate.hpp"
#include "access/rpc/monitoring.hpp"
#include "access/site/node_dialer.hpp"
#include "access/site/service_listener.hpp"
#include "base/hex.hpp"
#include "base/utc_time.hpp"
#include "codec/tars.hpp"
#include "fabric/service/credentials.hpp"
#include "node/failover/settings_link.hpp"
#include "node/repair/patch.hpp"
#include "node/settings/settings_sync.hpp"
#include "node/stores/incoming_stores.hpp"
#include "node/stores/open_store.hpp"
#include "node/stores/promotion.hpp"
#include "node/stores/recovery/backup.hpp"
#include "node/stores/replaced_stores.hpp"
#include "os/poll_until.hpp"
#include "server/console/shared_data.hpp"
#include "server/process/group_slot.hpp"
#include "server/standby/channel_replicas.hpp"
#include "server/standby/file_comparison.hpp"
#include "storage/kv/damaged_store.hpp"

namespace hanse::node {
namespace {

using failover::Pair;

constexpr TimeMs kExpiryCheckEveryMs = 10'000, kSettingsSyncEveryMs = 500;

void wait_for(TimeMs limit_ms, const std::function<bool()>& holds) {
  poll_until(std::chrono::milliseconds(limit_ms), holds, std::chrono::milliseconds(1));
}

std::uint64_t bytes_written_to_disk() {
  constexpr std::uint64_t kBlockBytes = 512;
  rusage usage{};
  getrusage(RUSAGE_SELF, &usage);
  return static_cast<std::uint64_t>(usage.ru_oublock) * kBlockBytes;
}

std::optional<ConsoleData> console_data_of(const NodeConfig& config, console::SharedData& data) {
  if (!config.console.enabled || config.storage == StorageEngine::memory) return std::nullopt;
  return ConsoleData{std::bind_front(&console::SharedData::read, &data),
                     std::bind_front(&console::SharedData::write, &data)};
}

}  // namespace

struct Failover::Impl {
  Result<failover::Stores> open_stores(const MemoryShare& memory);
  failover::Staging staging(const kv::StoreMemory& channel_memory) const;
  Result<void> add_channels(const kv::StoreMemory& memory);
  Result<void> open_links();
  void wait_for_first_role(const site::ProgressExchange& progress);
  void expire_copies();
  void report_package_error(const Error& error);
  bool sync_settings(bool is_loading);
  void compare_and_publish(bool is_loading);
  void merge_topic_lists();
  void publish_topic_lists();

  const NodeConfig& config;
  const auth::Gate& gate;
  amop::ListStore& topic_lists;
  Runtime& runtime;
  Registry& metrics;
  const Log log;
  std::map<std::string, std::string> folders = {};  // of the groups' databases
  std::map<std::string, kv::StoreMemory> store_memory = {};
  amop::Amop* amop = nullptr;
  std::vector<Bytes> unmerged_lists = {};  // From the other process. Those that cannot be saved stay here.
  std::string list_error = {};
  std::map<std::string, std::size_t> trie_bytes = {};
  std::string identity = {};
  std::optional<failover::Attachments> attachments = {};
  bool is_peer = false;
  std::optional<PackageReplica> packages = {};
  std::string package_error = {};
  bool is_leading = false;  // start_leading() has been called.
  console::SharedData console_data{console_folder(config.folder)};
  SettingsSync settings{config, log, console_data_of(config, console_data)};
  FileComparison files{config.folder};
  StaleAccess access{config.folder, log};
  std::vector<AccessFile> access_files = {};
  Gauge& confirmed_metric = metrics.gauge(
      "hanse_failover_access_confirmed_timestamp_seconds",
      "When the pair's other process was last known to have the same access policy, CAs and revocations.");
  failover::SettingsLink settings_link = {};
  TimeMs settings_synced_ms = 0, expiry_checked_ms = 0;
  std::unique_ptr<failover::EtcdClient> etcd = {};
  std::unique_ptr<Pair> pair = {};
  std::unique_ptr<site::ServiceListener> listener = {};
  std::unique_ptr<site::NodeDialer> dialer = {};
  rpc::MonitoringPort console = {};
};

Result<failover::Stores> Failover::Impl::open_stores(const MemoryShare& memory) {
  failover::Stores stores;
  std::set<std::string> groups;
  for (const GroupFolder& group : config.groups) {
    if (group.status != GroupStatus::running) continue;
    const auto host = TRY(read_host_config(config, group, memory));
    const StorePlace place = place_of(config, group, host.genesis, host.key.public_key, memory.store);
    TRY(repair::apply_patch(place, log));
    auto store = open_store(place, log);
    if (!store && store.error().code != Code::in_use &&
        (is_given_up(place.folder) || store.error().code == Code::corrupt))
      return fail(store.error(),
                  "{0}. If the other process is the primary, move {1} and {1}.* away instead; this process then copies "
                  "the primary's database",
                  store.error().text, place.folder);
    if (!store) return pass(store);
    stores[group.id] = std::move(*store);
    folders[group.id] = place.folder;
    store_memory[group.id] = place.memory;
    if (!place.tikv) trie_bytes[group.id] = trie_cache_bytes(host);
    groups.insert(fmt::format("{} {} {}", group.id, to_hex(place.self), to_hex(config_hash(host.genesis.config))));
  }
  if (stores.empty()) return fail(Code::bad_config, "[failover] requires at least one running group");
  identity = fmt::format("{} {} {}", kv::kFormatVersion, std::to_underlying(config.storage), fmt::join(groups, " "));
  return stores;
}

failover::Staging Failover::Impl::staging(const kv::StoreMemory& channel_memory) const {
  const auto open = [this, channel_memory](const std::string& name,
                                           const std::string& suffix) -> Result<failover::SharedStore> {
    if (!folders.contains(name)) return open_replica({config.folder}, channel_memory, name, suffix);
    auto store = TRY(kv::open_rocksdb(folders.at(name) + suffix, store_memory.at(name)));
    if (suffix.empty()) kv::start_scrubbing(*store);
    return store;
  };
  return staging_of(config, open);
}

// Checks the Fabric keys now, so that a takeover does not fail on them.
Result<void> Failover::Impl::add_channels(const kv::StoreMemory& memory) {
  if (fabric::has_settings(config.folder)) {
    const auto settings = TRY(fabric::load_settings(config.folder));
    if (settings.peer) TRY(fabric::read_credentials(*settings.peer));
    if (settings.orderer) TRY(fabric::read_orderer_credentials(settings));
    is_peer = settings.peer.has_value();
    identity += fmt::format(" peer={} orderer={}", is_peer, settings.orderer.has_value());
  }
  // Even without fabric.ini, existing databases must follow the primary's, or a later takeover could use old votes.
  attachments = channel_attachments({config.folder}, is_peer, memory, log);
  return {};
}

void Failover::Impl::report_package_error(const Error& error) {
  if (std::exchange(package_error, error.text) != error.text)
    log.error("cannot replicate chaincode packages; install them again after a failover: {}", error.text);
}

// A process that is about to take over still loses conflicts, so that it starts with its former primary's settings.
bool Failover::Impl::sync_settings(bool is_loading) {
  const TimeMs now_ms = runtime.steady_ms();
  auto received = settings_link.take_received();
  if (!received && !is_loading && now_ms - settings_synced_ms < kSettingsSyncEveryMs) return false;
  settings_synced_ms = now_ms;
  if (received) {
    access.receive(*received);
    unmerged_lists = std::move(received->topic_lists);
    files.receive(std::move(received->fingerprints));
    settings.receive(std::move(*received));
  }
  merge_topic_lists();
  publish_topic_lists();
  const bool is_primary = is_leading && pair->role() == Pair::Role::primary;
  const bool has_changed = settings.update(is_primary, is_loading);
  files.update(now_ms, is_primary, settings_link.is_linked());
  compare_and_publish(is_loading);
  return has_changed;
}

// The lists are signed and versioned, so they flow in both directions, whatever [failover] sync_config says.
void Failover::Impl::merge_topic_lists() {
  list_error.clear();
  for (Bytes& bytes : std::exchange(unmerged_lists, {})) {
    const auto list = amop::decode_signed_list(bytes);
    const auto is_new = list ? topic_lists.keep(*list) : pass(list);
    const bool is_unsaved = !is_new && is_new.error().code == Code::io;
    if (amop != nullptr && (is_unsaved || is_new.value_or(false))) amop->adopt_list(*list);
    if (!is_unsaved) continue;
    list_error = "it cannot save the access list of a private topic: " + is_new.error().text;
    unmerged_lists.push_back(std::move(bytes));
  }
}

void Failover::Impl::publish_topic_lists() {
  settings_link.publish_topic_lists([this] {
    std::vector<Bytes> encoded;
    for (const amop::SignedList& list : topic_lists.lists()) encoded.push_back(tars::encode(list));
    return encoded;
  });
}

// The metric has the time before the files were read, so a command knows whether it covers the command's own writes.
// A primary describes the files that it has loaded, so that an edit that it never applied makes no standby stale.
void Failover::Impl::compare_and_publish(bool is_loading) {
  const TimeMs read_at_ms = wall_clock_ms();
  const auto saved = read_access_files(load_node_config(config.folder).value_or(config), gate.policy_files());
  if (is_loading || !is_leading || access.refusal() != Refusal::nobody) access_files = saved;
  access.update(access_files, is_leading, settings_link.is_linked());
  if (access.is_confirmed() && access_files == saved) confirmed_metric.set(static_cast<double>(read_at_ms) / 1'000);
  failover::SettingsOffer offer = settings.offer();
  offer.fingerprints = files.own();
  access.add_digests(offer.fingerprints);
  settings_link.publish(std::move(offer));
}

Result<void> Failover::Impl::open_links() {
  const auto link = TRY(site::link_config(config.site.link, site::Role::node, site::Role::node));
  const auto peer = TRY(net::parse_host_port(config.failover.peer));
  const auto side = [&](bool is_dialed) {
    const auto join = [this, is_dialed](const site::Peer& other) {
      if (is_dialed) dialer->set_ready();
      return settings_link.join(other.channel, is_dialed, pair->join(other.channel, is_dialed));
    };
    return site::LinkSide{{.chain_id = config.chain_id}, site::Role::node, link, metrics, log, join};
  };
  listener = TRY(site::ServiceListener::start(config.site.listen_host, *config.failover.port, 1, side(false)));
  dialer = std::make_unique<site::NodeDialer>(peer, 1, side(true));
  dialer->start();
  return {};
}

// A node's ports for its services open only once it leads, so it listens on them now to learn what the services have
// seen. If it cannot listen, it cannot serve them later either.
void Failover::Impl::wait_for_first_role(const site::ProgressExchange& progress) {
  const site::NodeSettings& own = config.site;
  Registry unpublished;
  std::vector<std::unique_ptr<site::ServiceListener>> listeners;
  for (const auto& [role, port] :
       {std::pair(site::Role::rpc, own.rpc_port), std::pair(site::Role::gateway, own.gateway_port),
        std::pair(site::Role::executor, own.executor_port)}) {
    const auto link = site::link_config(own.link, site::Role::node, role);
    if (!port || !link) continue;
    auto started = site::ServiceListener::start(
        own.listen_host, *port, 1, {{.chain_id = config.chain_id}, role, *link, unpublished, Log(), {}, {}, progress});
    if (started) listeners.push_back(std::move(*started));
  }
  wait_for(TimeMs{3} * own.link.silence_ms, [&] { return pair->role() != Pair::Role::starting; });
}

void Failover::Impl::expire_copies() {
  if (runtime.steady_ms() - expiry_checked_ms < kExpiryCheckEveryMs) return;
  expiry_checked_ms = runtime.steady_ms();
  const auto lacks_room = [](const auto& one) {
    const auto room = one.second->disk_room();
    return room && room->lacks(true);
  };
  expire_previous_stores(config, std::ranges::any_of(pair->groups(), lacks_room), log);
}

Failover::Failover(std::unique_ptr<Impl> impl) : impl_(std::move(impl)) {}

Result<std::unique_ptr<Failover>> Failover::start(const NodeConfig& config, const auth::Gate& gate,
                                                  amop::ListStore& lists, const MemoryShare& memory,
                                                  const kv::StoreMemory& channel_memory, std::size_t log_bytes,
                                                  Runtime& runtime, Registry& metrics, const Log& log) {
  std::unique_ptr<Impl> impl(new Impl{config, gate, lists, runtime, metrics, log.with("failover")});
  const auto promotion = TRY(read_promotion(config.folder));
  failover::Stores stores = TRY(impl->open_stores(memory));
  TRY(impl->add_channels(channel_memory));
  // A start that fails at this port must not have named itself in etcd.
  TRY(net::check_port_is_free(config.site.listen_host, *config.failover.port));
  const std::uint32_t silence_ms = config.site.link.silence_ms;
  impl->etcd = TRY(open_etcd(config.failover, silence_ms));
  failover::EtcdClient& etcd = *impl->etcd;
  impl->sync_settings(true);  // The first offer must be ready before a standby can connect.
  std::random_device entropy;
  impl->pair = TRY(Pair::open({.name = config.name,
                               .identity = impl->identity,
                               .founds = !config.failover.begins_as_standby,
                               .promoted_over = promotion,
                               .silence_ms = silence_ms,
                               .seed = std::uint64_t{entropy()} << 32 | entropy(),
                               .attachments = impl->attachments,
                               .inquiry_ms = silence_ms,
                               .set_aside = std::bind_front(keep_replaced_store, config, impl->log),
                               .trie_bytes = impl->trie_bytes,
                               .disk_bytes = bytes_written_to_disk,
                               .log_bytes = log_bytes,
                               .staging = impl->staging(channel_memory)},
                              std::move(stores), std::bind_front(&failover::EtcdClient::exchange, &etcd), runtime,
                              metrics, impl->log));
  TRY(impl->open_links());
  std::unique_ptr<Failover> started(new Failover(std::move(impl)));
  started->impl_->wait_for_first_role(started->progress_exchange());
  return started;
}

Failover::~Failover() {
  impl_->settings_synced_ms = 0;
  impl_->sync_settings(false);
  pair().record_progress();
  wait_for(impl_->config.site.link.silence_ms,
           [this] { return !pair().has_unsent_rows() && !pair().is_recording_progress(); });
  impl_->console.close();
  pair().stop();
  impl_->listener.reset();
  impl_->dialer->stop();
  if (const auto saved = pair().save_log(); !saved)
    impl_->log.warn("cannot save the catch-up log, so the standby may need a full copy: {}", saved.error().text);
  for (const auto& [group, store] : pair().groups()) store->settle();
  for (const auto& [name, store] : pair().attached()) store->settle();
}

Pair& Failover::pair() { return *impl_->pair; }

site::ProgressExchange Failover::progress_exchange() {
  return {std::bind_front(&Pair::progress, &pair()), std::bind_front(&Pair::check_progress, &pair())};
}

Result<void> Failover::serve_console(std::function<std::vector<port::Problem>()> other_problems) {
  return impl_->console.open(impl_->config.rpc, impl_->metrics, [this, other_problems = std::move(other_problems)] {
    auto found = problems();
    std::ranges::move(other_problems(), std::back_inserter(found));
    return found;
  });
}

void Failover::close_console() { impl_->console.close(); }

Refusal Failover::refusal() const { return impl_->access.refusal(); }

std::vector<port::Problem> Failover::problems() const {
  auto found = impl_->pair->problems();
  std::ranges::move(impl_->settings.problems(), std::back_inserter(found));
  std::ranges::move(impl_->files.problems(), std::back_inserter(found));
  if (auto stale = impl_->access.problem()) found.push_back(std::move(*stale));
  return found;
}

bool Failover::sync_settings(bool is_loading) { return impl_->sync_settings(is_loading); }

void Failover::note_loaded_files() { impl_->compare_and_publish(true); }

void Failover::use_amop(amop::Amop* amop) { impl_->amop = amop; }

void Failover::replicate_topic_lists(std::move_only_function<void()> then) {
  impl_->publish_topic_lists();
  pair().when_delivered(std::move(then));
}

void Failover::set_obstacle(const std::string& why, bool is_certain) {
  pair().set_obstacle(why.empty() ? impl_->list_error : why, is_certain);
}

void Failover::answer_copy_requests() {
  if (pair().role() >= Pair::Role::primary) return;
  for (const auto& [group, store] : pair().groups()) {
    const auto copy = std::bind_front(&kv::KvStore::copy_to, store.get());
    if (const auto answered = answer_copy_request(impl_->folders.at(group), copy); !answered)
      impl_->log.error("cannot copy the database of {}: {}", group, answered.error().text);
  }
}

Result<void> Failover::start_leading() {
  if (const std::string names = impl_->files.unsafe_differences(); !names.empty())
    impl_->log.warn("becoming the primary, although these differ from the other process's: {}", names);
  impl_->is_leading = true;
  impl_->compare_and_publish(true);
  impl_->console_data.use(nullptr);
  impl_->console.close();
  if (impl_->is_peer) {
    auto packages = PackageReplica::open({impl_->config.folder}, pair());
    if (packages) impl_->packages = std::move(*packages);
    else impl_->report_package_error(packages.error());
  }
  return remove_promotion(impl_->config.folder);
}

void Failover::use_console(console::Database* database) { impl_->console_data.use(database); }

void Failover::expire_copies() { impl_->expire_copies(); }

void Failover::replicate_packages() {
  if (!impl_->packages) return;
  if (const auto updated = impl_->packages->update(); !updated) impl_->report_package_error(updated.error());
}

// A primary's groups look after their stores themselves. A channel cannot reopen a database that the pair owns. A
// damaged standby keeps running, and asks for a full copy.
bool Failover::must_restart() {
  for (const auto& [name, store] : pair().attached())
    if (const auto broken = store->broken(); broken && broken->code == Code::io)
      if (takes_writes(ChannelFiles{impl_->config.folder}.copy_name())) return true;
  if (pair().role() >= Pair::Role::primary) return pair().role() == Pair::Role::resigned;
  return std::ranges::any_of(pair().groups(), [this](const auto& one) {
    const auto broken = one.second->broken();
    return broken && broken->code != Code::corrupt && takes_writes(impl_->folders.at(one.first));
  });
}

Result<void> Failover::reload_certificates() {
  const auto link = TRY(site::link_config(impl_->config.site.link, site::Role::node, site::Role::node));
  impl_->listener->set_tls(link.tls);
  impl_->dialer->set_tls(link.tls);
  return impl_->etcd->reload_certificates();
}

}  // namespace hanse::node
