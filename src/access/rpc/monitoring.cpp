// SPDX-License-Identifier: Apache-2.0
// Copyright the Hanse authors
#include "access/rpc/monitoring.hpp"

#include <algorithm>
#include <ranges>

#include "access/auth/address_range.hpp"
#include "access/rpc/access_config.hpp"
#include "access/rpc/process_status.hpp"
#include "base/text_encoding.hpp"
#include "codec/json_writer.hpp"
#include "codec/tars.hpp"
#include "net/http/proxy_fields.hpp"

namespace hanse::rpc {
namespace {

using port::Problem;
using port::Severity;

constexpr const char* kPlainText = "text/plain; charset=utf-8";
constexpr const char* kPrometheusText = "text/plain; version=0.0.4; charset=utf-8";

net::HttpResponse plain(int status, std::string text) {
  return {.status = status, .content_type = kPlainText, .body = std::move(text)};
}

struct GroupProblems {
  std::string group_id;
  std::vector<Problem> problems;
};
using All = std::vector<GroupProblems>;

// Asks one group after the other.
void ask(const std::vector<GroupEndpoint>& groups, std::size_t next, All found,
         std::move_only_function<void(All)> told) {
  if (next == groups.size()) return told(std::move(found));
  groups[next].health->send(
      port::GetProblems{}, [&groups, next, found = std::move(found), told = std::move(told)](auto problems) mutable {
        if (!problems)
          problems = std::vector{Problem{port::ProblemKind::halted, Severity::stopped, problems.error().text, {}}};
        found.push_back({groups[next].group_id, std::move(*problems)});
        ask(groups, next + 1, std::move(found), std::move(told));
      });
}

// A line for each problem from `least` on. Reasons come from the disk and the library, too, and may have several.
std::string lines(const All& all, Severity least) {
  std::string out;
  for (const GroupProblems& group : all)
    for (const Problem& problem : group.problems) {
      if (problem.severity < least) continue;
      std::string text = problem.text;
      std::ranges::replace(text, '\n', ' ');
      out += fmt::format("{}{}{}\n", group.group_id, group.group_id.empty() ? "" : ": ", text);
    }
  return out;
}

net::HttpResponse health(const All& all) {
  if (std::string stopped = lines(all, Severity::stopped); !stopped.empty()) return plain(503, std::move(stopped));
  const std::string others = lines(all, Severity::warning);
  return plain(200, others.empty() ? "ok\n" : "ok for this process, but there are other problems:\n" + others);
}

net::HttpResponse readiness(const All& all) {
  std::string why_not = lines(all, Severity::not_ready);
  return why_not.empty() ? plain(200, "ready\n") : plain(503, std::move(why_not));
}

struct ReadinessQuery {
  std::vector<std::string> groups, channels;
};

// A misspelt parameter must not look ready. Only the usual names for bypassing caches are ignored.
Result<ReadinessQuery> parse_readiness_query(std::string_view query) {
  ReadinessQuery parsed;
  for (const auto part : std::views::split(query, '&')) {
    const std::string_view parameter(part.begin(), part.end());
    const std::string_view name = parameter.substr(0, parameter.find('='));
    const std::string_view value = parameter.substr(std::min(name.size() + 1, parameter.size()));
    if (name == "group") parsed.groups.emplace_back(value);
    else if (name == "channel") parsed.channels.emplace_back(value);
    else if (!parameter.empty() && name != "t" && name != "_")
      return fail(Code::bad_request, "unknown parameter \"{}\": /readyz accepts group=ID and channel=NAME",
                  printable(name));
  }
  return parsed;
}

std::string why_channel_is_not_ready(const std::vector<GroupEndpoint>& endpoints, const std::string& channel_id) {
  const auto found = std::ranges::find_if(endpoints, [](const GroupEndpoint& one) { return !!one.why_not_ready; });
  return found == endpoints.end() ? "this process runs no channels\n" : found->why_not_ready(channel_id);
}

// Queries only the named groups, so that another group can neither fail nor delay the probe.
void answer_readiness(std::vector<GroupEndpoint> endpoints, const ReadinessQuery& query, net::HttpReply reply) {
  std::string why_not, names;
  for (const std::string& id : query.channels) {
    why_not += why_channel_is_not_ready(endpoints, id);
    names += " " + id;
  }
  std::erase_if(endpoints, [&](const GroupEndpoint& one) {
    return !one.node || std::ranges::count(query.groups, one.group_id) == 0;
  });
  for (const std::string& id : query.groups) {
    if (std::ranges::count(endpoints, id, &GroupEndpoint::group_id) == 0)
      why_not += fmt::format("this process does not serve group \"{}\"\n", printable(id));
    names += " " + id;
  }
  const auto groups =
      std::make_shared<const std::vector<GroupEndpoint>>(std::move(endpoints));  // the callback owns them too
  ask(*groups, 0, {}, [groups, why_not, names, reply = std::move(reply)](const All& all) mutable {
    why_not += lines(all, Severity::not_ready);
    reply(why_not.empty() ? plain(200, fmt::format("ready:{}\n", names)) : plain(503, why_not));
  });
}

void write_problems(JsonWriter& json, const std::vector<Problem>& problems) {
  json.key("problems").begin_array();
  for (const Problem& problem : problems) {
    json.begin_object().key("problem").text(port::name_of(problem.kind));
    json.key("severity").text(rpc::name_of(problem.severity));
    if (!problem.subject.empty()) json.key("subject").text(problem.subject);
    json.key("text").text(problem.text).key("fix").text(problem.fix).end_object();
  }
  json.end_array();
}

net::HttpResponse problems(const All& all) {
  JsonWriter json;
  json.begin_object().key("groups").begin_array();
  for (const GroupProblems& group : all) {
    if (group.group_id.empty()) continue;
    write_problems(json.begin_object().key("group").text(group.group_id), group.problems);
    json.end_object();
  }
  json.end_array();
  if (const auto rest = std::ranges::find(all, "", &GroupProblems::group_id); rest != all.end())
    write_problems(json, rest->problems);
  return {.body = json.end_object().take() + "\n"};
}

std::string traffic_metrics(const std::vector<GroupEndpoint>& groups) {
  Registry page;
  for (const GroupEndpoint& group : groups) {
    if (!group.node) continue;  // a gateway service has no clients
    const auto show = [&](const char* direction, const Counter& bytes) {
      page.counter("hanse_client_bytes_total", "Bytes of client requests, responses and notifications.",
                   {{"group", group.group_id}, {"direction", direction}})
          .add(bytes.value());
    };
    show("in", group.traffic->bytes_in);
    show("out", group.traffic->bytes_out);
  }
  return page.render();
}

// Commands on this machine connect over loopback or from the listen address. So do a proxy there, for anyone, and a
// browser there, for any web page.
Result<void> check_monitoring_client(const RpcConfig& config, const net::HttpRequest& request) {
  const std::string address = auth::peer_address(request.peer);
  const auto covers_address = [&](const std::string& listed) {
    const auto range = auth::canonical_range(listed);
    return range && auth::is_in_range(address, *range);
  };
  if (config.monitoring_clients && std::ranges::any_of(*config.monitoring_clients, covers_address)) return {};
  const bool is_local = request.is_from_loopback || address == auth::canonical_range(config.listen_host);
  if (!is_local || net::has_proxy_field(request))
    return fail(Code::refused, "this address is not listed in [rpc] monitoring_clients");
  return net::check_request(origin_policy_of(config), request);
}

// Load balancers and kubelets need only the status of a health check, which names nothing.
net::HttpReply with_status_only(net::HttpReply reply, const std::string& reason) {
  return [reply = std::move(reply), reason](const net::HttpResponse& response) mutable {
    reply(plain(response.status, fmt::format("only the status is shown: {}\n", reason)));
  };
}

}  // namespace

std::string_view name_of(Severity severity) {
  constexpr std::string_view kNames[] = {"warning", "error", "not_ready", "stopped"};
  return kNames[static_cast<std::size_t>(severity)];
}

net::HttpHandler monitoring_handler(const RpcConfig& config, std::function<std::vector<GroupEndpoint>()> endpoints,
                                    Registry& metrics, net::HttpHandler other_paths) {
  metrics
      .gauge("hanse_build_info", "Always 1. The version label gives the release and commit of the binary.",
             {{"version", kVersion}})
      .set(1);
  const auto now = std::chrono::system_clock::now().time_since_epoch();
  metrics.gauge("process_start_time_seconds", "Time at which this process started serving, as a Unix timestamp.")
      .set(std::chrono::duration<double>(now).count());
  return [config, endpoints = std::move(endpoints), &metrics, other_paths = std::move(other_paths)](
             net::HttpRequest request, net::HttpReply reply) {
    const std::string path = request.target.substr(0, request.target.find('?'));
    const auto page = path == "/healthz"    ? health
                      : path == "/readyz"   ? readiness
                      : path == "/problems" ? problems
                                            : nullptr;
    const bool shows_metrics = path == "/metrics" || path == kProcessStatusPath;
    if (other_paths && page == nullptr && !shows_metrics) return other_paths(std::move(request), std::move(reply));
    if (const auto allowed = check_monitoring_client(config, request); !allowed) {
      if (page != health && page != readiness) {
        reply(plain(403, allowed.error().text + "\n"));
        return;
      }
      reply = with_status_only(std::move(reply), allowed.error().text);
    }
    if (request.method != "GET" && request.method != "HEAD") return reply(plain(405, "method not allowed; use GET\n"));
    if (path == "/metrics")
      return reply({.content_type = kPrometheusText, .body = metrics.render() + traffic_metrics(endpoints())});
    if (path == kProcessStatusPath) {
      const Bytes status = tars::encode(status_from_metrics(metrics.render()));
      reply({.content_type = "application/octet-stream", .body = std::string(as_text(status))});
      return;
    }
    if (page == readiness && request.target != path) {
      const auto query = parse_readiness_query(std::string_view(request.target).substr(path.size() + 1));
      if (!query) {
        reply(plain(400, query.error().text + "\n"));
        return;
      }
      if (!query->groups.empty() || !query->channels.empty()) {
        answer_readiness(endpoints(), *query, std::move(reply));
        return;
      }
    }
    if (page == nullptr)
      return reply(plain(404,
                         "page not found; try /metrics, /healthz, /readyz or /problems. To serve a node's console "
                         "here, set [console] enabled = yes\n"));
    const auto groups = std::make_shared<const std::vector<GroupEndpoint>>(endpoints());  // until the last has answered
    ask(*groups, 0, {}, [groups, page, reply = std::move(reply)](const All& all) mutable { reply(page(all)); });
  };
}

Result<void> MonitoringPort::open(const RpcConfig& config, Registry& metrics, Problems problems) {
  if (!config.console_port) return {};
  problems_ = std::move(problems);
  net::HttpServerConfig http{.host = config.listen_host, .port = *config.console_port};
  http.limits.body_bytes_max = kConsoleBodyBytesMax;
  const GroupEndpoint all{.group_id = "site", .health = port::local<port::HealthPort>(*this)};
  server_ =
      TRY(net::HttpServer::start(io_, http, monitoring_handler(config, [all] { return std::vector{all}; }, metrics)));
  return {};
}

}  // namespace hanse::rpc
