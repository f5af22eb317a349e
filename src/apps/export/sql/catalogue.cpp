// SPDX-License-Identifier: Apache-2.0
// Copyright the Hanse authors
#include "apps/export/sql/catalogue.hpp"

#include <array>

#include "apps/export/model/type_names.hpp"
#include "apps/export/sql/statements.hpp"
#include "base/parse_int.hpp"

namespace hanse::exporter::sql {
namespace {

constexpr std::int64_t kFormatVersion = 1;
constexpr std::size_t kScanChunkBytes = 256U << 10;
constexpr std::size_t kIndexCountMax = 60;  // MySQL allows 64 per table.

TablePtr own_table(std::string name, std::vector<Column> columns) {
  return std::make_shared<Table>(Table{std::move(name), TableKind::mirror, std::move(columns)});
}

const TablePtr& export_table() {
  using enum ColumnType;
  static const TablePtr table =
      own_table("_hanse_export", {{"id", integer}, {"format_version", integer}, {"revision", integer}});
  return table;
}

const TablePtr& state_table() {
  static const TablePtr table = own_table("_hanse_state", {{"name"}, {"value"}});
  return table;
}

const TablePtr& tables_table() {
  static const TablePtr table =
      own_table("_hanse_tables", {{"name"}, {"definition"}, {"is_created", ColumnType::boolean}});
  return table;
}

std::string stored_column(const Column& column) {
  const std::string size = column.type == ColumnType::big_integer ? fmt::format("({})", column.bits) : "";
  return fmt::format("{} {}{}", column.name, stored_type_name(column.type), size);
}

// Indexes are not part of the definition, so that a later version can add one.
std::string stored_definition(const Table& table) {
  return fmt::format("{}({}) key({})", table.kind == TableKind::mirror ? "mirror" : "history",
                     join_columns(table.columns, stored_column), join_columns(key_columns(table), &Column::name));
}

std::unexpected<Error> lost_table(const Table& table) {
  return database_failure(Code::corrupt, fmt::format("the export's table {} was dropped or emptied", table.name));
}

Result<void> add_fields(Rows& rows, Fields fields) {
  for (std::size_t i = 0; i < fields.size(); ++i) {
    const Column& column = rows.table().columns[i];
    if (!fields[i]) rows.add_null();
    else if (!is_stored_as_integer(column.type)) rows.add_text(*fields[i]);
    else if (const auto number = parse_int<std::int64_t>(*fields[i])) rows.add_integer(*number);
    else return fail(Code::corrupt, "{}.{} contains a value of the wrong type", rows.table().name, column.name);
  }
  rows.end_row();
  return {};
}

// Returns the row with this key, or no rows if it or the table is missing.
Result<Rows> find_row(Connection& connection, const TablePtr& table, std::string_view condition) {
  Rows found(table);
  if (!TRY(connection.has_table(table->name))) return found;
  TRY(select_rows(connection, table, condition, [&](const Rows& rows) -> Result<void> {
    found = rows;
    return {};
  }));
  return found;
}

Result<void> create_if_missing(Connection& connection, const Table& table) {
  if (TRY(connection.has_table(table.name))) return {};
  return connection.run(
      fmt::format("CREATE TABLE {} {}", connection.qualified_name(table.name), connection.table_definition(table)));
}

Result<bool> is_initialised(Connection& connection) {
  const Rows row = TRY(find_row(connection, export_table(), "id = 1"));
  if (row.size() == 0) return false;
  if (row.integer(0, 1) != kFormatVersion)
    return fail(Code::newer_data, "the export has format {}, but this version supports only format {}. Upgrade Hanse",
                row.integer(0, 1), kFormatVersion);
  for (const TablePtr& table : {state_table(), tables_table()}) {
    if (!TRY(connection.has_table(table->name))) return lost_table(*table);
  }
  return true;
}

Result<void> initialise(Connection& connection) {
  TRY(connection.create_schema());
  for (const TablePtr& table : {state_table(), tables_table(), export_table()}) {
    TRY(create_if_missing(connection, *table));
    if (TRY(connection.returns_rows(fmt::format("SELECT 1 FROM {} LIMIT 1", connection.qualified_name(table->name)))))
      return lost_table(*export_table());
  }
  return connection.run(
      fmt::format("INSERT INTO {} VALUES (1, {}, 0)", connection.qualified_name(export_table()->name), kFormatVersion));
}

Result<void> check_columns(Connection& connection, const Table& table) {
  TRY(connection.returns_rows(fmt::format("SELECT {} FROM {} WHERE 1 = 0", column_names(table.columns),
                                          connection.qualified_name(table.name))));
  return {};
}

Result<void> record_table(Connection& connection, const Table& table, bool is_created) {
  Rows entry(tables_table());
  entry.add_text(table.name);
  entry.add_text(stored_definition(table));
  entry.add_integer(is_created ? 1 : 0);
  entry.end_row();
  return connection.write_rows(entry, std::array<std::size_t, 1>{0});
}

}  // namespace

Result<void> prepare_for_writing(Connection& connection) {
  if (!TRY(is_initialised(connection))) {
    TRY(connection.lock_schema());
    if (!TRY(is_initialised(connection))) TRY(initialise(connection));
    TRY(connection.unlock_schema());
  }
  // An exporter sends COMMIT only while it has this row locked, so the update waits for the outcome.
  return connection.run(
      fmt::format("UPDATE {} SET revision = revision WHERE id = 1", connection.qualified_name(export_table()->name)));
}

Result<Checkpoint> read_checkpoint(Connection& connection) {
  Checkpoint checkpoint;
  if (!TRY(is_initialised(connection))) return checkpoint;
  // A single statement reads the revision and the state from the same snapshot.
  const std::string statement = fmt::format(
      "SELECT {}, {}, {} FROM {} LEFT JOIN {} ON 1 = 1", connection.read_expression({"revision", ColumnType::integer}),
      connection.read_expression({"name"}), connection.read_expression({"value"}),
      connection.qualified_name(export_table()->name), connection.qualified_name(state_table()->name));
  TRY(connection.query(statement, [&](Fields fields) -> Result<void> {
    const auto revision = parse_int<std::uint64_t>(fields[0].value_or(""));
    if (!revision) return database_failure(Code::corrupt, "the revision in _hanse_export is invalid");
    checkpoint.revision = *revision;
    if (fields[1] && fields[2]) checkpoint.state.emplace(*fields[1], *fields[2]);
    return {};
  }));
  return checkpoint;
}

Result<void> advance_revision(Connection& connection, std::uint64_t revision) {
  const std::string statement = fmt::format("UPDATE {} SET revision = revision + 1 WHERE id = 1 AND revision = {}",
                                            connection.qualified_name(export_table()->name), revision);
  if (TRY(connection.execute(statement)) == 1) return {};
  return fail(Code::in_use, "another exporter has written to this destination. Run only one exporter per destination");
}

Rows state_rows(const State& changes) {
  Rows rows(state_table());
  for (const auto& [key, value] : changes) {
    rows.add_text(key);
    rows.add_text(value);
    rows.end_row(value.empty());
  }
  return rows;
}

Result<bool> is_table_created(Connection& connection, const Table& table) {
  // An exporter may create the table during these queries. A table that exists before the entry is read was announced,
  // and a table that the entry marks as created exists afterwards.
  const bool existed = TRY(connection.has_table(table.name));
  const Rows entry = TRY(find_row(connection, tables_table(), "name = " + quote_text(table.name)));
  if (entry.size() == 0 && existed)
    return fail(Code::bad_config,
                "the table {} exists, but this export did not create it. Rename it, or choose another destination",
                table.name);
  const bool is_created = entry.size() > 0 && entry.integer(0, 2) != 0;
  if (!existed && !is_created) return false;
  if (!existed && !TRY(connection.has_table(table.name))) return lost_table(table);
  if (entry.text(0, 1) != stored_definition(table))
    return fail(Code::bad_config,
                "the table {} was created with different columns. Undo the configuration change, or choose another "
                "destination",
                table.name);
  TRY(check_columns(connection, table));
  return is_created;
}

Result<void> create_table(Connection& connection, const Table& table) {
  if (table.name.starts_with(kReservedPrefix) || table.name.size() > kNameSizeMax)
    return fail(Code::bad_config, "the table name {} is reserved or too long", table.name);
  if (TRY(is_table_created(connection, table))) return {};
  TRY(connection.lock_schema());
  if (!TRY(is_table_created(connection, table))) {
    TRY(record_table(connection, table, false));
    TRY(create_if_missing(connection, table));
    TRY(record_table(connection, table, true));
  }
  return connection.unlock_schema();
}

Result<void> create_table_indexes(Connection& connection, const Table& table) {
  std::size_t count = 0;
  for (const Column& column : Columns(table.columns).subspan(1)) {  // The primary key covers the first column.
    if (!column.is_indexed) continue;
    if (++count > kIndexCountMax) break;
    const std::string name = index_name(table.name, column.name);
    if (TRY(connection.has_index(table.name, name))) continue;
    TRY(connection.lock_schema());
    if (!TRY(connection.has_index(table.name, name)))
      TRY(connection.run(fmt::format("CREATE INDEX {} ON {} ({})", quote_name(name),
                                     connection.qualified_name(table.name), quote_name(column.name))));
    TRY(connection.unlock_schema());
  }
  return {};
}

Result<void> select_rows(Connection& connection, const TablePtr& table, std::string_view condition,
                         const RowVisitor& visit) {
  const auto expression = [&](const Column& column) { return connection.read_expression(column); };
  const std::string statement = fmt::format("SELECT {} FROM {} WHERE {}", join_columns(table->columns, expression),
                                            connection.qualified_name(table->name), condition);
  Rows chunk(table);
  const auto add_row = [&](Fields fields) -> Result<void> {
    TRY(add_fields(chunk, fields));
    if (chunk.memory_bytes() < kScanChunkBytes) return {};
    return visit(std::exchange(chunk, Rows(table)));
  };
  TRY(connection.query(statement, add_row));
  if (chunk.size() == 0) return {};
  return visit(chunk);
}

}  // namespace hanse::exporter::sql
