// SPDX-License-Identifier: Apache-2.0
// Copyright the Hanse authors
#include "client/shell/sql_parser.hpp"

#include <algorithm>
#include <limits>

#include "base/config_file.hpp"
#include "base/lower_case.hpp"
#include "base/text_encoding.hpp"

namespace hanse::shell {
namespace {

using Kind = SqlStatement::Kind;

constexpr std::string_view kSqlDelimiters = " \t\r\n(),;*=<>!'\"`+";
constexpr std::pair<std::string_view, SqlOperator> kSqlOperators[] = {
    {"=", SqlOperator::equal},    {"!=", SqlOperator::unequal}, {"<>", SqlOperator::unequal}, {"<", SqlOperator::less},
    {"<=", SqlOperator::at_most}, {">", SqlOperator::greater},  {">=", SqlOperator::at_least}};

// The contract can match a prefix, a suffix or a substring. A backslash makes the next character literal.
Result<SqlCondition> like_condition(std::string column, std::string_view pattern) {
  const bool has_open_start = pattern.starts_with('%');
  bool has_open_end = false;
  std::string text;
  for (std::size_t i = has_open_start ? 1 : 0; i < pattern.size(); ++i) {
    const bool is_last = i + 1 == pattern.size();
    if (pattern[i] == '\\' && !is_last) text += pattern[++i];
    else if (pattern[i] == '%' && is_last) has_open_end = true;
    else if (pattern[i] != '%' && pattern[i] != '_') text += pattern[i];
    else
      return fail(Code::bad_request,
                  "LIKE supports only a leading or trailing %; write \\_ or \\% to match a literal _ or %");
  }
  SqlOperator comparison = has_open_end ? SqlOperator::starts_with : SqlOperator::equal;
  if (has_open_start) comparison = has_open_end ? SqlOperator::contains : SqlOperator::ends_with;
  return SqlCondition{std::move(column), comparison, {text, true}};
}

class SqlParser {
 public:
  explicit SqlParser(std::string_view text) : rest_(trimmed(text)) {}

  Result<SqlStatement> parse() {
    TRY(parse_statement());
    accept(";");
    if (!rest_.empty()) return unexpected("the end of the statement");
    return std::move(out_);
  }

 private:
  Result<void> parse_statement() {
    if (accept("show")) return expect("tables");
    if (accept("desc") || accept("describe")) return parse_table(Kind::describe);
    if (accept("create")) return parse_create();
    if (accept("alter")) return parse_alter();
    if (accept("insert")) return parse_insert();
    if (accept("select")) return parse_select();
    if (accept("update")) return parse_update();
    if (!accept("delete")) return unexpected("SELECT, INSERT, UPDATE, DELETE, CREATE, ALTER, DESC or SHOW");
    TRY(expect("from"));
    TRY(parse_table(Kind::remove));
    return parse_filter();
  }

  Result<void> parse_create() {
    TRY(expect("table"));
    TRY(parse_table(Kind::create));
    TRY(expect("("));
    std::vector<std::string> keys, integers;
    do {
      if (accept("primary")) {
        TRY(expect("key"));
        TRY(expect("("));
        keys.push_back(TRY(read_name()));
        TRY(expect(")"));
        continue;
      }
      const std::string type = TRY(parse_column());
      if (type.ends_with("int") || type == "integer") integers.push_back(out_.columns.back());
      if (!accept("primary")) continue;
      TRY(expect("key"));
      keys.push_back(out_.columns.back());
    } while (accept(","));
    TRY(expect(")"));
    if (keys.size() != 1 || std::erase(out_.columns, keys.front()) != 1 || out_.columns.empty())
      return fail(Code::bad_request, "a table needs exactly one PRIMARY KEY column and at least one other column");
    out_.key = keys.front();
    out_.has_integer_key = std::ranges::count(integers, out_.key) > 0;
    return {};
  }

  // Adds a column, and returns its type in lower case, without any size.
  Result<std::string> parse_column() {
    out_.columns.push_back(TRY(read_name()));
    if (!is_at_word() || in_lower_case(peek()) == "primary") return "";
    std::string type = in_lower_case(take());
    if (!accept("(")) return type;
    TRY(read_number());
    if (accept(",")) TRY(read_number());
    TRY(expect(")"));
    return type;
  }

  Result<void> parse_alter() {
    TRY(expect("table"));
    TRY(parse_table(Kind::alter));
    do {
      TRY(expect("add"));
      accept("column");
      TRY(parse_column());
    } while (accept(","));
    return {};
  }

  Result<void> parse_insert() {
    TRY(expect("into"));
    TRY(parse_table(Kind::insert));
    if (accept("(")) {
      TRY(parse_columns());
      TRY(expect(")"));
    }
    TRY(expect("values"));
    TRY(expect("("));
    do {
      out_.values.push_back(TRY(read_value()));
    } while (accept(","));
    return expect(")");
  }

  Result<void> parse_select() {
    if (!accept("*")) TRY(parse_columns());
    const bool counts = out_.columns.size() == 1 && in_lower_case(out_.columns.front()) == "count" && accept("(");
    if (counts) {
      out_.columns.clear();
      TRY(expect("*"));
      TRY(expect(")"));
    }
    TRY(expect("from"));
    TRY(parse_table(counts ? Kind::count : Kind::select));
    return parse_filter();
  }

  Result<void> parse_update() {
    TRY(parse_table(Kind::update));
    TRY(expect("set"));
    do {
      out_.columns.push_back(TRY(read_name()));
      TRY(expect("="));
      out_.values.push_back(TRY(read_value()));
    } while (accept(","));
    return parse_filter();
  }

  Result<void> parse_filter() {
    for (bool has_more = accept("where"); has_more; has_more = accept("and"))
      out_.conditions.push_back(TRY(read_condition()));
    if (out_.conditions.empty() && (out_.kind == Kind::update || out_.kind == Kind::remove)) return unexpected("WHERE");
    if (accept("or") || accept("order"))
      return fail(Code::bad_request, "tables support neither OR nor ORDER BY; rows are always sorted by their key");
    if (out_.kind == Kind::count || !accept("limit")) return {};
    out_.limit = TRY(read_number());
    if (accept(",")) {
      out_.offset = *out_.limit;
      out_.limit = TRY(read_number());
    } else if (accept("offset")) {
      out_.offset = TRY(read_number());
    }
    return {};
  }

  Result<void> parse_table(Kind kind) {
    out_.kind = kind;
    out_.table = TRY(read_name());
    return {};
  }

  Result<void> parse_columns() {
    do {
      out_.columns.push_back(TRY(read_name()));
    } while (accept(","));
    return {};
  }

  Result<SqlCondition> read_condition() {
    std::string column = TRY(read_name());
    for (const auto& [text, comparison] : kSqlOperators) {
      if (!accept(text)) continue;
      SqlValue value = TRY(read_value());
      return SqlCondition{std::move(column), comparison, std::move(value)};
    }
    if (!accept("like")) return unexpected("=, !=, <, <=, >, >= or LIKE");
    const SqlValue pattern = TRY(read_value());
    return like_condition(std::move(column), pattern.text);
  }

  Result<std::string> read_name() {
    if (rest_.starts_with('`') || rest_.starts_with('"')) return read_quoted();
    if (!is_at_word()) return unexpected("a name");
    return std::string(take());
  }

  Result<SqlValue> read_value() {
    if (rest_.starts_with('\'') || rest_.starts_with('"')) {
      std::string text = TRY(read_quoted());
      return SqlValue{std::move(text), true};
    }
    if (accept("null")) return fail(Code::bad_request, "tables do not support NULL; use an empty string");
    for (const std::string_view quote : {"‘", "’", "“", "”"})
      if (rest_.starts_with(quote)) return fail(Code::bad_request, "replace the curly quotes with straight ones");
    if (!is_at_word()) return unexpected("a value");
    return SqlValue{std::string(take())};
  }

  Result<std::uint32_t> read_number() {
    const auto number = number_in(peek(), 0, std::numeric_limits<std::int32_t>::max());
    if (!number) return unexpected("a number");
    take();
    return static_cast<std::uint32_t>(*number);
  }

  // A doubled quote stands for the quote itself.
  Result<std::string> read_quoted() {
    const char quote = rest_.front();
    std::string text;
    while (rest_.starts_with(quote)) {
      const std::size_t end = rest_.find(quote, 1);
      if (end == rest_.npos) return fail(Code::bad_request, "syntax error: missing the closing {}", quote);
      text += rest_.substr(1, end);
      rest_.remove_prefix(end + 1);
    }
    text.pop_back();
    rest_ = trimmed(rest_);
    return text;
  }

  bool is_at_word() const { return !rest_.empty() && !kSqlDelimiters.contains(rest_.front()); }

  // Returns the next word or operator.
  std::string_view peek() const {
    if (is_at_word()) return rest_.substr(0, rest_.find_first_of(kSqlDelimiters));
    return rest_.substr(0, std::max<std::size_t>(1, rest_.find_first_not_of("=<>!")));
  }

  std::string_view take() {
    const std::string_view token = peek();
    rest_ = trimmed(rest_.substr(token.size()));
    return token;
  }

  // Skips the next token and returns true if it is `token`, in any letter case.
  bool accept(std::string_view token) {
    if (in_lower_case(peek()) != token) return false;
    take();
    return true;
  }

  Result<void> expect(std::string_view token) {
    if (accept(token)) return {};
    return unexpected(fmt::format("\"{}\"", token));
  }

  std::unexpected<Error> unexpected(std::string_view expected) const {
    if (rest_.empty()) return fail(Code::bad_request, "syntax error at the end: expected {}", expected);
    return fail(Code::bad_request, "syntax error at \"{}\": expected {}", printable(rest_.substr(0, 30)), expected);
  }

  std::string_view rest_;
  SqlStatement out_;
};

}  // namespace

Result<SqlStatement> parse_sql(std::string_view text) { return SqlParser(text).parse(); }

}  // namespace hanse::shell
