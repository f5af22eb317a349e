// SPDX-License-Identifier: Apache-2.0
// Copyright the Hanse authors
#include "client/shell/sql_tables.hpp"

#include <fmt/ranges.h>

#include <algorithm>
#include <set>

#include "base/display/nearest_word.hpp"
#include "base/hex.hpp"
#include "base/text_encoding.hpp"
#include "client/requests/contract_calls.hpp"
#include "client/shell/sql_fisco2.hpp"
#include "codec/abi.hpp"
#include "protocol/system_contracts.hpp"

namespace hanse::shell {
namespace {

constexpr std::uint32_t kRowsPerCall = 500;  // The table contract's limit.
constexpr Address kTableManager = built_in(0x1002), kFileSystem = built_in(0x100e);

using Arguments = std::initializer_list<abi::Value>;

abi::Tail encode_texts(std::span<const std::string> texts) {
  return abi::list(std::vector<abi::Value>(texts.begin(), texts.end()));
}

abi::Tail encode_conditions(const std::vector<SqlCondition>& conditions) {
  std::vector<abi::Value> items;
  items.reserve(conditions.size());
  for (const auto& [column, comparison, value] : conditions)
    items.emplace_back(abi::tuple({U256(std::to_underlying(comparison)), column, value.text}));
  return abi::list(items);
}

// Reads a string and a list of strings, which is how the contracts return both a row and the column names.
Result<SqlRow> read_row(abi::Reader& reader) {
  SqlRow row;
  row.emplace_back(TRY(reader.text()));
  abi::List values = TRY(reader.list());
  for (std::size_t i = 0; i < values.size; ++i) row.emplace_back(TRY(values.items.text()));
  return row;
}

class StatementRunner {
 public:
  StatementRunner(const Profile& profile, client::GroupClient& group, const SqlStatement& statement)
      : profile_(profile), group_(group), statement_(statement) {}

  // Only a 2.x group has this function, and the others revert.
  bool has_fisco2_tables() {
    return call(kTableManager, "select(string,string,string,string)", {port::kFisco2Catalogue, "", "", ""}).has_value();
  }

  Result<SqlResult> run() {
    using enum SqlStatement::Kind;
    const auto kind = statement_.kind;
    if (kind == show_tables) return list_tables();
    if (kind == create)
      return send(kTableManager, "createTable(string,(uint8,string,string[]))",
                  {statement_.table,
                   abi::tuple({U256(statement_.has_integer_key), statement_.key, encode_texts(statement_.columns)})});
    if (kind == alter)
      return send(kTableManager, "appendColumns(string,string[])",
                  {statement_.table, encode_texts(statement_.columns)});
    TRY(open_table());
    TRY(check_statement());
    if (kind == describe) return describe_table();
    if (kind == insert) return insert_row();
    if (kind == select) return select_rows();
    if (kind != count) return change_rows();
    const std::uint64_t row_count = TRY(count_rows());
    return SqlResult{{"count"}, {SqlRow{std::to_string(row_count)}}};
  }

 private:
  Result<SqlResult> list_tables() {
    SqlResult result{{"table"}};
    for (std::size_t page_size = 1; page_size > 0 && result.rows.size() < kSelectedRowsMax;) {
      const Bytes output = TRY(
          call(kFileSystem, "list(string,uint256,uint256)", {"/tables", U256(result.rows.size()), U256(kRowsPerCall)}));
      abi::Reader reader(output);
      TRY(reader.number());
      abi::List files = TRY(reader.list());
      page_size = files.size;
      for (std::size_t i = 0; i < files.size; ++i) {
        abi::Reader file = TRY(files.items.tuple());
        std::string name(TRY(file.text()));
        if (TRY(file.text()) == "directory") name += '/';
        result.rows.push_back({std::move(name)});
      }
    }
    return result;
  }

  Result<void> open_table() {
    const Bytes description = TRY(call(kTableManager, "descWithKeyOrder(string)", {statement_.table}));
    abi::Reader reader = TRY(abi::Reader(description).tuple());
    has_integer_key_ = !TRY(reader.number()).is_zero();
    columns_ = TRY(read_row(reader));
    const Bytes address = TRY(call(kTableManager, "openTable(string)", {statement_.table}));
    if (key().empty() || address.size() < Address::kSize)
      return fail(Code::not_found, "table {:.100} does not exist; see SHOW TABLES", printable(statement_.table));
    address_ = Address::of(BytesView(address).last(Address::kSize));
    return {};
  }

  // Rejects what the contract would run with another meaning than it has in SQL.
  Result<void> check_statement() const {
    for (const std::string& column : statement_.columns) TRY(index_of(column));
    if (std::set(statement_.columns.begin(), statement_.columns.end()).size() != statement_.columns.size())
      return fail(Code::bad_request, "the statement lists a column twice");
    if (statement_.kind == SqlStatement::Kind::update)
      for (const SqlValue& value : statement_.values) TRY(check_is_literal(columns_, value));
    for (const auto& [column, comparison, value] : statement_.conditions) {
      const bool is_text = TRY(index_of(column)) > 0 || !has_integer_key_;
      TRY(check_is_literal(columns_, value));
      const bool is_number = !value.is_quoted && value.text.find_first_not_of("-.0123456789") == value.text.npos;
      if (is_text && is_number && comparison < SqlOperator::equal)
        return fail(Code::bad_request,
                    "{} is compared as text, in which 9 is greater than 10; if you intend that, write '{}' in quotes",
                    column, value.text);
    }
    return {};
  }

  SqlResult describe_table() const {
    SqlResult result{SqlRow{"column", "type", "key"}};
    for (const std::string& column : columns_) result.rows.push_back({column, "text", ""});
    result.rows.front() = {key(), has_integer_key_ ? "integer" : "text", "primary"};
    return result;
  }

  Result<SqlResult> insert_row() {
    const SqlRow& named = named_columns();
    if (named.size() != statement_.values.size())
      return fail(Code::bad_request, "got {} value(s) for the columns {}", statement_.values.size(),
                  fmt::join(named, ", "));
    SqlRow row(columns_.size());
    for (std::size_t i = 0; i < named.size(); ++i) row[*index_of(named[i])] = statement_.values[i].text;
    if (row.front().empty()) return fail(Code::bad_request, "the primary key {} needs a value", key());
    return send(address_, "insert((string,string[]))",
                {abi::tuple({row.front(), encode_texts(std::span(row).subspan(1))})});
  }

  // Each page starts after the last key, because the contract would have to walk over an offset again.
  Result<SqlResult> select_rows() {
    SqlResult result{named_columns()};
    std::vector<SqlCondition> conditions = filter();
    const std::size_t wanted = std::min(statement_.limit.value_or(kSelectedRowsMax + 1), kSelectedRowsMax + 1);
    for (std::uint32_t offset = statement_.offset; result.rows.size() < wanted; offset = 0) {
      const std::size_t page_size = std::min<std::size_t>(wanted - result.rows.size(), kRowsPerCall);
      const Bytes output = TRY(call(address_, "select((uint8,string,string)[],(uint32,uint32))",
                                    {encode_conditions(conditions), U256(offset), U256(page_size)}));
      abi::List page = TRY(abi::Reader(output).list());
      for (std::size_t i = 0; i < page.size; ++i) {
        abi::Reader entry = TRY(page.items.tuple());
        SqlRow row = TRY(read_row(entry));
        row.resize(columns_.size());
        conditions.back() = {key(), SqlOperator::greater, {row.front()}};
        SqlRow& shown = result.rows.emplace_back();
        for (const std::string& column : result.columns) shown.push_back(std::move(row[*index_of(column)]));
      }
      if (page.size < page_size) break;
    }
    return within_row_limit(std::move(result));
  }

  Result<std::uint64_t> count_rows() {
    const Bytes output = TRY(call(address_, "count((uint8,string,string)[])", {encode_conditions(filter())}));
    return TRY(abi::Reader(output).number()).limbs[0];
  }

  Result<SqlResult> change_rows() {
    const std::uint64_t row_count = statement_.limit ? *statement_.limit : TRY(count_rows());
    if (row_count > kRowsPerCall)
      return fail(Code::too_large,
                  "a transaction can change at most {0} rows, but this one would change {1}; narrow the condition, or "
                  "add LIMIT {0}",
                  kRowsPerCall, row_count);
    const abi::Tail conditions = encode_conditions(statement_.conditions);
    const U256 offset(statement_.offset), limit(statement_.limit.value_or(kRowsPerCall));
    if (statement_.kind == SqlStatement::Kind::remove)
      return send(address_, "remove((uint8,string,string)[],(uint32,uint32))", {conditions, offset, limit});
    if (std::ranges::count(statement_.columns, key()) > 0)
      return fail(Code::bad_request, "the primary key {} cannot be updated; insert a new row instead", key());
    std::vector<abi::Value> changes;
    changes.reserve(statement_.columns.size());
    for (std::size_t i = 0; i < statement_.columns.size(); ++i)
      changes.emplace_back(abi::tuple({statement_.columns[i], statement_.values[i].text}));
    return send(address_, "update((uint8,string,string)[],(uint32,uint32),(string,string)[])",
                {conditions, offset, limit, abi::list(changes)});
  }

  // The contract requires a condition, so this ends with one that every row meets.
  std::vector<SqlCondition> filter() const {
    std::vector<SqlCondition> conditions = statement_.conditions;
    conditions.push_back({key(), SqlOperator::starts_with, {}});
    return conditions;
  }

  const std::string& key() const { return columns_.front(); }
  const SqlRow& named_columns() const { return statement_.columns.empty() ? columns_ : statement_.columns; }

  Result<std::size_t> index_of(const std::string& column) const { return find_column(columns_, column); }

  Bytes calldata(std::string_view signature, Arguments arguments) const {
    Bytes input = to_bytes(BytesView(hash_of(group_.suite(), as_bytes(signature))).first(4));
    append(input, abi::encode(arguments));
    return input;
  }

  Result<Bytes> call(const Address& contract, std::string_view signature, Arguments arguments) {
    return group_.call({.to = contract, .input = calldata(signature, arguments)});
  }

  Result<SqlResult> send(const Address& contract, std::string_view signature, Arguments arguments) const {
    if (profile_.from.empty())
      return fail(Code::bad_request, "this statement sends a transaction; choose an account with --from");
    client::ContractRequest request{profile_.endpoint, profile_.accounts, profile_.from};
    request.address = to_hex0x(contract);
    request.data = to_hex0x(calldata(signature, arguments));
    request.checks_code = true;
    SqlResult result;
    result.transaction = TRY(client::contract_send(request));
    if (contract == address_) result.changed_count = U256::from_be(result.transaction->output).limbs[0];
    return result;
  }

  const Profile& profile_;
  client::GroupClient& group_;
  const SqlStatement& statement_;
  Address address_;
  SqlRow columns_;  // The key comes first.
  bool has_integer_key_ = false;
};

}  // namespace

Result<SqlResult> run_sql(const Profile& profile, const SqlStatement& statement, const RowPages& read) {
  const auto group = TRY(client::connect(profile.endpoint));
  StatementRunner runner(profile, *group, statement);
  return runner.has_fisco2_tables() ? run_fisco2_sql(statement, read) : runner.run();
}

Result<SqlResult> within_row_limit(SqlResult result) {
  if (result.rows.size() <= kSelectedRowsMax) return result;
  return fail(Code::too_large, "more than {} rows match; narrow the query, or use `hanse export`", kSelectedRowsMax);
}

Result<std::size_t> find_column(const SqlRow& columns, const std::string& column) {
  const auto found = std::ranges::find(columns, column);
  if (found != columns.end()) return static_cast<std::size_t>(found - columns.begin());
  return fail(Code::not_found, "the table has no column {:.100}; its columns are {}{}", printable(column),
              fmt::join(columns, ", "), did_you_mean(column, columns));
}

Result<void> check_is_literal(const SqlRow& columns, const SqlValue& value) {
  const std::string first_word = value.text.substr(0, value.text.find_first_of("-/%|"));
  if (value.is_quoted || !std::ranges::contains(columns, first_word)) return {};
  return fail(Code::bad_request, "a value cannot refer to a column; to use the text '{}', put it in quotes",
              printable(value.text));
}

}  // namespace hanse::shell
