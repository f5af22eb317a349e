// SPDX-License-Identifier: Apache-2.0
// Copyright the Hanse authors
// The sinks for SQLite, PostgreSQL, MySQL and MariaDB. docs/reference/export-sinks.md describes their keys and tables.
#pragma once

#include "apps/export/model/sink.hpp"
#include "base/config_file.hpp"

namespace hanse::exporter {

enum class SqlEngine : std::uint8_t { sqlite, postgresql, mysql };

enum class SqlTls : std::uint8_t {
  off,
  require,  // Encrypts, but accepts any certificate.
  verify,   // Also checks the server's certificate chain and host name.
};

struct SqlOptions {
  SqlEngine engine = SqlEngine::sqlite;
  std::string path = "hanse.db";  // SQLite only
  unsigned timeout_s = 30;        // for connecting, for a dead peer and for a lock

  std::string host;  // A value that starts with / names a Unix socket.
  std::uint16_t port = 0;
  std::string database;
  std::string schema;  // PostgreSQL only
  std::string user;
  // The password is read for each connection, so it can be rotated while the export runs.
  std::string password_file;
  std::string password_env;
  SqlTls tls = SqlTls::off;
  std::string tls_ca;
  std::string tls_certificate;
  std::string tls_key;
};

// Returns the engine for a value of `[sink] type`: sqlite, postgresql or mysql.
std::optional<SqlEngine> sql_engine_named(std::string_view type);
// Reads the keys of [sink] other than `type`. Paths are relative to `directory`. Errors: bad_config.
Result<SqlOptions> read_sql_options(ConfigFile& file, const std::string& directory, SqlEngine engine);
// Names the destination, without secrets.
std::string describe(const SqlOptions& options);

// Connects to the database. Its errors are those of a Sink, and not_supported if the client library is missing.
Result<std::unique_ptr<Sink>> open_sql_sink(const SqlOptions& options, SinkAccess access);

}  // namespace hanse::exporter
