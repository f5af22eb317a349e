// SPDX-License-Identifier: Apache-2.0
// Copyright the Hanse authors
// What the SQL sink needs from a database: a session, and the few statements that differ between engines. Every session
// accepts names in double quotes. After an error a connection must be destroyed, which rolls back and releases locks.
#pragma once

#include "apps/export/sql/sql_sink.hpp"

namespace hanse::exporter::sql {

using Fields = std::span<const std::optional<std::string_view>>;
using FieldVisitor = std::function<Result<void>(Fields)>;
// Positions in a Rows, in which no key occurs twice.
using Selection = std::span<const std::size_t>;

class Connection {
 public:
  Connection() = default;
  Connection(const Connection&) = delete;
  Connection& operator=(const Connection&) = delete;
  virtual ~Connection() = default;

  // Runs a statement and returns the number of rows that it changed.
  virtual Result<std::uint64_t> execute(const std::string& statement) = 0;
  // Streams the rows of a query. Only fields selected with read_expression() have a defined form.
  virtual Result<void> query(const std::string& statement, const FieldVisitor& visit) = 0;

  // To save round trips, these three may postpone their work until the next execute(), query() or commit().
  virtual Result<void> begin() = 0;
  // Inserts the rows. In a mirror, they replace the rows with the same keys.
  virtual Result<void> write_rows(const Rows& rows, Selection selection) = 0;
  virtual Result<void> delete_rows(const Rows& rows, Selection selection) = 0;
  virtual Result<void> commit() = 0;

  // Serialises DDL among exporters, because IF NOT EXISTS alone is not safe against a concurrent statement.
  virtual Result<void> lock_schema() = 0;
  virtual Result<void> unlock_schema() = 0;
  // Creates the namespace of the tables, if the engine has one and it is missing.
  virtual Result<void> create_schema() { return {}; }
  // Returns true if a table, or any other object that would conflict with it, has this name.
  virtual Result<bool> has_table(std::string_view name) = 0;
  virtual Result<bool> has_index(std::string_view /*table*/, std::string_view name) { return has_table(name); }

  virtual std::string qualified_name(std::string_view table) const;
  // Returns what follows the table's name in CREATE TABLE.
  virtual std::string table_definition(const Table& table) const = 0;
  // Returns an expression that yields the column in the form that Rows stores, with integers as decimal text.
  virtual std::string read_expression(const Column& column) const = 0;

  Result<void> run(const std::string& statement);
  Result<bool> returns_rows(const std::string& statement);
};

Result<std::unique_ptr<Connection>> open_connection(const SqlOptions& options, SinkAccess access);
Result<std::unique_ptr<Connection>> open_sqlite(const SqlOptions& options, SinkAccess access);
Result<std::unique_ptr<Connection>> open_postgresql(const SqlOptions& options, const std::string& password,
                                                    SinkAccess access);
Result<std::unique_ptr<Connection>> open_mysql(const SqlOptions& options, const std::string& password,
                                               SinkAccess access);

// TCP keepalive gives up after one idle interval and this many probes, which together take about `timeout_s`.
constexpr unsigned kKeepaliveProbeCount = 3;
inline unsigned keepalive_interval_s(const SqlOptions& options) {
  return std::max(1U, options.timeout_s / (kKeepaliveProbeCount + 1));
}

// Returns `tls_ca`, or the system's CAs if the certificate must be verified and `tls_ca` is not set.
std::string trusted_ca_file(const SqlOptions& options);
// Returns true if a client library's message reports a TLS failure that a retry cannot fix. Neither library has a code
// that tells it from a connection that broke during the handshake.
bool is_tls_rejection(std::string_view message);
// Creates an error from a database's message, and adds the usual fix for the code.
std::unexpected<Error> database_failure(Code code, std::string_view message);

}  // namespace hanse::exporter::sql
