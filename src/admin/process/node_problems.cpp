// SPDX-License-Identifier: Apache-2.0
// Copyright the Hanse authors
#include "admin/process/node_problems.hpp"

#include <charconv>
#include <nlohmann/json.hpp>
#include <ranges>

#include "net/http/http_client.hpp"

namespace hanse::admin {
namespace {

using Json = nlohmann::json;

constexpr std::uint32_t kPageWithinMs = 1'500;

std::string text_in(const Json& object, const char* key) {
  const auto found = object.is_object() ? object.find(key) : object.end();
  return found != object.end() && found->is_string() ? found->get<std::string>() : "";
}

Json list_in(const Json& object, const char* key) {
  const auto found = object.is_object() ? object.find(key) : object.end();
  return found != object.end() && found->is_array() ? *found : Json::array();
}

Result<net::HttpResponse> console_page(const rpc::RpcConfig& config, const std::string& path) {
  if (!has_console(config))
    return fail(Code::not_supported, "cannot query the node's health: [rpc] console_port is not set");
  net::IoPool io(1);
  net::HttpClient console(io, {.host = net::reachable_host(config.listen_host),
                               .port = config.console_port.value_or(0),
                               .connection_count = 1,
                               .timeout_ms = kPageWithinMs});
  return console.get_and_wait(path);
}

// Older releases have no /problems page, so this reports why /readyz fails.
std::vector<NodeProblem> readiness_problems(const rpc::RpcConfig& config) {
  const auto readiness = console_page(config, "/readyz");
  if (!readiness || readiness->status == 200) return {};
  std::string text = readiness->body;
  while (text.ends_with('\n')) text.pop_back();
  std::ranges::replace(text, '\n', ';');
  return {{"", "health", "not_ready", std::move(text), "see docs/operate/troubleshooting.md"}};
}

// The page may have more or fewer fields if it comes from another version.
std::vector<NodeProblem> parse_problems(const std::string& page) {
  std::vector<NodeProblem> out;
  const Json all = Json::parse(page, nullptr, false);
  Json groups = list_in(all, "groups");
  groups.push_back(all);  // the top level lists node-wide problems
  for (const Json& group : groups)
    for (const Json& one : list_in(group, "problems"))
      out.push_back({text_in(group, "group"), text_in(one, "problem"), text_in(one, "severity"), text_in(one, "text"),
                     text_in(one, "fix")});
  return out;
}

}  // namespace

bool has_console(const rpc::RpcConfig& config) { return config.console_port.value_or(0) != 0; }

Result<std::vector<NodeProblem>> ask_problems(const rpc::RpcConfig& config) {
  const auto page = TRY(console_page(config, "/problems"));
  return page.status == 200 ? parse_problems(page.body) : readiness_problems(config);
}

Result<std::string> ask_metrics(const rpc::RpcConfig& config) {
  auto page = TRY(console_page(config, "/metrics"));
  return std::move(page.body);
}

std::map<std::string, std::int64_t> samples_in(std::string_view page, std::string_view metric) {
  std::map<std::string, std::int64_t> samples;
  for (const auto part : std::views::split(page, '\n')) {
    const std::string_view line(part.begin(), part.end());
    if (line.substr(0, line.find_first_of("{ ")) != metric) continue;
    const std::size_t quote = line.find('"');
    const std::string label(quote == line.npos ? "" : line.substr(quote + 1, line.find('"', quote + 1) - quote - 1));
    const std::string_view number = line.substr(line.rfind(' ') + 1);
    std::from_chars(number.data(), number.data() + number.size(), samples[label]);
  }
  return samples;
}

Result<std::uint64_t> query_policy_fingerprint(const rpc::RpcConfig& config) {
  const auto page = TRY(ask_metrics(config));
  const auto samples = samples_in(page, "hanse_access_policy_hash");
  return samples.empty() ? 0 : static_cast<std::uint64_t>(samples.begin()->second);
}

}  // namespace hanse::admin
