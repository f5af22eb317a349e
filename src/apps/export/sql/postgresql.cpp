// SPDX-License-Identifier: Apache-2.0
// Copyright the Hanse authors
// PostgreSQL through libpq. Statements are queued and sent together, so a small commit takes two round trips however
// many tables it changes. Larger sets of rows are streamed with binary COPY.
#include <postgresql/libpq-fe.h>

#include "apps/export/sql/connection.hpp"
#include "apps/export/sql/postgresql_format.hpp"
#include "apps/export/sql/statements.hpp"
#include "base/parse_int.hpp"
#include "os/shared_library.hpp"

namespace hanse::exporter::sql {
namespace {

constexpr std::size_t kCopyBytesMin = 32U << 10;  // Below this, the two round trips of COPY cost more than it saves.
constexpr std::size_t kSendBytes = 64U << 10;
constexpr std::int32_t kAdvisoryLockClass = 0x68616e73;  // "hans"

struct Libpq : SharedLibrary {
  Libpq() : SharedLibrary("libpq.so.5", "libpq5", "libpq") {}

  SHARED_FUNCTION(PQclear);
  SHARED_FUNCTION(PQcmdTuples);
  SHARED_FUNCTION(PQconnectStartParams);
  SHARED_FUNCTION(PQerrorMessage);
  SHARED_FUNCTION(PQexec);
  SHARED_FUNCTION(PQfinish);
  SHARED_FUNCTION(PQgetResult);
  SHARED_FUNCTION(PQgetisnull);
  SHARED_FUNCTION(PQgetlength);
  SHARED_FUNCTION(PQgetvalue);
  SHARED_FUNCTION(PQnfields);
  SHARED_FUNCTION(PQntuples);
  SHARED_FUNCTION(PQparameterStatus);
  SHARED_FUNCTION(PQputCopyData);
  SHARED_FUNCTION(PQputCopyEnd);
  SHARED_FUNCTION(PQreset);
  SHARED_FUNCTION(PQresultErrorField);
  SHARED_FUNCTION(PQresultStatus);
  SHARED_FUNCTION(PQsendQueryParams);
  SHARED_FUNCTION(PQsetErrorVerbosity);
  SHARED_FUNCTION(PQsetNoticeProcessor);
  SHARED_FUNCTION(PQsetSingleRowMode);
  SHARED_FUNCTION(PQstatus);
};

// libpq uses its default for an empty value.
std::vector<std::pair<const char*, std::string>> libpq_parameters(const SqlOptions& options,
                                                                  const std::string& password, SinkAccess access) {
  const char* const tls_mode = options.tls == SqlTls::verify ? "verify-full" : "require";
  return {{"host", options.host},
          {"port", std::to_string(options.port)},
          {"dbname", options.database},
          {"user", options.user},
          {"password", password},
          {"application_name", "hanse export"},
          {"client_encoding", "UTF8"},
          {"target_session_attrs", access == SinkAccess::write ? "read-write" : "any"},
          {"connect_timeout", std::to_string(options.timeout_s)},
          {"tcp_user_timeout", std::to_string(options.timeout_s * 1000)},
          {"keepalives_idle", std::to_string(keepalive_interval_s(options))},
          {"keepalives_interval", std::to_string(keepalive_interval_s(options))},
          {"keepalives_count", std::to_string(kKeepaliveProbeCount)},
          {"gssencmode", "disable"},
          {"sslmode", options.tls == SqlTls::off ? "disable" : tls_mode},
          {"sslrootcert", trusted_ca_file(options)},
          {"sslcert", options.tls_certificate},
          {"sslkey", options.tls_key}};
}

class PostgresqlConnection final : public Connection {
 public:
  PostgresqlConnection(const Libpq& api, std::string schema) : api_(api), schema_(std::move(schema)) {}
  ~PostgresqlConnection() override { api_.PQfinish(session_); }

  Result<void> connect(const SqlOptions& options, const std::string& password, SinkAccess access) {
    const auto parameters = libpq_parameters(options, password, access);
    std::vector<const char*> keywords(parameters.size() + 1);
    std::vector<const char*> values(parameters.size() + 1);
    for (std::size_t i = 0; i < parameters.size(); ++i) {
      keywords[i] = parameters[i].first;
      values[i] = parameters[i].second.c_str();
    }
    // Only a verbose message has the SQLSTATE of a failed login, and verbosity can only be set on a started connection.
    // PQreset() then connects like PQconnectdb(), with a timeout for each address.
    session_ = api_.PQconnectStartParams(keywords.data(), values.data(), 0);
    api_.PQsetErrorVerbosity(session_, PQERRORS_VERBOSE);
    api_.PQsetNoticeProcessor(session_, [](void*, const char*) {}, nullptr);
    if (api_.PQstatus(session_) != CONNECTION_BAD) api_.PQreset(session_);
    if (api_.PQstatus(session_) != CONNECTION_OK)
      return std::unexpected(parse_connect_error(api_.PQerrorMessage(session_)));
    api_.PQsetErrorVerbosity(session_, PQERRORS_TERSE);
    return {};
  }

  Result<void> configure(const SqlOptions& options) {
    const char* const encoding = api_.PQparameterStatus(session_, "server_encoding");
    if (encoding != nullptr && std::string_view(encoding) != "UTF8")
      return fail(Code::bad_config,
                  "the database's encoding {} cannot store all text. Create a database with ENCODING 'UTF8' TEMPLATE "
                  "template0",
                  printable(encoding));
    // The idle timeout and the keepalives make the server release the locks of an exporter whose machine died.
    return run(fmt::format(
        "SET standard_conforming_strings = on; SET default_transaction_isolation = 'read committed';"
        "SET statement_timeout = 0; SET lock_timeout = '{0}s'; SET idle_in_transaction_session_timeout = '{0}s';"
        "SET tcp_keepalives_idle = {1}; SET tcp_keepalives_interval = {1}; SET tcp_keepalives_count = {2}",
        options.timeout_s, keepalive_interval_s(options), kKeepaliveProbeCount));
  }

  Result<std::uint64_t> execute(const std::string& statement) override {
    queued_ += statement;
    const Reply reply(api_.PQexec(session_, std::exchange(queued_, {}).c_str()), api_.PQclear);
    TRY(check(reply));
    return parse_int<std::uint64_t>(api_.PQcmdTuples(reply.get())).value_or(0);
  }

  // Results are requested in the binary format, in which text and bytea are their plain bytes.
  Result<void> query(const std::string& statement, const FieldVisitor& visit) override {
    TRY(flush());
    if (api_.PQsendQueryParams(session_, statement.c_str(), 0, nullptr, nullptr, nullptr, nullptr, 1) != 1)
      return lost_connection();
    api_.PQsetSingleRowMode(session_);
    std::vector<std::optional<std::string_view>> fields;
    while (const Reply reply = next_reply()) {
      TRY(check(reply));
      if (api_.PQntuples(reply.get()) == 0) continue;
      fields.clear();
      for (int i = 0; i < api_.PQnfields(reply.get()); ++i) fields.push_back(field(reply, i));
      TRY(visit(fields));
    }
    return {};
  }

  Result<void> begin() override {
    queued_ += "BEGIN;";
    return {};
  }

  Result<void> write_rows(const Rows& rows, Selection selection) override {
    const Table& table = rows.table();
    if (table.kind == TableKind::history && rows.memory_bytes() >= kCopyBytesMin) return copy_rows(rows, selection);
    const std::string prefix =
        fmt::format("INSERT INTO {} AS target ({}) VALUES ", qualified_name(table.name), column_names(table.columns));
    return queue_rows(prefix, rows, selection, table.columns.size(), on_conflict_clause(table));
  }

  Result<void> delete_rows(const Rows& rows, Selection selection) override {
    const Table& table = rows.table();
    const std::string prefix = fmt::format("DELETE FROM {} WHERE ({}) IN (VALUES ", qualified_name(table.name),
                                           column_names(key_columns(table)));
    return queue_rows(prefix, rows, selection, table.key_size, ")");
  }

  Result<void> commit() override { return run("COMMIT"); }

  Result<void> lock_schema() override {
    TRY(begin());
    return run(fmt::format("SELECT pg_advisory_xact_lock({}, hashtext({}))", kAdvisoryLockClass, quote_text(schema_)));
  }

  Result<void> unlock_schema() override { return commit(); }

  // IF NOT EXISTS would need the privilege to create a schema even if it exists.
  Result<void> create_schema() override {
    if (TRY(returns_rows("SELECT 1 FROM pg_catalog.pg_namespace WHERE nspname = " + quote_text(schema_)))) return {};
    return run("CREATE SCHEMA " + quote_name(schema_));
  }

  Result<bool> has_table(std::string_view name) override {
    return returns_rows(
        fmt::format("SELECT 1 FROM pg_catalog.pg_class c JOIN pg_catalog.pg_namespace n ON n.oid = c.relnamespace "
                    "WHERE n.nspname = {} AND c.relname = {}",
                    quote_text(schema_), quote_text(name)));
  }

  std::string qualified_name(std::string_view table) const override {
    return fmt::format("{}.{}", quote_name(schema_), quote_name(table));
  }

  std::string table_definition(const Table& table) const override {
    const auto define = [](const Column& column) {
      return fmt::format("{} {}", quote_name(column.name), postgresql_type(column.type));
    };
    return fmt::format("({}, CONSTRAINT {} PRIMARY KEY ({}))", join_columns(table.columns, define),
                       quote_name(index_name(table.name, "")), column_names(key_columns(table)));
  }

  std::string read_expression(const Column& column) const override {
    std::string name = quote_name(column.name);
    switch (column.type) {
      case ColumnType::boolean:
        return name + "::int::text";
      case ColumnType::timestamp:
        return fmt::format("(extract(epoch FROM {}) * 1000)::bigint::text", name);
      case ColumnType::bytes:
        return name;
      default:
        return name + "::text";
    }
  }

 private:
  using Reply = std::unique_ptr<PGresult, void (*)(PGresult*)>;

  Reply next_reply() { return {api_.PQgetResult(session_), api_.PQclear}; }
  Result<void> flush() { return queued_.empty() ? Result<void>() : run(""); }

  std::optional<std::string_view> field(const Reply& reply, int column) const {
    if (api_.PQgetisnull(reply.get(), 0, column) != 0) return std::nullopt;
    return std::string_view(api_.PQgetvalue(reply.get(), 0, column),
                            static_cast<std::size_t>(api_.PQgetlength(reply.get(), 0, column)));
  }

  std::unexpected<Error> lost_connection() const {
    const std::string_view message = api_.PQerrorMessage(session_);
    return database_failure(Code::unreachable, message.substr(0, message.find('\n')));
  }

  Result<void> check(const Reply& reply) const {
    const ExecStatusType status = api_.PQresultStatus(reply.get());
    if (status != PGRES_FATAL_ERROR && status != PGRES_BAD_RESPONSE) return {};
    const char* const state = api_.PQresultErrorField(reply.get(), PG_DIAG_SQLSTATE);
    const char* const message = api_.PQresultErrorField(reply.get(), PG_DIAG_MESSAGE_PRIMARY);
    if (state == nullptr || message == nullptr) return lost_connection();
    return database_failure(classify_sqlstate(state), fmt::format("{} (SQLSTATE {})", message, state));
  }

  // Queues statements that list the rows between `prefix` and `suffix`, and sends the queue whenever it is full.
  Result<void> queue_rows(std::string_view prefix, const Rows& rows, Selection selection, std::size_t column_count,
                          std::string_view suffix) {
    bool is_statement_open = false;
    for (const std::size_t row : selection) {
      queued_ += is_statement_open ? "," : prefix;
      append_literal_row(queued_, rows, row, column_count);
      const bool is_full = queued_.size() >= kSendBytes;
      is_statement_open = !is_full && row != selection.back();
      if (!is_statement_open) queued_.append(suffix).append(";");
      if (is_full) TRY(flush());
    }
    return {};
  }

  // The server stores one chunk while the next is encoded.
  Result<void> copy_rows(const Rows& rows, Selection selection) {
    TRY(run(fmt::format("COPY {} ({}) FROM STDIN (FORMAT binary)", qualified_name(rows.table().name),
                        column_names(rows.table().columns))));
    std::string chunk(kCopyHeader);
    for (const std::size_t row : selection) {
      append_copy_row(chunk, rows, row);
      if (row == selection.back()) chunk += kCopyTrailer;
      else if (chunk.size() < kSendBytes) continue;
      if (api_.PQputCopyData(session_, chunk.data(), static_cast<int>(chunk.size())) != 1) return lost_connection();
      chunk.clear();
    }
    if (api_.PQputCopyEnd(session_, nullptr) != 1) return lost_connection();
    while (const Reply reply = next_reply()) TRY(check(reply));
    return {};
  }

  const Libpq& api_;
  std::string schema_;
  PGconn* session_ = nullptr;
  std::string queued_;
};

}  // namespace

Result<std::unique_ptr<Connection>> open_postgresql(const SqlOptions& options, const std::string& password,
                                                    SinkAccess access) {
  static const Libpq api;
  TRY(api.status());
  auto connection = std::make_unique<PostgresqlConnection>(api, options.schema);
  TRY(connection->connect(options, password, access));
  TRY(connection->configure(options));
  return connection;
}

}  // namespace hanse::exporter::sql
