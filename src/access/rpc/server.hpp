// SPDX-License-Identifier: Apache-2.0
// Copyright the Hanse authors
// What clients call, over four HTTP ports of a process:
//   web3     Ethereum JSON-RPC of the first standard group, and of others at /groups/ID; also over WebSocket
//   native   what the SDKs of FISCO BCOS speak: JSON-RPC of every group, told apart by the first parameter, and over
//            WebSocket the binary protocol (fisco/session.hpp); with TLS, or without it for those that may
//   wasm     the same for clients of Liquid contracts: it reports isWasm and shows paths instead of addresses
//   console  /metrics, /healthz, /readyz, /problems; other paths are those of the node's pages, where it has some
// Everything is answered through the node port; nothing here knows where a group runs. Threads: handlers run on the
// server's io threads and never block; a reply of the node port may arrive on any thread.
#pragma once

#include <cstdint>
#include <memory>
#include <optional>
#include <string>
#include <vector>

#include "access/amop/amop.hpp"
#include "access/gateway/gateway.hpp"
#include "access/port/caller.hpp"
#include "access/rpc/client_traffic.hpp"
#include "access/rpc/rpc_config.hpp"
#include "access/rpc/version.hpp"
#include "base/log.hpp"
#include "base/result.hpp"
#include "net/http/http_server.hpp"
#include "protocol/ports/development_port.hpp"
#include "protocol/ports/health_port.hpp"
#include "protocol/ports/index_port.hpp"

namespace hanse {
class Registry;   // base/metrics.hpp
}

namespace hanse::auth {
class Gate;  // access/auth/gate.hpp
}

namespace hanse::rpc {

struct GroupEndpoint {
  std::string group_id;
  Suite suite = Suite::standard;
  port::Caller<port::NodePort> node;
  port::Caller<port::HealthPort> health = {};  // for the console's pages
  // For subscriptions: where a node can be away, its calls wait until one is back.
  port::Caller<port::NodePort> feed = node;
  std::shared_ptr<ClientTraffic> traffic = std::make_shared<ClientTraffic>();  // shared by the copies of an endpoint
  port::Caller<port::IndexPort> index = {};                                    // null: this process cannot reach one
  // Of the endpoint without a group: a line for each reason why a channel is not ready.
  std::function<std::string(const std::string& channel_id)> why_not_ready = {};
};

// What the console port serves beside metrics and health.
struct Pages {
  net::HttpHandler handler;  // none: nothing
  std::size_t body_bytes_max = 0;
  std::shared_ptr<const net::TlsContext> tls;  // none: without TLS only
};

using Neighbours = std::function<std::vector<gateway::Neighbour>()>;

class Server {
 public:
  // With `development`, of the group that the web3 port serves, that port has the methods of a development node beside
  // its own. `gate` checks the clients and must outlive the server and its replies; without one, nothing is checked.
  // Errors: bad_config (a web3 port without a standard group), io (the port is taken: names it).
  static Result<std::unique_ptr<Server>> start(RpcConfig config, std::vector<GroupEndpoint> groups, amop::Broker& amop,
                                               Registry& metrics, Log log,
                                               port::Caller<port::DevelopmentPort> development = {},
                                               const Neighbours& neighbours = {}, Pages pages = {},
                                               auth::Gate* gate = nullptr);
  ~Server();  // before the groups stop

  // Clients of the native port are told of both, and keep their sessions. One thread at a time.
  void add_group(const GroupEndpoint& group);
  void remove_group(const std::string& group_id);  // before the group's ports fail
  // Serves a standard group at /groups/ID of the web3 port. The path stays: the ports of a group that is stopped say
  // so.
  void add_web3_path(const GroupEndpoint& group);

  // Takes no more requests, and closes each connection once it has its answers. If some are still missing after a
  // second, it calls `give_up`, which is to answer them with an error.
  void drain(const std::function<void()>& give_up);

  // Reads the PEM files of the native port again. Clients that the new ones do not admit are turned away at once.
  // Errors: as start(); then all stays as it was.
  Result<void> reload_certificates();
  void set_tls(const std::shared_ptr<const net::TlsContext>& tls);  // the same without files
  // Changes the Web3 port. If `tls` is null, the port keeps its certificate, if it has one.
  void set_web3_tls(const std::shared_ptr<const net::TlsContext>& tls, std::optional<net::Plain> plain);
  void set_console_tls(const std::shared_ptr<const net::TlsContext>& tls);

  // The ports in use; 0 when that façade is not served.
  std::uint16_t web3_port() const;
  std::uint16_t native_port() const;
  std::uint16_t wasm_port() const;
  std::uint16_t console_port() const;

 private:
  struct Parts;
  explicit Server(std::unique_ptr<Parts> parts);
  std::unique_ptr<Parts> parts_;
};

}  // namespace hanse::rpc
