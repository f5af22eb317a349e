// SPDX-License-Identifier: Apache-2.0
// Copyright the Hanse authors
#include "management/cli/governance/group_usage.hpp"

#include <CLI/CLI.hpp>
#include <algorithm>
#include <filesystem>
#include <map>
#include <nlohmann/json.hpp>

#include "access/sdk/client.hpp"
#include "base/hex.hpp"
#include "codec/json_writer.hpp"
#include "management/admin/chain/local_node.hpp"
#include "management/admin/client/node_client.hpp"
#include "management/admin/site/node_pair.hpp"
#include "management/admin/process/node_process.hpp"
#include "node/folder/group_status.hpp"
#include "protocol/ports/node_port.hpp"

namespace hanse::cli {
namespace {

using AccountUsage = std::pair<std::string, port::Usage>;

constexpr std::size_t kAccountsOnAScreen = 20;

struct UsageColumn {
  const char* name;
  const char* rpc_name;
  std::uint64_t port::Usage::* value;
};
constexpr UsageColumn kUsageColumns[] = {{"transactions", "transactions", &port::Usage::transactions},
                                         {"gas", "gas", &port::Usage::gas},
                                         {"sent_bytes", "sentBytes", &port::Usage::sent_bytes},
                                         {"stored_bytes", "storedBytes", &port::Usage::stored_bytes}};

struct UsageOptions {
  std::string folder, group, url, account, by = "gas";
  BlockNumber first = 0;
  std::optional<BlockNumber> last;
  std::optional<std::size_t> top;
  bool csv = false;
};

struct UsageReport {
  BlockNumber last = 0;
  port::Usage total;
  std::map<std::string, port::Usage> accounts;
  std::uint64_t peers_in = 0, peers_out = 0, clients_in = 0, clients_out = 0, store_bytes = 0;
};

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

std::unexpected<Error> usage_failure(const UsageOptions& options, const Error& error) {
  const std::string& url = options.url;
  if (error.text.contains("does not exist on this node"))  // the port says that of a stopped group too
    return fail(
        error.code,
        "the node at {0} runs no group {1}: it is stopped or removed there, or does not exist. `hanse group list "
        "DIR` says which, and `hanse group start DIR {1}` starts a stopped one",
        url, options.group);
  if (error.code == Code::unreachable)
    return fail(error.code, "no node answers at {}; --rpc names another one ({})", url, error.text);
  if (error.text.contains("does not exist/is not available"))
    return fail(Code::not_supported, "{} is not a FISCO BCOS port, or its build is too old ({})", url, error.text);
  return std::unexpected(error);
}

Result<UsageReport> ask_usage(const UsageOptions& options) try {
  sdk::JsonRpcClient client(options.url);
  const auto params = [&] { return JsonWriter().begin_array().text(options.group).text(""); };
  const auto head = client.call("getBlockNumber", params().end_array().take());
  if (!head) return usage_failure(options, head.error());
  const BlockNumber last = options.last.value_or(nlohmann::json::parse(*head).get<BlockNumber>());
  UsageReport report{.last = options.first - 1};
  do {
    const BlockNumber first = report.last + 1;
    JsonWriter range = params().number(first).number(last);
    if (!options.account.empty()) range.text(options.account);
    const auto page = client.call("getGroupUsage", range.end_array().take());
    if (!page) return usage_failure(options, page.error());
    add_usage_page(report, nlohmann::json::parse(*page));
    if (report.last < first) return fail(Code::bad_encoding, "{} answers a page without blocks", options.url);
  } while (report.last < last);
  return report;
} catch (const nlohmann::json::exception& problem) {
  return fail(Code::bad_encoding, "the answer of {} cannot be read: {}", options.url, problem.what());
}

// The largest first, and equal ones by address.
std::vector<AccountUsage> top_accounts(const UsageReport& report, std::string_view by, std::size_t count) {
  const auto value = std::ranges::find(kUsageColumns, by, &UsageColumn::name)->value;
  std::vector<AccountUsage> rows(report.accounts.begin(), report.accounts.end());
  std::ranges::stable_sort(rows, std::greater(), [value](const AccountUsage& row) { return row.second.*value; });
  rows.resize(std::min(rows.size(), count));
  return rows;
}

std::string usage_table(const std::vector<AccountUsage>& rows, bool csv) {
  const auto label = [csv](const std::string& name) { return csv ? name : fmt::format("{:<42}", name); };
  const auto cell = [csv](const auto& value) {
    return csv ? fmt::format(",{}", value) : fmt::format(" {:>15}", value);
  };
  std::string text = label("account");
  for (const UsageColumn& column : kUsageColumns) text += cell(column.name);
  for (const auto& [account, usage] : rows) {
    text += '\n' + label(account);
    for (const UsageColumn& column : kUsageColumns) text += cell(usage.*column.value);
  }
  return text;
}

std::string usage_as_text(const UsageOptions& options, const UsageReport& report, std::vector<AccountUsage> rows) {
  const std::string cut =
      rows.size() < report.accounts.size()
          ? fmt::format(": the top {} of {} accounts by {}", rows.size(), report.accounts.size(), options.by)
          : "";
  rows.emplace_back("all accounts", report.total);
  return fmt::format(
      "{}, blocks {} to {}{}\n{}\n\nAt {}, in bytes; traffic since the group started there:\n"
      "peers    {} in, {} out\nclients  {} in, {} out\nstore    {}",
      options.group, options.first, report.last, cut, usage_table(rows, false), options.url, report.peers_in,
      report.peers_out, report.clients_in, report.clients_out, report.store_bytes);
}

std::string usage_as_json(const UsageOptions& options, const UsageReport& report,
                          const std::vector<AccountUsage>& rows) {
  JsonWriter json;
  const auto end_with = [&json](const port::Usage& usage) {
    for (const UsageColumn& column : kUsageColumns) json.key(column.name).number(usage.*column.value);
    json.end_object();
  };
  json.begin_object().key("group").text(options.group);
  json.key("from_block").number(options.first).key("to_block").number(report.last).key("total").begin_object();
  end_with(report.total);
  json.key("accounts").begin_array();
  for (const auto& [account, usage] : rows) {
    json.begin_object().key("account").text(account);
    end_with(usage);
  }
  json.end_array().key("node").begin_object().key("store_bytes").number(report.store_bytes);
  json.key("peer_bytes_in").number(report.peers_in).key("peer_bytes_out").number(report.peers_out);
  json.key("client_bytes_in").number(report.clients_in).key("client_bytes_out").number(report.clients_out);
  return json.end_object().end_object().take();
}

// Fills in group and URL. A single word on the command line is the group unless it names a folder.
Result<void> choose_usage_source(UsageOptions& options) {
  std::error_code ignored;
  const bool names_folder =
      options.folder.contains('/') || (options.url.empty() && std::filesystem::is_directory(options.folder, ignored));
  if (options.group.empty() && !names_folder) std::swap(options.group, options.folder);
  if (options.group.empty()) options.group = "group0";
  if (options.folder.empty() && options.url.empty()) options.url = "http://127.0.0.1:20200";
  if (!options.url.empty()) return {};
  const auto nodes = load_nodes(options.folder);
  if (!nodes) return pass(nodes);
  for (const LocalNode& one : *nodes) {
    if (!is_node_running(one)) continue;  // another chain may have its port
    options.url = native_url(one.config).value_or("");
    if (!options.url.empty() && answers(options.url, options.group)) return {};
  }
  const auto runs_it = [&](const LocalNode& one) { return runs_group(one.config, options.group); };
  for (const LocalNode& one : *nodes)
    if (const node::GroupFolder* group = find_group(one.config, options.group);
        group && std::ranges::none_of(*nodes, runs_it))
      return fail(Code::unreachable, "group {} is {}: `hanse group {} {} {}` brings it back", group->id,
                  name_of(group->status), group->status == node::GroupStatus::stopped ? "start" : "recover",
                  options.folder, group->id);
  return fail(Code::unreachable, "no node of {0} runs group {1} and answers; see `hanse group list {0}`",
              options.folder, options.group);
}

Result<Answer> show_usage(UsageOptions options, Format format) {
  if (options.csv && format == Format::json) return fail(Code::bad_request, "choose either --csv or -o json");
  if (const auto chosen = choose_usage_source(options); !chosen) return pass(chosen);
  const auto report = ask_usage(options);
  if (!report) return pass(report);
  const bool is_for_a_screen = format == Format::text && !options.csv;
  const std::size_t count = options.top.value_or(is_for_a_screen ? kAccountsOnAScreen : report->accounts.size());
  const auto rows = top_accounts(*report, options.by, count);
  if (format == Format::json) return Answer{.json = usage_as_json(options, *report, rows)};
  return Answer{.text = options.csv ? usage_table(rows, true) : usage_as_text(options, *report, rows)};
}

std::string why_no_address(const std::string& typed) {
  const auto address = fixed_from_hex<Address::kSize>(typed);
  return address ? "" : fmt::format("\"{}\" is not an address: {}", typed, address.error().text);
}

}  // namespace

void add_group_usage(Commands& commands, CLI::App& group) {
  auto options = std::make_shared<UsageOptions>();
  CLI::App& app = commands.add(group, "usage", "transactions, gas, traffic and storage of a group and its accounts",
                               "hanse group usage /tmp/chain group0 --from-block 1000 --top 10",
                               [options](Format format) { return show_usage(*options, format); });
  const CLI::Range block(BlockNumber{0}, std::numeric_limits<BlockNumber>::max());
  std::vector<std::string> columns;
  for (const UsageColumn& column : kUsageColumns) columns.emplace_back(column.name);
  app.add_option("DIR", options->folder, "the folder of a chain, an organisation or a node; may be left out");
  app.add_option("GROUP", options->group, "the group's id")->default_str("group0");
  app.add_option("--rpc", options->url,
                 "a node's FISCO BCOS port; without it a node of DIR, or http://127.0.0.1:20200");
  app.add_option("--from-block", options->first, "the first block that counts")->check(block)->capture_default_str();
  app.add_option("--to-block", options->last, "the last block that counts; without it the latest")->check(block);
  app.add_option("--account", options->account, "only this address")->check(why_no_address);
  app.add_option("--top", options->top, "only so many accounts; without it 20 in text, and all in JSON and CSV")
      ->check(CLI::Range(1, std::numeric_limits<int>::max()));
  app.add_option("--by", options->by, "the column that orders the accounts")
      ->transform(CLI::IsMember(columns, CLI::ignore_case))
      ->capture_default_str();
  app.add_flag("--csv", options->csv, "a row for each account, for a spreadsheet");
}

}  // namespace hanse::cli
