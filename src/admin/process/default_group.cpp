// SPDX-License-Identifier: Apache-2.0
// Copyright the Hanse authors
#include "admin/process/default_group.hpp"

#include <algorithm>
#include <nlohmann/json.hpp>

#include "access/sdk/client.hpp"

namespace hanse::admin {

std::string default_group(const std::vector<std::string>& group_ids) {
  const auto has = [&](std::string_view id) { return std::ranges::count(group_ids, id) > 0; };
  return has("1") && !has("group0") ? "1" : "group0";
}

std::string query_default_group(const net::ServerUrl& native_url) try {
  const auto response = sdk::JsonRpcClient(native_url).call("getGroupList", "[]");
  if (!response) return default_group({});
  return default_group(nlohmann::json::parse(*response).at("groupList").get<std::vector<std::string>>());
} catch (const nlohmann::json::exception&) {
  return default_group({});
}

}  // namespace hanse::admin
