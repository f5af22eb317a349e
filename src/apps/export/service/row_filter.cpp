// SPDX-License-Identifier: Apache-2.0
// Copyright the Hanse authors
#include "apps/export/service/row_filter.hpp"

#include "apps/export/mapping/options.hpp"
#include "base/config_list.hpp"
#include "base/hex.hpp"
#include "protocol/checksum_address.hpp"

namespace hanse::exporter {
namespace {

using HexValues = std::set<std::string, std::less<>>;

bool concerns_accounts(const HexValues& accounts, const Rows& rows, std::size_t row) {
  const std::vector<Column>& columns = rows.table().columns;
  for (std::size_t i = 0; i < columns.size(); ++i)
    if (columns[i].type == ColumnType::hex && !rows.is_null(row, i) && accounts.contains(rows.text(row, i)))
      return true;
  return rows.table().name == kCoinGapsTable;
}

}  // namespace

Result<RowFilter> read_account_filter(ConfigFile& file) {
  if (!file.find("sink", "accounts")) return RowFilter();
  const auto invalid = [&](std::string_view why) { return std::unexpected(file.error_at("sink", "accounts", why)); };
  if (file.find("source", "channel")) return invalid("does not apply to a Fabric channel");
  const auto items = TRY(read_list(file, "sink", "accounts"));
  if (items.empty()) return invalid("expected at least one address; remove the key to send all rows");
  HexValues accounts;
  for (std::size_t i = 0; i < items.size(); ++i) {
    const auto account = fixed_from_hex<Address::kSize>(items[i]);
    if (!account) return invalid(fmt::format("item {} is not an address; expected 0x and 40 hex digits", i + 1));
    if (const std::string error = wrong_checksum(items[i]); !error.empty()) return invalid(error);
    accounts.insert(to_hex0x(*account));
    accounts.insert(to_hex0x(U256::from_be(*account).to_be()));
  }
  return RowFilter(std::bind_front(concerns_accounts, std::move(accounts)));
}

void filter_rows(Batch& batch, const RowFilter& filter) {
  for (const Rows& rows : std::exchange(batch.tables, {}))
    for (std::size_t row = 0; row < rows.size(); ++row)
      if (filter(rows, row)) batch.rows_of(rows.table_ptr()).add_row(rows, row);
}

}  // namespace hanse::exporter
