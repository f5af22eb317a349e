// SPDX-License-Identifier: Apache-2.0
// Copyright the Hanse authors
#include "admin/process/usage_report.hpp"

#include <algorithm>
#include <filesystem>
#include <nlohmann/json.hpp>

#include "access/rpc/fisco/errors.hpp"
#include "access/sdk/client.hpp"
#include "admin/layout/local_node.hpp"
#include "admin/process/default_group.hpp"
#include "admin/process/node_client.hpp"
#include "admin/process/node_pair.hpp"
#include "codec/json_writer.hpp"
#include "net/client/credential_settings.hpp"
#include "node/config/group_status.hpp"

namespace hanse::admin {
namespace {

port::Usage usage_in(const nlohmann::json& object) {
  port::Usage usage;
  for (const UsageColumn& column : kUsageColumns) object.at(column.rpc_name).get_to(usage.*column.value);
  return usage;
}

void add_usage_page(UsageReport& report, const nlohmann::json& page) {
  page.at("lastBlock").get_to(report.last);
  report.total += usage_in(page.at("total"));
  for (const auto& one : page.at("accounts")) report.accounts[one.at("account").get<std::string>()] += usage_in(one);
  const auto& own = page.at("node");
  own.at("peerBytesIn").get_to(report.peers_in);
  own.at("peerBytesOut").get_to(report.peers_out);
  own.at("clientBytesIn").get_to(report.clients_in);
  own.at("clientBytesOut").get_to(report.clients_out);
  own.at("storeBytes").get_to(report.store_bytes);
}

std::unexpected<Error> usage_failure(const UsageRequest& options, const Error& error) {
  const net::ServerUrl& url = options.url;
  if (error.rpc_code == rpc::fisco::kGroupNotExist)  // also returned for a stopped group
    return fail(error.code,
                "the node at {0} is not running group {1}; check its status with `hanse group list DIR`, and if it is "
                "stopped, run `hanse group start DIR {1}`",
                url, options.group);
  if (error.code == Code::unreachable)
    return fail(error, "cannot reach a node at {}; check --rpc ({})", url, error.text);
  if (error.cause == Cause::unknown_method)
    return fail(Code::not_supported, "{} is not a FISCO BCOS port ({})", url, error.text);
  return std::unexpected(error);
}

Result<UsageReport> fetch_usage(const UsageRequest& options) try {
  sdk::JsonRpcClient client(options.url);
  const auto params = [&] { return JsonWriter().begin_array().text(options.group).text(""); };
  const auto head = client.call("getBlockNumber", params().end_array().take());
  if (!head) return usage_failure(options, head.error());
  const BlockNumber last = options.last.value_or(nlohmann::json::parse(*head).get<BlockNumber>());
  UsageReport report{.group = options.group, .url = net::redact_url(options.url.text), .last = options.first - 1};
  do {
    const BlockNumber first = report.last + 1;
    JsonWriter range = params().number(first).number(last);
    if (!options.account.empty()) range.text(options.account);
    const auto page = client.call("getGroupUsage", range.end_array().take());
    if (!page) return usage_failure(options, page.error());
    add_usage_page(report, nlohmann::json::parse(*page));
    if (report.last < first) return fail(Code::bad_encoding, "{} returned a page with no blocks", options.url);
  } while (report.last < last);
  return report;
} catch (const nlohmann::json::exception& problem) {
  return fail(Code::bad_encoding, "invalid response from {}: {}", options.url, problem.what());
}

std::vector<std::string> group_ids_of(const std::vector<LocalNode>& nodes) {
  std::vector<std::string> ids;
  for (const LocalNode& one : nodes)
    for (const node::GroupFolder& group : one.config.groups) ids.push_back(group.id);
  return ids;
}

// Fills in the group and URL. A single argument is the group unless it names a directory.
Result<void> choose_usage_source(UsageRequest& options) {
  std::error_code ignored;
  const bool names_folder = options.folder.contains('/') ||
                            (options.url.text.empty() && std::filesystem::is_directory(options.folder, ignored));
  if (options.group.empty() && !names_folder) std::swap(options.group, options.folder);
  if (options.folder.empty() && options.url.text.empty()) options.url.text = "http://127.0.0.1:20200";
  if (!options.url.text.empty()) {
    options.url = net::with_environment(std::move(options.url));
    if (options.group.empty()) options.group = query_default_group(options.url);
    return {};
  }
  if (options.url.credentials != net::ClientCredentials())
    return fail(Code::bad_request, "the --rpc-* options require --rpc; with DIR, use the HANSE_RPC_* variables");
  const auto nodes = TRY(load_nodes(options.folder));
  if (options.group.empty()) options.group = default_group(group_ids_of(nodes));
  for (const LocalNode& one : nodes) {
    if (!is_node_running(one)) continue;  // another chain may have its port
    options.url = native_url(one.config).value_or("");
    if (!options.url.text.empty() && answers(options.url, options.group)) return {};
  }
  const auto runs_it = [&](const LocalNode& one) { return runs_group(one.config, options.group); };
  for (const LocalNode& one : nodes)
    if (const node::GroupFolder* group = find_group(one.config, options.group);
        group && std::ranges::none_of(nodes, runs_it))
      return fail(Code::unreachable, "group {} is {}; run `hanse group {} {} {}`", group->id, name_of(group->status),
                  group->status == node::GroupStatus::stopped ? "start" : "recover", options.folder, group->id);
  return fail(Code::unreachable, "no reachable node in {0} is running group {1}; see `hanse group list {0}`",
              options.folder, options.group);
}

}  // namespace

Result<UsageReport> query_usage(UsageRequest options) {
  TRY(choose_usage_source(options));
  return fetch_usage(options);
}

// Ties are ordered by address.
std::vector<AccountUsage> top_accounts(const UsageReport& report, std::string_view by, std::size_t count) {
  const auto value = std::ranges::find(kUsageColumns, by, &UsageColumn::name)->value;
  std::vector<AccountUsage> rows(report.accounts.begin(), report.accounts.end());
  std::ranges::stable_sort(rows, std::greater(), [value](const AccountUsage& row) { return row.second.*value; });
  rows.resize(std::min(rows.size(), count));
  return rows;
}

}  // namespace hanse::admin
