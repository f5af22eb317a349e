// SPDX-License-Identifier: Apache-2.0
// Copyright the Hanse authors
#include <netinet/in.h>
#include <sys/socket.h>

#include "apps/export/sql/catalogue.hpp"
#include "apps/export/sql/postgresql_format.hpp"
#include "apps/export/sql/test_database.hpp"
#include "os/files.hpp"
#include "os/shared_library.hpp"

namespace hanse::exporter::sql {
namespace {

using namespace conformance;

class SqlServer : public TestDatabase {
 protected:
  void SetUp() override {
    TestDatabase::SetUp();
    if (!applies()) GTEST_SKIP() << "needs a server; the stage sql of tests/e2e/export.mjs runs it";
  }

  virtual bool applies() const { return options.engine != SqlEngine::sqlite; }

  void expect_open_error(Code code) const {
    const auto sink = open(SinkAccess::write);
    ASSERT_FALSE(sink);
    EXPECT_EQ(sink.error().code, code) << sink.error().text;
    EXPECT_FALSE(sink.error().text.contains("secret"));
  }

  // The server's certificate is self-signed, valid only for localhost, and stored beside the password.
  std::string server_file(const char* name) const {
    return std::filesystem::path(options.password_file).replace_filename(name);
  }
};

class PostgresqlServer : public SqlServer {
  bool applies() const override { return is_postgresql(); }
};

class MysqlServer : public SqlServer {
  bool applies() const override { return options.engine == SqlEngine::mysql; }
};

TEST_F(SqlServer, TreatsAWrongPasswordAsPermanent) {
  options.password_file = directory.path() / "password";
  expect_open_error(Code::bad_config);
  write_small_file(options.password_file, "wrong secret\n", kSecretMode, false).value();
  expect_open_error(Code::refused);
  options.password_file.clear();
  expect_open_error(Code::refused);
}

TEST_F(SqlServer, ReadsThePasswordFromTheEnvironment) {
  const std::string password(trimmed(read_text_file(std::exchange(options.password_file, "")).value()));
  options.password_env = "HANSE_TEST_PASSWORD";
  expect_open_error(Code::bad_config);
  ::setenv("HANSE_TEST_PASSWORD", password.c_str(), 1);
  EXPECT_TRUE(open(SinkAccess::write));
  ::unsetenv("HANSE_TEST_PASSWORD");
}

TEST_F(SqlServer, TreatsAMissingDatabaseAsPermanent) {
  options.database = "missing";
  expect_open_error(Code::bad_config);
}

TEST_F(SqlServer, TreatsAClosedOrUnresponsivePortAsTemporary) {
  const int listener = ::socket(AF_INET, SOCK_STREAM, 0);
  sockaddr_in address{.sin_family = AF_INET, .sin_addr = {htonl(INADDR_LOOPBACK)}};
  socklen_t size = sizeof address;
  ASSERT_EQ(::bind(listener, reinterpret_cast<sockaddr*>(&address), size), 0);
  ASSERT_EQ(::getsockname(listener, reinterpret_cast<sockaddr*>(&address), &size), 0);
  options.port = ntohs(address.sin_port);
  options.timeout_s = 1;
  expect_open_error(Code::unreachable);
  ASSERT_EQ(::listen(listener, 8), 0);
  expect_open_error(Code::unreachable);
  ::close(listener);
}

TEST_F(SqlServer, EndsTheTransactionOfAFrozenExporter) {
  const auto successor = open_writer(open, {notes});
  options.timeout_s = 1;
  options.tls = SqlTls::require;  // Writing to a closed TLS connection must not raise SIGPIPE.
  const auto frozen = connect();
  frozen->begin().value();
  advance_revision(*frozen, 0).value();
  EXPECT_EQ(successor->load().value().revision, 0U);
  const Batch batch = batch_of(notes, 1, {std::string(1U << 20, 'a')});
  const auto code = error_code(frozen->write_rows(batch.tables[0], std::vector<std::size_t>{0}));
  EXPECT_TRUE(code == Code::unreachable || code == Code::timeout);
}

TEST_F(SqlServer, VerifiesTheCertificateAndTheHostName) {
  options.host = "localhost";
  options.tls = SqlTls::verify;
  expect_open_error(Code::bad_certificate);
  options.tls_ca = server_file("server.crt");
  expect_round_trip(open, batch_of(notes, 1, {"a"}));
  options.host = "127.0.0.1";
  expect_open_error(Code::bad_certificate);
}

TEST_F(SqlServer, NeedsOnlyTheDocumentedPrivilegesAndPresentsAClientCertificate) {
  const std::string password = quote_text(trimmed(read_text_file(options.password_file).value()));
  if (is_postgresql()) {
    run(fmt::format(
        "CREATE USER certified PASSWORD {0}; CREATE SCHEMA {1}; GRANT USAGE, CREATE ON SCHEMA {1} TO certified",
        password, quote_name(options.schema)));
  } else {
    run(fmt::format("CREATE USER certified IDENTIFIED BY {} REQUIRE X509", password));
    run("GRANT SELECT, INSERT, UPDATE, DELETE, CREATE, INDEX ON " + quote_name(options.database) + ".* TO certified");
  }
  options.user = "certified";
  options.tls = SqlTls::require;
  expect_open_error(Code::refused);
  options.tls_certificate = server_file("server.crt");
  options.tls_key = server_file("server.key");
  const TablePtr table = history_table("indexed", {{"hash", ColumnType::hex, 256, true}});
  expect_round_trip(open, batch_of(table, 1, {"0x01"}));
  EXPECT_TRUE(open_writer(open, {})->create_indexes({&table, 1}));
}

TEST_F(PostgresqlServer, RejectsADatabaseThatIsNotUtf8) {
  run("CREATE DATABASE latin ENCODING 'LATIN1' LOCALE 'C' TEMPLATE template0");
  options.database = "latin";
  expect_open_error(Code::bad_config);
}

TEST_F(MysqlServer, AddsADecimalThatIsNullOnOverflow) {
  const std::string largest(65, '9');
  const TablePtr table = history_table("amounts", {{"amount", ColumnType::big_integer}});
  const TablePtr clash = history_table("clash", {{"amount", ColumnType::big_integer}, {"amount_decimal"}});
  open_writer(open, {table, clash})->commit(batch_of(table, 1, {largest, "-" + largest, "1" + largest}), 0).value();
  EXPECT_EQ(select("SELECT amount_decimal FROM amounts ORDER BY block_number"),
            (std::vector<std::string>{largest, "-" + largest, "null"}));
  EXPECT_TRUE(select("SELECT amount_decimal$2 FROM clash").empty());
}

TEST_F(MysqlServer, SendsNoLocalFile) {
  open_writer(open, {notes});
  const std::string path = directory.path() / "rows";
  write_small_file(path, "1\ta\n", kPublicMode, false).value();
  EXPECT_EQ(select("SELECT @@local_infile").at(0), "1");
  EXPECT_FALSE(connect()->run(fmt::format("LOAD DATA LOCAL INFILE {} INTO TABLE notes", quote_text(path))));
}

TEST_F(MysqlServer, RejectsASmallPacketLimit) {
  const auto administrator = connect();
  administrator->run("SET GLOBAL max_allowed_packet = 4194304").value();
  expect_open_error(Code::bad_config);
  administrator->run("SET GLOBAL max_allowed_packet = DEFAULT").value();
}

TEST(PostgresqlConnectError, IsClassifiedInAnyLanguage) {
  const std::pair<const char*, Code> cases[] = {
      {"failed: FATAL:  57P03: the database system is starting up\nLOCATION:  f, a.c:1\n", Code::unreachable},
      {"failed: FATAL:  53300: sorry, too many clients already\n", Code::unreachable},
      {"failed: SSL SYSCALL error: EOF detected\n", Code::unreachable},
      {"failed: Connection refused\n\tIs the server running?\nfailed: 致命错误:  28P01: 认证失败\n", Code::refused},
      {"failed: server does not support SSL, but SSL was required\n", Code::bad_certificate},
      {":  ", Code::unreachable}};
  for (const auto& [message, code] : cases) EXPECT_EQ(parse_connect_error(message).code, code) << message;
}

TEST(ClientLibrary, NamesItsPackagesIfItIsMissingOrTooOld) {
  for (const char* name : {"libhanse-missing.so.1", "libc.so.6"}) {
    SharedLibrary library(name, "libdebian1", "rhel-libs");
    EXPECT_EQ(library.find<void()>("hanse_missing"), nullptr);
    ASSERT_EQ(error_code(library.status()), Code::not_supported);
    EXPECT_TRUE(library.status().error().text.contains("libdebian1 (Debian, Ubuntu) or rhel-libs"));
  }
}

}  // namespace
}  // namespace hanse::exporter::sql
