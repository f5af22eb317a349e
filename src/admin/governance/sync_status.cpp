// SPDX-License-Identifier: Apache-2.0
// Copyright the Hanse authors
#include "admin/governance/sync_status.hpp"

#include <nlohmann/json.hpp>

#include "access/sdk/client.hpp"

namespace hanse::admin {

Result<nlohmann::json> query_sync_status(const net::ServerUrl& url, const std::string& group) {
  using nlohmann::json;
  const auto response = TRY(sdk::JsonRpcClient(url).call("getSyncStatus", json::array({group, ""}).dump()));
  const json text = json::parse(response, nullptr, false);
  json status = json::parse(text.is_string() ? text.get<std::string>() : "", nullptr, false);
  if (!status.contains("nodeID")) return fail(Code::bad_encoding, "{} returned an invalid sync status", url);
  return status;
}

}  // namespace hanse::admin
