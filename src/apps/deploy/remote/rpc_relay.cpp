// SPDX-License-Identifier: Apache-2.0
// Copyright the Hanse authors
#include "apps/deploy/remote/rpc_relay.hpp"

#include <nlohmann/json.hpp>

#include "apps/deploy/plan/context.hpp"
#include "apps/deploy/run/organisation_directory.hpp"
#include "apps/deploy/run/remote_group.hpp"
#include "codec/json_writer.hpp"
#include "crypto/tokens.hpp"
#include "net/http/http_server.hpp"

namespace hanse::deploy {

struct RpcRelay::Impl {
  explicit Impl(Deployment given) : deployment(std::move(given)) {}

  Result<std::string> forward(const std::string& body) const {
    const auto request = nlohmann::json::parse(body, nullptr, false);
    if (!request.contains("params") || !request.contains("method") || !request.at("method").is_string())
      return fail(Code::bad_request, "expected one JSON-RPC request");
    return transport.call(request.at("method").get<std::string>(), request.at("params").dump());
  }

  // An error that is not the node's has the code 0, which tells a sender nothing about its transaction.
  net::HttpResponse respond(const net::HttpRequest& request) const {
    if (!equals_in_constant_time(request.target, path)) return {.status = 404};
    const auto result = forward(request.body);
    JsonWriter json;
    json.begin_object().key("jsonrpc").text("2.0").key("id").raw("1");
    if (result) return {.body = json.key("result").raw(*result).end_object().take()};
    json.key("error").begin_object().key("code").number(std::int64_t{result.error().rpc_code});
    return {.body = json.key("message").text(result.error().text).end_object().end_object().take()};
  }

  const Deployment deployment;
  const std::string path = "/" + random_token();
  Fleet fleet{deployment, Fleet::Access::read};
  std::string group;
  client::RpcTransport transport;
  net::IoPool io{1};
  net::IoLoop worker;  // It waits for the agents, which the server's loop must not.
  std::unique_ptr<net::HttpServer> server;
};

RpcRelay::RpcRelay(std::unique_ptr<Impl> impl) : impl_(std::move(impl)) {}

RpcRelay::~RpcRelay() { impl_->server->stop(); }

Result<std::unique_ptr<RpcRelay>> RpcRelay::start(Deployment deployment, const std::string& group) {
  auto impl = std::make_unique<Impl>(std::move(deployment));
  impl->group = group.empty() ? impl->deployment.chain.groups.front().id : group;
  const auto local = TRY(load_local_state(impl->deployment, {}));
  const auto hosts = TRY(impl->fleet.observe());
  const PlanOptions options;
  const Context context{impl->deployment, local, hosts, options};
  const auto view = context.view_of(impl->group);
  if (!view) return fail(Code::unreachable, "no node serves group {}; run `hanse deploy status`", impl->group);
  impl->transport =
      transport_through_agents(impl->fleet, impl->deployment, *view->node, context.witness_for(*view, impl->group));
  const auto handle = [raw = impl.get()](net::HttpRequest request, net::HttpReply reply) {
    raw->worker.post(
        [raw, request = std::move(request), reply = std::move(reply)]() mutable { reply(raw->respond(request)); });
  };
  impl->server = TRY(net::HttpServer::start(impl->io, {}, handle));
  return std::unique_ptr<RpcRelay>(new RpcRelay(std::move(impl)));
}

std::string RpcRelay::url() const { return fmt::format("http://127.0.0.1:{}{}", impl_->server->port(), impl_->path); }

const std::string& RpcRelay::group() const { return impl_->group; }

}  // namespace hanse::deploy
