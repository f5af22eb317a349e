// SPDX-License-Identifier: Apache-2.0
// Copyright the Hanse authors
#include "apps/deploy/logs/logs.hpp"

#include <mutex>

#include "apps/deploy/logs/log_query.hpp"
#include "apps/deploy/run/fleet.hpp"
#include "base/utc_time.hpp"
#include "codec/json_writer.hpp"

namespace hanse::deploy {

Result<LogLines> search_logs(const Deployment& deployment, const LogQuery& query) {
  const auto requests = TRY(log_requests(deployment, query, wall_clock_ms()));
  Deployment selected = deployment;
  std::erase_if(selected.hosts, [&](const Host& host) { return !requests.contains(host.name); });
  Fleet fleet(selected, Fleet::Access::read);
  TRY(fleet.connect());
  LogLines logs;
  std::mutex mutex;
  run_in_parallel(selected.hosts.size(), [&](std::size_t index) {
    const std::string& host = selected.hosts[index].name;
    const auto agent = fleet.agent(host);
    auto response = agent ? (*agent)->call(requests.at(host)) : pass(agent);
    if (!response) response = HostLogs{.problems = {"its logs are missing from the result: " + response.error().text}};
    const std::scoped_lock lock(mutex);
    merge_host_logs(logs, host, *response, query.lines);
  });
  return logs;
}

std::string json_of(const LogLines& logs) {
  JsonWriter json;
  json.begin_object().key("lines").begin_array();
  for (const LogLine& line : logs.lines) {
    json.begin_object().key("time").text(line.time).key("host").text(line.host).key("process").text(line.process);
    json.key("level").text(line.level).key("source").text(line.source).key("text").text(line.text).end_object();
  }
  json.end_array().key("cut").boolean(logs.is_cut).key("problems").begin_array();
  for (const LogProblem& problem : logs.problems)
    json.begin_object().key("host").text(problem.host).key("text").text(problem.text).end_object();
  return json.end_array().end_object().take();
}

}  // namespace hanse::deploy
