// SPDX-License-Identifier: Apache-2.0
// Copyright the Hanse authors
#include "fabric/service/service.hpp"

#include <pthread.h>

#include <filesystem>

#include "access/net/http_server.hpp"
#include "crypto/pem_file.hpp"
#include "fabric/gateway/gateway.hpp"
#include "fabric/msp/msp_folder.hpp"
#include "fabric/service/pages.hpp"
#include "fabric/service/settings.hpp"

namespace hanse::fabric {
namespace {

namespace fs = std::filesystem;

constexpr auto kLookEvery = std::chrono::milliseconds(250);

struct Credentials {
  Msp msp;
  Signer signer;
  TlsIdentity tls;
};

Result<Credentials> read_credentials(const RoleSettings& role) {
  auto config = read_msp_folder(role.msp_id, role.msp_folder);
  auto msp = config ? Msp::from(std::move(*config)) : pass(config);
  const auto signer = msp ? read_signer(role.msp_id, role.msp_folder) : pass(msp);
  const auto tls = signer ? read_tls(role) : pass(signer);
  if (!tls) return pass(tls);
  const auto own = msp->identify(decode<SerializedIdentity>(signer->identity().serialized)->certificate);
  if (!own || !own->is_valid())
    return fail(Code::bad_certificate, "{}: its own MSP refuses the certificate in signcerts/: {}", role.msp_folder,
                own ? own->problem : own.error().text);
  return Credentials{std::move(*msp), *signer, *tls};
}

}  // namespace

struct Service::Impl {
  Impl(Settings read, node::Runtime& runtime, Registry& metrics, const Log& log)
      : settings(std::move(read)),
        runtime(runtime),
        around{loop, signatures, metrics, log, settings.time_window_s * 1000} {}

  // Nothing of the loop runs once it has stopped, so the rest may go from this thread.
  ~Impl() {
    admin_server.reset();
    io.stop();
    queries_stop.request_stop();
    queries.reset();
    orderer.reset();
  }

  Result<void> start_orderer();
  Result<void> start_peer();
  Result<void> listen(const std::string& host, std::uint16_t port, const TlsIdentity* tls, net::GrpcMethods methods);
  Result<void> join(const std::string& block_file);
  void look();

  const Settings settings;
  node::Runtime& runtime;
  SignatureCache cache;
  net::IoPool io{1};
  net::IoLoop& loop = io.at(0);
  SignatureQueue signatures{loop, cache};
  const Surroundings around;
  std::optional<Dialer> orderer_dialer, peer_dialer;
  std::optional<Orderer> orderer;
  std::stop_source queries_stop;
  std::unique_ptr<node::Jobs> queries;
  std::optional<Chaincodes> chaincodes;
  std::optional<Peer> peer;
  std::optional<Endorser> endorser;
  std::optional<Gateway> gateway;
  std::vector<std::unique_ptr<net::GrpcServer>> servers;
  std::unique_ptr<net::HttpServer> admin_server;
  std::vector<console::Method> console_methods;
  mutable std::mutex problems_mutex;
  std::vector<port::Problem> problems;
};

Result<void> Service::Impl::listen(const std::string& host, std::uint16_t port, const TlsIdentity* tls,
                                   net::GrpcMethods methods) {
  const auto context = tls ? net::grpc_server_tls(tls->certificate, tls->key) : nullptr;
  auto server = context ? net::GrpcServer::start(loop, {{host, port}, *context}, std::move(methods)) : pass(context);
  if (!server) return pass(server);
  servers.push_back(std::move(*server));
  return {};
}

Result<void> Service::Impl::start_orderer() {
  const auto own = read_credentials(*settings.orderer);
  const auto by_tls = own ? Signer::from("", own->tls.certificate.text, own->tls.key.text) : pass(own);
  if (!by_tls) return own ? within(settings.orderer->tls_key_file, by_tls.error()) : pass(own);
  const auto admins =
      settings.admin_ca_file.empty() ? own->msp.tls_authorities() : read_pem_file(settings.admin_ca_file);
  if (!admins) return pass(admins);
  const net::PemFile authorities{
      settings.admin_ca_file.empty() ? settings.orderer->msp_folder + "/tlscacerts" : settings.admin_ca_file, *admins};
  const auto admin_tls = net::TlsContext::from(
      {.authorities = authorities, .certificate = own->tls.certificate, .key = own->tls.key}, net::TlsPeers::clients);
  if (!admin_tls) return pass(admin_tls);
  orderer_dialer.emplace(loop, own->tls, settings.reached_at);
  orderer.emplace(
      OrdererParts{around, runtime, *orderer_dialer, {own->signer, *by_tls}, settings.data_folder + "/orderer"});
  if (auto listens = listen(settings.listen_host, settings.orderer->port, &own->tls, orderer->methods()); !listens)
    return listens;
  auto server = net::HttpServer::start(
      io, {.host = settings.listen_host, .port = settings.admin_port, .tls = *admin_tls, .plain = net::Plain::none},
      [this](const net::HttpRequest& request, net::HttpReply reply) {
        answer_participation(*orderer, request, std::move(reply));
      });
  if (!server) return pass(server);
  admin_server = std::move(*server);
  orderer->start();
  around.log.info("the Fabric orderer of {} serves on port {}, and osnadmin on {}", own->msp.id(),
                  settings.orderer->port, settings.admin_port);
  return {};
}

Result<void> Service::Impl::start_peer() {
  auto own = read_credentials(*settings.peer);
  if (!own) return pass(own);
  const auto invoke = [this](const Invocation& caller, const std::string& name, ChaincodeInput input,
                             Completed completed) {
    endorser->invoke_for(caller, name, std::move(input), std::move(completed));
  };
  const auto own_orderer = [this](const std::string& id) -> SourcePtr {
    const auto channel = orderer ? orderer->find(id) : nullptr;
    return channel && channel->is_ordering() ? channel : nullptr;
  };
  queries = runtime.client_jobs();
  chaincodes.emplace(
      ChaincodeSettings{fs::absolute(settings.data_folder + "/packages"), settings.peer->msp_id,
                        fmt::format("127.0.0.1:{}", settings.chaincode_port), own->tls, settings.variables,
                        settings.builds_chaincode, settings.is_development, settings.chaincode_timeout_ms},
      SessionParts{loop, runtime, *queries, queries_stop.get_token(), invoke}, around.log.with("chaincode"));
  chaincodes->load();
  peer_dialer.emplace(loop, own->tls, settings.reached_at);
  peer.emplace(PeerParts{around, runtime, *peer_dialer, *chaincodes, own->signer, settings.data_folder + "/peer",
                         settings.peer_address, settings.bootstrap, own_orderer},
               std::move(own->msp));
  endorser.emplace(*peer);
  gateway.emplace(*peer, *endorser,
                  [this](Envelope envelope, auto reply) { orderer->broadcast(std::move(envelope), std::move(reply)); });
  net::GrpcMethods methods = peer->methods();
  methods.merge(endorser->methods()), methods.merge(gateway->methods());
  auto listens = listen(settings.listen_host, settings.peer->port, &own->tls, std::move(methods));
  if (listens) listens = listen("127.0.0.1", settings.chaincode_port, nullptr, chaincodes->methods());
  if (!listens) return listens;
  peer->start();
  around.log.info("the Fabric peer of {} serves on port {}", settings.peer->msp_id, settings.peer->port);
  return {};
}

// Each role joins where the configuration names it, and having joined is no failure.
Result<void> Service::Impl::join(const std::string& block_file) {
  const auto bytes = read_small_file(block_file);
  const auto block = bytes ? unmarshal<Block>(*bytes, "Block") : pass(bytes);
  const auto config = block ? ChannelConfig::from(*block) : pass(block);
  if (!config) return pass(config);
  const bool orders = orderer && orderer->keys().votes_in(**config);
  const bool peers = peer && (!orders || ((*config)->organisation(settings.peer->msp_id) && block->header.number == 0));
  if (!orders && !peers) return fail(Code::bad_config, "the configuration does not name this orderer as a consenter");
  Result<void> joined;
  if (orders && !orderer->find((*config)->id)) joined = orderer->join(*block);
  if (joined && peers && !peer->find((*config)->id)) joined = peer->join(*block);
  return joined;
}

void Service::Impl::look() {
  std::error_code ignored;
  for (const fs::path& file : std::set<fs::path>(fs::directory_iterator(join_folder_of(settings), ignored), {})) {
    if (file.extension() != ".block") continue;
    if (const auto joined = join(file); !joined) {
      around.log.error("{} is not joined: {}", file.string(), joined.error().text);
      std::ignore = write_small_file(fs::path(file).replace_extension("refused"), joined.error().text, kPublicMode);
    }
    fs::remove(file, ignored);
  }
  auto found = problems_of({loop, peer ? &*peer : nullptr, orderer ? &*orderer : nullptr});
  const std::lock_guard lock(problems_mutex);
  problems = std::move(found);
  loop.after(kLookEvery, [this] { look(); });
}

Result<std::unique_ptr<Service>> Service::start(const std::string& node_folder, node::Runtime& runtime,
                                                Registry& metrics, const Log& log) {
  if (!has_settings(node_folder)) return nullptr;
  auto settings = load_settings(node_folder);
  if (!settings) return pass(settings);
  auto impl = std::make_unique<Impl>(std::move(*settings), runtime, metrics, log);
  Result<void> started;
  impl->loop.run_and_wait([&] {
    ::pthread_setname_np(::pthread_self(), "fabric");
    if (impl->settings.orderer) started = impl->start_orderer();
    if (started && impl->settings.peer) started = impl->start_peer();
    if (started) impl->look();
  });
  if (!started) return pass(started);
  impl->console_methods =
      methods_for({impl->loop, impl->peer ? &*impl->peer : nullptr, impl->orderer ? &*impl->orderer : nullptr});
  return std::unique_ptr<Service>(new Service(std::move(impl)));
}

Service::Service(std::unique_ptr<Impl> impl) : impl_(std::move(impl)) {}
Service::~Service() = default;

std::span<const console::Method> Service::console_methods() const { return impl_->console_methods; }

std::vector<port::Problem> Service::problems() const {
  const std::lock_guard lock(impl_->problems_mutex);
  return impl_->problems;
}

}  // namespace hanse::fabric
