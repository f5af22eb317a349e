// SPDX-License-Identifier: Apache-2.0
// Copyright the Hanse authors
#include "services/light/light_client.hpp"

#include <limits>

#include "access/rpc/fisco/errors.hpp"
#include "access/rpc/jsonrpc.hpp"
#include "base/metrics.hpp"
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

net::HttpResponse health_page(const HeadStatus& head) {
  const std::string age = head.age ? fmt::format("{} ms ago", head.age->count()) : "never";
  return {.status = head.error ? 503 : 200,
          .content_type = "text/plain; charset=utf-8",
          .body = fmt::format("{}\nblock {}, last confirmed: {}\n", head.error ? head.error->text : "ok", head.number,
                              age)};
}

net::HttpResponse metrics_page(const HeadStatus& head) {
  Registry registry;
  registry.gauge("hanse_light_block_number", "Newest block that the light client has verified.")
      .set(static_cast<double>(head.number));
  registry.gauge("hanse_light_is_current", "1 if an upstream confirms that no later block exists.")
      .set(head.error ? 0 : 1);
  registry
      .gauge("hanse_light_head_age_seconds", "Time since an upstream last confirmed the head; infinite if none has.")
      .set(head.age ? std::chrono::duration<double>(*head.age).count() : std::numeric_limits<double>::infinity());
  return {.content_type = "text/plain; version=0.0.4", .body = registry.render()};
}

using Page = net::HttpResponse (*)(const HeadStatus&);

// Returns null unless the request is for a monitoring page.
Page find_page(const net::HttpRequest& request) {
  const std::string path = request.method == "GET" ? request.target.substr(0, request.target.find('?')) : "";
  if (path == "/metrics") return metrics_page;
  return path == "/readyz" ? health_page : nullptr;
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
  const Page page = find_page(request);
  if (page == nullptr && request.method != "POST")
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
  jobs.post([this, page, weight, is_late, body = std::move(request.body), reply = std::move(reply)]() mutable {
    const Context context{*chain, *is_late};
    const rpc::JsonRpc rpc(
        {.batch_count_max = kBatchCountMax},
        [&](std::string_view name, rpc::Params& params, rpc::Reply done) { done(dispatch(context, name, params)); });
    if (page != nullptr) reply(page(chain->head_status()));
    else rpc.handle(body, [&](std::string answer) { reply({.body = std::move(answer)}); });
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
