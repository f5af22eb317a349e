// SPDX-License-Identifier: Apache-2.0
// Copyright the Hanse authors
// MySQL and MariaDB through MariaDB Connector/C. Rows are bound to prepared statements, many at a time. Unlike
// literals, bound values do not grow by escaping, so the largest row fits in the default max_allowed_packet.
#include <mariadb/errmsg.h>
#include <mariadb/mysql.h>
#include <netinet/in.h>
#include <netinet/tcp.h>
#include <sys/socket.h>

#include <deque>

#include "apps/export/model/values.hpp"
#include "apps/export/sql/connection.hpp"
#include "apps/export/sql/mysql_format.hpp"
#include "apps/export/sql/statements.hpp"
#include "base/encoding/percent_coding.hpp"
#include "os/shared_library.hpp"

namespace hanse::exporter::sql {
namespace {

constexpr std::size_t kPacketSizeMin = 16U << 20;
// A statement ends with the row that reaches one of these limits.
constexpr std::size_t kStatementBytes = 1U << 20;
constexpr std::size_t kStatementParameters = 2000;
constexpr std::size_t kCachedStatementsMax = 32;
constexpr unsigned kSecondsPerWeek = 604'800;

struct ConnectorC : SharedLibrary {
  // mysql_init() would initialise the library too, but that is not thread-safe.
  ConnectorC() : SharedLibrary("libmariadb.so.3", "libmariadb3", "mariadb-connector-c") {
    if (status()) mysql_server_init(0, nullptr, nullptr);
  }

  SHARED_FUNCTION(mysql_affected_rows);
  SHARED_FUNCTION(mysql_close);
  SHARED_FUNCTION(mysql_errno);
  SHARED_FUNCTION(mysql_error);
  SHARED_FUNCTION(mysql_fetch_lengths);
  SHARED_FUNCTION(mysql_fetch_row);
  SHARED_FUNCTION(mysql_free_result);
  SHARED_FUNCTION(mysql_get_server_info);
  SHARED_FUNCTION(mysql_get_socket);
  SHARED_FUNCTION(mysql_get_ssl_cipher);
  SHARED_FUNCTION(mysql_init);
  SHARED_FUNCTION(mysql_num_fields);
  SHARED_FUNCTION(mysql_options);
  SHARED_FUNCTION(mysql_real_connect);
  SHARED_FUNCTION(mysql_real_query);
  SHARED_FUNCTION(mysql_server_init);
  SHARED_FUNCTION(mysql_stmt_bind_param);
  SHARED_FUNCTION(mysql_stmt_close);
  SHARED_FUNCTION(mysql_stmt_errno);
  SHARED_FUNCTION(mysql_stmt_error);
  SHARED_FUNCTION(mysql_stmt_execute);
  SHARED_FUNCTION(mysql_stmt_init);
  SHARED_FUNCTION(mysql_stmt_param_count);
  SHARED_FUNCTION(mysql_stmt_prepare);
  SHARED_FUNCTION(mysql_use_result);
};

// The values of one statement. They point into the rows and into this object.
class MysqlParameters {
 public:
  void add(const Rows& rows, std::size_t row, std::size_t column) {
    const ColumnType type = rows.table().columns[column].type;
    if (rows.is_null(row, column)) {
      bind(MYSQL_TYPE_NULL, nullptr, 0);
    } else if (type == ColumnType::timestamp) {
      std::string& time = times_.emplace_back();
      append_timestamp(time, rows.integer(row, column));
      bind(MYSQL_TYPE_STRING, time.data(), time.size() - 1);  // without the Z
    } else if (is_stored_as_integer(type)) {
      bind(MYSQL_TYPE_LONGLONG, &integers_.emplace_back(rows.integer(row, column)), sizeof(std::int64_t));
    } else {
      const std::string_view text = rows.text(row, column);
      bind(type == ColumnType::bytes ? MYSQL_TYPE_LONG_BLOB : MYSQL_TYPE_STRING, text.data(), text.size());
    }
  }

  bool is_full() const { return bytes_ >= kStatementBytes || bindings_.size() >= kStatementParameters; }
  std::span<MYSQL_BIND> bindings() { return bindings_; }

 private:
  void bind(enum_field_types type, const void* data, std::size_t size) {
    MYSQL_BIND& binding = bindings_.emplace_back();
    binding.buffer_type = type;
    binding.buffer = const_cast<void*>(data);
    binding.buffer_length = size;
    bytes_ += size;
  }

  std::vector<MYSQL_BIND> bindings_;
  std::deque<std::int64_t> integers_;
  std::deque<std::string> times_;
  std::size_t bytes_ = 0;
};

// A statement that repeats `row` for each row, with a parameter for each of the first `column_count` columns.
struct MultiRowStatement {
  std::string prefix;
  std::string row;
  std::string separator;
  std::string suffix;
  std::size_t column_count = 0;
};

// A read timeout would also end a long CREATE INDEX, so the kernel detects a dead server instead.
void enable_keepalive(int socket, const SqlOptions& options) {
  const auto set = [&](int level, int name, unsigned value) {
    ::setsockopt(socket, level, name, &value, sizeof value);
  };
  set(SOL_SOCKET, SO_KEEPALIVE, 1);
  set(IPPROTO_TCP, TCP_KEEPIDLE, keepalive_interval_s(options));
  set(IPPROTO_TCP, TCP_KEEPINTVL, keepalive_interval_s(options));
  set(IPPROTO_TCP, TCP_KEEPCNT, kKeepaliveProbeCount);
  set(IPPROTO_TCP, TCP_USER_TIMEOUT, options.timeout_s * 1000);
}

std::unexpected<Error> mysql_failure(unsigned number, const char* message) {
  return database_failure(classify_mysql_error(number), fmt::format("{} (error {})", message, number));
}

class MysqlConnection final : public Connection {
 public:
  MysqlConnection(const ConnectorC& api, const SqlOptions& options)
      : api_(api),
        timeout_s_(options.timeout_s),
        lock_name_(quote_text(fmt::format("{}{:.56}", kReservedPrefix, percent_encode(options.database)))),
        session_(api.mysql_init(nullptr)) {}

  ~MysqlConnection() override {
    statements_.clear();
    api_.mysql_close(session_);
  }

  Result<void> connect(const SqlOptions& options, const std::string& password) {
    if (session_ == nullptr) return fail(Code::io, "Connector/C could not create a session");
    const bool is_socket = options.host.starts_with('/');
    set_options(options, is_socket);
    const char* const host = options.host.c_str();
    if (api_.mysql_real_connect(session_, is_socket ? nullptr : host, options.user.c_str(), password.c_str(),
                                options.database.c_str(), options.port, is_socket ? host : nullptr, 0) == nullptr) {
      if (api_.mysql_errno(session_) == CR_SSL_CONNECTION_ERROR && is_tls_rejection(api_.mysql_error(session_)))
        return database_failure(Code::bad_certificate, api_.mysql_error(session_));
      return failure();
    }
    // Unless it verifies the certificate, Connector/C falls back to plain text.
    if (options.tls != SqlTls::off && api_.mysql_get_ssl_cipher(session_) == nullptr)
      return database_failure(Code::bad_certificate, "the server does not support TLS");
    if (!is_socket) enable_keepalive(api_.mysql_get_socket(session_), options);
    return {};
  }

  Result<void> configure(SinkAccess access) {
    const bool is_mariadb = std::string_view(api_.mysql_get_server_info(session_)).contains("MariaDB");
    TRY(run(fmt::format(
        "SET NAMES utf8mb4, sql_mode = 'STRICT_ALL_TABLES,NO_ENGINE_SUBSTITUTION,ANSI_QUOTES,NO_BACKSLASH_ESCAPES', "
        "time_zone = '+00:00', autocommit = 1, completion_type = 0, sql_select_limit = 18446744073709551615, {0} = 0, "
        "innodb_lock_wait_timeout = {1}, lock_wait_timeout = {1}, wait_timeout = {2}, net_write_timeout = 3600",
        is_mariadb ? "max_statement_time" : "max_execution_time", timeout_s_, kSecondsPerWeek)));
    TRY(run("SET SESSION TRANSACTION ISOLATION LEVEL REPEATABLE READ"));
    if (access == SinkAccess::write && !TRY(is_true(fmt::format("@@max_allowed_packet >= {}", kPacketSizeMin))))
      return fail(Code::bad_config,
                  "the server's max_allowed_packet is too small for large rows. Set it to 16M or more");
    return {};
  }

  Result<std::uint64_t> execute(const std::string& statement) override {
    if (api_.mysql_real_query(session_, statement.data(), statement.size()) != 0) return failure();
    return api_.mysql_affected_rows(session_);
  }

  Result<void> query(const std::string& statement, const FieldVisitor& visit) override {
    TRY(run(statement));
    const std::unique_ptr<MYSQL_RES, void (*)(MYSQL_RES*)> result(api_.mysql_use_result(session_),
                                                                  api_.mysql_free_result);
    if (!result) return failure();
    std::vector<std::optional<std::string_view>> fields(api_.mysql_num_fields(result.get()));
    while (MYSQL_ROW row = api_.mysql_fetch_row(result.get())) {
      const auto* const sizes = api_.mysql_fetch_lengths(result.get());
      for (std::size_t i = 0; i < fields.size(); ++i)
        fields[i] = row[i] == nullptr ? std::nullopt : std::optional(std::string_view(row[i], sizes[i]));
      if (Result<void> visited = visit(fields); !visited) {
        ::shutdown(api_.mysql_get_socket(session_), SHUT_RD);  // Freeing the result would wait for all other rows.
        return visited;
      }
    }
    if (api_.mysql_errno(session_) != 0) return failure();
    return {};
  }

  // While the session has locks, a short wait_timeout makes the server release them if this machine dies.
  Result<void> begin() override { return run(fmt::format("SET autocommit = 0, wait_timeout = {}", timeout_s_)); }

  Result<void> write_rows(const Rows& rows, Selection selection) override {
    const Table& table = rows.table();
    MultiRowStatement statement{
        .prefix = fmt::format("INSERT INTO {} ({}) VALUES ", quote_name(table.name), column_names(table.columns)),
        .row = row_parameters(table),
        .separator = ",",
        .column_count = table.columns.size()};
    const auto assign = [](const Column& column) { return fmt::format("{0} = VALUES({0})", quote_name(column.name)); };
    if (table.kind == TableKind::mirror)
      statement.suffix = " ON DUPLICATE KEY UPDATE " + join_columns(table.columns, assign);
    return run_in_chunks(statement, rows, selection);
  }

  Result<void> delete_rows(const Rows& rows, Selection selection) override {
    const Table& table = rows.table();
    const MultiRowStatement statement{.prefix = fmt::format("DELETE FROM {} WHERE ", quote_name(table.name)),
                                      .row = key_condition(table),
                                      .separator = " OR ",
                                      .column_count = table.key_size};
    // The server evaluates the whole condition for each row that it finds, so the condition must stay short.
    constexpr std::size_t kKeyCountMax = 100;
    for (std::size_t first = 0; first < selection.size(); first += kKeyCountMax)
      TRY(run_in_chunks(statement, rows, selection.subspan(first, std::min(kKeyCountMax, selection.size() - first))));
    return {};
  }

  Result<void> commit() override {
    TRY(run("COMMIT"));
    return run(fmt::format("SET autocommit = 1, wait_timeout = {}", kSecondsPerWeek));
  }

  Result<void> lock_schema() override {
    TRY(begin());
    if (TRY(is_true(fmt::format("get_lock({}, {})", lock_name_, timeout_s_)))) return {};
    return fail(Code::timeout, "another exporter has been creating a table or an index for {} s", timeout_s_);
  }

  Result<void> unlock_schema() override {
    TRY(run("COMMIT"));
    TRY(run(fmt::format("DO release_lock({})", lock_name_)));
    return commit();
  }

  Result<bool> has_table(std::string_view name) override {
    return returns_rows("SELECT 1 FROM information_schema.tables WHERE table_schema = database() AND table_name = " +
                        quote_text(name));
  }

  Result<bool> has_index(std::string_view table, std::string_view name) override {
    return returns_rows(fmt::format("SHOW INDEX FROM {} WHERE key_name = {}", quote_name(table), quote_text(name)));
  }

  std::string table_definition(const Table& table) const override { return mysql_table_definition(table); }

  std::string read_expression(const Column& column) const override {
    if (column.type != ColumnType::timestamp) return quote_name(column.name);
    return fmt::format("timestampdiff(MICROSECOND, '1970-01-01', {}) DIV 1000", quote_name(column.name));
  }

 private:
  using Statement = std::unique_ptr<MYSQL_STMT, my_bool (*)(MYSQL_STMT*)>;

  std::unexpected<Error> failure() const {
    return mysql_failure(api_.mysql_errno(session_), api_.mysql_error(session_));
  }

  std::unexpected<Error> failure(MYSQL_STMT* statement) const {
    if (api_.mysql_errno(session_) != 0) return failure();
    return mysql_failure(api_.mysql_stmt_errno(statement), api_.mysql_stmt_error(statement));
  }

  void set_options(const SqlOptions& options, bool is_socket) {
    const auto set_number = [&](mysql_option option, unsigned value) { api_.mysql_options(session_, option, &value); };
    const auto set_flag = [&](mysql_option option, bool value) {
      const my_bool flag = value ? 1 : 0;
      api_.mysql_options(session_, option, &flag);
    };
    const auto set_text = [&](mysql_option option, const std::string& value) {
      if (!value.empty()) api_.mysql_options(session_, option, value.c_str());
    };
    set_number(MYSQL_OPT_LOCAL_INFILE, 0);  // Otherwise the server can request any file of this machine.
    set_number(MYSQL_OPT_PROTOCOL, is_socket ? MYSQL_PROTOCOL_SOCKET : MYSQL_PROTOCOL_TCP);
    set_number(MYSQL_OPT_CONNECT_TIMEOUT, options.timeout_s);
    set_flag(MYSQL_OPT_RECONNECT, false);
    set_text(MYSQL_SET_CHARSET_NAME, "utf8mb4");
    set_flag(MYSQL_OPT_SSL_ENFORCE, options.tls != SqlTls::off);
    set_flag(MYSQL_OPT_SSL_VERIFY_SERVER_CERT, options.tls == SqlTls::verify);
    set_text(MYSQL_OPT_SSL_CA, trusted_ca_file(options));
    set_text(MYSQL_OPT_SSL_CERT, options.tls_certificate);
    set_text(MYSQL_OPT_SSL_KEY, options.tls_key);
  }

  Result<bool> is_true(const std::string& expression) {
    bool value = false;
    TRY(query("SELECT " + expression, [&](Fields fields) -> Result<void> {
      value = fields[0] == "1";
      return {};
    }));
    return value;
  }

  Result<MYSQL_STMT*> prepare(const std::string& text) {
    if (const auto found = statements_.find(text); found != statements_.end()) return found->second.get();
    if (statements_.size() == kCachedStatementsMax) statements_.clear();
    Statement statement(api_.mysql_stmt_init(session_), api_.mysql_stmt_close);
    if (!statement) return failure();
    if (api_.mysql_stmt_prepare(statement.get(), text.data(), text.size()) != 0) return failure(statement.get());
    return statements_.emplace(text, std::move(statement)).first->second.get();
  }

  Result<void> run_prepared(const std::string& text, std::span<MYSQL_BIND> bindings) {
    MYSQL_STMT* const statement = TRY(prepare(text));
    if (api_.mysql_stmt_param_count(statement) != bindings.size())
      return fail(Code::bad_frame, "the server reported the wrong number of parameters");
    if (api_.mysql_stmt_bind_param(statement, bindings.data()) != 0) return failure(statement);
    if (api_.mysql_stmt_execute(statement) != 0) return failure(statement);
    return {};
  }

  Result<void> run_in_chunks(const MultiRowStatement& statement, const Rows& rows, Selection selection) {
    while (!selection.empty()) {
      MysqlParameters parameters;
      std::string text;
      for (; !selection.empty() && !parameters.is_full(); selection = selection.subspan(1)) {
        text += text.empty() ? statement.prefix : statement.separator;
        text += statement.row;
        for (std::size_t i = 0; i < statement.column_count; ++i) parameters.add(rows, selection.front(), i);
      }
      text += statement.suffix;
      TRY(run_prepared(text, parameters.bindings()));
    }
    return {};
  }

  const ConnectorC& api_;
  unsigned timeout_s_;
  std::string lock_name_;  // Named locks are global to the server and have at most 64 characters.
  MYSQL* session_;
  std::map<std::string, Statement> statements_;
};

}  // namespace

Result<std::unique_ptr<Connection>> open_mysql(const SqlOptions& options, const std::string& password,
                                               SinkAccess access) {
  static const ConnectorC api;
  TRY(api.status());
  auto connection = std::make_unique<MysqlConnection>(api, options);
  TRY(connection->connect(options, password));
  TRY(connection->configure(access));
  return connection;
}

}  // namespace hanse::exporter::sql
