// SPDX-License-Identifier: Apache-2.0
// Copyright the Hanse authors
#include "base/encoding/url_parts.hpp"
#include "base/text_encoding.hpp"
#include "server/console/methods.hpp"
#include "server/console/named_record.hpp"

namespace hanse::console {
namespace {

// Strips the credentials, path and query, which may be secret.
std::string scheme_and_host(const std::string& url) {
  const UrlParts parts(url);
  return fmt::format("{}://{}", parts.scheme, parts.authority.substr(parts.authority.rfind('@') + 1));
}

}  // namespace

Result<Json> samples(const Call& call) {
  constexpr std::int64_t kPointsMax = 360;
  const std::int64_t seconds = std::min(call.arguments.number_or("seconds", kHourSeconds), kHourlySamplesKeptSeconds);
  const bool is_hourly = seconds > kSamplesKeptSeconds;
  const std::int64_t step = std::max(is_hourly ? kHourSeconds : kSampleSeconds, seconds / kPointsMax);
  auto rows = TRY(
      call.database.run(fmt::format("SELECT {} FROM {} WHERE ledger = ?1 AND at_s > ?2 GROUP BY at_s / ?3 ORDER BY 1",
                                    kSampleAggregates, is_hourly ? "hourly_samples" : "samples"),
                        {call.ledger.id(), wall_ms() / 1000 - seconds, step}));
  return Json{{"items", std::move(rows)}, {"step_s", step}};
}

Result<Json> alerts(const Call& call) {
  auto history =
      TRY(page_of_rows(call, "SELECT id, kind, level, ledger AS \"group\", text, since_ms, until_ms FROM alerts"));
  Json& raised = history["raised"] = Json::array();
  for (const Alert& alert : call.watch.raised()) raised.push_back(alert_json(alert));
  return history;
}

Result<Json> rules(const Call& call) { return call.database.run("SELECT * FROM rules ORDER BY name"); }

Result<Json> save_rule(const Call& call) {
  const Arguments& arguments = call.arguments;
  if (arguments.has("metric") && !call.watch.knows(arguments.text("metric")))
    return fail(Code::bad_request, "metric: /metrics has no series {}; use a metric name or name{{label=\"value\"}}",
                arguments.text("metric"));
  const std::lock_guard lock(call.kept.mutex);
  const auto stored = TRY(call.database.run("SELECT * FROM rules WHERE name = ?1", {arguments["name"]}));
  const auto [rule, summary] =
      TRY(plan_record_update("rule", stored, arguments, {{"metric"}, {"comparison"}, {"threshold"}, {"for_s", 0}}));
  TRY(call.database.run("INSERT OR REPLACE INTO rules VALUES (?1, ?2, ?3, ?4, ?5)",
                        {arguments["name"], rule["metric"], rule["comparison"], rule["threshold"], rule["for_s"]}));
  call.note.detail = summary;
  return Json::object();
}

Result<Json> remove_rule(const Call& call) { return remove_named(call, "rules"); }

Result<Json> receivers(const Call& call) {
  auto rows = TRY(call.database.run("SELECT name, kind, url, level, mail_to, last_error FROM receivers ORDER BY name"));
  for (Json& row : rows) row["url"] = scheme_and_host(row.value("url", ""));
  return rows;
}

Result<Json> save_receiver(const Call& call) {
  const Arguments& arguments = call.arguments;
  const std::lock_guard lock(call.kept.mutex);
  const auto stored = TRY(call.database.run(std::string(kSelectReceivers) + " WHERE name = ?1", {arguments["name"]}));
  const auto [values, summary] = TRY(plan_record_update("receiver", stored, arguments,
                                                        {{"kind"},
                                                         {"url", nullptr, true},
                                                         {"level", "warning"},
                                                         {"mail_from", ""},
                                                         {"mail_to", ""},
                                                         {"login", "", true},
                                                         {"secret", "", true},
                                                         {"ca_file", ""}}));
  Receiver receiver = receiver_of(values);
  receiver.url = std::string(trimmed(receiver.url));
  receiver.secret = std::string(trimmed(receiver.secret));
  TRY(check_receiver(receiver));
  // Nobody can read a stored password, so nobody may send it to another server either.
  if (!arguments.has("login") && !receiver.login.empty() && stored.front().at("url") != receiver.url)
    return fail(Code::bad_request, "login: give it again, or an empty one, because the URL changes");
  TRY(call.database.run("INSERT OR REPLACE INTO receivers VALUES (?1, ?2, ?3, ?4, ?5, ?6, ?7, '')",
                        {arguments["name"], receiver.kind, receiver.url, values["level"], receiver.mail_from,
                         receiver.mail_to, receiver.login}));
  TRY(call.database.run("INSERT OR REPLACE INTO receiver_options VALUES (?1, ?2, ?3)",
                        {arguments["name"], receiver.secret, receiver.ca_file}));
  call.note.detail = summary;
  return Json::object();
}

Result<Json> remove_receiver(const Call& call) { return remove_named(call, "receivers"); }

Result<Json> test_receiver(const Call& call) {
  auto found = TRY(call.database.run(std::string(kSelectReceivers) + " WHERE name = ?1", {call.arguments["name"]}));
  if (found.empty()) return fail(Code::not_found, "receiver '{}' not found", call.arguments.text("name"));
  const Alert test{
      {.key = "test", .kind = "test", .text = "this is a test alert; no action is needed"}, wall_ms(), true};
  const auto sent =
      notify(notification(receiver_of(found.front()), call.node.config.name, {&test, 1}, wall_ms()), call.stop);
  const auto noted = call.database.run("UPDATE receivers SET last_error = ?2 WHERE name = ?1",
                                       {call.arguments["name"], sent ? "" : sent.error().text});
  return sent ? empty_response(noted) : pass(sent);
}

}  // namespace hanse::console
