// SPDX-License-Identifier: Apache-2.0
// Copyright the Hanse authors
#include "server/process/group_slot.hpp"

#include "base/config_file.hpp"
#include "keys/key_file.hpp"
#include "node/archive/group_archiver.hpp"
#include "node/config/group_status.hpp"
#include "node/queries/current_head.hpp"
#include "node/repair/patch.hpp"
#include "node/repair/repairer.hpp"
#include "node/runtime/client_jobs.hpp"
#include "node/runtime/threads.hpp"
#include "node/snapshot/snapshots.hpp"
#include "node/stores/closed_group.hpp"
#include "node/stores/encrypted_node.hpp"
#include "node/stores/recovery/backup.hpp"
#include "node/stores/store_identity.hpp"
#include "protocol/chain_name.hpp"
#include "server/process/allocator.hpp"
#include "server/process/genesis_check.hpp"
#include "server/process/tikv_monitor.hpp"

namespace hanse::node {
namespace {

constexpr std::size_t kRemoteReadThreads = 8, kRemoteReadsMax = 20'000;

Result<Genesis> read_genesis(const NodeConfig& config, const GroupFolder& group) {
  auto genesis = TRY(Genesis::load(group.genesis_file));
  if (genesis.config.group_id != group.id)
    return fail(Code::bad_config, "{} is the genesis of group {}, but config.ini lists it as {}", group.genesis_file,
                genesis.config.group_id, group.id);
  if (chain_name_of(genesis.config.chain_id) != config.chain_id)
    return fail(Code::bad_config, "{} belongs to chain {}, but config.ini specifies {}", group.genesis_file,
                genesis.config.chain_id, config.chain_id);
  return genesis;
}

// A node that lacks a group's imported state has to join by snapshot, so it fetches the earlier blocks afterwards,
// unless its operator chose otherwise. Block 1 arrives last, and archiving leaves its proposal head in place.
ArchiveConfig archive_config_for(const NodeConfig& config, const ledger::LedgerView& view) {
  ArchiveConfig archive = config.archive;
  if (archive.is_enabled() || config.joining == Joining::snapshot || config.storage != StorageEngine::rocksdb ||
      view.genesis_number() == 0 || (!view.head().lacks_state && view.proposal_head(1)))
    return archive;
  auto file = ConfigFile::load(config.folder + "/config.ini");  // NodeConfig does not tell "no" from an absent key.
  archive.backfill = file && !file->find("archive", "backfill");
  return archive;
}

// Rejects a pair's database. Only etcd knows which one has all votes, because the last primary may have been replaced.
Result<std::unique_ptr<kv::KvStore>> open_unpaired(const StorePlace& place, const Log& log) {
  auto store = open_intact_store(place, log);
  const auto mark = TRY(store ? failover::read_mark(**store) : pass(store));
  if (mark.id == 0) return store;
  return fail(Code::bad_config,
              "{} belongs to a failover pair and may lack this node's latest votes; put the [failover] section "
              "back, or see docs/operate/runbooks/sites.md#no-primary",
              place.folder);
}

// Returns a host that has only the genesis block, in memory, and never votes.
Result<std::unique_ptr<GroupHost>> open_placeholder(GroupHostConfig config, Runtime& runtime, Registry& metrics,
                                                    const Log& log) {
  auto store = kv::open_memory();
  TRY(note_votes_lost(*store));
  config.is_placeholder = true;
  config.may_be_copy = false;
  return GroupHost::open(std::move(config), std::move(store), runtime, metrics, log);
}

std::vector<NodeId> connected_peers(const GroupHost& host) {
  std::vector<NodeId> nodes;
  for (const PeerHead& peer : host.status().core.peers) nodes.push_back(peer.node);
  return nodes;
}

}  // namespace

Result<GroupHostConfig> read_host_config(const NodeConfig& config, const GroupFolder& group,
                                         const MemoryShare& memory) {
  TRY(check_no_partial_restore(config));
  TRY(check_ledger_location(config, group));
  auto genesis = TRY(read_genesis(config, group));
  const auto key = TRY(load_key_file(group.key_file));
  if (key.suite != genesis.config.suite)
    return fail(Code::bad_config, "{} and {} use different crypto suites", group.key_file, group.genesis_file);
  if (key.device && genesis.config.rotation)
    return fail(Code::bad_config,
                "{} is a hardware key and cannot compute the VRF that the rotating committee of group {} requires; use "
                "a key stored in a file",
                group.key_file, group.id);
  group::GroupLimits limits = config.limits;
  limits.pool = bounded(limits.pool, memory);
  return GroupHostConfig{.key = key,
                         .genesis = std::move(genesis),
                         .limits = limits,
                         .history_blocks = config.history_blocks,
                         .history_s = config.history_s,
                         .spare_bodies_bytes_max = memory.spare_bodies,
                         .latest_rows_bytes_max = memory.latest_rows,
                         .trie_bytes_max = memory.spare_bodies / 3 * 2,
                         .state_cache_bytes = memory.state,
                         .has_remote_store = config.storage == StorageEngine::tikv,
                         .write_buffer_bytes = memory.store.write_buffer_bytes};
}

struct GroupSlot::Running {
  Running(std::unique_ptr<GroupHost> opened, std::string data_folder, const std::string& node_name,
          const Network& network, Runtime& runtime, std::optional<SnapshotJoin> join, const Log& log)
      : data_folder(std::move(data_folder)),
        host(std::move(opened)),
        snapshots(*host, network.send, runtime, std::move(join), log),
        genesis(host->config().genesis, network.send,
                [this](const NodeId& peer, bool is_connected) {
                  snapshots.on_peer(peer, is_connected);
                  host->on_peer(peer, is_connected);
                }),
        service(*host, node_name) {}
  StorePlace place() const { return {data_folder, host->config().genesis, host->config().key.public_key}; }

  // Saves the current members outside the database. A restore needs them to tell who may have newer blocks.
  void save_config(const Log& log) {
    const auto view = host->view();
    if (data_folder.empty() || kept_epoch == view->config().epoch) return;
    if (const auto saved = keep_config(place(), view->config())) kept_epoch = view->config().epoch;
    else log.error("{}", saved.error().text);
  }

  // A copy must pass its startup check first, or a quick restart would skip that check.
  void save_identity() {
    if (is_identity_saved || data_folder.empty()) return;
    if (host->config().may_be_copy && host->status().core.startup_target) return;
    is_identity_saved = remember_store(data_folder).has_value();
  }

  bool is_identity_saved = false;
  const std::string data_folder;    // empty: in memory
  std::optional<TikvMonitor> tikv;  // The host's health check uses it.
  const std::unique_ptr<GroupHost> host;
  Snapshots snapshots;
  GenesisCheck genesis;
  NodeService service;
  std::optional<archive::GroupArchiver> archiver;  // Set before the host starts.
  std::optional<repair::Repairer> repairer;        // Set before the host starts.
  std::optional<Epoch> kept_epoch;                 // the epoch that save_config() last saved
  std::atomic<std::size_t> remote_read_count = 0;  // Waiting or running.
  // Set on TiKV, where a read can take seconds. On a link's thread, that would stop the heartbeats and drop the link.
  std::optional<ClientJobs> remote_reads;
};

GroupSlot::GroupSlot(port::GroupName name, Runtime& runtime, Registry& metrics, const Log& log)
    : name_(std::move(name)),
      runtime_(runtime),
      metrics_(metrics),
      log_(log.with("group", name_.id)),
      endpoint_{.group_id = name_.id,
                .suite = name_.suite,
                .node = port::local<port::NodePort>(*this),
                .health = port::local<port::HealthPort>(*this),
                .index = port::local<port::IndexPort>(index_)} {}
GroupSlot::~GroupSlot() { close(); }

// A damaged database that does not open is rebuilt if possible: `damaged` is then set, and the host is a placeholder.
// Otherwise it is replaced. A pair's database stays open, so it is replaced at the next start.
Result<std::unique_ptr<GroupHost>> GroupSlot::open_host(const StorePlace& place, GroupHostConfig config,
                                                        failover::Pair* pair, bool has_archive,
                                                        std::optional<repair::DamagedLedger>& damaged) {
  if (pair == nullptr) {
    TRY(repair::finish_rebuild(place, log_));
    TRY(repair::apply_patch(place, log_));
  }
  TRY(install_fetched_store(place));
  for (bool again = false;; again = true) {
    auto store = pair ? pair->store(name_.id) : open_unpaired(place, log_);
    const bool has_journal = store.has_value();
    if (store) store = served_store(place, std::move(*store), log_);
    const bool is_opened = store.has_value();
    auto tries = pair ? pair->take_tries(name_.id) : nullptr;
    auto host =
        store ? GroupHost::open(config, std::move(*store), runtime_, metrics_, log_, std::move(tries)) : pass(store);
    if (host || again || host.error().code != Code::corrupt) return host;

    if (pair == nullptr && !place.tikv) damaged = TRY(repair::open_damaged_ledger(place));
    if (damaged && repair::can_rebuild(place, *damaged->view, has_archive) &&
        (damaged->votes || can_fetch_again(place))) {
      log_.error("rebuilding {}: {}", place.folder, host.error().text);
      return open_placeholder(std::move(config), runtime_, metrics_, log_);
    }
    damaged.reset();
    if (place.tikv && has_journal && (is_opened || host.error().cause == Cause::tikv_failure)) {
      if (!can_fetch_again(place)) return host;
      TRY(give_up_tikv_data(place.folder, host.error().text));
    }
    TRY(give_up_damaged_store(place, host.error(), log_));
    if (pair) return host;
  }
}

Result<void> GroupSlot::start(const NodeConfig& config, const GroupFolder& group, const MemoryShare& memory,
                              Network network, Executors* executors, failover::Pair* pair) {
  auto of_host = TRY(read_host_config(config, group, memory));
  if (of_host.key.suite != name_.suite)
    return fail(Code::bad_config, "the crypto suite of group {} has changed; restart the node", name_.id);
  memory_ = memory;
  const std::string data_folder = config.storage == StorageEngine::memory ? "" : group.data_folder;
  of_host.executors = executors;
  if (pair) of_host.has_warm_standby = [pair] { return pair->has_warm_standby(); };
  of_host.may_be_copy = pair == nullptr && !data_folder.empty() && may_be_copy(data_folder);
  const StorePlace place = place_of(config, group, of_host.genesis, of_host.key.public_key, memory.store);
  const std::string archive_folder =
      config.archive.directory.empty() ? "" : config.archive.directory + "/group/" + name_.id;
  std::optional<repair::DamagedLedger> damaged;
  auto host = TRY(data_folder.empty() ? GroupHost::open(of_host, kv::open_memory(), runtime_, metrics_, log_)
                                      : open_host(place, of_host, pair, !archive_folder.empty(), damaged));
  const bool is_placeholder = damaged.has_value();
  if (!is_placeholder && !host->view()->config().features.has(Feature::governance))
    log_.warn("{}; create a committee with `hanse committee new`", kOpenGroup);
  std::optional<SnapshotJoin> join;
  const bool lacks_state = host->view()->head().lacks_state;
  if (lacks_state && (pair != nullptr || data_folder.empty()))
    return fail(Code::bad_config, "group {} has imported history, so this node must fetch its state as a snapshot; {}",
                name_.id,
                pair != nullptr ? "restore a backup, or move the database away and start once without [failover]"
                                : "set [storage] engine = rocksdb");
  if (lacks_state || (config.joining == Joining::snapshot && !data_folder.empty() && !is_placeholder))
    join = {data_folder, memory.store};
  running_ = std::make_unique<Running>(std::move(host), is_placeholder ? "" : data_folder, config.name, network,
                                       runtime_, std::move(join), log_);
  if (place.tikv) {
    running_->tikv.emplace(cluster_of(*place.tikv), metrics_, name_.id);
    running_->remote_reads.emplace(kRemoteReadThreads);
  }
  const std::string keys_file = is_encrypted(config) ? keys_file_in(config.folder) : "";
  const ArchiveConfig retention = archive_config_for(config, *running_->host->view());
  running_->archiver.emplace(*running_->host, index_, network.send,
                             archive::ArchiverContext{retention, keys_file, metrics_, log_.with("archive")},
                             damaged ? damaged->view : nullptr);
  GroupHost& running_host = *running_->host;
  running_->repairer.emplace(
      running_host,
      repair::RepairContext{place_of(config, group, running_host.config().genesis, place.self, memory.store),
                            {archive_folder, [&running_host] { return connected_peers(running_host); },
                             std::bind_front(&archive::GroupArchiver::ask, &*running_->archiver)},
                            pair != nullptr,
                            std::move(damaged),
                            log_});
  network.facts = [of_process = std::move(network.facts), &group = *running_] {
    NetworkFacts facts = of_process();
    facts.other_genesis = group.genesis.differences();
    if (group.tikv) std::ranges::move(group.tikv->problems(), std::back_inserter(facts.of_site));
    if (auto problem = group.archiver->problem()) facts.of_site.push_back(std::move(*problem));
    if (auto problem = group.repairer->problem()) facts.of_site.push_back(std::move(*problem));
    return facts;
  };
  running_->save_identity();
  running_->host->start(std::move(network));
  guard_.open(*running_);
  is_stopped_ = false;
  if (is_placeholder) return {};
  const std::string index_folder = data_folder.empty() ? "" : folder_of(group) + "/index";
  index_.open({config.console.index, name_.suite, index_folder, data_folder.empty()}, endpoint_.node,
              log_.with("index"));
  running_->archiver->start();
  return {};
}

void GroupSlot::dismiss_clients() {
  if (running_) running_->host->dismiss_clients();
}

void GroupSlot::begin_handover() {
  if (running_) running_->host->begin_handover();
}

bool GroupSlot::has_handed_over() const { return !running_ || running_->host->status().core.has_handed_over; }

void GroupSlot::close() {
  if (running_) running_->repairer->stop();
  if (running_) running_->archiver->stop();  // A closed index holds no blocks.
  index_.close();
  guard_.close();
  if (!running_) return;
  running_->host->stop();
  running_->save_config(log_);
  running_->save_identity();
  running_.reset();
}

void GroupSlot::stop() {
  is_stopped_ = true;
  close();
  release_free_memory();
}

bool GroupSlot::must_restart() {
  if (!running_) return false;
  Running& group = *running_;
  group.snapshots.expire();
  group.service.expire();
  if (group.snapshots.is_fetched()) return true;
  if (group.data_folder.empty()) return group.host->config().is_placeholder && group.repairer->poll();
  group.save_config(log_);
  group.save_identity();
  const auto broken = group.host->broken_store();
  return group.repairer->poll() || (broken && broken->code != Code::corrupt && takes_writes(group.data_folder));
}

void GroupSlot::answer_copy_request() {
  if (!running_ || (running_->data_folder.empty() && !running_->host->config().is_placeholder)) return;
  const auto copy = [this](const std::string& to) -> Result<void> {
    if (!running_->host->config().is_placeholder) return running_->host->copy_store(to);
    return fail(Code::corrupt, "it is damaged and being rebuilt; `hanse doctor` shows the progress");
  };
  if (const auto answered = node::answer_copy_request(running_->repairer->folder(), copy); !answered)
    log_.error("cannot copy the database for a backup: {}", answered.error().text);
}

template <class Value, class Ask>
Value GroupSlot::ask_or(Value otherwise, const Ask& ask) {
  guard_.use([&](const Running& group) { otherwise = std::invoke(ask, *group.host); });
  return otherwise;
}

// A dropped reply says that the node is stopping, so its text is corrected if only the group was stopped. The code
// stays the same, so that an RPC service tries another node.
template <class Request>
void GroupSlot::handle(Request request, port::ReplyTo<Request> reply) {
  constexpr bool kMayStillRun = std::same_as<Request, port::SubmitTransaction>;
  port::ReplyTo<Request> explained = [this, reply = std::move(reply)](Result<typename Request::Reply> result) mutable {
    if (!result && result.error().code == Code::unreachable && is_stopped_)
      result.error().text =
          "group " + name_.id + " was stopped on this node" +
          (kMayStillRun ? "; check for the receipt on another member before signing the transaction again" : "");
    reply(std::move(result));
  };
  constexpr bool kMayRead = !kMayStillRun && !std::same_as<Request, port::GetHead>;
  guard_.use([&](Running& group) {
    if (group.host->config().is_placeholder && !std::same_as<Request, port::GetStatus>) {
      explained(fail(Code::unreachable, "this node is rebuilding its damaged database of group {}; use another node",
                     name_.id));
    } else if (!kMayRead || !group.remote_reads) {
      group.service.serve(std::move(request), std::move(explained));
    } else if (group.remote_read_count >= kRemoteReadsMax) {
      explained(fail(Code::rate_limited, "too many requests are waiting for TiKV; try again later"));
    } else {
      ++group.remote_read_count;
      group.remote_reads->post([this, &group, request = std::move(request), reply = std::move(explained),
                                requester = RequesterScope::current()]() mutable {
        const RequesterScope scope(std::move(requester));
        guard_.use([&](Running&) { group.service.serve(std::move(request), std::move(reply)); });
        --group.remote_read_count;
      });
    }
  });
}

void GroupSlot::handle(port::GetProblems, port::ReplyTo<port::GetProblems> reply) {
  reply(ask_or(std::vector<port::Problem>(), &GroupHost::problems));
}

std::optional<KeyPair> GroupSlot::key() {
  return ask_or(std::optional<KeyPair>(), [](const GroupHost& host) { return host.config().key; });
}

site::RelayedGroup GroupSlot::for_gateway() {
  site::RelayedGroup membership;
  membership.group_id = name_.id;
  membership.suite = name_.suite;
  membership.node_id = ask_or(NodeId(), [](const GroupHost& host) { return host.config().key.public_key; });
  membership.is_stopped = !runs();
  membership.members = [this] { return ask_or(std::optional(std::vector<NodeId>()), &GroupHost::members); };
  membership.is_member = [this](const NodeId& node) {
    return ask_or(false, [&](const GroupHost& host) { return host.is_member(node); });
  };
  membership.on_message = [this](const NodeId& from, Bytes message) {
    guard_.use([&](Running& group) {
      if (!group.genesis.passes(from, message) || !group.snapshots.passes(from, message)) return;
      if (!group.archiver->passes(from, message)) return;
      constexpr std::size_t kInlineBytesMax = 2u << 10;  // more work would hold up the other peers' messages
      std::optional<RunInline> here;
      if (message.size() <= kInlineBytesMax && !group.remote_reads) here.emplace();
      group.host->on_message(from, std::move(message));
    });
  };
  membership.on_peer = [this](const NodeId& peer, bool is_connected) {
    guard_.use([&](Running& group) { group.genesis.on_peer(peer, is_connected); });
  };
  return membership;
}

site::ServedGroup GroupSlot::for_rpc_services() {
  return {{endpoint_.node, endpoint_.health},
          [this] { return ask_or(BlockNumber(), [](const GroupHost& host) { return host.view()->head().number; }); },
          [this] { return ask_or(false, &GroupHost::is_serving); },
          [this] { return is_stopped_.load(); },
          name_};
}

}  // namespace hanse::node
