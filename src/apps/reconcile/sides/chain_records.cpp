// SPDX-License-Identifier: Apache-2.0
// Copyright the Hanse authors
#include "apps/reconcile/sides/chain_records.hpp"

#include <simdjson.h>

#include "apps/export/model/values.hpp"
#include "base/display/clean_text.hpp"
#include "base/hex.hpp"
#include "base/lower_case.hpp"
#include "base/text_encoding.hpp"

namespace hanse::reconcile {
namespace {

using exporter::ColumnType;

struct ChainColumn {
  std::optional<std::size_t> index;
  ColumnType type = ColumnType::text;
  std::string json_pointer;
};

ChainColumn find_any_column(const exporter::Table& table, std::initializer_list<std::string_view> names) {
  for (const std::string_view name : names)
    for (std::size_t i = 0; i < table.columns.size(); ++i)
      if (table.columns[i].name == name) return {i, table.columns[i].type};
  return {};
}

Result<ChainColumn> resolve_column(const exporter::Table& table, std::string_view reference) {
  if (reference.empty()) return {};
  const std::string name = in_lower_case(reference.substr(0, reference.find('.')));
  ChainColumn column = find_any_column(table, {name});
  if (!column.index) {
    std::vector<std::string> names(table.columns.size());
    std::ranges::transform(table.columns, names.begin(), &exporter::Column::name);
    return fail(Code::bad_config, "the table {} has no column \"{}\"; its columns are: {}", table.name, printable(name),
                fmt::join(names, ", "));
  }
  for (const char c : reference.substr(name.size())) {
    if (c == '~' || c == '/') column.json_pointer += c == '~' ? "~0" : "~1";
    else column.json_pointer += c == '.' ? '/' : c;
  }
  if (!column.json_pointer.empty() && column.type < ColumnType::bytes)
    return fail(Code::bad_config, "invalid column \"{}\": {} does not contain JSON", printable(reference), name);
  return column;
}

bool can_match(const exporter::Column& column, std::string_view value) {
  if (column.type != ColumnType::hex || value.empty()) return true;
  if (value.starts_with("0x")) value.remove_prefix(2);
  if (value.find_first_not_of("0123456789abcdef") != std::string_view::npos) return false;
  if (column.name.ends_with("_address") || column.name.ends_with("transaction_hash"))
    return value.size() == 40 || value.size() == 64;
  // Other columns may hold a selector, or any of bytes1 to bytes32.
  return value.size() % 2 == 0 && value.size() <= 64;
}

// A mistyped address would silently match no row.
Result<void> check_filter_values(const exporter::Table& table, const Condition& condition) {
  for (const std::string& value : condition.values) {
    bool is_valid = condition.columns.empty();
    for (const std::string& name : condition.columns) {
      const ChainColumn column = TRY(resolve_column(table, name));
      is_valid = is_valid || !column.index || can_match(table.columns[*column.index], value);
    }
    if (!is_valid)
      return fail(Code::bad_config,
                  "invalid value \"{}\" in the filter on {}; write an address with 40 hex digits or a hash with 64",
                  printable(value), printable(condition.columns[0]));
  }
  return {};
}

bool has_condition_on(const Rules& rules, Condition::Effect effect, std::string_view column) {
  const auto is_column = [&](const std::string& name) { return in_lower_case(name) == column; };
  return std::ranges::any_of(rules.chain_conditions, [&](const Condition& condition) {
    return condition.effect == effect && std::ranges::any_of(condition.columns, is_column);
  });
}

// Returns the column that shows whether a transaction succeeded, unless the rules have their own filter on it.
ChainColumn find_success_column(const exporter::Table& table, const Rules& rules) {
  const bool is_of_contract = find_any_column(table, {"_transaction_hash"}).index.has_value();
  const std::string_view name = is_of_contract ? "_success" : "success";  // A parameter may be called success.
  const bool is_filtered = has_condition_on(rules, Condition::Effect::require, name) ||
                           has_condition_on(rules, Condition::Effect::exclude, name);
  const ChainColumn column = find_any_column(table, {name});
  return is_filtered || column.type != ColumnType::boolean ? ChainColumn() : column;
}

// Returns true if the rules choose the tokens or compare them.
bool distinguishes_tokens(const Rules& rules) {
  constexpr std::string_view kName = "token_address";
  const auto is_token = [&](std::size_t field) { return in_lower_case(rules.fields[field].chain_column) == kName; };
  const bool is_compared = std::ranges::all_of(rules.matches, [&](const MatchRule& rule) {
    return std::ranges::any_of(rule.keys, is_token) || std::ranges::any_of(rule.compared, is_token);
  });
  return is_compared || has_condition_on(rules, Condition::Effect::require, kName);
}

// Leaves the value in hex if it is not text.
void decode_padded_text(std::string& value) {
  const auto bytes = from_hex(value);
  if (!value.starts_with("0x") || !bytes) return;
  std::string_view text = as_text(*bytes);
  while (text.ends_with('\0')) text.remove_suffix(1);
  while (text.starts_with('\0')) text.remove_prefix(1);
  std::string buffer;
  if (is_clean_text(text)) value = clean_cell(text, buffer);
}

}  // namespace

struct ChainRecordReader::Impl {
  Impl(const Rules& all_rules, std::int64_t period_end_ms)
      : rules(all_rules), draft(kChain, rules.fields.size(), period_end_ms) {}

  // Numbers keep all their digits. A missing member, an object and an array are empty.
  std::string_view json_member(std::string_view json, const std::string& pointer) {
    using simdjson::ondemand::json_type;
    buffer.assign(json).append(simdjson::SIMDJSON_PADDING, ' ');
    simdjson::ondemand::document document;
    simdjson::ondemand::value value;
    json_type type = json_type::null;
    if (parser.iterate(buffer.data(), json.size(), buffer.size()).get(document) ||
        document.at_pointer(pointer).get(value) || value.type().get(type))
      return {};
    if (type == json_type::number || type == json_type::boolean) return trimmed(value.raw_json_token());
    std::string_view text;
    return value.get_string().get(text) ? std::string_view() : text;
  }

  bool has_value(const ChainColumn& column) const { return column.index && !rows->is_null(row, *column.index); }

  // The text is valid until the next call.
  std::string_view text_of(const ChainColumn& column) {
    if (!has_value(column)) return {};
    if (is_stored_as_integer(column.type)) {
      const std::int64_t value = rows->integer(row, *column.index);
      if (column.type == ColumnType::boolean) return value != 0 ? "true" : "false";
      buffer.clear();
      if (column.type == ColumnType::timestamp) exporter::append_timestamp(buffer, value);
      else buffer = std::to_string(value);
      return buffer;
    }
    const std::string_view text = rows->text(row, *column.index);
    if (!column.json_pointer.empty()) return clean_cell(json_member(text, column.json_pointer), cleaned);
    if (column.type < ColumnType::bytes) return text;
    if (column.type != ColumnType::bytes) return clean_cell(text, cleaned);
    buffer = to_hex0x(as_bytes(text));
    return buffer;
  }

  // The ledger's numbers are plain, like those in a workbook.
  tabular::Cell cell_of(const ChainColumn& column) { return {tabular::CellType::number, text_of(column)}; }

  std::optional<Amount> read_number(std::string_view text, const NumberOptions& options, std::string_view column) {
    const auto number = Amount::parse(text, options.decimals);
    if (!number) draft.reject(column, text, "a number");
    return number;
  }

  void read_time() {
    if (time.type == ColumnType::timestamp && has_value(time)) {
      const std::int64_t time_ms = rows->integer(row, *time.index);
      draft.time = {time_ms, time_ms};
    } else if (const auto written = parse_unambiguous_time(text_of(time))) {
      draft.time = written->in_zone(rules.zone);
    } else if (time.index && !rules.time.file_column.empty()) {
      draft.reject(rows->table().columns[*time.index].name, text_of(time), "an ISO 8601 or Unix time");
    }
  }

  void read_field(std::size_t field_index) {
    const Field& field = rules.fields[field_index];
    std::string& value = draft.values[field_index];
    value = text_of(fields[field_index]);
    if (field.normalization.is_bytes_as_text) decode_padded_text(value);
    if (field.normalization.is_number && !value.empty()) {
      const auto number = read_number(value, field.number, field.chain_column);
      value = number ? number->to_text() : "";
    } else {
      normalize(value, field.normalization);
    }
    if (is_intact_long_id(value)) has_intact_long_ids.set(field_index);
  }

  bool has_failed(const ChainColumn& column) const {
    return has_value(column) && rows->integer(row, *column.index) == 0;
  }

  void read_amount(const FilterResult& filter) {
    if (amount.index) draft.amount = read_number(text_of(amount), rules.amount.number, rules.amount.chain_column);
    if (!draft.amount) return;
    if (filter.is_negative && filter.exclusion.empty() && *draft.amount != Amount())
      (draft.amount->is_negative() ? has_negative_debit : has_positive_debit) = true;
    if (filter.is_negative) draft.amount = -draft.amount->abs();
    if (rules.amount.sign == AmountRule::Sign::ignore) draft.amount = draft.amount->abs();
  }

  void read_row(const RecordVisitor& visit) {
    draft.reset(static_cast<std::uint64_t>(rows->integer(row, rows->table().block_column)));
    FilterResult filter =
        apply_filters(rules.chain_conditions, rules, [&](std::size_t i) { return cell_of(filters[i]); });
    if (filter.exclusion.empty() && has_failed(success)) {
      filter.exclusion = "by the filter on success";
      ++failed_count;
    }
    const auto is_own = [&](const ChainColumn& party) { return own_accounts.contains(fold_text(text_of(party))); };
    if (filter.exclusion.empty() && !own_accounts.empty() && has_both_directions &&
        std::ranges::all_of(parties, is_own))
      filter.exclusion = "as a payment to oneself";  // They change no balance, but would count as going one way.
    // Another token has its own unit, so its rows are counted, but not summed.
    const FilterResult of_token = apply_filters(token_conditions, rules, [&](std::size_t) { return cell_of(token); });
    if (of_token.exclusion.empty()) read_amount(filter);
    else filter.exclusion = of_token.exclusion;
    if (filter.exclusion.empty()) {
      if (has_value(index)) draft.index = static_cast<std::uint32_t>(rows->integer(row, *index.index));
      draft.origin = text_of(transaction);
      if (has_value(token) && !tokens.contains(text_of(token)))
        tokens.emplace(text_of(token), static_cast<std::int64_t>(draft.position));
      if (!own_accounts.empty() && std::ranges::none_of(parties, is_own)) ++third_party_count;
      read_time();
      for (std::size_t i = 0; i < fields.size(); ++i) read_field(i);
    }
    visit(draft.finish(), filter.exclusion);
  }

  // Only the contract's address is known, so no other filter can exclude the row.
  void read_undecoded_row(const RecordVisitor& visit) {
    const auto column = [&](std::string_view name) { return find_any_column(rows->table(), {name}); };
    draft.reset(static_cast<std::uint64_t>(rows->integer(row, rows->table().block_column)));
    draft.index = static_cast<std::uint32_t>(rows->integer(row, 1));
    draft.origin = text_of(column("transaction_hash"));
    if (const ChainColumn block_time = column("block_time"); has_value(block_time)) {
      const std::int64_t time_ms = rows->integer(row, *block_time.index);
      draft.time = {time_ms, time_ms};
    }
    draft.note = fmt::format("does not fit the contract's ABI: {}", text_of(column("reason")));
    const ChainColumn address = column("address");
    FilterResult filter = apply_filters(address_conditions, rules, [&](std::size_t) { return cell_of(address); });
    if (success.index && has_failed(column("success"))) filter.exclusion = "by the filter on success";
    visit(draft.finish(), filter.exclusion);
  }

  const Rules& rules;
  RecordDraft draft;
  std::string table_name;
  ChainColumn amount, time, transaction, index, success, token;
  std::vector<Condition> address_conditions;  // those on the column _address alone
  std::vector<Condition> token_conditions;    // Those on the column `token` alone.
  std::uint64_t failed_count = 0, third_party_count = 0;
  std::set<std::string> own_accounts;  // Set if chain_negative_if takes the sign from one of the `parties`.
  std::array<ChainColumn, 2> parties;
  bool has_both_directions = true;  // False if [chain.only] selects the account as just one of the `parties`.
  std::map<std::string, std::int64_t, std::less<>> tokens;
  bool has_positive_debit = false, has_negative_debit = false;
  std::vector<ChainColumn> fields, filters;
  FieldSet has_intact_long_ids;
  const exporter::Rows* rows = nullptr;
  std::size_t row = 0;
  simdjson::ondemand::parser parser;
  std::string buffer, cleaned;
};

ChainRecordReader::ChainRecordReader(std::unique_ptr<Impl> impl) : impl_(std::move(impl)) {}
ChainRecordReader::ChainRecordReader(ChainRecordReader&&) noexcept = default;
ChainRecordReader::~ChainRecordReader() = default;

Result<ChainRecordReader> ChainRecordReader::create(const exporter::Table& table, const Rules& rules,
                                                    std::int64_t period_end_ms) {
  auto impl = std::make_unique<Impl>(rules, period_end_ms);
  impl->amount = TRY(resolve_column(table, rules.amount.chain_column));
  impl->time = TRY(resolve_column(table, rules.time.chain_column));
  if (!impl->time.index) impl->time = find_any_column(table, {"_block_time", "block_time", "transaction_time"});
  const auto uses_time = [](const MatchRule& rule) { return rule.has_date_key || rule.time_tolerance_ms; };
  if (!impl->time.index && std::ranges::any_of(rules.matches, uses_time))
    return fail(Code::bad_config, "the table {} has no block time; set [time] chain to a column", table.name);
  impl->transaction = find_any_column(table, {"_transaction_hash", "transaction_hash", "transaction_id"});
  if (table.key_size > 1 && table.columns[1].type == ColumnType::integer) impl->index = {1, ColumnType::integer};
  for (const Field& field : rules.fields) impl->fields.push_back(TRY(resolve_column(table, field.chain_column)));
  for (const std::string& name : filter_columns(rules.chain_conditions))
    impl->filters.push_back(TRY(resolve_column(table, name)));
  impl->parties = {find_any_column(table, {"from_address"}), find_any_column(table, {"to_address"})};
  for (const Condition& condition : rules.chain_conditions) {
    TRY(check_filter_values(table, condition));
    const std::string column = in_lower_case(condition.columns[0]);
    const bool is_party = column == "from_address" || column == "to_address";
    if (is_party && condition.effect == Condition::Effect::make_negative) impl->own_accounts = condition.values;
    if (is_party && condition.effect == Condition::Effect::require && condition.columns.size() == 1)
      impl->has_both_directions = false;
    if (condition.columns.size() == 1 && column == "_address") impl->address_conditions.push_back(condition);
  }
  impl->table_name = table.name;
  impl->success = find_success_column(table, rules);
  const bool is_payment_table = table.name.ends_with("_payments") && !find_any_column(table, {"_address"}).index;
  if (table.name == "token_transfers" || is_payment_table) impl->token = find_any_column(table, {"token_address"});
  if (table.name.ends_with("_evt_transfer")) impl->token = find_any_column(table, {"_address"});
  for (const Condition& condition : rules.chain_conditions)
    if (impl->token.index && condition.columns.size() == 1 &&
        in_lower_case(condition.columns[0]) == table.columns[*impl->token.index].name)
      impl->token_conditions.push_back(condition);
  return ChainRecordReader(std::move(impl));
}

void ChainRecordReader::read(const exporter::Rows& rows, const RecordVisitor& visit) {
  impl_->rows = &rows;
  const bool is_undecoded = rows.table().name != impl_->table_name;
  for (impl_->row = 0; impl_->row < rows.size(); ++impl_->row) {
    if (is_undecoded) impl_->read_undecoded_row(visit);
    else if (!rows.is_deletion(impl_->row)) impl_->read_row(visit);
  }
}

Caveats ChainRecordReader::caveats() const {
  Caveats found;
  if (impl_->failed_count > 0)
    found.notes.push_back(
        fmt::format("Chain rows excluded because their transaction failed: {}.", impl_->failed_count));
  if (impl_->tokens.size() > 1 && impl_->table_name == "token_transfers" && !distinguishes_tokens(impl_->rules))
    found.doubts.push_back(fmt::format(
        "the chain rows are transfers of several tokens, including {} and {}. Set token_address in [chain.only].",
        impl_->tokens.begin()->first, impl_->tokens.rbegin()->first));
  if (impl_->third_party_count > 0)
    found.doubts.push_back(fmt::format(
        "{} chain row(s) neither come from nor go to the account in chain_negative_if, so they have no direction. Add "
        "from_address | to_address = ACCOUNT to [chain.only].",
        impl_->third_party_count));
  if (impl_->has_positive_debit && impl_->has_negative_debit)
    found.doubts.emplace_back(
        "the rows that chain_negative_if selects have both signs, so a reversal may count as a payment. Filter the "
        "reversals, or remove the key.");
  return found;
}

const std::map<std::string, std::int64_t, std::less<>>& ChainRecordReader::tokens() const { return impl_->tokens; }

FieldSet ChainRecordReader::has_intact_long_ids() const { return impl_->has_intact_long_ids; }

}  // namespace hanse::reconcile
