// SPDX-License-Identifier: Apache-2.0
// Copyright the Hanse authors
#include <gtest/gtest.h>

#include "apps/export/sql/sql_sink.hpp"

namespace hanse::exporter {
namespace {

Result<SqlOptions> parse_sql_options(SqlEngine engine, const std::string& lines) {
  ConfigFile file = TRY(ConfigFile::parse("[sink]\n" + lines, "export.ini"));
  SqlOptions options = TRY(read_sql_options(file, "/etc/hanse", engine));
  TRY(file.check_all_read());
  return options;
}

TEST(SqlOptions, HaveDefaults) {
  EXPECT_EQ(describe(parse_sql_options(SqlEngine::sqlite, "").value()), "SQLite file /etc/hanse/hanse.db");
  EXPECT_EQ(describe(parse_sql_options(SqlEngine::postgresql, "database = d").value()),
            "PostgreSQL schema d.public at localhost:5432");
  EXPECT_EQ(describe(parse_sql_options(SqlEngine::mysql, "database = d\nhost = ::1").value()),
            "MySQL database d at [::1]:3306");
}

TEST(SqlOptions, VerifyARemoteServerByDefault) {
  const std::pair<std::string, SqlTls> cases[] = {{"", SqlTls::off},
                                                  {"host = /run/postgresql", SqlTls::off},
                                                  {"tls_ca = ca.crt", SqlTls::verify},
                                                  {"host = db.example", SqlTls::verify},
                                                  {"host = localhost,db.example", SqlTls::verify},
                                                  {"host = db.example\ntls = off", SqlTls::off}};
  for (const auto& [lines, tls] : cases)
    EXPECT_EQ(parse_sql_options(SqlEngine::postgresql, "database = d\n" + lines).value().tls, tls) << lines;
}

TEST(SqlOptions, RejectMistakesWithoutShowingASecret) {
  for (const std::string lines : {"password = secret", "url = mysql://u:secret@h/d", "host = u:secret@h",
                                  "host = h:3306", "port = 0", "schema = s", "tls = prefer", "tls_key = k",
                                  "tls = require\ntls_ca = c", "password_file = f\npassword_env = E"}) {
    const auto options = parse_sql_options(SqlEngine::mysql, "database = d\n" + lines);
    ASSERT_FALSE(options) << lines;
    EXPECT_FALSE(options.error().text.contains("secret"));
  }
  EXPECT_FALSE(parse_sql_options(SqlEngine::mysql, ""));
  EXPECT_FALSE(parse_sql_options(SqlEngine::postgresql, "database = d\nschema = " + std::string(64, 's')));
}

}  // namespace
}  // namespace hanse::exporter
