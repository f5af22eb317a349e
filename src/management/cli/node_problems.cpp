// SPDX-License-Identifier: Apache-2.0
// Copyright the Hanse authors
#include "management/cli/node_problems.hpp"

#include <nlohmann/json.hpp>

#include "access/net/http_client.hpp"

namespace hanse::cli {
namespace {

using Json = nlohmann::json;

constexpr std::uint32_t kAnswerWithinMs = 1'500;

std::string text_in(const Json& object, const char* key) {
  const auto found = object.is_object() ? object.find(key) : object.end();
  return found != object.end() && found->is_string() ? found->get<std::string>() : "";
}

Json list_in(const Json& object, const char* key) {
  const auto found = object.is_object() ? object.find(key) : object.end();
  return found != object.end() && found->is_array() ? *found : Json::array();
}

// A node of a release without that page tells what keeps it from being ready.
std::vector<NodeProblem> of_older_node(net::HttpClient& console) {
  const auto readiness = console.get_and_wait("/readyz");
  if (!readiness || readiness->status == 200) return {};
  std::string text = readiness->body;
  while (text.ends_with('\n')) text.pop_back();
  std::ranges::replace(text, '\n', ';');
  return {{"", "health", "not_ready", std::move(text), "docs/OPERATIONS.md says what to do about each cause"}};
}

}  // namespace

std::vector<NodeProblem> parse_problems(const std::string& page) {
  std::vector<NodeProblem> out;
  for (const Json& group : list_in(Json::parse(page, nullptr, false), "groups"))
    for (const Json& one : list_in(group, "problems"))
      out.push_back({text_in(group, "group"), text_in(one, "problem"), text_in(one, "severity"), text_in(one, "text"),
                     text_in(one, "fix")});
  return out;
}

Result<std::vector<NodeProblem>> ask_problems(const node::NodeConfig& config) {
  if (!config.rpc.console_port || *config.rpc.console_port == 0)
    return fail(Code::not_supported, "without [rpc] console_port nobody can ask the node what it finds wrong");
  net::IoPool io(1);
  net::HttpClient console(io, {.host = net::reachable_host(config.rpc.listen_host),
                               .port = *config.rpc.console_port,
                               .connection_count = 1,
                               .timeout_ms = kAnswerWithinMs});
  const auto page = console.get_and_wait("/problems");
  if (!page) return pass(page);
  return page->status == 200 ? parse_problems(page->body) : of_older_node(console);
}

}  // namespace hanse::cli
