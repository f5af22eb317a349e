// SPDX-License-Identifier: Apache-2.0
// Copyright the Hanse authors
#include "services/light/light_client.hpp"

#include "access/rpc/fisco/errors.hpp"
#include "access/rpc/jsonrpc.hpp"
#include "net/http/http_server.hpp"
#include "node/runtime/client_jobs.hpp"
#include "services/light/methods.hpp"

namespace hanse::light {
namespace {

constexpr std::size_t kThreadCount = 8, kBatchCountMax = 100;
constexpr std::size_t kWaitingBytesMax = 64u << 20,
                      kWaitingBytesEach = 64u << 10;  // so at most 1,024 requests; beyond: 503
constexpr std::chrono::seconds kRequestTimeMax{30};

const net::HttpField kAnyHeaders{"Access-Control-Allow-Headers", "*"};

rpc::Outcome dispatch(const Context& context, std::string_view name, rpc::Params& params) {
  if (context.is_late)
    return rpc::refuse(rpc::kBusy, fmt::format("request or batch timed out after {} s", kRequestTimeMax.count()));
  for (const bool is_native : {false, true})
    for (const Method& method : is_native ? native_methods() : web3_methods()) {
      if (method.name != name) continue;
      Response response = method.handle(context, params);
      if (response) return std::move(*response);
      return is_native ? std::unexpected(rpc::fisco::node_error(response.error())) : refusal_of(response.error());
    }
  return rpc::refuse(rpc::kMethodNotFound,
                     fmt::format("the light client cannot verify {:.80}; send this request to a node", name));
}

}  // namespace

// Members are destroyed in dependency order: the server, the jobs, the upstreams, then the I/O pool.
struct LightClient::Impl {
  void handle(net::HttpRequest request, net::HttpReply reply);

  net::IoPool io{1};
  std::optional<ProvenChain> chain;
  std::atomic<std::size_t> waiting_bytes = 0;
  node::ClientJobs jobs{kThreadCount};
  std::unique_ptr<net::HttpServer> server;
};

void LightClient::Impl::handle(net::HttpRequest request, net::HttpReply reply) {
  if (request.method == "OPTIONS") return reply({.status = 204, .content_type = "", .fields = {kAnyHeaders}});
  if (request.method != "POST")
    return reply({.status = 405,
                  .content_type = "text/plain",
                  .fields = {{"Allow", "POST, OPTIONS"}},
                  .body = "send JSON-RPC requests with POST\n"});
  const std::size_t weight = std::max(request.body.size(), kWaitingBytesEach);
  if (waiting_bytes + weight > kWaitingBytesMax)
    return reply(
        {.status = 503,
         .body = R"({"jsonrpc":"2.0","id":null,"error":{"code":-32000,"message":"too many pending requests"}})"});
  waiting_bytes += weight;
  const auto is_late = std::make_shared<std::atomic<bool>>(false);  // the timer watches it, and may outlive the request
  io.at(0).after(kRequestTimeMax, [watched = std::weak_ptr(is_late)] {
    if (const auto flag = watched.lock()) *flag = true;
  });
  jobs.post([this, weight, is_late, body = std::move(request.body), reply = std::move(reply)]() mutable {
    const Context context{*chain, *is_late};
    const rpc::JsonRpc rpc(
        {.batch_count_max = kBatchCountMax},
        [&](std::string_view name, rpc::Params& params, rpc::Reply done) { done(dispatch(context, name, params)); });
    rpc.handle(body, [&](std::string answer) { reply({.body = std::move(answer)}); });
    waiting_bytes -= weight;
  });
}

LightClient::LightClient(std::unique_ptr<Impl> impl) : impl_(std::move(impl)) {}
LightClient::~LightClient() = default;

Result<std::unique_ptr<LightClient>> LightClient::start(const LightConfig& config, const Log& log) {
  auto impl = std::make_unique<Impl>();
  auto upstreams = TRY(Upstreams::of(impl->io, config.upstreams, log));
  impl->chain.emplace(config.genesis, std::move(upstreams), config.is_native, log);
  if (!config.folder.empty()) TRY(impl->chain->open_epoch_file(config.folder));
  net::HttpServerConfig http{.host = config.host, .port = config.port, .origin_policy = config.allowed};
  http.limits.body_bytes_max = 3 * kTransactionBytesMax;
  impl->server = TRY(net::HttpServer::start(impl->io, std::move(http), std::bind_front(&Impl::handle, impl.get())));
  return std::unique_ptr<LightClient>(new LightClient(std::move(impl)));
}

std::uint16_t LightClient::port() const { return impl_->server->port(); }

}  // namespace hanse::light
