// SPDX-License-Identifier: Apache-2.0
// Copyright the Hanse authors
#include "apps/export/group/export_client.hpp"
#include "base/text_encoding.hpp"
#include "cli/client/rpc_options.hpp"
#include "cli/shell/commands.hpp"
#include "client/shell/sql_tables.hpp"
#include "codec/json_writer.hpp"

namespace hanse::cli {
namespace {

constexpr std::size_t kPaddedWidthMax = 60;  // One long value must not widen every row.

// fmt pads by display width, in which a Chinese character takes two columns.
std::size_t padded_width(const std::string& text) {
  return kPaddedWidthMax - (fmt::formatted_size("{:{}}", text, kPaddedWidthMax) - text.size());
}

std::string format_rows(const shell::SqlResult& result) {
  std::vector<shell::SqlRow> lines{result.columns};
  lines.insert(lines.end(), result.rows.begin(), result.rows.end());
  std::vector<std::size_t> widths(result.columns.size());
  for (shell::SqlRow& line : lines)
    for (std::size_t i = 0; i < line.size(); ++i) {
      line[i] = printable(line[i]);
      widths[i] = std::max(widths[i], padded_width(line[i]));
    }
  std::string text;
  for (const shell::SqlRow& line : lines) {
    for (std::size_t i = 0; i + 1 < line.size(); ++i) text += fmt::format("{:{}} | ", line[i], widths[i]);
    text += line.back() + "\n";
  }
  return text + fmt::format("({} row{})", result.rows.size(), result.rows.size() == 1 ? "" : "s");
}

Answer render_sql(const shell::SqlResult& result) {
  JsonWriter json;
  json.begin_object();
  if (const auto& sent = result.transaction) {
    std::string text = fmt::format("transaction  {}\nblock        {}\n", sent->transaction_hash, sent->block_number);
    json.key("transaction").text(sent->transaction_hash).key("block_number").number(sent->block_number);
    if (result.changed_count) {
      text += fmt::format("rows changed {}", *result.changed_count);
      json.key("rows_changed").number(*result.changed_count);
    }
    return {text, json.end_object().take()};
  }
  const auto write_row = [&](const shell::SqlRow& row) {
    json.begin_array();
    for (const std::string& value : row) json.text(value);
    json.end_array();
  };
  json.key("columns");
  write_row(result.columns);
  json.key("rows").begin_array();
  std::ranges::for_each(result.rows, write_row);
  return {format_rows(result), json.end_array().end_object().take()};
}

Result<shell::SqlResult> run_statement(const shell::Profile& profile, const std::string& text) {
  const net::ServerUrl server = client::server_of(profile.endpoint);
  return shell::run_sql(profile, TRY(shell::parse_sql(text)),
                        exporter::fisco2_row_pages({server.text, profile.endpoint.group, server.credentials}));
}

}  // namespace

void add_sql(Commands& commands) {
  const auto profile = std::make_shared<shell::Profile>();
  const auto text = std::make_shared<std::string>();
  Command& app = commands.add(commands.root(), "sql", "run an SQL statement on a group's FISCO BCOS tables",
                              "hanse sql \"select * from orders where buyer = 'Ada'\"",
                              [=](Format) { return render_with(render_sql, run_statement(*profile, *text)); });
  app.add_option("STATEMENT", *text, "SELECT, INSERT, UPDATE, DELETE, CREATE TABLE, ALTER TABLE, DESC or SHOW TABLES")
      ->required();
  add_account_options(app, profile->from, profile->accounts);
  add_endpoint_options(app, profile->endpoint);
}

}  // namespace hanse::cli
