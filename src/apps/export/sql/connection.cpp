// SPDX-License-Identifier: Apache-2.0
// Copyright the Hanse authors
#include "apps/export/sql/connection.hpp"

#include <algorithm>
#include <cstdlib>

#include "apps/export/sql/statements.hpp"
#include "base/text_encoding.hpp"
#include "os/files.hpp"
#include "os/transfer.hpp"

namespace hanse::exporter::sql {
namespace {

// Spaces are part of a password, so only the line ending is removed.
Result<std::string> read_database_password(const SqlOptions& options) {
  if (!options.password_env.empty()) {
    if (const char* password = std::getenv(options.password_env.c_str())) return password;
    return fail(Code::bad_config, "the environment variable named in [sink] password_env is not set");
  }
  if (options.password_file.empty()) return "";
  const auto text = read_text_file(options.password_file);
  if (!text) return fail(Code::bad_config, "[sink] password_file: {}", text.error().text);
  return text->substr(0, text->find('\n'));
}

}  // namespace

std::string Connection::qualified_name(std::string_view table) const { return quote_name(table); }

Result<void> Connection::run(const std::string& statement) {
  TRY(execute(statement));
  return {};
}

Result<bool> Connection::returns_rows(const std::string& statement) {
  bool has_rows = false;
  TRY(query(statement, [&](Fields) -> Result<void> {
    has_rows = true;
    return {};
  }));
  return has_rows;
}

Result<std::unique_ptr<Connection>> open_connection(const SqlOptions& options, SinkAccess access) {
  if (options.engine == SqlEngine::sqlite) return open_sqlite(options, access);
  // libpq ignores a missing client certificate, and Connector/C reports it like a broken connection.
  for (const std::string& path : {options.tls_ca, options.tls_certificate, options.tls_key}) {
    if (path.empty()) continue;
    const std::string content = TRY(read_small_file(path));
    if (!content.contains("-----BEGIN ")) return fail(Code::bad_config, "{} is not a PEM file", printable(path));
  }
  const std::string password = TRY(read_database_password(options));
  if (options.engine == SqlEngine::postgresql) return open_postgresql(options, password, access);
  return open_mysql(options, password, access);
}

std::string trusted_ca_file(const SqlOptions& options) {
  if (options.tls != SqlTls::verify || !options.tls_ca.empty()) return options.tls_ca;
  return find_ca_bundle("/").value_or("");
}

bool is_tls_rejection(std::string_view message) {
  const auto phrases = {" certificate",    " Certificate",         "private key",
                        "values mismatch", "does not support",     " alert ",
                        "name verif",      "unsupported protocol", "wrong version number"};
  return std::ranges::any_of(phrases, [&](const char* phrase) { return message.contains(phrase); });
}

std::unexpected<Error> database_failure(Code code, std::string_view message) {
  constexpr std::size_t kMessageSizeMax = 1000;
  std::string_view fix;
  if (code == Code::refused) fix = ". Check the user, the password and the user's privileges";
  if (code == Code::bad_certificate) fix = ". Check [sink] host, tls and tls_ca, and the server's TLS settings";
  if (code == Code::corrupt) fix = ". Restore the database from a backup, or export again into an empty one";
  return fail(code, "{}{}", printable(trimmed(message).substr(0, kMessageSizeMax)), fix);
}

}  // namespace hanse::exporter::sql
