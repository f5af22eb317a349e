// SPDX-License-Identifier: Apache-2.0
// Copyright the Hanse authors
#include "apps/deploy/remote/remote_command.hpp"

#include <algorithm>
#include <nlohmann/json.hpp>

#include "apps/deploy/run/fleet.hpp"
#include "base/incomplete_status.hpp"
#include "base/text_encoding.hpp"
#include "codec/json_writer.hpp"

namespace hanse::deploy {
namespace {

// Returns what the command's JSON says that it left out. Text output lists that itself.
std::vector<std::string> unchecked_in(const std::string& output) {
  const auto json = nlohmann::json::parse(output, nullptr, false);
  std::vector<std::string> unchecked;
  if (json.contains("unchecked"))
    for (const nlohmann::json& what : json.at("unchecked"))
      if (what.is_string()) unchecked.push_back(what.get<std::string>());
  return unchecked;
}

}  // namespace

Result<std::vector<ProcessOutput>> run_on_hosts(Deployment deployment, std::span<const CommandRequest> requests) {
  std::vector<ProcessOutput> outputs;
  for (const CommandRequest& request : requests)
    outputs.push_back({request.process, deployment.find_process(request.process)->host, {}});
  std::erase_if(deployment.hosts,
                [&](const Host& host) { return std::ranges::count(outputs, host.name, &ProcessOutput::host) == 0; });
  Fleet fleet(deployment, Fleet::Access::read);
  TRY(fleet.connect());
  run_in_parallel(outputs.size(), [&](std::size_t i) {
    const auto agent = fleet.agent(outputs[i].host);
    outputs[i].result = agent ? (*agent)->call(requests[i], std::chrono::seconds(kCommandSecondsMax)) : pass(agent);
  });
  return outputs;
}

Verdict verdict_of(std::span<const ProcessOutput> outputs) {
  Verdict verdict;
  if (outputs.empty()) verdict.omit("the deployment has no process that this command applies to");
  for (const auto& [process, host, result] : outputs) {
    if (!result) {
      verdict.omit(fmt::format("{} on {}: {}", process, host, result.error().text));
      continue;
    }
    std::vector<std::string> unchecked = unchecked_in(result->output);
    if (result->status == kIncompleteStatus && unchecked.empty()) unchecked.emplace_back("see its output");
    if (result->status != kIncompleteStatus && result->status != 0) verdict.fail();
    for (const std::string& what : unchecked) verdict.omit(fmt::format("{} on {}: {}", process, host, what));
  }
  return verdict;
}

std::string json_of(std::span<const ProcessOutput> outputs) {
  JsonWriter json;
  json.begin_object().key("processes").begin_array();
  for (const ProcessOutput& one : outputs) {
    json.begin_object().key("name").text(one.process).key("host").text(one.host);
    json.key("verdict").text(verdict_of(std::span(&one, 1)).name());
    // A host's output is copied only if it is one JSON value, so that it cannot add members to this object.
    const bool is_json = one.result && nlohmann::json::accept(one.result->output);
    json.key("result").raw(is_json ? trimmed(one.result->output) : "null").end_object();
  }
  return json.end_array().end_object().take();
}

}  // namespace hanse::deploy
