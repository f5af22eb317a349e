// SPDX-License-Identifier: Apache-2.0
// Copyright the Hanse authors
#include <algorithm>
#include <filesystem>

#include "apps/export/sql/sql_sink.hpp"
#include "base/text_encoding.hpp"

namespace hanse::exporter {
namespace {

constexpr std::string_view kSinkSection = "sink";

std::string read_sink_path(ConfigFile& file, const std::string& directory, std::string_view key,
                           std::string_view fallback = {}) {
  const std::string path = file.text_or(kSinkSection, key, fallback);
  return path.empty() ? path : (std::filesystem::path(directory) / path).string();
}

std::unexpected<Error> bad_sink_key(const ConfigFile& file, std::string_view key, std::string_view text) {
  return std::unexpected(file.error_at(kSinkSection, key, text));
}

Result<void> read_address(ConfigFile& file, SqlOptions& options) {
  const bool is_postgresql = options.engine == SqlEngine::postgresql;
  if (file.find(kSinkSection, "url"))
    return bad_sink_key(file, "url", "is not supported; set host, port, database and user instead");
  options.host = file.text_or(kSinkSection, "host", "localhost");
  const bool is_url =
      options.host.find_first_of("/@") != std::string::npos || std::ranges::count(options.host, ':') == 1;
  if (options.host.empty() || (is_url && !options.host.starts_with('/')))
    return bad_sink_key(file, "host", "must be a host name or IP address without a port, or an absolute socket path");
  options.port =
      static_cast<std::uint16_t>(TRY(file.number_or(kSinkSection, "port", is_postgresql ? 5432 : 3306, 1, 65535)));
  options.database = file.text_or(kSinkSection, "database", "");
  if (options.database.empty()) return bad_sink_key(file, "database", "is required; specify an existing database");
  if (!is_postgresql) return {};
  options.schema = file.text_or(kSinkSection, "schema", "public");
  if (options.schema.empty() || options.schema.size() > kNameSizeMax || !is_utf8(options.schema))
    return bad_sink_key(file, "schema", "must be 1 to 63 bytes of UTF-8");
  return {};
}

Result<void> read_login(ConfigFile& file, const std::string& directory, SqlOptions& options) {
  if (file.find(kSinkSection, "password"))
    return bad_sink_key(file, "password", "must not be stored in this file; set password_file or password_env");
  options.user = file.text_or(kSinkSection, "user", "");
  options.password_file = read_sink_path(file, directory, "password_file");
  options.password_env = file.text_or(kSinkSection, "password_env", "");
  if (!options.password_file.empty() && !options.password_env.empty())
    return bad_sink_key(file, "password_env", "cannot be combined with password_file");
  return {};
}

Result<void> read_tls(ConfigFile& file, const std::string& directory, SqlOptions& options) {
  options.tls_ca = read_sink_path(file, directory, "tls_ca");
  options.tls_certificate = read_sink_path(file, directory, "tls_certificate");
  options.tls_key = read_sink_path(file, directory, "tls_key");
  const std::string& host = options.host;
  const bool is_socket = host.starts_with('/') && !host.contains(',');
  const bool is_local = is_socket || host == "localhost" || host == "127.0.0.1" || host == "::1";
  const bool has_files = !options.tls_ca.empty() || !options.tls_certificate.empty();
  const std::string mode = file.text_or(kSinkSection, "tls", is_local && !has_files ? "off" : "verify");
  if (mode == "verify") options.tls = SqlTls::verify;
  else if (mode == "require") options.tls = SqlTls::require;
  else if (mode != "off") return bad_sink_key(file, "tls", "must be verify, require or off");

  if (is_socket && options.tls != SqlTls::off) return bad_sink_key(file, "tls", "does not apply to a Unix socket");
  if (options.tls_certificate.empty() != options.tls_key.empty())
    return bad_sink_key(file, "tls_key", "and tls_certificate must be set together");
  if (!options.tls_ca.empty() && options.tls != SqlTls::verify)
    return bad_sink_key(file, "tls_ca", "needs tls = verify");
  if (has_files && options.tls == SqlTls::off)
    return bad_sink_key(file, "tls_certificate", "cannot be combined with tls = off");
  return {};
}

}  // namespace

std::optional<SqlEngine> sql_engine_named(std::string_view type) {
  if (type == "sqlite") return SqlEngine::sqlite;
  if (type == "postgresql") return SqlEngine::postgresql;
  if (type == "mysql") return SqlEngine::mysql;
  return std::nullopt;
}

Result<SqlOptions> read_sql_options(ConfigFile& file, const std::string& directory, SqlEngine engine) {
  SqlOptions options{.engine = engine};
  options.timeout_s = static_cast<unsigned>(TRY(file.number_or(kSinkSection, "timeout_s", options.timeout_s, 2, 3600)));
  if (engine == SqlEngine::sqlite) {
    options.path = read_sink_path(file, directory, "path", options.path);
    if (options.path.empty()) return bad_sink_key(file, "path", "must name a file");
    return options;
  }
  TRY(read_address(file, options));
  TRY(read_login(file, directory, options));
  TRY(read_tls(file, directory, options));
  return options;
}

std::string describe(const SqlOptions& options) {
  if (options.engine == SqlEngine::sqlite) return "SQLite file " + printable(options.path);
  std::string address = options.host.contains(':') ? fmt::format("[{}]", options.host) : options.host;
  if (!options.host.starts_with('/')) address += fmt::format(":{}", options.port);
  if (options.engine == SqlEngine::mysql)
    return printable(fmt::format("MySQL database {} at {}", options.database, address));
  return printable(fmt::format("PostgreSQL schema {}.{} at {}", options.database, options.schema, address));
}

}  // namespace hanse::exporter
