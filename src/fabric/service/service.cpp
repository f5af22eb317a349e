// SPDX-License-Identifier: Apache-2.0
// Copyright the Hanse authors
#include "fabric/service/service.hpp"

#include <pthread.h>

#include <filesystem>
#include <set>

#include "base/text_encoding.hpp"
#include "fabric/discovery/discovery_service.hpp"
#include "fabric/gateway/gateway.hpp"
#include "fabric/orderer/local_orderer.hpp"
#include "fabric/peer/snapshot_service.hpp"
#include "fabric/service/backup.hpp"
#include "fabric/service/channel_archivers.hpp"
#include "fabric/service/client_trust.hpp"
#include "fabric/service/credentials.hpp"
#include "fabric/service/diagnose.hpp"
#include "fabric/service/marks.hpp"
#include "fabric/service/port_limits.hpp"
#include "fabric/service/problems.hpp"
#include "fabric/service/revocation_watch.hpp"
#include "fabric/service/waiting_packages.hpp"
#include "net/http/http_server.hpp"
#include "node/stores/encrypted_node.hpp"
#include "node/stores/store_directory.hpp"
#include "os/files.hpp"

namespace hanse::fabric {
namespace {

namespace fs = std::filesystem;

constexpr auto kPollInterval = std::chrono::milliseconds(250);

// Fails if the joined channel already has a different block with this number.
Result<void> check_same_channel(const BlockSource* joined, const Block& block) {
  if (!joined || block.header.number >= joined->height() || block.header.number < joined->first_block()) return {};
  const Block own = TRY(joined->opened_block(block.header.number));
  if (hash_of(own.header) == hash_of(block.header)) return {};
  return fail(Code::wrong_genesis, "already joined a different channel with this name: block {} does not match",
              block.header.number);
}

// A loop pauses for about one step per queued request, so pauses cost a busy node no more than its work does.
std::chrono::microseconds rest_for(std::size_t queued_count) {
  constexpr std::size_t kQueuedMin = 8, kQueuedMax = 150;
  return std::chrono::microseconds(queued_count < kQueuedMin ? 0 : 20 * std::min(queued_count, kQueuedMax));
}

// What the loops of the two roles have in common.
struct SharedByRoles {
  node::Runtime& runtime;
  Registry& metrics;
  Log log;
  std::int64_t time_window_ms;
  ChannelMemory memory;
  std::optional<Replication> replication;
  SignatureCache cache = {};
  RevokedCertificates revoked = {};  // Changes only within Roles::run_and_wait().
};

// The thread of a peer or an orderer, and what may be used only on that thread.
struct RoleLoop {
  RoleLoop(const char* name, SharedByRoles& shared, const net::Rest& rest)
      : io(1, rest),
        signatures(loop, shared.runtime, shared.cache, shared.revoked),
        databases(loop, shared.memory, shared.replication),
        service{loop, signatures, databases, shared.metrics, shared.log, shared.time_window_ms},
        name(name) {}

  void name_thread() {
    loop.run_and_wait([this] { ::pthread_setname_np(::pthread_self(), name); });
  }

  net::IoPool io;
  net::IoLoop& loop = io.at(0);
  SignatureQueue signatures;
  ChannelDatabases databases;
  const ServiceContext service;
  const char* const name;
};

}  // namespace

// Its functions run within Roles::run_and_wait(), unless they are thread-safe.
struct Service::Impl {
  Impl(Settings read, ChannelMemory memory, std::optional<Replication> replication, node::Runtime& runtime,
       Registry& metrics, const Log& log)
      : settings(std::move(read)),
        runtime(runtime),
        shared{runtime, metrics, log, settings.time_window_s * 1000, memory, std::move(replication)} {}

  // Once the loops have stopped, this thread can safely destroy the remaining members.
  ~Impl() {
    std::unique_ptr<ChannelArchivers> stopping;  // Their threads need the loops until they have ended.
    of_peer.loop.run_and_wait([&] { stopping = std::move(archivers); });
    stopping.reset();
    admin_server.reset();
    of_peer.io.stop();  // It may be waiting for the orderer's loop.
    of_orderer.io.stop();
    queries_stop.request_stop();
    queries.reset();
    orderer.reset();
  }

  Result<void> start_orderer();
  Result<void> start_peer();
  Result<void> open_port(std::function<Result<void>()> open);
  Result<void> listen(GrpcPort port, net::HostPort address, std::shared_ptr<const net::TlsContext> tls,
                      net::GrpcMethods methods);
  Result<void> join(const std::string& block_file);
  void join_waiting();
  void update_marks();
  void update_client_trust();
  void update_revocations();
  OpenStores open_stores() const;
  ChannelProblems find_problems() const;
  void poll();
  void handle(port::GetProblems, port::ReplyTo<port::GetProblems> reply) const {
    std::unique_lock lock(problems_mutex);
    std::vector<port::Problem> found = problems;
    lock.unlock();
    reply(std::move(found));
  }
  Roles roles() const {
    return {of_peer.loop, of_orderer.loop, peer ? &*peer : nullptr, orderer ? &*orderer : nullptr};
  }
  std::size_t waiting_count() const { return orderer ? orderer->waiting_count() : 0; }

  const Settings settings;
  node::Runtime& runtime;
  SharedByRoles shared;
  RoleLoop of_peer{"peer", shared,
                   [this] { return rest_for(waiting_count() + (endorser ? endorser->running_count() : 0)); }};
  RoleLoop of_orderer{"orderer", shared, [this] { return rest_for(waiting_count()); }};
  const ServiceContext& service = of_peer.service;
  ChannelDatabases& databases = of_peer.databases;
  std::optional<Dialer> orderer_dialer, peer_dialer;
  std::optional<Orderer> orderer;
  std::optional<LocalOrderer> local_orderer;  // Set if the node has both roles.
  std::stop_source queries_stop;
  std::unique_ptr<node::Jobs> queries;
  std::optional<Chaincodes> chaincodes;
  std::optional<Peer> peer;
  std::optional<WaitingPackages> waiting_packages;
  std::optional<Endorser> endorser;
  std::optional<Gateway> gateway;
  std::unique_ptr<ChannelArchivers> archivers;  // Null unless [archive] is enabled.
  std::map<GrpcPort, std::unique_ptr<net::GrpcServer>> servers;
  struct BusyPort {
    std::function<Result<void>()> open;
    std::string error;
  };
  std::vector<BusyPort> busy_ports;
  std::optional<ClientTrust> orderer_trust, peer_trust;
  std::unique_ptr<net::HttpServer> admin_server;
  const std::vector<CertificateValidity> certificates = certificate_validities(settings);
  Marks marks{settings.files};
  RevocationWatch revocations{settings.files.folder, shared.revoked};
  std::vector<port::Problem> rejections;  // One for each rejected join block.
  ProblemReport report{service.metrics, service.log};
  Readiness readiness{certificates};
  mutable std::mutex problems_mutex;
  std::vector<port::Problem> problems;
  std::map<std::string, std::string> why_not_ready;  // of every channel
};

// After a takeover, a hung primary may still hold the ports, or a floating address may not have moved yet. That must
// not keep the node's groups from running, so poll() tries again.
Result<void> Service::Impl::open_port(std::function<Result<void>()> open) {
  auto opened = open();
  if (opened || opened.error().code != Code::io || !databases.is_replicated()) return opened;
  busy_ports.push_back({std::move(open), opened.error().text});
  return {};
}

Result<void> Service::Impl::listen(GrpcPort port, net::HostPort address, std::shared_ptr<const net::TlsContext> tls,
                                   net::GrpcMethods methods) {
  net::GrpcServerConfig config = limited_grpc_config(port, settings.limits, methods, service.metrics);
  config.address = std::move(address);
  config.tls = std::move(tls);
  return open_port([this, port, config = std::move(config), methods = std::move(methods)]() -> Result<void> {
    net::IoLoop& loop = port == GrpcPort::orderer ? of_orderer.loop : of_peer.loop;
    auto server = TRY(net::GrpcServer::start(loop, config, methods));
    servers[port] = std::move(server);
    return {};
  });
}

Result<void> Service::Impl::start_orderer() {
  const auto own = TRY(read_orderer_credentials(settings));
  for (const std::string& warning : own.warnings) service.log.warn("{}", warning);
  revocations.add_organisation(own.msp.config(), settings.orderer->msp_folder, own.admin_tls->files().authorities.text);
  orderer_dialer.emplace(of_orderer.loop, own.tls, settings.reached_at);
  orderer.emplace(OrdererContext{of_orderer.service,
                                 runtime,
                                 *orderer_dialer,
                                 {own.signer, own.by_tls},
                                 settings.files.role_folder(node::kOrdererRole),
                                 settings.orderer->requires_client_auth,
                                 settings.files.left_folder()});
  TRY(listen(GrpcPort::orderer, {settings.listen_host, settings.orderer->port}, own.server_tls, orderer->methods()));
  if (settings.orderer->requires_client_auth) orderer_trust.emplace(own, service.log);
  const net::HttpServerConfig admin_config = limited_admin_config(
      {.host = settings.listen_host, .port = settings.admin_port, .tls = own.admin_tls, .plain = net::Plain::none},
      settings.limits);
  const auto serve_admin = [this](const net::HttpRequest& request, net::HttpReply reply) {
    auto reply_later = [this, reply = std::move(reply)](net::HttpResponse response) mutable {
      of_orderer.databases.when_replicated(
          [reply = std::move(reply), response = std::move(response)]() mutable { reply(std::move(response)); });
    };
    roles().run_and_wait([&] {
      answer_participation(*orderer, request, std::move(reply_later));
      if (local_orderer) local_orderer->update();
      update_marks();
    });
  };
  const auto open_admin_port = [=, this]() -> Result<void> {
    admin_server = TRY(net::HttpServer::start(of_peer.io, admin_config, serve_admin));
    return {};
  };
  TRY(open_port(open_admin_port));
  orderer->start();
  service.log.info("Fabric orderer of {} listening on port {}, osnadmin on port {}", own.msp.id(),
                   settings.orderer->port, settings.admin_port);
  return {};
}

Result<void> Service::Impl::start_peer() {
  auto own = TRY(read_credentials(*settings.peer));
  for (const std::string& warning : own.warnings) service.log.warn("{}", warning);
  revocations.add_organisation(own.msp.config(), settings.peer->msp_folder, "");
  const auto invoke = [this](const Invocation& caller, const std::string& name, ChaincodeInput input,
                             Completed completed) {
    endorser->invoke_for(caller, name, std::move(input), std::move(completed));
  };
  if (orderer) local_orderer.emplace(*orderer, of_orderer.loop, of_peer.loop, runtime).update();
  const auto own_orderer = [this](const std::string& id) { return local_orderer ? local_orderer->find(id) : nullptr; };
  queries = runtime.client_jobs();
  chaincodes.emplace(ChaincodeSettings{fs::absolute(settings.files.packages_folder()), settings.peer->msp_id,
                                       fmt::format("{}:{}", kChaincodeHost, settings.chaincode_port), own.tls,
                                       settings.variables, settings.builds_chaincode, settings.is_development,
                                       settings.chaincode_timeout_ms, settings.builders},
                     SessionContext{of_peer.loop, runtime, *queries, queries_stop.get_token(), invoke},
                     service.log.with("chaincode"));
  TRY(open_port([this] { return chaincodes->start(); }));
  peer_dialer.emplace(of_peer.loop, own.tls, settings.reached_at);
  peer.emplace(PeerContext{service, runtime, *peer_dialer, *chaincodes, own.signer,
                           settings.files.role_folder(node::kPeerRole), settings.peer_address, settings.bootstrap,
                           own_orderer, settings.peer->requires_client_auth, settings.files.snapshots_folder(),
                           settings.follows_couchdb, settings.elects_leader, settings.reference_peer,
                           settings.internal_address, settings.private_push_timeout, settings.has_couchdb_reads},
               std::move(own.msp));
  endorser.emplace(*peer);
  gateway.emplace(*peer, *endorser, [this](Envelope envelope, auto reply) {
    local_orderer->broadcast(std::move(envelope), std::move(reply));
  });
  net::GrpcMethods methods = peer->methods();
  methods.merge(endorser->methods());
  methods.merge(gateway->methods());
  methods.merge(snapshot_methods(*peer));
  methods.merge(discovery_methods(*peer, *queries));
  TRY(listen(GrpcPort::peer, {settings.listen_host, settings.peer->port}, own.server_tls, std::move(methods)));
  if (settings.peer->requires_client_auth) peer_trust.emplace(own, service.log);
  TRY(listen(GrpcPort::chaincode, {kChaincodeHost, settings.chaincode_port}, nullptr, chaincodes->methods()));
  peer->start();
  waiting_packages.emplace(*peer, settings.files.install_folder());
  service.log.info("Fabric peer of {} listening on port {}", settings.peer->msp_id, settings.peer->port);
  return {};
}

// Joins the roles that the block applies to. A role that has already joined is skipped.
Result<void> Service::Impl::join(const std::string& block_file) {
  const auto bytes = TRY(read_small_file(block_file));
  const auto block = TRY(unmarshal<Block>(bytes, "Block"));
  const auto config = TRY(ChannelConfig::from(block));
  const bool orders = orderer && orderer->keys().votes_in(*config);
  const bool peers = peer && (!orders || (config->organisation(settings.peer->msp_id) && block.header.number == 0));
  if (!orders && !peers) return fail(Code::bad_config, "this orderer is not in the channel's consenter set");
  if (orders) TRY(check_same_channel(orderer->find(config->id).get(), block));
  if (peers) TRY(check_same_channel(peer->find(config->id), block));
  if (orders && !orderer->find(config->id)) TRY(orderer->join(block));
  if (local_orderer) local_orderer->update();
  if (peers && !peer->find(config->id)) TRY(peer->join(block));
  return {};
}

// Joins with each block in fabric/join and removes it. If that fails, writes the reason to NAME.refused.
void Service::Impl::join_waiting() {
  std::error_code ignored;
  rejections.clear();
  for (const fs::path& file : std::set<fs::path>(fs::directory_iterator(settings.files.join_folder(), ignored), {})) {
    if (file.extension() == ".refused")
      if (const auto why = read_small_file(file))
        rejections.push_back({port::ProblemKind::behind, port::Severity::warning,
                              "cannot join a channel: " + printable(*why),
                              fmt::format("fix the cause and rerun `hanse channel join`, or rm {}", file.string())});
    if (file.extension() != ".block") continue;
    const fs::path rejection = fs::path(file).replace_extension("refused");
    fs::remove(rejection, ignored);
    if (const auto joined = join(file); !joined) {
      service.log.error("cannot join a channel with {}: {}", file.string(), joined.error().text);
      std::ignore = write_small_file(rejection, joined.error().text, kPublicMode);
    }
    databases.when_replicated([file] { std::ignore = node::remove_tree(file); });
  }
}

void Service::Impl::update_marks() {
  Marks::Joined joined;
  if (peer)
    for (const auto& [id, channel] : peer->channels()) joined[{node::kPeerRole, id}];
  if (orderer)
    for (const auto& [id, channel] : orderer->channels()) {
      std::optional<OrdererMark>& mark = joined[{node::kOrdererRole, id}];
      if (const ConfigPtr config = channel->config()) mark = mark_for(*config, orderer->keys().votes_in(*config));
    }
  marks.update(joined);
}

void Service::Impl::update_client_trust() {
  if (peer_trust && servers.contains(GrpcPort::peer)) {
    std::vector<ConfigPtr> configs;
    for (const auto& [id, channel] : peer->channels()) configs.push_back(channel->config());
    peer_trust->update(*servers.at(GrpcPort::peer), std::move(configs));
  }
  if (orderer_trust && servers.contains(GrpcPort::orderer)) {
    std::vector<ConfigPtr> configs;
    for (const auto& [id, channel] : orderer->channels())
      configs.push_back(channel->onboarding_config() ? channel->onboarding_config() : channel->config());
    orderer_trust->update(*servers.at(GrpcPort::orderer), std::move(configs));
  }
}

void Service::Impl::update_revocations() {
  std::vector<ConfigPtr> configs;
  if (peer)
    for (const auto& [id, channel] : peer->channels()) configs.push_back(channel->config());
  if (orderer)
    for (const auto& [id, channel] : orderer->channels()) configs.push_back(channel->config());
  revocations.update(std::move(configs));
}

OpenStores Service::Impl::open_stores() const {
  OpenStores open;
  if (peer)
    for (const auto& [id, channel] : peer->channels()) open[{node::kPeerRole, id}] = channel->state().view->store;
  if (orderer)
    for (const auto& [id, channel] : orderer->channels())
      if (channel->store()) open[{node::kOrdererRole, id}] = channel->store();
  return open;
}

ChannelProblems Service::Impl::find_problems() const {
  ChannelProblems all = problems_of(roles());
  if (archivers) archivers->add_problems(all);
  for (auto& [id, problems] : all) {
    if (!id.empty() && !busy_ports.empty())
      problems.push_back({port::ProblemKind::halted, port::Severity::error, "listener: " + busy_ports.front().error,
                          "stop the old primary, or move the address to this machine; the node keeps trying"});
    for (port::Problem& one : problems) one.text = fmt::format("channel {}, {}", id, one.text);
  }
  for (const node::ChannelStore& store : settings.files.lost())
    all[store.id].push_back(lost_store_problem(settings.files, store));
  for (const CertificateValidity& one : certificates)
    if (const auto problem = expiry_problem(one, wall_ms())) all[""].push_back(*problem);
  all[""].insert(all[""].end(), rejections.begin(), rejections.end());
  std::ranges::move(revocations.problems(), std::back_inserter(all[""]));
  if (peer && !peer->snapshot_join().failure().empty())
    all[""].push_back({port::ProblemKind::behind, port::Severity::warning, peer->snapshot_join().failure(),
                       "fix the cause and rerun `hanse channel join-snapshot`"});
  if (chaincodes)
    for (const std::string& warning : chaincodes->sandbox_warnings())
      all[""].push_back(
          {port::ProblemKind::access_control, port::Severity::warning, warning,
           "set [chaincode] sandbox in fabric.ini and restart the node; see docs/operate/chaincode-sandbox.md"});
  if (waiting_packages)
    for (const std::string& failure : waiting_packages->failures())
      all[""].push_back({port::ProblemKind::behind, port::Severity::warning, failure,
                         "fix the cause and restart the node, or remove the file if the package is not needed"});
  return all;
}

void Service::Impl::poll() {
  for (BusyPort& port : std::exchange(busy_ports, {})) std::ignore = open_port(std::move(port.open));
  if (local_orderer) local_orderer->update();
  join_waiting();
  update_marks();
  update_client_trust();
  update_revocations();
  if (archivers) archivers->update();
  report.update_memory(open_stores(), databases.memory());
  if (orderer) report.update_quorum_margins(*orderer);
  const ChannelProblems by_channel = find_problems();
  report.publish(by_channel, runtime.steady_ms());
  std::vector<port::Problem> found;
  for (const auto& [id, of_one] : by_channel) found.insert(found.end(), of_one.begin(), of_one.end());
  auto reasons = readiness.evaluate(roles(), by_channel, runtime.steady_ms());
  const std::lock_guard lock(problems_mutex);
  problems = std::move(found);
  why_not_ready = std::move(reasons);
  // run_and_wait() would swallow an exception, and polling would stop unnoticed.
  of_peer.loop.after(kPollInterval, [this] { roles().run_and_wait([this]() noexcept { poll(); }); });
}

Result<std::unique_ptr<Service>> Service::start(const std::string& node_folder, ChannelMemory memory,
                                                std::optional<Replication> replication, node::Runtime& runtime,
                                                Registry& metrics, const Log& log, const node::ArchiveConfig& archive) {
  if (!has_settings(node_folder)) return nullptr;
  auto settings = TRY(load_settings(node_folder));
  auto impl = std::make_unique<Impl>(std::move(settings), memory, std::move(replication), runtime, metrics, log);
  std::error_code error;
  const bool is_encrypted = fs::exists(node::keys_file_in(node_folder), error) || error;
  const node::archive::ArchiverContext archiving{archive, is_encrypted ? node::keys_file_in(node_folder) : "", metrics,
                                                 log.with("archive")};
  Result<void> started;
  impl->of_peer.name_thread();
  impl->of_orderer.name_thread();
  impl->roles().run_and_wait([&] {
    if (impl->settings.orderer) started = impl->start_orderer();
    if (started && impl->settings.peer) started = impl->start_peer();
    if (started && archive.is_enabled())
      impl->archivers = std::make_unique<ChannelArchivers>(impl->service, impl->roles(), archiving);
    if (started) impl->poll();
  });
  if (!started) return pass(started);
  return std::unique_ptr<Service>(new Service(std::move(impl)));
}

Service::Service(std::unique_ptr<Impl> impl) : impl_(std::move(impl)) {}
Service::~Service() = default;

Roles Service::roles() const { return impl_->roles(); }

port::Caller<port::HealthPort> Service::health() { return port::local<port::HealthPort>(*impl_); }

std::string Service::why_not_ready(const std::string& channel_id) const {
  const std::lock_guard lock(impl_->problems_mutex);
  const auto found = impl_->why_not_ready.find(channel_id);
  return found == impl_->why_not_ready.end() ? "this node has not joined that channel\n" : found->second;
}

void Service::begin_handover() {
  impl_->of_orderer.loop.run_and_wait([this] {
    if (!impl_->orderer) return;
    for (const auto& [id, channel] : impl_->orderer->channels()) channel->begin_handover();
  });
}

bool Service::has_handed_over() const {
  bool is_complete = true;
  impl_->of_orderer.loop.run_and_wait([&] {
    if (!impl_->orderer) return;
    for (const auto& [id, channel] : impl_->orderer->channels()) is_complete &= channel->has_handed_over();
  });
  return is_complete;
}

Result<void> Service::copy_stores(const std::string& to) const {
  OpenStores open;
  roles().run_and_wait([&] {
    open = impl_->open_stores();
    if (!impl_->databases.is_replicated()) return;
    // The pair also holds the databases of channels that are not running.
    for (const node::ChannelStore& name : impl_->settings.files.stores())
      if (auto store = impl_->databases.open(impl_->settings.files.role_folder(name.role), name.id))
        open.try_emplace(name, std::move(*store));
  });
  return fabric::copy_stores(impl_->settings.files, open, to);
}

}  // namespace hanse::fabric
