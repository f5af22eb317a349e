// SPDX-License-Identifier: Apache-2.0
// Copyright the Hanse authors
#include <fstream>

#include "apps/reconcile/rules.hpp"
#include "apps/reconcile/statements/statement_reader.hpp"
#include "apps/reconcile/values/format_survey.hpp"
#include "base/fuzz_target.hpp"
#include "base/temporary_folder.hpp"
#include "base/text_encoding.hpp"

namespace hanse::reconcile {

FUZZ_TARGET(reconcile_cell) {
  std::string buffer;
  const std::string_view text = clean_cell(as_text(input), buffer);
  std::string key(text);
  normalize(key, {true, true, true, true, true});
  CHECK(is_utf8(key) || !is_utf8(as_text(input)));
  for (const auto& amount : {parse_local_number(text, DecimalSeparator::point),
                             parse_local_number(text, DecimalSeparator::comma), parse_workbook_number(text)})
    CHECK(!amount || Amount::parse(amount->to_text()) == amount);
  for (std::size_t format = 0; format < kDateFormatNames.size(); ++format) {
    const auto time = parse_time(text, static_cast<DateFormat>(format));
    if (!time) continue;
    const TimeSpan span = time->in_zone({});
    // An offset can move a time out of the accepted years.
    const auto again = parse_unambiguous_time(TimeZone().format(span));
    CHECK(!again || (again->in_zone({}).first_ms <= span.first_ms && span.first_ms <= again->in_zone({}).last_ms));
  }
  if (const std::size_t split = text.find('|'); split != text.npos)
    static_cast<void>(parse_time_with_pattern(text.substr(split + 1), text.substr(0, split)));
  FormatSurvey survey;
  const bool is_date = survey.add_date(text, 1);
  CHECK(!is_date || parse_time(text, static_cast<DateFormat>(survey.decide().format)));
}

FUZZ_TARGET(reconcile_statement, .per_byte = 512, .fixed = 64u << 20) {
  static const TemporaryFolder directory("statement-fuzz");
  const std::string path = directory.path() / "file";
  std::ofstream(path, std::ios::binary) << as_text(input);
  const auto reader = open_business_file(path, {});
  if (!reader) return;
  for (auto row = (*reader)->next(); row && *row != nullptr; row = (*reader)->next())
    for (const tabular::Cell& cell : (*row)->cells) CHECK(is_utf8(cell.text));
}

FUZZ_TARGET(reconcile_rules, .per_byte = 512, .fixed = 256u << 20) {
  auto config = ConfigFile::parse(as_text(input), "rules.ini");
  if (!config) return;
  const auto rules = read_rules(*config, "");
  if (!rules) return;
  CHECK(rules->fields.size() <= kFieldCountMax);
  for (const MatchRule& rule : rules->matches) {
    CHECK(!rule.keys.empty() || rule.has_amount_key || rule.has_date_key);
    for (const std::size_t field : rule.keys) CHECK(!rules->fields.at(field).chain_column.empty());
  }
}

}  // namespace hanse::reconcile
