// SPDX-License-Identifier: Apache-2.0
// Copyright the Hanse authors
#include "apps/export/sql/sql_sink.hpp"

#include <algorithm>
#include <numeric>

#include "apps/export/sql/catalogue.hpp"
#include "apps/export/sql/statements.hpp"

namespace hanse::exporter {
namespace {

std::strong_ordering compare_keys(const Rows& rows, std::size_t left, std::size_t right) {
  for (std::size_t i = 0; i < rows.table().key_size; ++i) {
    const std::strong_ordering order = is_stored_as_integer(rows.table().columns[i].type)
                                           ? rows.integer(left, i) <=> rows.integer(right, i)
                                           : rows.text(left, i) <=> rows.text(right, i);
    if (std::is_neq(order)) return order;
  }
  return std::strong_ordering::equal;
}

// A mirror receives only the last change of each key, in key order, which touches fewer index pages.
Result<void> apply_rows(sql::Connection& connection, const Rows& rows) {
  if (rows.size() == 0) return {};
  std::vector<std::size_t> order(rows.size());
  std::iota(order.begin(), order.end(), std::size_t{0});
  if (rows.table().kind == TableKind::history) return connection.write_rows(rows, order);

  std::ranges::sort(order, [&](std::size_t left, std::size_t right) {
    const std::strong_ordering by_key = compare_keys(rows, left, right);
    return std::is_eq(by_key) ? left < right : std::is_lt(by_key);
  });
  std::vector<std::size_t> writes;
  std::vector<std::size_t> deletions;
  for (std::size_t i = 0; i < order.size(); ++i) {
    if (i + 1 < order.size() && std::is_eq(compare_keys(rows, order[i], order[i + 1]))) continue;
    (rows.is_deletion(order[i]) ? deletions : writes).push_back(order[i]);
  }
  if (!deletions.empty()) TRY(connection.delete_rows(rows, deletions));
  if (!writes.empty()) TRY(connection.write_rows(rows, writes));
  return {};
}

class SqlSink final : public Sink {
 public:
  SqlSink(std::unique_ptr<sql::Connection> connection, std::string description, SinkAccess access)
      : connection_(std::move(connection)), description_(std::move(description)), access_(access) {}

  Result<Checkpoint> load() override {
    Checkpoint checkpoint;
    const auto read = [&]() -> Result<void> {
      if (access_ == SinkAccess::write) TRY(sql::prepare_for_writing(*connection_));
      checkpoint = TRY(sql::read_checkpoint(*connection_));
      return {};
    };
    TRY(perform("load the export's state from", read));
    return checkpoint;
  }

  Result<void> create_tables(std::span<const TablePtr> tables) override {
    return perform("create tables in", [&]() -> Result<void> {
      for (const TablePtr& table : tables) TRY(ensure_table(table));
      return {};
    });
  }

  Result<void> create_indexes(std::span<const TablePtr> tables) override {
    TRY(create_tables(tables));
    return perform("create indexes in", [&]() -> Result<void> {
      for (const TablePtr& table : tables) TRY(sql::create_table_indexes(*connection_, *table));
      return {};
    });
  }

  Result<void> commit(const Batch& batch, std::uint64_t revision) override {
    return perform("write to", [&]() -> Result<void> {
      for (const Rows& rows : batch.tables) TRY(ensure_table(rows.table_ptr()));
      TRY(connection_->begin());
      // This comes first, so that a second exporter fails with in_use and not with a duplicate key.
      TRY(sql::advance_revision(*connection_, revision));
      for (const Rows& rows : batch.tables) TRY(apply_rows(*connection_, rows));
      TRY(apply_rows(*connection_, sql::state_rows(batch.state_changes)));
      return connection_->commit();
    });
  }

  Result<void> scan(const TablePtr& table, std::int64_t first_block, std::int64_t last_block,
                    const RowVisitor& visit) override {
    const std::string condition = fmt::format(
        "{} BETWEEN {} AND {}", sql::quote_name(table->columns[table->block_column].name), first_block, last_block);
    Result<void> visited;
    Result<void> scanned = perform("read from", [&]() -> Result<void> {
      if (!is_checked(table) && !TRY(sql::is_table_created(*connection_, *table))) return {};
      checked_[table->name] = table;
      return sql::select_rows(*connection_, table, condition, [&](const Rows& rows) {
        visited = visit(rows);
        return visited;
      });
    });
    TRY(visited);
    return scanned;
  }

 private:
  // Names the destination in an error, and disconnects so that no lock outlives the failed call.
  Result<void> perform(std::string_view action, const std::function<Result<void>()>& operation) {
    if (!connection_) return fail(Code::unreachable, "the connection to {} was closed after an error", description_);
    const Result<void> result = operation();
    if (result) return {};
    connection_.reset();
    return fail(result.error(), "cannot {} {}: {}", action, description_, result.error().text);
  }

  bool is_checked(const TablePtr& table) const {
    const auto found = checked_.find(table->name);
    return found != checked_.end() && (found->second == table || *found->second == *table);
  }

  Result<void> ensure_table(const TablePtr& table) {
    if (is_checked(table)) return {};
    TRY(sql::create_table(*connection_, *table));
    checked_[table->name] = table;
    return {};
  }

  std::unique_ptr<sql::Connection> connection_;
  std::string description_;
  SinkAccess access_;
  std::map<std::string, TablePtr> checked_;  // the tables that are known to exist with this definition
};

}  // namespace

Result<std::unique_ptr<Sink>> open_sql_sink(const SqlOptions& options, SinkAccess access) {
  auto connection = sql::open_connection(options, access);
  if (!connection) return fail(connection.error(), "cannot open {}: {}", describe(options), connection.error().text);
  return std::make_unique<SqlSink>(std::move(*connection), describe(options), access);
}

}  // namespace hanse::exporter
