// SPDX-License-Identifier: Apache-2.0
// Copyright the Hanse authors
#include "base/fuzz_target.hpp"
#include "client/shell/amount.hpp"
#include "client/shell/command_line.hpp"
#include "client/shell/sql_parser.hpp"

namespace hanse::shell {
namespace {

FUZZ_TARGET(shell_text, .per_byte = 256) {
  const std::string_view text = as_text(input);
  if (const auto wei = parse_coins(text))
    CHECK(parse_coins(format_amount(*wei, kEtherDecimals) + "ether").value() == *wei);
  if (const auto words = split_line(text)) CHECK(words->size() <= text.size());
  const auto statement = parse_sql(text);
  if (statement && statement->kind == SqlStatement::Kind::update)
    CHECK(!statement->conditions.empty() && statement->columns.size() == statement->values.size());
}

}  // namespace
}  // namespace hanse::shell
