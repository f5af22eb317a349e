// SPDX-License-Identifier: Apache-2.0
// Copyright the Hanse authors
#include "admin/process/node_problems.hpp"

#include <algorithm>
#include <nlohmann/json.hpp>

#include "admin/process/last_release_problems.hpp"

namespace hanse::admin {
namespace {

using Json = nlohmann::json;

std::string text_in(const Json& object, const char* key) {
  const auto found = object.is_object() ? object.find(key) : object.end();
  return found != object.end() && found->is_string() ? found->get<std::string>() : "";
}

Json list_in(const Json& object, const char* key) {
  const auto found = object.is_object() ? object.find(key) : object.end();
  return found != object.end() && found->is_array() ? *found : Json::array();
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
                     text_in(one, "fix"), text_in(one, "subject")});
  for (NodeProblem& one : out)
    if (one.subject.empty()) one.subject = subject_in_last_release(one.text);
  return out;
}

}  // namespace

Result<std::vector<NodeProblem>> ask_problems(const rpc::RpcConfig& config) {
  const auto page = TRY(get_monitoring_page(config, "/problems"));
  if (page.status != 200) return fail(Code::unreachable, "/problems returned HTTP status {}", page.status);
  return parse_problems(page.body);
}

}  // namespace hanse::admin
