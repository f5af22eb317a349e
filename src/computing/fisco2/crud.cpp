// SPDX-License-Identifier: Apache-2.0
// Copyright the Hanse authors
// CRUD, through which the SDKs and the console's SQL use tables without a contract. Entries, conditions and results
// are JSON. As on 2.x, a missing table or invalid JSON returns a code, even where the caller expects a string.
#include "computing/fisco2/crud_json.hpp"
#include "computing/fisco2/json_rows.hpp"
#include "computing/fisco2/table_store.hpp"
#include "computing/fisco2/writers.hpp"

namespace hanse::precompiled::fisco2 {
namespace {

constexpr std::uint64_t kJsonInputByteGas = 16;
constexpr std::uint64_t kJsonOutputByteGas = 8;

enum class Statement : std::uint8_t { insert, update, remove, select };

struct Request {
  TableSchema table;
  std::string_view key;
  Entry entry;
  Condition condition;
};

Result<std::string_view> read_json(Context& call) {
  const auto json = TRY(call.arguments.text());
  TRY(call.charge(json.size() * kJsonInputByteGas));
  return json;
}

Result<void> select_as_json(Context& call, const Request& request) {
  JsonRows json;
  const auto add_row = [&](const std::vector<Field>& fields) -> Result<void> {
    const std::size_t size_before = json.size();
    json.add(fields);
    if (json.size() > state::kReceiptSizeMax)
      return call.revert(ReturnCode::result_too_large, "the result exceeds 16 MiB; add a limit to the condition");
    return call.charge((json.size() - size_before) * kJsonOutputByteGas);
  };
  TRY(select_rows(call, request.table, request.key, request.condition, add_row));
  return set_results(call, {json.finish()});
}

// Older clients describe a table by selecting its stored name from _sys_tables_.
Result<void> select_schema(Context& call, std::string_view stored_name) {
  JsonRows json;
  if (const auto table = TRY(find_table(call, stored_name))) json.add(catalogue_row(*table));
  return set_results(call, {json.finish()});
}

Result<void> run_request(Context& call, Statement statement, const Request& request) {
  const auto& [table, key, entry, condition] = request;
  if (statement == Statement::select) return select_as_json(call, request);
  if (!TRY(may_write(call, table.name))) return return_denied(call, table.name);
  if (statement == Statement::insert) return answer(call, TRY(insert_row(call, table, key, entry)));
  if (statement == Statement::remove) return answer(call, TRY(remove_rows(call, table, key, condition)));
  if (find_field(entry, table.columns.front()))
    return call.return_code(ReturnCode::key_changed, "an update cannot set the key field");
  return answer(call, TRY(update_rows(call, table, key, entry, condition)));
}

// (string table, string key, [string entry], [string condition], string unused)
template <Statement statement>
Result<void> run_statement(Context& call) {
  const auto name = TRY(call.arguments.text());
  const auto key = TRY(call.arguments.text());
  if (statement == Statement::select && name == kDeployerList) return select_schema(call, key);
  auto table = TRY(find_table(call, user_table_name(name)));
  if (!table) return call.return_code(ReturnCode::no_such_table, fmt::format("the table {:.48} does not exist", name));
  Request request{.table = std::move(*table), .key = key};
  if (statement == Statement::insert || statement == Statement::update) {
    auto entry = decode_entry(TRY(read_json(call)));
    if (!entry) return call.return_code(ReturnCode::invalid_entry, entry.error().text);
    request.entry = std::move(*entry);
  }
  if (statement != Statement::insert) {
    auto condition = decode_condition(TRY(read_json(call)));
    if (!condition) {
      const bool is_operator = condition.error().code == Code::not_supported;
      return call.return_code(is_operator ? ReturnCode::unknown_operator : ReturnCode::invalid_condition,
                              condition.error().text);
    }
    request.condition = std::move(*condition);
  }
  return run_request(call, statement, request);
}

// Returns (key field, value fields), which are empty if the table does not exist.
Result<void> describe_table(Context& call) {
  const auto name = TRY(call.arguments.text());
  const auto table = TRY(find_table(call, user_table_name(name)));
  if (!table) return set_results(call, {std::string_view(), std::string_view()});
  return set_results(call, {table->columns.front(), join_value_fields(*table)});
}

}  // namespace

Methods crud_methods() {
  return {
      {"insert(string,string,string,string)", Access::write, run_statement<Statement::insert>},
      {"update(string,string,string,string,string)", Access::write, run_statement<Statement::update>},
      {"remove(string,string,string,string)", Access::write, run_statement<Statement::remove>},
      {"select(string,string,string,string)", Access::read, run_statement<Statement::select>},
      {"desc(string)", Access::read, describe_table},
  };
}

}  // namespace hanse::precompiled::fisco2
