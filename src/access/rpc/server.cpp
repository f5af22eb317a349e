// SPDX-License-Identifier: Apache-2.0
// Copyright the Hanse authors
#include "access/rpc/server.hpp"

#include <algorithm>
#include <future>

#include "access/port/call_id.hpp"
#include "access/rpc/access_config.hpp"
#include "access/rpc/facades.hpp"
#include "access/rpc/fisco/long_request.hpp"
#include "access/rpc/fisco2/handlers.hpp"
#include "access/rpc/fisco2/session.hpp"
#include "access/rpc/monitoring.hpp"
#include "access/rpc/port_guard.hpp"
#include "access/rpc/web3/wallet_routes.hpp"
#include "base/cores.hpp"
#include "net/rate_limit.hpp"
#include "net/tls/tls_reload.hpp"
#include "net/websocket/length_prefix.hpp"

namespace hanse::rpc {
namespace {

constexpr std::size_t kNativeRequestsMax = 4'096;     // of a connection: those that send transactions wait for receipts
constexpr std::size_t kNativeUnaskedBytesMax = 32u << 20;  // a half for messages of other clients, which mind it (AMOP)
constexpr std::size_t kRequestHeadBytesMax = 40u << 10;    // The longest JWT, and 8 KiB for the rest.
constexpr std::chrono::seconds kDrainWithin{1};            // half of what an HTTP server waits
constexpr std::uint64_t kRefusalLinesPerSecond = 10;  // more say nothing new, and anybody can cause them

// What a browser asks before a page's own request. Pages send fields of their own: Authorization, or those of a tracing
// library. "*" would not stand for the first.
net::HttpResponse preflight(const net::HttpRequest& request) {
  const std::string_view wanted = request.field("Access-Control-Request-Headers");
  return {.status = 204,
          .content_type = "",
          .fields = {{"Access-Control-Allow-Methods", "POST, OPTIONS"},
                     {"Access-Control-Allow-Headers", wanted.empty() ? "Content-Type" : std::string(wanted)},
                     {"Access-Control-Max-Age", "86400"}}};
}

ClientHandler jsonrpc_handler(JsonRpc facade, std::size_t body_bytes_max) {
  return [facade = std::move(facade), body_bytes_max](const net::HttpRequest& request, net::HttpReply reply,
                                                      const auth::ClientPtr& client) {
    if (request.body.size() > body_bytes_max)  // where messages of a session may be longer
      return reply({.status = 413, .content_type = "text/plain; charset=utf-8", .body = "request too large\n"});
    if (request.method == "OPTIONS") return reply(preflight(request));
    if (request.method != "POST") {
      return reply({.status = 405,
                    .content_type = "text/plain; charset=utf-8",
                    .fields = {{"Allow", "POST, OPTIONS"}},
                    .body = "JSON-RPC requests must use POST\n"});
    }
    const port::CallId id{std::string(request.field("Hanse-Call")), true};
    const port::CallScope scope(port::is_call_id(id.text) ? &id : nullptr);
    facade.handle(
        request.body, [reply = std::move(reply)](std::string body) mutable { reply({.body = std::move(body)}); },
        client);
  };
}

Listener listener_of(const net::WebSocket& socket, bool binary) {
  const auto tell = [=](bool apart) {
    return [=](std::string message, std::move_only_function<void()> gone) {
      socket.send({std::move(message), binary, apart}, std::move(gone));
    };
  };
  return {tell(false), [socket] { socket.close(); }, tell(true)};
}

SessionHandler jsonrpc_sessions(std::function<JsonRpc(Listener)> session) {
  return [session = std::move(session)](const net::WebSocket& socket,
                                        const auth::ClientPtr& client) -> net::WebSocketReceiver {
    Listener listener = listener_of(socket, false);
    return [facade = session(std::move(listener)), client](const net::WebSocketMessage& message,
                                                           net::WebSocketReply reply) {
      auto send = [reply = std::move(reply)](std::string body) mutable {
        if (!body.empty()) reply({std::move(body)});
      };
      facade.handle(message.bytes, std::move(send), client);
    };
  };
}

SessionHandler native_sessions(const NativeFacade& facade, std::size_t body_bytes_max) {
  return [begin = facade.session, body_bytes_max](const net::WebSocket& socket,
                                                  const auth::ClientPtr& client) -> net::WebSocketReceiver {
    return [session = begin(listener_of(socket, true), socket.peer(), client), body_bytes_max](
               const net::WebSocketMessage& message, net::WebSocketReply reply) {
      if (auto refusal = fisco::refusal_of_long_request(message.bytes, body_bytes_max))
        return reply({std::move(*refusal), true});
      session->receive(message.bytes,
                       [reply = std::move(reply)](std::string answer) mutable { reply({std::move(answer), true}); });
    };
  };
}

// Adds the API of FISCO BCOS 2.x to the handlers of the native port.
void add_fisco2(const fisco2::Facade& facade, const JsonRpc& native, ClientHandler& requests,
                SessionHandler& sessions) {
  const std::size_t bytes_max = facade.service->request_bytes_max;
  const auto is_for_2x = [groups = facade.service->groups](std::string_view method, const Params& params) {
    return fisco2::is_only_2x(method, params) && fisco2::first_group(*groups->snapshot()) != nullptr;
  };
  requests = [own = jsonrpc_handler(facade.http, bytes_max),
              both = jsonrpc_handler(native.with(is_for_2x, facade.http.dispatch()), bytes_max)](
                 net::HttpRequest request, net::HttpReply reply, const auth::ClientPtr& client) {
    const ClientHandler& handler = request.target == "/v2" || request.target == "/v2/" ? own : both;
    handler(std::move(request), std::move(reply), client);
  };
  sessions = [service = facade.service, others = std::move(sessions)](
                 const net::WebSocket& socket, const auth::ClientPtr& client) -> net::WebSocketReceiver {
    if (socket.target() != net::kLengthPrefixedTarget) return others(socket, client);
    return [session = std::make_unique<fisco2::Session>(service, listener_of(socket, true), socket.peer(), client)](
               const net::WebSocketMessage& message, net::WebSocketReply reply) {
      session->receive(message.bytes,
                       [reply = std::move(reply)](std::string frame) mutable { reply({std::move(frame), true}); });
    };
  };
}

// Which façade of the web3 port serves a request. Any thread.
class Web3Routes {
 public:
  struct Route {
    ClientHandler http;
    SessionHandler sessions;
    port::Caller<port::NodePort> node;  // Null for the route of unknown groups.
  };
  static constexpr std::string_view kGroups = "/groups/";

  // The empty path stands for all outside kGroups, and kGroups itself for the groups that have no route.
  void add(std::string path, Web3Facade facade, std::size_t body_bytes_max, port::Caller<port::NodePort> node = {}) {
    const std::lock_guard lock(mutex_);
    routes_.emplace(std::move(path), Route{jsonrpc_handler(std::move(facade.http), body_bytes_max),
                                           jsonrpc_sessions(std::move(facade.session)), std::move(node)});
  }
  const Route& find(std::string_view target) const {
    target = target.starts_with(kGroups) ? target.substr(0, target.find_first_of("/?", kGroups.size())) : "";
    const std::lock_guard lock(mutex_);
    const auto found = routes_.find(target);
    return (found != routes_.end() ? found : routes_.find(kGroups))->second;
  }

 private:
  mutable std::mutex mutex_;
  std::map<std::string, Route, std::less<>> routes_;  // none is replaced or removed
};

Web3Facade facade_without_group(const RpcConfig& config) {
  const JsonRpc refusing({config.batch_count_max}, [](std::string_view, Params&, Reply reply) {
    reply(refuse(kInvalidRequest, "this port does not serve the requested group; check [rpc] web3_groups"));
  });
  return {refusing, [refusing](const Listener&) { return refusing; }};
}

// Most of those who fail at a first try fail here, and what their library tells them does not help.
auto report_refusals(Log log) {
  struct Lines {
    std::mutex mutex;
    net::TokenBucket bucket{kRefusalLinesPerSecond, std::chrono::steady_clock::now()};
  };
  return [log = std::move(log), lines = std::make_shared<Lines>()](const std::string& peer, const Error& why) {
    const std::lock_guard lock(lines->mutex);
    if (lines->bucket.take(1, std::chrono::steady_clock::now()).count() == 0)
      log.warn("rejected a client at {}: {}", peer, why.text);
  };
}

net::HttpServerConfig jsonrpc_port_config(const RpcConfig& config, const Log& log) {
  return {.turned_away = report_refusals(log), .origin_policy = origin_policy_of(config)};
}

net::Plain web3_plain(bool has_tls, std::optional<net::Plain> configured) {
  return configured.value_or(has_tls ? net::Plain::loopback : net::Plain::all);
}

net::HttpHandler web3_handler(const Web3Routes& routes, auth::Gate* gate, PortGuard& guard) {
  const auto serve = [&routes](net::HttpRequest request, net::HttpReply reply, const auth::ClientPtr& client) {
    const Web3Routes::Route& route = routes.find(request.target);
    route.http(std::move(request), std::move(reply), client);
  };
  return [&routes, gate, &guard, guarded = guard.guard(auth::Port::web3, serve)](net::HttpRequest request,
                                                                                 net::HttpReply reply) {
    const bool is_wallet = gate && gate->has_policy() && web3::is_wallet_request(request);
    if (const auto node = is_wallet ? routes.find(request.target).node : nullptr)
      web3::serve_wallet_request(*gate, guard, node, std::move(request), std::move(reply));
    else guarded(std::move(request), std::move(reply));
  };
}

Result<void> set_up_native(const RpcConfig& config, net::HttpServerConfig& http) {
  http.plain = config.plain;
  http.pipeline_count_max = kNativeRequestsMax;
  http.unasked_bytes_max = kNativeUnaskedBytesMax;
  http.tls = TRY(read_tls(config));
  return {};
}

}  // namespace

Result<std::shared_ptr<const net::TlsContext>> read_tls(const RpcConfig& config) {
  if (config.ca_file.empty() || (!config.native_port && !config.wasm_port)) return nullptr;
  return net::TlsContext::from_files(config.ca_file, config.cert_file, config.key_file, net::TlsPeers::clients,
                                     config.node_ca_file, config.protocols);
}

Result<std::shared_ptr<const net::TlsContext>> read_web3_tls(const RpcConfig& config) {
  if (config.web3_cert_file.empty()) return nullptr;
  if (config.web3_ca_file.empty()) return net::TlsContext::for_browsers(config.web3_cert_file, config.web3_key_file);
  return net::TlsContext::from_files(config.web3_ca_file, config.web3_cert_file, config.web3_key_file,
                                     net::TlsPeers::clients, config.node_ca_file);
}

struct Server::Parts {
  Parts(RpcConfig settings, Registry& registry, std::vector<GroupEndpoint> groups, auth::Gate* own_gate)
      : config(std::move(settings)),
        metrics(registry),
        monitored(std::move(groups)),
        gate(own_gate),
        guard(std::make_shared<PortGuard>(gate, io)) {}
  Parts(const Parts&) = delete;
  ~Parts() {
    guard->close();
    if (gate != nullptr) gate->audit_log().wait_for_callbacks();  // They reply on this server's connections.
  }

  RpcConfig config;
  Registry& metrics;
  std::vector<GroupEndpoint> monitored;
  std::mutex monitored_mutex;
  auth::Gate* const gate;
  Web3Routes web3_routes;
  std::vector<std::shared_ptr<fisco::GroupDirectory>> directories;   // shared with the native and WASM façades
  net::IoPool io{std::clamp<std::size_t>(core_count() / 3, 2, 16)};  // HTTP and JSON: up to a third of a node's work
  std::unique_ptr<net::HttpServer> web3, native, wasm, console;      // end before the threads do
  const std::shared_ptr<PortGuard> guard;
  bool has_web3_tls = false;
  std::shared_ptr<const net::TlsContext> own_tls;  // From `config`. Second owners: the native ports.
};

Server::Server(std::unique_ptr<Parts> parts) : parts_(std::move(parts)) {}
Server::~Server() = default;

Result<std::unique_ptr<Server>> Server::start(RpcConfig config, std::vector<GroupEndpoint> groups, amop::Broker& amop,
                                              Registry& metrics, Log log,
                                              port::Caller<port::DevelopmentPort> development,
                                              const Neighbours& neighbours, Pages pages, auth::Gate* gate) {
  auto parts = std::make_unique<Parts>(config, metrics, groups, gate);
  Error error;
  const auto serve = [&](std::optional<std::uint16_t> port, std::unique_ptr<net::HttpServer>& server,
                         net::HttpHandler handler, net::HttpServerConfig http) {
    http.host = config.listen_host, http.port = *port;
    http.limits.body_bytes_max = &server == &parts->console ? std::max(kConsoleBodyBytesMax, pages.body_bytes_max)
                                 : &server != &parts->web3  ? std::max(config.body_bytes_max, fisco::kMessageBytesMax)
                                                            : config.body_bytes_max;
    http.limits.header_bytes_max = kRequestHeadBytesMax;
    auto started = net::HttpServer::start(parts->io, http, std::move(handler));
    if (!started) return error = started.error(), false;
    server = std::move(*started);
    return true;
  };
  if (config.web3_port) {
    const auto group = std::ranges::find(groups, Suite::standard, &GroupEndpoint::suite);
    if (group == groups.end())
      return fail(
          Code::bad_config,
          "web3_port is set, but no group uses the standard crypto suite; SM groups do not support the Web3 API");
    Web3Routes& routes = parts->web3_routes;
    routes.add("", web3_facade(config, *group, metrics, std::move(development)), config.body_bytes_max, group->node);
    routes.add(std::string(Web3Routes::kGroups), facade_without_group(config), config.body_bytes_max);
    net::HttpServerConfig http = jsonrpc_port_config(config, log);
    http.tls = TRY(read_web3_tls(config));
    parts->has_web3_tls = http.tls != nullptr;
    http.plain = web3_plain(parts->has_web3_tls, config.web3_plain);
    http.upgrade_check = parts->guard->guard_sessions(
        auth::Port::web3, [&routes](const net::WebSocket& socket, const auth::ClientPtr& client) {
          return routes.find(socket.target()).sessions(socket, client);
        });
    if (!serve(config.web3_port, parts->web3, web3_handler(routes, gate, *parts->guard), std::move(http)))
      return std::unexpected(error);
  }
  for (const bool is_wasm : {false, true}) {
    const auto port = is_wasm ? config.wasm_port : config.native_port;
    if (!port) continue;
    net::HttpServerConfig http = jsonrpc_port_config(config, log);
    TRY(set_up_native(config, http));
    parts->own_tls = http.tls;
    const NativeFacade facade = native_facade(config, groups, amop, metrics, log, neighbours, is_wasm);
    parts->directories.push_back(facade.groups);
    ClientHandler requests = jsonrpc_handler(facade.http, config.body_bytes_max);
    SessionHandler sessions = native_sessions(facade, config.body_bytes_max);
    std::function<bool()> accepts_frames;
    if (!is_wasm) {
      const fisco2::Timer timer = std::bind_front(&PortGuard::post, parts->guard);
      add_fisco2(fisco2::facade(config, facade.groups, amop, metrics, timer, log), facade.http, requests, sessions);
      accepts_frames = [directory = facade.groups] { return fisco2::first_group(*directory->snapshot()) != nullptr; };
      http.allows_fisco2_tls = accepts_frames;
    }
    http.upgrade_check = parts->guard->guard_sessions(auth::Port::native, std::move(sessions), accepts_frames);
    if (!serve(port, is_wasm ? parts->wasm : parts->native,
               parts->guard->guard(auth::Port::native, std::move(requests)), std::move(http)))
      return std::unexpected(error);
  }
  const auto monitored = [&all = *parts] {
    const std::lock_guard lock(all.monitored_mutex);
    return all.monitored;
  };
  if (config.console_port &&
      !serve(config.console_port, parts->console,
             monitoring_handler(config, monitored, metrics, std::move(pages.handler)), {.tls = pages.tls}))
    return std::unexpected(error);
  return std::unique_ptr<Server>(new Server(std::move(parts)));
}

void Server::add_group(const GroupEndpoint& group) {
  for (const auto& directory : parts_->directories)
    if (group.node) directory->add(group);  // else only its health is shown
  const std::lock_guard lock(parts_->monitored_mutex);
  parts_->monitored.push_back(group);
}

void Server::remove_group(const std::string& group_id) {
  for (const auto& directory : parts_->directories) directory->remove(group_id);
  const std::lock_guard lock(parts_->monitored_mutex);
  std::erase_if(parts_->monitored, [&](const GroupEndpoint& one) { return one.group_id == group_id; });
}

void Server::add_web3_path(const GroupEndpoint& group) {
  if (!parts_->web3 || group.suite != Suite::standard) return;
  parts_->web3_routes.add(std::string(Web3Routes::kGroups) + group.group_id,
                          web3_facade(parts_->config, group, parts_->metrics), parts_->config.body_bytes_max,
                          group.node);
}

Result<void> Server::reload_certificates() {
  auto reloaded = net::reload_tls(parts_->own_tls, read_tls(parts_->config), net::TlsPeers::clients);
  if (parts_->own_tls) set_tls(parts_->own_tls);
  return reloaded;
}

void Server::set_tls(const std::shared_ptr<const net::TlsContext>& tls) {
  if (parts_->native) parts_->native->set_tls(tls);
  if (parts_->wasm) parts_->wasm->set_tls(tls);
}

void Server::set_web3_tls(const std::shared_ptr<const net::TlsContext>& tls, std::optional<net::Plain> plain) {
  if (!parts_->web3) return;
  if (tls) {
    parts_->web3->set_tls(tls);
    parts_->has_web3_tls = true;
  }
  parts_->web3->set_plain(web3_plain(parts_->has_web3_tls, plain));
}

void Server::set_console_tls(const std::shared_ptr<const net::TlsContext>& tls) {
  if (parts_->console) parts_->console->set_tls(tls);
}

void Server::drain(const std::function<void()>& give_up) {
  const auto until = std::chrono::steady_clock::now() + kDrainWithin;
  std::vector<std::future<void>> stopped;
  for (net::HttpServer* server : {parts_->console.get(), parts_->web3.get(), parts_->native.get(), parts_->wasm.get()})
    if (server) stopped.push_back(std::async(std::launch::async, [server] { server->stop(); }));
  if (std::ranges::any_of(stopped,
                          [until](const auto& one) { return one.wait_until(until) == std::future_status::timeout; }))
    give_up();
}

std::uint16_t Server::web3_port() const { return parts_->web3 ? parts_->web3->port() : 0; }
std::uint16_t Server::native_port() const { return parts_->native ? parts_->native->port() : 0; }
std::uint16_t Server::wasm_port() const { return parts_->wasm ? parts_->wasm->port() : 0; }
std::uint16_t Server::console_port() const { return parts_->console ? parts_->console->port() : 0; }

}  // namespace hanse::rpc
