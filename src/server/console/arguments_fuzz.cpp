// SPDX-License-Identifier: Apache-2.0
// Copyright the Hanse authors
#include "base/fuzz_target.hpp"
#include "server/console/arguments.hpp"
#include "server/console/page_files.hpp"

// Arguments that are accepted, from a query or a body, are accepted again as they were read.
FUZZ_TARGET(console_arguments, .per_byte = 512) {
  using namespace hanse;
  using namespace console;
  CHECK(!explorer_location(as_text(input), "group0").value_or("").contains('\n'));  // it goes into a header
  std::vector<Field> fields;
  constexpr std::string_view kNames = "abcdefghijk";
  fields.reserve(kNames.size());
  for (std::size_t i = 0; i < kNames.size(); ++i)
    fields.push_back({kNames.substr(i, 1), static_cast<Kind>(i), false, "one two"});
  const auto read = Arguments::check(parse_json(as_text(input)).value_or(parse_query(as_text(input))), fields);
  if (!read) return;
  Json values = Json::object();
  for (const Field& field : fields) values[field.name] = (*read)[field.name];
  const auto again = Arguments::check(values, fields);
  CHECK(again && again->summary(fields) == read->summary(fields));
}
