// SPDX-License-Identifier: Apache-2.0
// Copyright the Hanse authors
// The parser of each statement format. Each reads a bounded part of the file per call.
#pragma once

#include "apps/reconcile/statements/statement_rows.hpp"
#include "apps/tabular/text_input.hpp"

namespace hanse::reconcile {

class StatementParser {
 public:
  virtual ~StatementParser() = default;
  // Returns false at the end of a complete file. Errors: io, too_large, and bad_encoding if the structure is damaged.
  virtual Result<bool> parse_more() = 0;
};

// Both arguments must outlive the parser.
std::unique_ptr<StatementParser> make_camt_parser(tabular::TextInput& input, StatementRows& rows);
std::unique_ptr<StatementParser> make_mt940_parser(tabular::TextInput& input, StatementRows& rows);
std::unique_ptr<StatementParser> make_bai2_parser(tabular::TextInput& input, StatementRows& rows);
std::unique_ptr<StatementParser> make_ofx_parser(tabular::TextInput& input, StatementRows& rows);

inline std::unexpected<Error> damaged_statement(const tabular::TextInput& input, std::uint64_t line,
                                                std::string_view reason) {
  return fail(Code::bad_encoding, "{}, line {}: the statement is damaged: {}", input.name(), line, printable(reason));
}

inline std::unexpected<Error> incomplete_statement(const tabular::TextInput& input, std::string_view missing) {
  return fail(Code::bad_encoding, "{} is incomplete: it ends before {}; download it again", input.name(),
              printable(missing));
}

}  // namespace hanse::reconcile
