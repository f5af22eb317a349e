// SPDX-License-Identifier: Apache-2.0
// Copyright the Hanse authors
// A test fixture with an empty destination. It is a SQLite file, unless HANSE_TEST_SINK names a configuration whose
// [sink] is a disposable server. tests/e2e/export/sql-stage.mjs supplies those.
#pragma once

#include <unistd.h>

#include "apps/export/model/sink_conformance.hpp"
#include "apps/export/sql/connection.hpp"
#include "apps/export/sql/statements.hpp"
#include "base/temporary_folder.hpp"

namespace hanse::exporter::sql {

class TestDatabase : public testing::Test {
 protected:
  void SetUp() override {
    options.path = directory.path() / "data" / "hanse.db";
    const char* const path = std::getenv("HANSE_TEST_SINK");
    if (path == nullptr) return;
    ConfigFile file = ConfigFile::load(path).value();
    options = read_sql_options(file, "/", sql_engine_named(file.text_or("sink", "type", "")).value()).value();
    const std::string name = directory.path().filename().string() + " \"'";
    if (is_postgresql()) {
      options.schema = name;
    } else {
      run("CREATE DATABASE " + quote_name(name) + " CHARACTER SET latin1");
      options.database = name;
    }
  }

  bool is_postgresql() const { return options.engine == SqlEngine::postgresql; }
  std::unique_ptr<Connection> connect() const { return open_connection(options, SinkAccess::write).value(); }
  void run(const std::string& statement) const { connect()->run(statement).value(); }
  std::string name_of(std::string_view table) const { return connect()->qualified_name(table); }

  // Returns the first field of each row.
  std::vector<std::string> select(const std::string& statement) const {
    std::vector<std::string> values;
    const auto collect = [&](Fields fields) -> Result<void> {
      values.emplace_back(fields[0].value_or("null"));
      return {};
    };
    connect()->query(statement, collect).value();
    return values;
  }

  TemporaryFolder directory{"sql"};
  SqlOptions options;
  conformance::OpenSink open = [this](SinkAccess access) { return open_sql_sink(options, access); };
  TablePtr notes = conformance::notes_table();
};

}  // namespace hanse::exporter::sql
