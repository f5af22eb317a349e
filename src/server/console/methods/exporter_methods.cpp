// SPDX-License-Identifier: Apache-2.0
// Copyright the Hanse authors
// Handlers for the registered `hanse export` processes.
#include <deque>
#include <future>

#include "net/http/http_client.hpp"
#include "server/console/methods.hpp"
#include "server/console/named_record.hpp"

namespace hanse::console {
namespace {

constexpr std::size_t kExporterCountMax = 64, kExporterStatusBytesMax = 64u << 10;
constexpr std::uint32_t kExporterTimeoutMs = 2'000;

Result<net::HttpClientConfig> exporter_client_config(const std::string& url) {
  const auto parsed = net::parse_url(url);
  if (!parsed || !url.starts_with("http://") || url.contains('@') ||
      (parsed->target != "/" && parsed->target != "/status"))
    return fail(Code::bad_request, "url: expected the exporter's monitoring address, as http://HOST:PORT");
  return net::HttpClientConfig{.host = parsed->host,
                               .port = parsed->port,
                               .connection_count = 1,
                               .timeout_ms = kExporterTimeoutMs,
                               .limits = {.body_bytes_max = kExporterStatusBytesMax}};
}

// Copies only the known members, so that the console never relays the response of another kind of server.
Json exporter_status(const Result<net::HttpResponse>& response) {
  Json given = response && response->status == 200 ? parse_json(response->body).value_or(Json()) : Json();
  if (!given.contains("lag_blocks") || !given["phase"].is_string())
    given = {{"phase", "unreachable"},
             {"error", response ? "the response is not an exporter's status" : response.error().text}};
  Json known;
  for (const char* key : {"phase", "source", "sink", "error"})
    known[key] = given[key].is_string() ? given[key] : Json();
  for (const char* key : {"exported_block", "lag_blocks"})
    known[key] = given[key].is_number_integer() ? given[key] : Json();
  known["lag_seconds"] = given["lag_seconds"].is_number() ? given["lag_seconds"] : Json();
  return known;
}

}  // namespace

Result<Json> exporters(const Call& call) {
  auto rows = TRY(call.database.run("SELECT name, url FROM exporters ORDER BY name"));
  net::IoPool io(1);
  std::deque<net::HttpClient> clients;
  std::vector<std::future<Json>> statuses;
  for (const Json& row : rows) {
    auto config = TRY(exporter_client_config(row.value("url", "")));
    std::packaged_task<Json(const Result<net::HttpResponse>&)> read(exporter_status);
    statuses.push_back(read.get_future());
    clients.emplace_back(io, std::move(config)).get("/status", std::move(read));
  }
  for (std::size_t i = 0; i < rows.size(); ++i) rows[i].update(statuses[i].get());
  return rows;
}

Result<Json> save_exporter(const Call& call) {
  const std::string url = call.arguments.text("url");
  TRY(exporter_client_config(url));
  const std::lock_guard lock(call.kept.mutex);
  const auto stored = TRY(call.database.run("SELECT * FROM exporters WHERE name = ?1", {call.arguments["name"]}));
  const auto update = TRY(plan_record_update("exporter", stored, call.arguments, {{"url"}}));
  const auto saved = TRY(call.database.run(
      "INSERT OR REPLACE INTO exporters SELECT ?1, ?2 WHERE (SELECT count(*) FROM exporters WHERE name != ?1) < ?3 "
      "RETURNING name",
      {call.arguments["name"], url, kExporterCountMax}));
  if (saved.empty())
    return fail(Code::too_large, "the limit of {} exporters has been reached; remove one first", kExporterCountMax);
  call.note.detail = update.summary;
  return Json::object();
}

Result<Json> remove_exporter(const Call& call) { return remove_named(call, "exporters"); }

}  // namespace hanse::console
