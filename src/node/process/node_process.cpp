// SPDX-License-Identifier: Apache-2.0
// Copyright the Hanse authors
#include "node/process/node_process.hpp"

#include "access/amop/amop.hpp"
#include "computing/executor/code_caches.hpp"
#include "crypto/key_file.hpp"
#include "crypto/x509.hpp"
#include "node/development/development.hpp"
#include "node/folder/certificates.hpp"
#include "node/folder/copy_request.hpp"
#include "node/folder/folder_access.hpp"
#include "node/folder/memory_budget.hpp"
#include "node/folder/open_store.hpp"
#include "node/group/group_host.hpp"
#include "node/process/site_ports.hpp"
#include "node/queries/node_service.hpp"
#include "node/runtime/lifetime_guard.hpp"
#include "node/runtime/threads.hpp"

namespace hanse::node {
namespace {

Result<Genesis> read_genesis(const NodeConfig& config, const GroupFolder& group) {
  auto genesis = Genesis::load(group.genesis_file);
  if (!genesis) return genesis;
  if (genesis->config.group_id != group.id)
    return fail(Code::bad_config, "{} is the genesis of {}, the configuration calls the group {}", group.genesis_file,
                genesis->config.group_id, group.id);
  if (genesis->config.chain_id != config.chain_id)
    return fail(Code::bad_config, "{} is a genesis of chain {}, the configuration says {}", group.genesis_file,
                genesis->config.chain_id, config.chain_id);
  return genesis;
}

}  // namespace

struct NodeProcess::Impl {
  struct Group {
    std::string id;
    std::string data_folder;  // empty: in memory
    Suite suite = Suite::standard;
    std::unique_ptr<GroupHost> host;
    std::unique_ptr<NodeService> service;
    std::unique_ptr<Development> development;  // instead of the two
    std::optional<Epoch> kept_epoch;           // whose configuration stands beside the store

    StorePlace place() const { return {data_folder, host->config().genesis, host->config().key.public_key}; }
  };

  ~Impl() {
    if (rpc)
      rpc->drain([this] {
        for (Group& group : groups)
          if (group.host) group.host->dismiss_clients();
      });
    rpc.reset();
    if (site_ports) site_ports->close();
    to_gateway.close();  // the hosts still run and send: none of them may be inside when it goes
    gateway.reset();
    amop.reset();
    for (Group& group : groups)
      if (group.host) group.host->stop();
    log.info("stopped");
  }

  Result<void> open_all(const NodeConfig& config);
  Result<void> divide_memory(const NodeConfig& config);
  Result<void> open_group(const NodeConfig& config, const GroupFolder& group);
  Result<void> open_development(const NodeConfig& config, const GroupFolder& group, const GroupHostConfig& of_host);
  Result<std::unique_ptr<GroupHost>> open_host(const NodeConfig& config, const GroupFolder& group,
                                               const GroupHostConfig& of_host);
  void keep_newest_config(Group& group);
  bool give_up(const Group& group, const std::string& why);
  void start_amop(const NodeConfig& config);
  Result<void> start_gateway(const NodeConfig& config);
  Result<void> start_rpc(const NodeConfig& config);
  Result<void> serve_rpc_services(const NodeConfig& config);
  std::vector<gateway::Neighbour> neighbours();
  void look_at_certificates();
  void reload_lists();
  void reload_certificates();
  Network network_of(std::string group_id);
  site::RelayedGroup membership_of(GroupHost& host, std::string group_id);

  NodeConfig settings;
  std::optional<DevelopmentPlan> development;
  Log log;
  MemoryBudget memory;
  std::mutex certificates_mutex;                        // of the next two
  std::vector<NetworkFacts::Certificate> certificates;  // as they were read last
  std::string certificates_refused;
  Registry metrics;
  std::optional<SitePorts> site_ports;
  site::Hello hello{.build = kVersion};  // to its services
  Threads threads;
  std::vector<Group> groups;
  LifetimeGuard<gateway::PeerNetwork> to_gateway;
  std::optional<amop::Amop> amop;
  std::unique_ptr<gateway::PeerNetwork> gateway;
  std::unique_ptr<rpc::Server> rpc;
};

Result<void> NodeProcess::Impl::divide_memory(const NodeConfig& config) {
  const std::size_t count = config.groups.size(),
                    total_mb = config.memory_budget_mb.value_or(memory_budget_mb_default(count));
  if (total_mb < memory_budget_mb_min(count))
    return fail(Code::bad_config, "memory_budget_mb = {}: {} group(s) need {} at least", total_mb, count,
                memory_budget_mb_min(count));
  memory = MemoryBudget::divide(total_mb, count);
  // The arena's, and for each group its execution strand and those for its clients.
  const std::size_t executing = threads.worker_limits().threads + count * (1 + Threads::client_threads());
  executor::bound_code_caches(memory.code / executing);
  metrics
      .gauge("hanse_memory_budget_bytes",
             "What the parts of hanse_memory_bytes may take, and the rest of the process with them.")
      .set(static_cast<double>(memory.total));
  return {};
}

Result<void> NodeProcess::Impl::open_group(const NodeConfig& config, const GroupFolder& group) {
  auto genesis = read_genesis(config, group);
  if (!genesis) return pass(genesis);
  const auto key = load_key_file(group.key_file);
  if (!key) return pass(key);
  const Suite suite = genesis->config.suite;
  if (key->suite != suite)
    return fail(Code::bad_config, "{} is a key of the other suite than {}", group.key_file, group.genesis_file);
  group::GroupLimits limits = config.limits;
  limits.pool = bounded(limits.pool, memory.of_group);
  const GroupHostConfig of_host{.key = *key,
                                .genesis = std::move(*genesis),
                                .limits = limits,
                                .history_blocks = config.history_blocks,
                                .spare_bodies_bytes_max = memory.of_group.spare_bodies,
                                .latest_rows_bytes_max = memory.of_group.latest_rows};
  if (development) return open_development(config, group, of_host);
  auto host = open_host(config, group, of_host);
  if (!host) return pass(host);
  if (!(*host)->view()->config().features.has(Feature::governance))
    log.with("group", group.id).warn("{}; `hanse committee new` makes one", kOpenGroup);
  auto service = std::make_unique<NodeService>(**host, config.name);
  (*host)->start(network_of(group.id));
  const bool on_disk = config.storage != StorageEngine::memory;
  groups.push_back({group.id, on_disk ? group.data_folder : "", suite, std::move(*host), std::move(service), {}, {}});
  return {};
}

Result<void> NodeProcess::Impl::open_development(const NodeConfig& config, const GroupFolder& group,
                                                 const GroupHostConfig& of_host) {
  const Log of_group = log.with("group", group.id);
  auto chain = DevelopmentChain::open(of_host, config.name, *development, threads, metrics, of_group);
  if (!chain) return pass(chain);
  groups.push_back({group.id,
                    "",
                    of_host.genesis.config.suite,
                    {},
                    {},
                    std::make_unique<Development>(std::move(*chain), threads, of_group, development->block_interval_ms),
                    {}});
  return {};
}

// A store may open and still hold rows that cannot be read: it is given up like one that does not open.
Result<std::unique_ptr<GroupHost>> NodeProcess::Impl::open_host(const NodeConfig& config, const GroupFolder& group,
                                                                const GroupHostConfig& of_host) {
  const Log of_group = log.with("group", group.id);
  if (config.storage == StorageEngine::memory)
    return GroupHost::open(of_host, kv::open_memory(), threads, metrics, of_group);
  const StorePlace place{group.data_folder, of_host.genesis, of_host.key.public_key, memory.of_group.store};
  for (bool again = false;; again = true) {
    auto store = open_store(place, of_group);
    if (!store) return pass(store);
    auto host = GroupHost::open(of_host, std::move(*store), threads, metrics, of_group);
    if (host || again || host.error().code != Code::corrupt || !can_fetch_again(place)) return host;
    of_group.error("{}: {}", place.folder, host.error().text);
    if (const auto given = give_up_store(place.folder, host.error().text); !given) return pass(given);
  }
}

// As the process reads them. One that cannot be read keeps the gateway from starting.
void NodeProcess::Impl::look_at_certificates() {
  auto read = certificates_of(settings);
  if (!read) return;
  using Kind = NetworkFacts::Certificate::Kind;
  constexpr double kNever = std::numeric_limits<double>::infinity();
  std::map<Kind, double> first_s{{Kind::own, kNever}, {Kind::authority, kNever}};
  const std::lock_guard lock(certificates_mutex);
  for (const NetworkFacts::Certificate& gone : certificates) first_s[gone.kind] = kNever;
  for (const NetworkFacts::Certificate& one : *read)
    first_s[one.kind] =
        std::min(first_s.try_emplace(one.kind, kNever).first->second, static_cast<double>(one.until_ms) / 1000);
  for (const auto& [kind, at_s] : first_s)
    metrics
        .gauge("hanse_certificate_expiry_timestamp_seconds",
               "When the first certificate, authority or revocation list expires that TLS rests on.",
               {{"certificate", kind == Kind::own         ? "own"
                                : kind == Kind::authority ? "authority"
                                                          : "revocation_list"}})
        .set(at_s);
  certificates = std::move(*read);
}

Network NodeProcess::Impl::network_of(std::string id) {
  return {[this, id](std::span<const NodeId> to, SharedBytes message) {
            to_gateway.use([&](gateway::PeerNetwork& open) { open.multicast(id, to, std::move(message)); });
          },
          [this, id](SharedBytes message) {
            to_gateway.use([&](gateway::PeerNetwork& open) { open.broadcast(id, std::move(message)); });
          },
          [this, id] {
            gateway::Outlook outlook;
            to_gateway.use([&](gateway::PeerNetwork& open) { outlook = open.outlook(id); });
            const std::lock_guard lock(certificates_mutex);
            return NetworkFacts{std::move(outlook.names), std::move(outlook.two_processes), certificates,
                                certificates_refused, site_ports->missing_services()};
          }};
}

site::RelayedGroup NodeProcess::Impl::membership_of(GroupHost& host, std::string group_id) {
  site::RelayedGroup membership;
  membership.group_id = std::move(group_id);
  membership.suite = host.config().key.suite;
  membership.node_id = host.config().key.public_key;
  membership.members = [&host] { return host.members(); };
  membership.is_member = [&host](const NodeId& node) { return host.is_member(node); };
  membership.on_message = [&host](const NodeId& from, Bytes message) {
    const RunInline here;
    host.on_message(from, std::move(message));
  };
  membership.on_peer = [&host](const NodeId& peer, bool connected) { host.on_peer(peer, connected); };
  return membership;
}

// Other nodes close a session on which a longer frame comes than they take: a client's message must not be one.
void NodeProcess::Impl::start_amop(const NodeConfig& config) {
  constexpr std::size_t kDataBytesMax = 16u << 20, kBesideData = 64u << 10;
  amop::Identity self{.chain_id = config.chain_id, .process = {}};
  if (!development)
    if (const auto own = x509::load_certificate(config.gateway.cert_file)) self.process = own->fingerprint;
  if (config.site.rpc_port) self.instance = read_be<std::uint64_t>(self.process.bytes.data()) | 1;
  hello.amop = self;
  const bool on_disk = config.storage != StorageEngine::memory;
  amop.emplace(
      metrics, std::min(kDataBytesMax, config.gateway.frame_bytes_max - kBesideData),
      [this](const Hash& process, SharedBytes message) {
        to_gateway.use([&](gateway::PeerNetwork& open) { open.send_to_process(process, std::move(message)); });
      },
      std::move(self), on_disk ? config.folder + "/amop" : "");
}

Result<void> NodeProcess::Impl::start_gateway(const NodeConfig& config) {
  std::vector<site::RelayedGroup> memberships;
  gateway::NodeKeys keys;
  for (Group& group : groups) {
    memberships.push_back(membership_of(*group.host, group.id));
    keys.emplace(group.id, group.host->config().key);
  }
  const gateway::GatewayConfig p2p = served_gateway(config);
  const gateway::NodeIdentity self = gateway::identity_of(config.chain_id, std::move(keys));
  const gateway::ProcessMessages processes{
      [this](const Hash& from, Bytes message) { amop->on_message(from, std::move(message)); },
      [this](const Hash& process, bool connected) { amop->on_peer(process, connected); }};
  if (config.site.gateway_port) {
    auto tls = gateway::read_tls(p2p);
    if (!tls) return pass(tls);
    auto hub = std::make_unique<site::GatewayHub>(p2p, std::move(*tls), self, std::move(memberships), processes);
    site::GatewayHub& for_services = *hub;
    to_gateway.open(*(gateway = std::move(hub)));
    return site_ports->listen_for_gateways(hello, for_services);
  }
  auto started = gateway::Gateway::start(p2p, self, {memberships.begin(), memberships.end()}, metrics,
                                         log.with("gateway"), processes);
  if (!started) return pass(started);
  to_gateway.open(*(gateway = std::move(*started)));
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
  for (Group& group : groups)
    offer.groups.push_back(
        {{port::local<port::NodePort>(*group.service), port::local<port::HealthPort>(*group.service)},
         [&host = *group.host] { return host.view()->head().number; },
         [&host = *group.host] { return host.is_serving(); }});
  return site_ports->listen_for_rpc(hello, std::move(offer));
}

Result<void> NodeProcess::Impl::start_rpc(const NodeConfig& config) {
  std::vector<rpc::GroupEndpoint> endpoints;
  port::Caller<port::DevelopmentPort> development;
  for (Group& group : groups) {
    if (group.development) development = port::local<port::DevelopmentPort>(*group.development);
    endpoints.push_back({group.id, group.suite,
                         group.development ? port::local<port::NodePort>(*group.development)
                                           : port::local<port::NodePort>(*group.service),
                         group.development ? port::local<port::HealthPort>(*group.development)
                                           : port::local<port::HealthPort>(*group.service)});
  }
  auto started = rpc::Server::start(served_rpc(config), std::move(endpoints), *amop, metrics, log.with("rpc"),
                                    std::move(development), [this] { return neighbours(); });
  if (!started) return pass(started);
  rpc = std::move(*started);
  return {};
}

void NodeProcess::Impl::keep_newest_config(Group& group) {
  const auto view = group.host->view();
  if (group.kept_epoch == view->config().epoch) return;
  const auto kept = keep_config(group.place(), view->config());
  if (kept) group.kept_epoch = view->config().epoch;
  else log.error("{}", kept.error().text);
}

bool NodeProcess::Impl::give_up(const Group& group, const std::string& why) {
  const auto given = give_up_store(group.data_folder, why);
  if (!given) log.error("{}", given.error().text);
  return given.has_value();
}

NodeProcess::NodeProcess(std::unique_ptr<Impl> impl) : impl_(std::move(impl)) {}
NodeProcess::~NodeProcess() = default;

Result<void> NodeProcess::Impl::open_all(const NodeConfig& config) {
  if (config.groups.empty()) return fail(Code::bad_config, "a node needs at least one group");
  if (const auto divided = divide_memory(config); !divided) return divided;
  site_ports.emplace(settings, metrics, log);
  if (!development) look_at_certificates();
  for (const GroupFolder& group : config.groups)
    if (const auto opened = open_group(config, group); !opened) return opened;
  hello.chain_id = config.chain_id;
  for (const Group& group : groups) hello.groups.push_back({group.id, group.suite});
  start_amop(config);
  if (!development)  // else it is alone
    if (const auto started = start_gateway(config); !started) return started;
  if (config.site.rpc_port && !development)
    if (auto served = serve_rpc_services(config); !served) return served;
  return start_rpc(config);
}

Result<std::unique_ptr<NodeProcess>> NodeProcess::start(NodeConfig config, std::optional<DevelopmentPlan> development) {
  auto impl = std::make_unique<Impl>();
  impl->development = std::move(development);
  auto log = Log::open(config.log);
  if (!log) return pass(log);
  impl->log = log->with("node");
  impl->settings = config;
  if (const auto opened = impl->open_all(config); !opened) {
    const Error why = explain(opened.error(), config.folder);
    impl->log.error("cannot start: {}", why.text);
    return std::unexpected(why);
  }
  impl->log.info("{} serves {} group(s) with {}: web3 {}, native {}, console {}", config.name, config.groups.size(),
                 config.rpc.client_version, impl->rpc->web3_port(), impl->rpc->native_port(),
                 impl->rpc->console_port());
  return std::unique_ptr<NodeProcess>(new NodeProcess(std::move(impl)));
}

void NodeProcess::Impl::reload_lists() {
  const auto read = load_node_config(settings.folder);
  const auto taken = read ? gateway->set_lists(read->gateway.allow, read->gateway.deny) : pass(read);
  if (!taken) return log.error("the lists stay as they are: {}", taken.error().text);
  log.info("lists read again: {} allowed (0: all), {} denied", read->gateway.allow.size(), read->gateway.deny.size());
}

void NodeProcess::Impl::reload_certificates() {
  auto taken = gateway->reload_certificates();
  if (taken) taken = rpc->reload_certificates();
  if (taken) taken = site_ports->reload_certificates();
  {
    const std::lock_guard lock(certificates_mutex);
    certificates_refused = taken ? "" : taken.error().text;
  }
  if (!taken) return log.error("the certificates stay as they are: {}", taken.error().text);
  look_at_certificates();
  log.info("certificates, authorities and revocation lists read again");
}

void NodeProcess::reload() {
  impl_->log.flush();
  impl_->reload_lists();
  impl_->reload_certificates();
}

bool NodeProcess::must_begin_again() {
  bool must = false;
  for (Impl::Group& group : impl_->groups) {
    if (group.data_folder.empty()) continue;
    impl_->keep_newest_config(group);
    const auto broken = group.host->broken_store();
    if (!broken || (broken->code == Code::corrupt && !can_fetch_again(group.place()))) continue;
    if (!takes_writes(group.data_folder)) continue;  // neither a new store nor the old one would open
    must |= broken->code != Code::corrupt || impl_->give_up(group, broken->text);
  }
  return must;
}

void NodeProcess::answer_copy_requests() {
  for (const Impl::Group& group : impl_->groups) {
    if (group.data_folder.empty()) continue;
    const auto copy = [&](const std::string& to) { return group.host->copy_store(to); };
    if (const auto answered = answer_copy_request(group.data_folder, copy); !answered)
      impl_->log.error("no copy for a backup: {}", answered.error().text);
  }
}

Result<std::string> NodeProcess::dump_state() { return impl_->groups.front().development->dump(); }

std::uint16_t NodeProcess::native_port() const { return impl_->rpc->native_port(); }
std::uint16_t NodeProcess::web3_port() const { return impl_->rpc->web3_port(); }
std::uint16_t NodeProcess::console_port() const { return impl_->rpc->console_port(); }

}  // namespace hanse::node
