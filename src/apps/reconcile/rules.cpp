// SPDX-License-Identifier: Apache-2.0
// Copyright the Hanse authors
#include "apps/reconcile/rules.hpp"

#include <re2/re2.h>

#include <filesystem>
#include <span>

#include "base/config_section.hpp"
#include "base/hex.hpp"
#include "base/lower_case.hpp"
#include "base/parse_int.hpp"
#include "base/text_encoding.hpp"

namespace hanse::reconcile {
namespace {

constexpr std::size_t kConditionCountMax = 16;

std::vector<std::string> split_list(std::string_view text, char separator) {
  std::vector<std::string> items;
  for (std::size_t start = 0; start <= text.size();) {
    const std::size_t end = std::min(text.find(separator, start), text.size());
    items.emplace_back(trimmed(text.substr(start, end - start)));
    start = end + 1;
  }
  return items;
}

// Sets `target` to the position of the key's value in `names`, if the key is present.
template <class Choice>
void read_choice(const ConfigSection& section, std::string_view key, std::span<const std::string_view> names,
                 auto& target) {
  const std::string value = in_lower_case(section.text(key));
  if (value.empty()) return;
  const auto found = std::ranges::find(names, value);
  if (found == names.end()) section.reject(key, fmt::format("expected one of: {}", fmt::join(names, ", ")));
  else target = static_cast<Choice>(found - names.begin());
}

// Returns the NAME of each [PREFIX.NAME], in order.
Result<std::vector<std::string>> section_names(const ConfigFile& config, std::string_view prefix) {
  const auto is_allowed = [](char c) { return is_letter(c) || is_digit(c) || c == '_' || c == '-'; };
  std::vector<std::string> names;
  for (std::string_view name : config.sections()) {
    if (!consume(name, prefix) || std::ranges::count(names, name) > 0) continue;
    if (name.empty() || name.size() > 64 || !std::ranges::all_of(name, is_allowed))
      return fail(Code::bad_config, "invalid section [{}{}]: use up to 64 letters, digits, _ and - in its name", prefix,
                  printable(excerpt(name)));
    if (names.size() == kFieldCountMax)
      return fail(Code::bad_config, "the rules exceed the limit of {} [{}NAME] sections", kFieldCountMax, prefix);
    names.emplace_back(name);
  }
  return names;
}

std::shared_ptr<const RE2> read_pattern(const ConfigSection& section, std::string_view key, const char* flags) {
  const std::string text = section.text(key);
  if (text.empty()) return nullptr;
  auto pattern = std::make_shared<const RE2>(flags + text, RE2::Quiet);
  if (!pattern->ok()) section.reject(key, printable(pattern->error()));
  return pattern;
}

FileOptions read_file_options(const ConfigSection& section) {
  FileOptions options;
  for (const std::string_view key : kFileOptionKeys) {
    const std::string value = section.text(key);
    if (value.empty()) continue;
    if (const auto set = set_file_option(options, key, value); !set) section.reject(key, printable(set.error().text));
  }
  options.footer_rows = section.number("footer_rows", 0, 0, 1000);
  const auto folded_list = [&](std::string_view key, ListItems items = ListItems::names) {
    std::vector<std::string> labels = section.list(key, items);
    for (std::string& label : labels) label = fold_text(label);
    return labels;
  };
  options.total_labels = folded_list("total_labels", ListItems::values);
  options.opening_labels = folded_list("opening_labels");
  options.closing_labels = folded_list("closing_labels");
  if (options.opening_labels.empty() != options.closing_labels.empty())
    section.reject("opening_labels", "set both opening_labels and closing_labels");
  options.sheets = section.list("sheets", ListItems::names);
  if (!options.sheets.empty() && !options.read.sheet.empty()) section.reject("sheets", "set either sheet or sheets");
  static constexpr std::string_view kOverlaps[] = {"report", "skip", "keep"};
  read_choice<FileOptions::Overlap>(section, "overlap", kOverlaps, options.overlap);
  static constexpr std::string_view kOrders[] = {"oldest_first", "newest_first"};
  read_choice<FileOptions::Order>(section, "order", kOrders, options.order);
  options.ignored_rows = read_pattern(section, "ignore", "(?i)");
  options.checks_numbers = section.flag("check_numbers", true);
  options.checks_returns = section.flag("check_returns", true);
  options.has_separate_accounts = section.flag("separate_accounts", false);
  return options;
}

NumberOptions read_number_options(const ConfigSection& section) {
  NumberOptions options;
  options.decimals = static_cast<int>(section.number("decimals", 0, 0, Amount::kFractionDigitsMax));
  read_choice<DecimalSeparator>(section, "decimal_separator", kDecimalSeparatorNames, options.separator);
  return options;
}

Normalization read_normalization(const ConfigSection& section) {
  Normalization normalization;
  for (const std::string& name : section.list("normalize")) {
    if (name == "case") normalization.ignores_case = true;
    else if (name == "whitespace") normalization.ignores_whitespace = true;
    else if (name == "punctuation") normalization.ignores_punctuation = true;
    else if (name == "leading_zeros") normalization.ignores_leading_zeros = true;
    else if (name == "hex") normalization.is_hex = true;
    else if (name == "bytes_as_text") normalization.is_bytes_as_text = true;
    else if (name == "number") normalization.is_number = true;
    else
      section.reject("normalize",
                     "expected any of: case, whitespace, punctuation, leading_zeros, hex, bytes_as_text, number");
  }
  return normalization;
}

Field read_field(const ConfigSection& section, const std::string& name) {
  if (name == "amount" || name == "date")
    section.reject("file", "this field name is reserved; use [amount], [time] or another name");
  Field field{name, section.text("file"), section.text("chain")};
  if (field.file_column.empty() && field.chain_column.empty())
    section.reject("file", "a field needs a file column, a chain column or both");
  field.normalization = read_normalization(section);
  field.lookup_path = section.text("lookup");
  if (field.normalization.is_number) field.number = read_number_options(section);
  field.checks_damage = section.flag("check_damage", true);
  field.file_pattern = read_pattern(section, "file_pattern", "");
  return field;
}

std::string read_currency(const ConfigSection& section, std::string_view key) {
  std::string currency = currencies_in_cell(section.text(key));
  if (currency == currencies_in_cell("RMB")) return "CNY";
  if (currency.contains(' ') || !std::ranges::all_of(currency, is_letter))
    section.reject(key, "expected one code, such as EUR");
  return currency;
}

AmountRule read_amount_rule(const ConfigSection& section) {
  static constexpr std::string_view kSigns[] = {"keep", "reverse", "ignore"};
  static constexpr std::string_view kDebitSigns[] = {"positive", "negative"};
  if (section.keys().empty()) return {};
  AmountRule rule{section.text("file"), section.text("debit"), section.text("chain")};
  const std::string credit = section.text("credit");
  if (credit.empty() && rule.file_column.empty()) rule.file_column = "amount";
  if (credit.empty() != rule.debit_column.empty() || credit.empty() == rule.file_column.empty())
    section.reject("file", "set either file, or both credit and debit");
  if (!credit.empty()) rule.file_column = credit;
  if (rule.chain_column.empty()) section.reject("chain", "set it to the chain column with the amount");
  rule.number = read_number_options(section);
  read_choice<AmountRule::Sign>(section, "sign", kSigns, rule.sign);
  read_choice<bool>(section, "debit_sign", kDebitSigns, rule.are_debits_negative);
  if (rule.are_debits_negative.has_value() && credit.empty() && section.text("file_negative_if").empty())
    section.reject("debit_sign", "requires credit and debit, or file_negative_if");
  rule.file_decimals = static_cast<int>(section.number("file_decimals", 0, 0, Amount::kFractionDigitsMax));
  rule.has_overpunch = section.flag("overpunch", false);
  rule.checks_decimals = section.flag("check_decimals", true);
  rule.fee_column = section.text("fee");
  read_choice<bool>(section, "fee_sign", kDebitSigns, rule.are_fees_negative);
  rule.balance_column = section.text("balance");
  rule.currency_column = section.text("file_currency");
  rule.detects_currency_column = rule.currency_column.empty();
  if (rule.currency_column == "none") rule.currency_column.clear();
  rule.currency = read_currency(section, "currency");
  rule.file_default_currency = read_currency(section, "file_default_currency");
  if (rule.currency == "NONE") rule.file_default_currency = rule.currency;
  return rule;
}

TimeRule read_time_rule(const ConfigSection& section) {
  static constexpr std::string_view kOutside[] = {"exclude", "include"};
  if (section.keys().empty()) return {};
  TimeRule rule{section.text("file"), section.text("file_time"), section.text("chain")};
  if (rule.file_column.empty()) rule.file_column = "date";
  rule.pattern = section.text("date_pattern");
  if (!rule.pattern.empty() && !is_valid_time_pattern(rule.pattern))
    section.reject("date_pattern", "expected a year (%Y or %y), a month (%m or %b), %d, and optionally %H, %M and %S");
  read_choice<DateFormat>(section, "date_format", kDateFormatNames, rule.format);
  read_choice<bool>(section, "outside_period", kOutside, rule.includes_outside_period);
  return rule;
}

BalanceRule read_balance_rule(const ConfigSection& section, const AmountRule& amount) {
  const auto read_address = [&](std::string_view key) {
    const std::string text = section.text(key);
    const auto address = fixed_from_hex<Address::kSize>(text);
    if (!address && !text.empty()) section.reject(key, "expected an address with 40 hex digits");
    return address ? to_hex0x(*address) : "";
  };
  BalanceRule rule{{read_address("token"), read_address("account")}};
  if (rule.chain.token.empty() && rule.chain.account.empty())
    section.reject("token", "is required, unless account is set");
  if (amount.chain_column.empty() || amount.sign == AmountRule::Sign::ignore)
    section.reject("token", "[balance] needs an [amount] section without sign = ignore");
  if (const auto offset = Amount::parse(section.text("offset", "0"))) rule.offset = *offset;
  else section.reject("offset", "expected a number such as -1234.5");
  for (const std::string& account : section.list("file_accounts", ListItems::names))
    rule.file_accounts.insert(fold_text(account));
  rule.checks_dates = section.flag("check_dates", true);
  return rule;
}

Condition make_condition(Condition::Effect effect, std::string_view columns, const std::vector<std::string>& values) {
  Condition condition{effect, split_list(columns, '|')};
  condition.exclusion = "by the filter on " + condition.columns[0];
  for (const std::string& value : values) condition.values.insert(fold_text(value));
  return condition;
}

// The line COLUMN >= 5 has the key "COLUMN >". A bound on the chain's amount is in whole tokens.
Condition read_condition(const ConfigSection& section, Condition::Effect effect, const std::string& key,
                         const AmountRule* chain_amount) {
  const std::size_t test = std::string_view("><~").find(key.back());
  if (test == std::string_view::npos) return make_condition(effect, key, section.list(key, ListItems::values));
  Condition condition = make_condition(effect, std::string_view(key).substr(0, key.size() - 1), {});
  condition.test = static_cast<Condition::Test>(test + 1);
  const std::string value = section.required(key);
  const bool is_scaled =
      chain_amount != nullptr && in_lower_case(condition.columns[0]) == in_lower_case(chain_amount->chain_column);
  if (condition.test == Condition::Test::matches) {
    condition.pattern = read_pattern(section, key, "(?i)");
  } else if (const auto number = Amount::parse(value, is_scaled ? -chain_amount->number.decimals : 0)) {
    condition.bound = *number;
  } else if (const auto date = parse_unambiguous_time(value); date && date->precision_ms == kDayMs) {
    condition.bound_day = TimeZone().day_of(date->local_ms);
  } else {
    section.reject(key, "expected a number such as 1234.5, or a date such as 2026-01-31");
  }
  return condition;
}

std::vector<Condition> read_conditions(const ConfigSection& amount, const std::string& side,
                                       const AmountRule* chain_amount) {
  std::vector<Condition> conditions;
  using enum Condition::Effect;
  // apply_filters() needs the list of other values before the conditions that it explains.
  for (const auto& [effect, suffix] : {std::pair(list_others, ".others"), {require, ".only"}, {exclude, ".except"}}) {
    if (effect == list_others && chain_amount != nullptr) continue;
    const ConfigSection section = amount.sibling(side + suffix);
    const auto keys = section.keys();
    if (keys.size() > kConditionCountMax) {
      section.reject(keys.back(), fmt::format("exceeds the limit of {} conditions", kConditionCountMax));
      return {};
    }
    for (const std::string& key : keys) conditions.push_back(read_condition(section, effect, key, chain_amount));
  }
  const auto read_mark = [&](const std::string& key, Condition::Effect effect) {
    const std::string text = amount.text(key);
    if (text.empty()) return;
    const auto parts = split_list(text, '=');
    const auto values = parse_list(parts.back(), ListItems::values);
    if (parts.size() != 2) amount.reject(key, "expected COLUMN = VALUE");
    else if (!values) amount.reject(key, values.error().text);
    else conditions.push_back(make_condition(effect, parts[0], *values));
  };
  read_mark(side + "_negative_if", make_negative);
  if (chain_amount == nullptr) read_mark("unbooked_if", mark_unbooked);
  for (const Condition& condition : conditions)
    if (condition.columns.size() > kConditionCountMax || std::ranges::count(condition.columns, "") > 0)
      amount.record(fail(Code::bad_config, "a condition on the {} needs 1 to {} column names, separated by |", side,
                         kConditionCountMax));
  for (const Condition& condition : conditions)
    if (!std::ranges::all_of(condition.values, is_utf8))
      amount.record(fail(Code::bad_config, "the condition on {} is not valid UTF-8; save the rules as UTF-8",
                         printable(condition.columns[0])));
  return conditions;
}

void read_tolerances(const ConfigSection& section, MatchRule& rule) {
  const std::string amount = section.text("amount_tolerance");
  if (std::string_view text = amount; !text.empty()) {
    const bool is_percentage = consume_suffix(text, "%");
    const auto value = Amount::parse(trimmed(text), is_percentage ? -7 : 0);
    const auto billionths = number_in(value ? value->to_text() : "", 0, MatchRule::kWholeInBillionths);
    if (!value || value->is_negative() || (is_percentage && !billionths))
      section.reject("amount_tolerance", "expected an amount such as 0.01, or a percentage such as 0.5%");
    if (rule.has_amount_key) section.reject("amount_tolerance", "has no effect while amount is one of the keys");
    if (is_percentage) rule.amount_tolerance_billionths = static_cast<std::uint32_t>(billionths.value_or(0));
    else rule.amount_tolerance = value.value_or(Amount());
  }
  const std::string time = section.text("time_tolerance");
  if (std::string_view text = time; !text.empty() && text != "any") {
    const std::map<std::string_view, std::int64_t> units{
        {"s", kSecondMs}, {"m", kMinuteMs}, {"h", kHourMs}, {"d", kDayMs}};
    const auto count = parse_int<std::uint32_t>(consume_digits(text));
    const auto unit = units.find(trimmed(text));
    if (!count || unit == units.end())
      section.reject("time_tolerance", "expected a duration such as 0s, 5m, 2h or 3d, or the word any");
    else rule.time_tolerance_ms = *count * unit->second;
  }
}

std::vector<std::size_t> find_fields(const ConfigSection& section, std::string_view key,
                                     const std::vector<std::string>& names, Rules& rules) {
  std::set<std::size_t> indexes;
  for (const std::string& name : names) {
    const auto field = std::ranges::find(rules.fields, name, &Field::name);
    if (field != rules.fields.end() && field->file_column.empty()) field->file_column = name;
    if (field == rules.fields.end() || field->chain_column.empty())
      section.reject(key, fmt::format("needs a section [field.{}] with a chain column", printable(excerpt(name))));
    else indexes.insert(static_cast<std::size_t>(field - rules.fields.begin()));
  }
  return std::vector(indexes.begin(), indexes.end());
}

MatchRule read_match_rule(const ConfigSection& section, const std::string& name, Rules& rules) {
  static constexpr std::string_view kGroupings[] = {"none", "file", "chain", "both"};
  static constexpr std::string_view kAmbiguous[] = {"report", "pair"};
  MatchRule rule{name};
  auto keys = section.list("keys");
  if (keys.empty()) section.reject("keys", "list at least one key: a field name, `amount` or `date`");
  rule.has_amount_key = std::erase(keys, "amount") > 0;
  rule.has_date_key = std::erase(keys, "date") > 0;
  rule.keys = find_fields(section, "keys", keys, rules);
  auto compared = section.list("compare");
  const bool compares_amount = std::erase(compared, "amount") > 0;
  if (std::ranges::count(compared, "date") > 0) section.reject("compare", "set time_tolerance to compare dates");
  rule.compared = find_fields(section, "compare", compared, rules);
  read_choice<MatchRule::Grouping>(section, "group", kGroupings, rule.grouping);
  read_choice<bool>(section, "ambiguous", kAmbiguous, rule.pairs_ambiguous_rows);
  if (!rules.time.file_column.empty() && !rule.has_date_key && section.text("time_tolerance").empty())
    rule.time_tolerance_ms = 0;
  read_tolerances(section, rule);
  const bool uses_amount = rule.has_amount_key || compares_amount || !section.text("amount_tolerance").empty();
  if (uses_amount && rules.amount.file_column.empty())
    section.reject("keys", "this rule uses amounts, so it needs an [amount] section");
  return rule;
}

Result<void> read_fields_and_matches(ConfigFile& config, Rules& rules) {
  Result<void> status;
  const auto field_names = TRY(section_names(config, "field."));
  for (const std::string& name : field_names)
    rules.fields.push_back(read_field({config, "field." + name, status}, name));
  TRY(status);
  const auto match_names = TRY(section_names(config, "match."));
  for (const std::string& name : match_names)
    rules.matches.push_back(read_match_rule({config, "match." + name, status}, name, rules));
  for (std::size_t i = 0; i < rules.fields.size(); ++i) {
    Field& field = rules.fields[i];
    const bool is_paired = !field.file_column.empty() && !field.chain_column.empty();
    field.checks_damage &= is_paired;
    const auto uses_field = [&](const MatchRule& rule) {
      return std::ranges::count(rule.keys, i) > 0 || std::ranges::count(rule.compared, i) > 0;
    };
    if (!is_paired || std::ranges::any_of(rules.matches, uses_field)) continue;
    for (MatchRule& rule : rules.matches) rule.compared.push_back(i);
  }
  return status;
}

}  // namespace

Result<void> set_file_option(FileOptions& options, std::string_view key, const std::string& value) {
  if (key == "format") options.read.format = TRY(tabular::parse_format(value));
  if (key == "encoding") options.read.encoding = TRY(tabular::parse_encoding(value));
  if (key == "separator") options.read.separator = TRY(tabular::parse_separator(value));
  if (key == "sheet") {
    options.read.sheet = value;
    options.sheets.clear();
  }
  if (key == "members") options.members = value;
  if (key == "widths") {
    options.read.widths.clear();
    const auto widths = TRY(parse_list(value));
    for (const std::string& width : widths) {
      const auto number = number_in(width, 1, 100'000);
      if (!number || options.read.widths.size() + 1 == tabular::kColumnCountMax)
        return fail(Code::bad_config, "expected the width of each column, such as 10, 8, 12");
      options.read.widths.push_back(*number);
    }
  }
  if (key == "header_row") {
    options.has_header = value != "none";
    options.header_row = number_in(value, 0, 10'000);
    if (options.has_header && !options.header_row)
      return fail(Code::bad_config, "expected a row number up to 10000, or none");
  }
  return {};
}

Result<Rules> read_rules(ConfigFile& config, const std::string& directory) {
  Rules rules;
  Result<void> status;
  const ConfigSection general(config, "reconcile", status), amount(config, "amount", status);
  auto zone = TimeZone::load(config.text_or("reconcile", "time_zone", "UTC"));
  if (!zone) general.reject("time_zone", zone.error().text);
  else rules.zone = *std::move(zone);
  if (const std::string state = general.text("state"); !state.empty())
    rules.state_path = std::filesystem::path(directory.empty() ? "." : directory) / state;
  rules.memory_bytes = general.number("memory_mib", 256, 1, 4096) << 20;
  rules.file = read_file_options({config, "file", status});
  rules.table = config.text_or("chain", "table", "token_transfers");
  rules.amount = read_amount_rule(amount);
  rules.time = read_time_rule({config, "time", status});
  if (std::ranges::count(config.sections(), "balance") > 0)
    rules.balance = read_balance_rule({config, "balance", status}, rules.amount);
  rules.file_conditions = read_conditions(amount, "file", nullptr);
  rules.chain_conditions = read_conditions(amount, "chain", &rules.amount);
  TRY(status);
  TRY(read_fields_and_matches(config, rules));
  for (Field& field : rules.fields) {
    if (field.lookup_path.empty()) continue;
    field.lookup_path = std::filesystem::path(directory.empty() ? "." : directory) / field.lookup_path;
  }
  for (const std::string& id : config.keys("accepted"))
    rules.accepted[in_lower_case(id)] = excerpt(config.text_or("accepted", id, ""), 500);
  return rules;
}

}  // namespace hanse::reconcile
