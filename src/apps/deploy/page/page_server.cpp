// SPDX-License-Identifier: Apache-2.0
// Copyright the Hanse authors
#include "apps/deploy/page/page_server.hpp"

#include <filesystem>

#include "apps/deploy/page/page_access.hpp"
#include "apps/deploy/page/page_api.hpp"
#include "codec/json_writer.hpp"
#include "net/http/http_server.hpp"
#include "server/console/page_files.hpp"
#include "server/console/workers.hpp"

namespace hanse::deploy::page {
namespace {

constexpr std::string_view kApiPrefix = "/api/deploy/";
constexpr std::size_t kQueuedCallsMax = 32;  // Further calls get status 503.

net::HttpResponse api_response(std::string json, int status = 200) {
  return {.status = status, .fields = {{"Cache-Control", "no-store"}}, .body = std::move(json)};
}

net::HttpResponse error_response(int status, std::string_view text) {
  JsonWriter json;
  json.begin_object().key("error").begin_object().key("text").text(text).end_object().end_object();
  return api_response(json.take(), status);
}

net::HttpResponse response_for(Result<std::string> result) {
  if (result) return api_response(std::move(*result));
  const Code code = result.error().code;
  return error_response(code == Code::in_use ? 409 : code == Code::unknown_method ? 404 : 400, result.error().text);
}

net::HttpResponse static_file(const net::HttpRequest& request, std::string_view path) {
  if (path == "/") return console::page_file(request, "/deploy.html");
  if (path.starts_with("/assets/") || path == "/licences.txt") return console::page_file(request, path);
  return console::plain_response(404, "page not found");
}

net::HttpReply with_security_fields(net::HttpReply reply) {
  return [reply = std::move(reply)](net::HttpResponse response) mutable {
    for (net::HttpField& field : console::security_fields({})) response.fields.push_back(std::move(field));
    response.fields.push_back({"Cross-Origin-Opener-Policy", "same-origin"});
    response.fields.push_back({"Cross-Origin-Resource-Policy", "same-origin"});
    reply(std::move(response));
  };
}

}  // namespace

struct PageServer::Impl {
  Impl(const std::string& path, ReportProgress report) : file(path), api(path, std::move(report)) {}

  // Answers every request except an authorised API call.
  std::optional<net::HttpResponse> respond_immediately(const net::HttpRequest& request, std::string_view path) {
    if (const auto allowed = check_same_origin(request); !allowed) return error_response(403, allowed.error().text);
    const bool is_api = path.starts_with(kApiPrefix);
    if (request.method != (is_api ? "POST" : "GET")) return error_response(405, "method not allowed");
    if (!is_api) return static_file(request, path);
    if (path.substr(kApiPrefix.size()) == "login") return log_in(request.bearer_token());
    if (access.is_session(request.bearer_token())) return std::nullopt;
    return error_response(401, "open the link that `hanse deploy console` printed");
  }

  net::HttpResponse log_in(std::string_view link_token) {
    const auto session = access.open_session(link_token);
    if (!session) return error_response(401, session.error().text);
    JsonWriter json;
    return api_response(json.begin_object().key("token").text(*session).key("file").text(file).end_object().take());
  }

  void handle(net::HttpRequest request, net::HttpReply reply) {
    const std::string path = request.target.substr(0, request.target.find('?'));
    if (auto response = respond_immediately(request, path)) {
      reply(std::move(*response));
      return;
    }
    const std::string method = path.substr(kApiPrefix.size());
    const std::size_t size = request.body.size();
    // The second owner is this function, which answers if the job is not accepted.
    const auto shared_reply = std::make_shared<net::HttpReply>(std::move(reply));
    console::Workers::Job job = [this, method, shared_reply, body = std::move(request.body)] {
      (*shared_reply)(response_for(api.call(method, body)));
    };
    console::Workers& workers = PageApi::contacts_hosts(method) ? host_workers : local_workers;
    if (!workers.post(job, size)) (*shared_reply)(error_response(503, "too many requests are waiting; try again"));
  }

  const std::string file;
  PageAccess access;
  PageApi api;
  net::IoPool io{1};
  // Slow hosts must not delay editing or the progress of a run.
  console::Workers host_workers{3, kQueuedCallsMax}, local_workers{2, kQueuedCallsMax};
  std::unique_ptr<net::HttpServer> server;
};

PageServer::PageServer(std::unique_ptr<Impl> impl) : impl_(std::move(impl)) {}

PageServer::~PageServer() { impl_->server->stop(); }

Result<std::unique_ptr<PageServer>> PageServer::start(const std::string& file, std::uint16_t port,
                                                      ReportProgress report) {
  std::error_code ignored;
  if (!std::filesystem::is_regular_file(file, ignored))
    return fail(Code::not_found, "{} does not exist; create it with `hanse deploy init`", file);
  auto impl = std::make_unique<Impl>(std::filesystem::absolute(file, ignored).string(), std::move(report));
  const auto handle = [raw = impl.get()](net::HttpRequest request, net::HttpReply reply) {
    raw->handle(std::move(request), with_security_fields(std::move(reply)));
  };
  const net::HttpServerConfig config{.host = "127.0.0.1", .port = port, .connection_count_max = 64};
  impl->server = TRY(net::HttpServer::start(impl->io, config, handle));
  return std::unique_ptr<PageServer>(new PageServer(std::move(impl)));
}

std::string PageServer::link() const {
  return fmt::format("http://127.0.0.1:{}/#token={}", impl_->server->port(), impl_->access.link_token());
}

bool PageServer::is_applying() const { return impl_->api.is_applying(); }

}  // namespace hanse::deploy::page
