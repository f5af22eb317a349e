// SPDX-License-Identifier: Apache-2.0
// Copyright the Hanse authors
#include "server/process/node_process.hpp"

#include "computing/executor/code_caches.hpp"
#include "computing/vm/wasm.hpp"
#include "node/revocation/revocation_record.hpp"
#include "node/stores/encrypted_node.hpp"
#include "node/stores/folder_access.hpp"
#include "node/stores/incoming_stores.hpp"
#include "node/stores/promotion.hpp"
#include "server/backup/channels.hpp"
#include "server/fabric_pages/ca_pages.hpp"
#include "server/fabric_pages/fabric_pages.hpp"
#include "server/process/allocator.hpp"
#include "server/process/node_process_private.hpp"
#include "server/standby/channel_replicas.hpp"

namespace hanse::node {

Result<void> NodeProcess::Impl::divide_memory(const NodeConfig& config) {
  const std::size_t count = kept_group_count(config),
                    total_mb = config.memory_budget_mb.value_or(memory_budget_mb_default(count));
  if (total_mb < memory_budget_mb_min(count))
    return fail(Code::bad_config, "memory_budget_mb = {} is too small: {} group(s) need at least {}", total_mb, count,
                memory_budget_mb_min(count));
  const std::size_t spare_mb = total_mb - memory_budget_mb_min(count);
  if (!channels_mb) {
    const ChannelFiles files{config.folder};
    channels_mb = files.has_settings() ? std::min(total_mb / 3, spare_mb) : 0;
    channel_memory = fabric::ChannelMemory::divide(*channels_mb << 20, count_channels(files));
  }
  const std::size_t of_channels_mb = std::min(*channels_mb, spare_mb);
  constexpr std::size_t kLogMbMin = 128, kLogMbMax = 512;  // A group writes about 10 MB/s under full load.
  if (config.failover.port)
    catch_up_log_mb = std::min(std::clamp(total_mb / 8, kLogMbMin, kLogMbMax), (spare_mb - of_channels_mb) / 2);
  memory = MemoryBudget::divide(total_mb - of_channels_mb - catch_up_log_mb, count);
  log.info("memory budget: {} MiB", total_mb);
  if (total_mb << 20 > memory_limit_bytes())
    log.warn("the memory budget exceeds the {} MiB available to this process; lower [limits] memory_budget_mb",
             memory_limit_bytes() >> 20);
  constexpr std::size_t kHugePagesMbMin = 1'024;
  if (total_mb >= kHugePagesMbMin) use_huge_pages();
  // The arena's, and for each group its execution strand and those for its clients.
  const std::size_t executing = threads.worker_limits().threads + count * (1 + Threads::client_threads());
  executor::bound_code_caches(memory.code / 2 / executing);
  vm::set_wasm_cache_limit(memory.code / 2);
  metrics.gauge("hanse_memory_budget_bytes", "Memory budget of the whole process.")
      .set(static_cast<double>(total_mb << 20));
  return {};
}

Result<void> NodeProcess::Impl::open_development(const GroupFolder& group) {
  const auto of_host = TRY(read_host_config(settings, group, memory.of_group));
  const Log of_group = log.with("group", group.id);
  auto chain = TRY(DevelopmentChain::open(of_host, settings.name, *development, threads, metrics, of_group));
  development_groups.emplace_back(
      port::GroupName{group.id, of_host.key.suite},
      std::make_unique<Development>(std::move(chain), threads, of_group, development->block_interval_ms));
  development_index.open({settings.console.index, of_host.key.suite, "", true},
                         port::local<port::NodePort>(*development_groups.back().second), of_group.with("index"));
  return {};
}

gateway::NodeKeys NodeProcess::Impl::node_keys() {
  gateway::NodeKeys keys;
  const std::lock_guard lock(groups_mutex);
  for (GroupSlot& group : groups)
    if (const auto key = group.key()) keys.emplace(group.name().id, *key);
  return keys;
}

void NodeProcess::Impl::add_web3_paths() {
  for (const GroupSlot& group : groups)
    if (std::ranges::count(settings.rpc.web3_groups, group.name().id) != 0) rpc->add_web3_path(group.for_rpc());
}

Network NodeProcess::Impl::network_of(std::string id) {
  return {[this, id](std::span<const NodeId> to, SharedBytes message) {
            to_gateway.use([&](gateway::PeerNetwork& open) { open.multicast(id, to, std::move(message)); });
          },
          [this, id](SharedBytes message) {
            to_gateway.use([&](gateway::PeerNetwork& open) { open.broadcast(id, std::move(message)); });
          },
          [this, id] {
            gateway::Outlook outlook{.rejects_peers = !development};  // The gateway starts after the groups.
            to_gateway.use([&](gateway::PeerNetwork& open) { outlook = open.outlook(id); });
            auto [read, refused] = certificates.now();
            return NetworkFacts{std::move(outlook.names),
                                std::move(outlook.two_processes),
                                std::move(read),
                                std::move(refused),
                                site_ports->missing_services(),
                                {},
                                site_problems(),
                                outlook.rejects_peers};
          }};
}

std::vector<port::Problem> NodeProcess::Impl::site_problems() {
  std::vector<port::Problem> found;
  if (executors) found = executors->problems();
  if (key_service) std::ranges::move(key_service->problems(), std::back_inserter(found));
  if (backups) std::ranges::move(backups->problems(), std::back_inserter(found));
  std::ranges::move(access->gate().problems(), std::back_inserter(found));
  if (failover) std::ranges::move(failover->problems(), std::back_inserter(found));
  return found;
}

// Other nodes close a session on which a longer frame comes than they take: a client's message must not be one.
void NodeProcess::Impl::start_amop(const NodeConfig& config, const Hash& process) {
  constexpr std::size_t kDataBytesMax = 16u << 20, kBesideData = 64u << 10;
  amop::Identity self{.chain_id = config.chain_id, .process = process};
  if (config.site.rpc_port) self.instance = read_be<std::uint64_t>(self.process.bytes.data()) | 1;
  hello.amop = self;
  amop::KeptLists lists{&*topic_lists};
  if (failover) lists.replicate = std::bind_front(&Failover::replicate_topic_lists, failover.get());
  amop.emplace(
      metrics, std::min(kDataBytesMax, config.gateway.frame_bytes_max - kBesideData),
      [this](const Hash& process, SharedBytes message) {
        to_gateway.use([&](gateway::PeerNetwork& open) { open.send_to_process(process, std::move(message)); });
      },
      std::move(self), std::move(lists));
  if (failover) failover->use_amop(&*amop);
}

Result<void> NodeProcess::Impl::start_gateway(const NodeConfig& config, std::shared_ptr<const net::TlsContext> tls) {
  std::vector<site::RelayedGroup> memberships;
  for (GroupSlot& group : groups)
    if (group.runs() || config.site.gateway_port) memberships.push_back(group.for_gateway());
  const gateway::GatewayConfig p2p = with_record(served_gateway(config));
  const gateway::NodeIdentity self = gateway::identity_of(config.chain_id, [this] { return node_keys(); }, proofs);
  const gateway::ProcessMessages processes{
      [this](const Hash& from, Bytes message) { amop->on_message(from, std::move(message)); },
      [this](const Hash& process, bool connected) { amop->on_peer(process, connected); }};
  if (config.site.gateway_port) {
    auto hub = std::make_unique<site::GatewayHub>(p2p, std::move(tls), self, std::move(memberships), processes);
    site::GatewayHub& for_services = *hub;
    to_gateway.open(*(gateway = std::move(hub)));
    return site_ports->listen_for_gateways(hello, for_services);
  }
  auto started = TRY(gateway::Gateway::start(p2p, self, {memberships.begin(), memberships.end()}, metrics,
                                             log.with("gateway"), processes));
  own_gateway = started.get();
  to_gateway.open(*(gateway = std::move(started)));
  return {};
}

std::vector<gateway::Neighbour> NodeProcess::Impl::neighbours() {
  std::vector<gateway::Neighbour> all;
  to_gateway.use([&](gateway::PeerNetwork& open) { all = open.neighbours(); });
  return all;
}

Result<void> NodeProcess::Impl::serve_rpc_services(const NodeConfig& config) {
  site::RpcOffer offer{
      .amop = &*amop, .neighbours = [this] { return neighbours(); }, .runs_scripts = config.rpc.javascript_tracers};
  for (GroupSlot& group : groups) offer.groups.push_back(group.for_rpc_services());
  return site_ports->listen_for_rpc(hello, std::move(offer), access->for_services());
}

// Those that run. Any thread.
std::vector<console::Ledger> NodeProcess::Impl::ledgers() {
  std::vector<console::Ledger> all;
  all.reserve(development_groups.size());
  for (const auto& [name, group] : development_groups)
    all.push_back({{.group_id = name.id,
                    .suite = name.suite,
                    .node = port::local<port::NodePort>(*group),
                    .health = port::local<port::HealthPort>(*group),
                    .index = port::local<port::IndexPort>(development_index)},
                   &development_index,
                   Network().facts});
  const std::lock_guard lock(groups_mutex);
  for (GroupSlot& group : groups)
    if (group.runs()) all.push_back({group.for_rpc(), &group.index(), network_of(group.name().id).facts});
  return all;
}

Result<void> NodeProcess::Impl::start_console(const NodeConfig& config) {
  if (fabric) fabric_methods = fabric::console_methods(*fabric);
  std::ranges::move(fabric::ca_methods(config.folder), std::back_inserter(fabric_methods));
  const auto audit_log = [&gate = access->gate()] { return gate.has_policy() ? &gate.audit_log() : nullptr; };
  console = TRY(console::Console::start({config, [this] { return ledgers(); }, [this] { return neighbours(); }, *amop,
                                         metrics, log.with("console"), fabric_methods,
                                         fabric ? fabric->health() : nullptr, audit_log, &access->gate()}));
  if (failover) failover->use_console(&console->database());
  return {};
}

rpc::Pages NodeProcess::Impl::console_pages() {
  if (!console) return {};
  rpc::Pages pages = console->pages();
  pages.handler = [this, handle = std::move(pages.handler)](net::HttpRequest request, net::HttpReply reply) {
    if (refusal == Refusal::nobody) handle(std::move(request), std::move(reply));
    else
      reply({.status = 503, .content_type = "text/plain", .body = "the sign-in settings are stale; see /problems\n"});
  };
  return pages;
}

Result<void> NodeProcess::Impl::start_rpc(const NodeConfig& config) {
  std::vector<rpc::GroupEndpoint> endpoints;
  port::Caller<port::DevelopmentPort> development;
  if (!development_groups.empty()) {
    development = port::local<port::DevelopmentPort>(*development_groups.front().second);
    endpoints.push_back(ledgers().front().endpoint);
  }
  // With those that do not run: the web3 port must not pass to another ledger while its own is stopped.
  for (const GroupSlot& group : groups) endpoints.push_back(group.for_rpc());
  // A standby takes over with the Web3 certificate that it has loaded, even if the file has been damaged since.
  rpc::RpcConfig served = served_rpc(config);
  const bool keeps_web3_tls = failover && access->for_services().has_web3_tls();
  if (keeps_web3_tls) {
    served.web3_cert_file.clear();
    served.web3_plain = net::Plain::none;
  }
  rpc = TRY(rpc::Server::start(
      served, std::move(endpoints), *amop, metrics, log.with("rpc"), std::move(development),
      [this] { return neighbours(); }, console_pages(), &access->gate()));
  if (keeps_web3_tls) access->apply_tls(*rpc);
  const auto why_not_ready = [this](const std::string& id) { return fabric->why_not_ready(id); };
  if (fabric) rpc->add_group({.health = fabric->health(), .why_not_ready = why_not_ready});
  for (const GroupSlot& group : groups)
    if (!group.runs()) rpc->remove_group(group.name().id);
  add_web3_paths();
  return {};
}

NodeProcess::NodeProcess(std::unique_ptr<Impl> impl) : impl_(std::move(impl)) {}
NodeProcess::~NodeProcess() = default;

Result<void> NodeProcess::Impl::open_all(const NodeConfig& config) {
  if (config.groups.empty()) return fail(Code::bad_config, "a node needs at least one group");
  TRY(divide_memory(config));
  const bool is_on_disk = config.storage != StorageEngine::memory;
  if (is_on_disk) TRY(finish_incoming_stores(config));
  topic_lists.emplace(is_on_disk ? config.folder + "/amop" : "", config.chain_id);
  TRY(check_encryption(config, log));
  if (is_encrypted(config)) key_service.emplace(keys_file_in(config.folder));
  TRY(access.emplace(settings, metrics, log).load());
  site_ports.emplace(settings, metrics, log);
  if (!development) certificates.refresh(settings, metrics);
  if (config.site.executor_port && !development) executors.emplace(config.executors, metrics, log.with("executors"));
  if (development) return serve(config);
  backups.emplace(config.folder, metrics, log.with("backup"));
  if (!config.failover.port) {
    if (const std::string names = recorded_stale_access(config.folder); !names.empty())
      return fail(Code::bad_config,
                  "these differ from the former primary's: {}. Check them, then run `hanse site accept-files {}`",
                  names, config.folder);
    TRY(leave_pair_if_promoted(config, log));
    return serve(config);
  }
  failover = TRY(Failover::start(settings, access->gate(), *topic_lists, memory.of_group, channel_memory.database,
                                 catch_up_log_mb << 20, threads, metrics, log));
  site_ports->exchange_progress(failover->progress_exchange());
  if (failover->pair().role() == failover::Pair::Role::primary) return lead();
  log.info("{} is on standby, running {}", config.name, config.rpc.client_version);
  takeover_check.update(settings, threads.steady_ms(), true);
  failover->set_obstacle(takeover_check.obstacle(), takeover_check.has_busy_port());
  return serve_status();
}

Result<void> NodeProcess::Impl::serve_status() {
  return failover->serve_console([this] {
    auto found = access->gate().problems();
    if (key_service) std::ranges::move(key_service->problems(), std::back_inserter(found));
    return found;
  });
}

// Lists and certificates may have changed since the settings were read. The repair comes first, because the primary's
// CA bundle is accepted only next to a usable certificate.
Result<void> NodeProcess::Impl::lead() {
  takeover_check.repair(settings, log);
  exchange_settings();
  TRY(load_access_files());
  TRY(failover->start_leading());
  is_leading = true;
  return serve_unless_refused();
}

// A primary refuses someone by not opening their ports. This is called again whenever it may refuse fewer.
Result<void> NodeProcess::Impl::serve_unless_refused() {
  const Refusal before = refusal.exchange(failover->refusal());
  if (rpc) return {};
  failover->close_console();
  if (refusal < Refusal::peers && !gateway) TRY(serve_peers(settings));
  if (before == Refusal::channels && refusal < before) TRY(start_channels());
  return refusal < Refusal::clients ? serve_clients(settings) : serve_status();
}

Result<void> NodeProcess::Impl::start_channels() {
  std::optional<fabric::Replication> replication;
  if (failover) replication = channel_replication(failover->pair());
  fabric_values = read_fabric_values(settings.folder);
  fabric = TRY(fabric::Service::start(settings.folder, channel_memory, replication, threads, metrics,
                                      log.with("fabric"), settings.archive));
  return {};
}

Result<void> NodeProcess::Impl::serve(const NodeConfig& config) {
  TRY(serve_peers(config));
  return serve_clients(config);
}

Result<void> NodeProcess::Impl::serve_peers(const NodeConfig& config) {
  for (const GroupFolder& group : config.groups) {
    if (group.status == GroupStatus::running) {
      TRY(development ? open_development(group) : start_group(group));
    } else {
      const auto slot = slot_for(group);
      log.info("group {} is {}{}", group.id, name_of(group.status), slot ? "" : "; " + slot.error().text);
    }
  }
  // The groups come first: they reject an interrupted restore, and a pair member that has lost its [failover] section.
  if (refusal < Refusal::channels) TRY(start_channels());
  hello.chain_id = config.chain_id;
  if (development) {  // it is alone
    start_amop(config, {});
  } else {
    const auto tls = TRY(gateway::read_tls(served_gateway(config)));
    start_amop(config, tls->certificate_hash());
    TRY(start_gateway(config, tls));
  }
  return executors ? site_ports->listen_for_executors(hello, *executors) : Result<void>();
}

Result<void> NodeProcess::Impl::serve_clients(const NodeConfig& config) {
  if (config.site.rpc_port && !development) TRY(serve_rpc_services(config));
  if (config.console.enabled) TRY(start_console(config));
  TRY(start_rpc(config));
  log.info("{} is serving {} group(s) with {}: web3 {}, native {}, console {}", config.name,
           std::ranges::count(config.groups, GroupStatus::running, &GroupFolder::status), config.rpc.client_version,
           rpc->web3_port(), rpc->native_port(), rpc->console_port());
  if (rpc->wasm_port() != 0) log.info("serving clients of Liquid contracts on port {}", rpc->wasm_port());
  if (backups) backups->start();
  return {};
}

Result<std::unique_ptr<NodeProcess>> NodeProcess::start(NodeConfig config, std::optional<DevelopmentPlan> development) {
  auto impl = std::make_unique<Impl>();
  impl->development = std::move(development);
  auto log = TRY(Log::open(config.log));
  impl->log = log.with("node");
  impl->settings = std::move(config);
  if (const auto opened = impl->open_all(impl->settings); !opened) {
    const Error why = explain(opened.error(), impl->settings.folder);
    impl->log.error("cannot start: {}", why.text);
    return std::unexpected(why);
  }
  return std::unique_ptr<NodeProcess>(new NodeProcess(std::move(impl)));
}

Result<void> NodeProcess::follow_role() {
  if (impl_->failover) impl_->failover->replicate_packages();
  if (impl_->failover) impl_->failover->expire_copies();
  if (impl_->failover && impl_->failover->sync_settings(false)) reload();
  if (!impl_->failover) return {};
  const bool is_primary = impl_->failover->pair().role() == failover::Pair::Role::primary;
  if (impl_->is_leading && (!is_primary || impl_->failover->refusal() >= impl_->refusal)) return {};
  if (!is_primary) {
    impl_->takeover_check.update(impl_->settings, impl_->threads.steady_ms(), false);
    impl_->failover->set_obstacle(impl_->takeover_check.obstacle(), impl_->takeover_check.has_busy_port());
    return {};
  }
  if (impl_->is_leading) {
    reload();
    if (!impl_->rpc) TRY(impl_->load_access_files());
  }
  auto served = impl_->is_leading ? impl_->serve_unless_refused() : impl_->lead();
  if (!served) impl_->log.error("cannot take over: {}", served.error().text);
  else impl_->publish_settings();
  return served;
}

std::chrono::milliseconds NodeProcess::poll_interval() const {
  return std::chrono::milliseconds(impl_->stands_by() ? 5 : impl_->failover ? 50 : 500);
}

bool NodeProcess::must_restart() {
  bool must = impl_->failover && impl_->failover->must_restart();
  for (GroupSlot& group : impl_->groups)
    if (group.must_restart()) must = must || impl_->failover || !impl_->restart_group(group);
  return must;
}

void NodeProcess::answer_copy_requests() {
  for (GroupSlot& group : impl_->groups) group.answer_copy_request();
  if (impl_->failover) impl_->failover->answer_copy_requests();
  answer_channels_copy_request({config().folder}, impl_->fabric.get(), impl_->log);
}

void NodeProcess::answer_group_request() {
  if (!impl_->rpc) return;
  GroupsReport report{.token = requested_token(config().folder)};
  if (std::exchange(impl_->answered_token, report.token) == report.token) return;
  if (const auto followed = impl_->follow_folder(report); !followed) report.error = followed.error().text;
  impl_->publish_settings();
  for (const GroupSlot& group : impl_->groups)
    if (group.runs()) report.groups.try_emplace(group.name().id);
  if (const auto written = write_groups_report(config().folder, report); !written)
    impl_->log.warn("cannot respond to `hanse group`: {}", written.error().text);
}

const NodeConfig& NodeProcess::config() const { return impl_->settings; }

Result<std::string> NodeProcess::dump_state() { return impl_->development_groups.front().second->dump(); }

std::uint16_t NodeProcess::wasm_port() const { return impl_->rpc->wasm_port(); }
std::uint16_t NodeProcess::native_port() const { return impl_->rpc->native_port(); }
std::uint16_t NodeProcess::web3_port() const { return impl_->rpc->web3_port(); }
std::uint16_t NodeProcess::console_port() const { return impl_->rpc->console_port(); }

}  // namespace hanse::node
