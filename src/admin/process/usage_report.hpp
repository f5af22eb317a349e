// SPDX-License-Identifier: Apache-2.0
// Copyright the Hanse authors
// Queries the resources that a group and its accounts have used.
#pragma once

#include <map>

#include "net/client/server_url.hpp"
#include "protocol/ports/node_port.hpp"

namespace hanse::admin {

using AccountUsage = std::pair<std::string, port::Usage>;

struct UsageColumn {
  const char* name;
  const char* rpc_name;
  std::uint64_t port::Usage::* value;
};

inline constexpr UsageColumn kUsageColumns[] = {{"transactions", "transactions", &port::Usage::transactions},
                                                {"gas", "gas", &port::Usage::gas},
                                                {"sent_bytes", "sentBytes", &port::Usage::sent_bytes},
                                                {"stored_bytes", "storedBytes", &port::Usage::stored_bytes}};

struct UsageRequest {
  std::string folder, group, account;
  net::ServerUrl url;
  BlockNumber first = 0;
  std::optional<BlockNumber> last;
};

struct UsageReport {
  std::string group, url;  // As resolved from the request. The URL is redacted.
  BlockNumber last = 0;
  port::Usage total;
  std::map<std::string, port::Usage> accounts;
  std::uint64_t peers_in = 0, peers_out = 0, clients_in = 0, clients_out = 0, store_bytes = 0;
};

// Finds a node that runs the group and sums all pages of its response.
Result<UsageReport> query_usage(UsageRequest options);
// Returns the `count` largest accounts. `by` must be a name in kUsageColumns.
std::vector<AccountUsage> top_accounts(const UsageReport& report, std::string_view by, std::size_t count);

}  // namespace hanse::admin
