// SPDX-License-Identifier: Apache-2.0
// Copyright the Hanse authors
#include "apps/export/sql/mysql_format.hpp"

#include <fmt/format.h>
#include <mariadb/errmsg.h>
#include <mariadb/mysqld_error.h>

#include <algorithm>

#include "apps/export/sql/statements.hpp"

namespace hanse::exporter::sql {
namespace {

// MariaDB's headers lack these errors of MySQL.
constexpr unsigned kMysqlOffline = 3032;
constexpr unsigned kMysqlCommitRolledBack = 3101;
constexpr unsigned kMysqlSessionKilled = 3169;
constexpr unsigned kMysqlClientIdle = 4031;

// A decimal has at most 65 digits.
bool exceeds_decimal(const Column& column) { return column.type == ColumnType::big_integer && column.bits > 208; }

std::string ascii_type(unsigned size) { return fmt::format("varchar({}) CHARACTER SET ascii COLLATE ascii_bin", size); }

std::string mysql_type(const Column& column, bool is_key) {
  switch (column.type) {
    case ColumnType::boolean:
      return "boolean";
    case ColumnType::integer:
      return "bigint";
    case ColumnType::timestamp:
      return "datetime(3)";  // The type timestamp ends in 2038.
    case ColumnType::big_integer:
      return exceeds_decimal(column) ? ascii_type(79) : "decimal(65, 0)";
    case ColumnType::hex:
      return ascii_type(66);
    case ColumnType::bytes:
      return "longblob";
    // Only the sink's own tables have text keys. JSON is text, because MySQL's json rounds long numbers to doubles.
    default:
      return is_key ? ascii_type(200) : "longtext";
  }
}

// No column of a Table has $ in its name.
std::string decimal_column_name(const Table& table, std::size_t column) {
  std::string name = table.columns[column].name + "_decimal";
  if (name.size() <= kNameSizeMax && std::ranges::count(table.columns, name, &Column::name) == 0) return name;
  return fmt::format("{:.50}_decimal${}", table.columns[column].name, column + 1);
}

}  // namespace

std::string mysql_table_definition(const Table& table) {
  std::string columns;
  for (std::size_t i = 0; i < table.columns.size(); ++i) {
    const Column& column = table.columns[i];
    columns += fmt::format("{} {}, ", quote_name(column.name), mysql_type(column, i < table.key_size));
    // The column is virtual, because stored ones would overflow InnoDB's row in a wide table.
    if (exceeds_decimal(column))
      columns += fmt::format(
          "{0} decimal(65, 0) AS (if(length({1}) - (ascii({1}) = ascii('-')) <= 65, cast({1} AS decimal(65, 0)), NULL))"
          " VIRTUAL, ",
          quote_name(decimal_column_name(table, i)), quote_name(column.name));
  }
  return fmt::format(
      "({}PRIMARY KEY ({})) ENGINE = InnoDB ROW_FORMAT = DYNAMIC CHARACTER SET utf8mb4 COLLATE utf8mb4_bin", columns,
      column_names(key_columns(table)));
}

Code classify_mysql_error(unsigned number) {
  switch (number) {
    case CR_CONNECTION_ERROR:
    case CR_CONN_HOST_ERROR:
    case CR_UNKNOWN_HOST:
    case CR_SERVER_GONE_ERROR:
    case CR_SERVER_HANDSHAKE_ERR:
    case CR_SERVER_LOST:
    case CR_SERVER_LOST_EXTENDED:
    case CR_SSL_CONNECTION_ERROR:
    case CR_ERR_NET_READ:
    case CR_ERR_NET_WRITE:
    case ER_NET_READ_ERROR:
    case ER_NET_READ_INTERRUPTED:
    case ER_NET_ERROR_ON_WRITE:
    case ER_NET_WRITE_INTERRUPTED:
    case ER_CON_COUNT_ERROR:
    case ER_TOO_MANY_USER_CONNECTIONS:
    case ER_USER_LIMIT_REACHED:
    case ER_MAX_PREPARED_STMT_COUNT_REACHED:
    case ER_SERVER_SHUTDOWN:
    case ER_QUERY_INTERRUPTED:
    case ER_CONNECTION_KILLED:
    case ER_UNKNOWN_COM_ERROR:          // A Galera node is not ready.
    case ER_OPTION_PREVENTS_STATEMENT:  // The server is read-only, as during a failover.
    case ER_READ_ONLY_MODE:
    case kMysqlOffline:
    case kMysqlSessionKilled:
    case kMysqlClientIdle:
      return Code::unreachable;
    case ER_LOCK_WAIT_TIMEOUT:
    case ER_LOCK_DEADLOCK:
    case ER_CHECKREAD:
    case ER_NEED_REPREPARE:
    case ER_TABLE_DEF_CHANGED:
    case kMysqlCommitRolledBack:
      return Code::timeout;
    case ER_ACCESS_DENIED_ERROR:
    case ER_ACCESS_DENIED_NO_PASSWORD_ERROR:
    case ER_DBACCESS_DENIED_ERROR:
    case ER_TABLEACCESS_DENIED_ERROR:
    case ER_HOST_NOT_PRIVILEGED:
      return Code::refused;
    case ER_BAD_DB_ERROR:
    case ER_BAD_FIELD_ERROR:
      return Code::bad_config;
    case ER_NO_SUCH_TABLE:
    case ER_DUP_ENTRY:
      return Code::corrupt;
    default:
      return Code::io;
  }
}

}  // namespace hanse::exporter::sql
