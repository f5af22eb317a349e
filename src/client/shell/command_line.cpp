// SPDX-License-Identifier: Apache-2.0
// Copyright the Hanse authors
#include "client/shell/command_line.hpp"

#include <algorithm>

#include "base/lower_case.hpp"
#include "base/text_encoding.hpp"
#include "client/shell/sql_parser.hpp"

namespace hanse::shell {
namespace {

// Removes the first word from `rest`, which must not be empty.
Result<std::string> take_word(std::string_view& rest) {
  const bool is_object = rest.front() == '{';
  const bool is_verbatim = is_object || rest.front() == '[' || rest.front() == '(';
  std::string word;
  char quote = 0;
  int depth = 0;
  std::size_t at = 0;
  for (; at < rest.size() && (quote != 0 || depth > 0 || (rest[at] != ' ' && rest[at] != '\t')); ++at) {
    const char c = rest[at];
    const bool can_escape =
        at + 1 < rest.size() && (quote == 0 || (quote == '"' && (rest[at + 1] == '"' || rest[at + 1] == '\\')));
    if (c == '\\' && can_escape) word += rest[++at];
    else if (c == quote) quote = 0;
    else if (quote == 0 && (c == '"' || (c == '\'' && !is_verbatim))) quote = c;
    else if (quote == 0 && is_verbatim && (c == '[' || c == '(' || (is_object && c == '{'))) ++depth;
    else if (quote == 0 && is_verbatim && (c == ']' || c == ')' || (is_object && c == '}'))) --depth;
    else word += c;
  }
  if (quote != 0 || depth > 0) return fail(Code::bad_request, "missing a closing {}", quote != 0 ? "quote" : "bracket");
  if (is_verbatim) word = rest.substr(0, at);
  rest = trimmed(rest.substr(at));
  return word;
}

}  // namespace

Result<std::vector<std::string>> split_line(std::string_view line) {
  line = trimmed(line);
  std::vector<std::string> words;
  if (line.starts_with('#') || line.starts_with("-- ")) return words;
  if (line.contains('\0')) return fail(Code::bad_request, "the line contains a null character");
  if (std::ranges::count(kSqlKeywords, in_lower_case(line.substr(0, line.find_first_of(" \t")))) > 0)
    return std::vector<std::string>{"sql", std::string(line)};
  while (!line.empty()) words.push_back(TRY(take_word(line)));
  return words;
}

}  // namespace hanse::shell
