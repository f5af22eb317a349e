// SPDX-License-Identifier: Apache-2.0
// Copyright the Hanse authors
#include "admin/process/usage_report.hpp"
#include "base/hex.hpp"
#include "cli/client/rpc_options.hpp"
#include "cli/command.hpp"
#include "codec/json_writer.hpp"

namespace hanse::cli {
namespace {

constexpr std::size_t kAccountsOnAScreen = 20;

struct UsageOptions : UsageRequest {
  std::string by = "gas";
  std::optional<std::size_t> top;
  bool csv = false;
};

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
      "{}, blocks {} to {}{}\n{}\n\nBytes used at {} (traffic since the group started):\npeers    {} in, {} "
      "out\nclients  {} in, {} out\ndatabase {}",
      report.group, options.first, report.last, cut, usage_table(rows, false), report.url, report.peers_in,
      report.peers_out, report.clients_in, report.clients_out, report.store_bytes);
}

std::string usage_as_json(const UsageOptions& options, const UsageReport& report,
                          const std::vector<AccountUsage>& rows) {
  JsonWriter json;
  const auto end_with = [&json](const port::Usage& usage) {
    for (const UsageColumn& column : kUsageColumns) json.key(column.name).number(usage.*column.value);
    json.end_object();
  };
  json.begin_object().key("group").text(report.group);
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

Result<Answer> show_usage(const UsageOptions& options, Format format) {
  if (options.csv && format == Format::json) return fail(Code::bad_request, "choose either --csv or -o json");
  const auto report = TRY(query_usage(options));
  const bool is_for_a_screen = format == Format::text && !options.csv;
  const std::size_t count = options.top.value_or(is_for_a_screen ? kAccountsOnAScreen : report.accounts.size());
  const auto rows = top_accounts(report, options.by, count);
  if (format == Format::json) return Answer{.json = usage_as_json(options, report, rows)};
  return Answer{.text = options.csv ? usage_table(rows, true) : usage_as_text(options, report, rows)};
}

std::string validate_address(const std::string& typed) {
  const auto address = fixed_from_hex<Address::kSize>(typed);
  return address ? "" : fmt::format("invalid address \"{}\": {}", typed, address.error().text);
}

}  // namespace

void add_group_usage(Commands& commands, Command& group) {
  auto options = std::make_shared<UsageOptions>();
  Command& app = commands.add(group, "usage", "report transactions, gas, traffic and storage by group and account",
                              "hanse group usage /tmp/chain group0 --from-block 1000 --limit 10",
                              [options](Format format) { return show_usage(*options, format); });
  const Range block(BlockNumber{0}, std::numeric_limits<BlockNumber>::max());
  std::vector<std::string> columns;
  for (const UsageColumn& column : kUsageColumns) columns.emplace_back(column.name);
  app.add_option("DIR", options->folder, "chain, organisation or node directory");
  app.add_option("GROUP", options->group, "group ID (default: group0, or else 1)");
  app.add_option("--rpc", options->url.text,
                 "URL of a FISCO BCOS endpoint (default: a node in DIR, or http://127.0.0.1:20200)");
  add_credential_options(app, options->url.credentials);
  app.add_option("--from-block", options->first, "first block to include")->check(block)->capture_default_str();
  app.add_option("--to-block", options->last, "last block to include (default: latest)")->check(block);
  app.add_option("--account", options->account, "report only on this address")->check(validate_address);
  app.add_option("--limit,--top", options->top,
                 "maximum number of accounts (default: 20 for text, all for JSON and CSV)")
      ->check(Range(1, std::numeric_limits<int>::max()));
  app.add_option("--by", options->by, "column to sort by")->one_of_ignoring_case(columns)->capture_default_str();
  app.add_flag("--csv", options->csv, "print CSV, with one row per account");
}

}  // namespace hanse::cli
