// SPDX-License-Identifier: Apache-2.0
// Copyright the Hanse authors
#include "base/config_list.hpp"

#include <algorithm>

#include "base/lower_case.hpp"

namespace hanse {
namespace {

struct ListItem {
  std::string text;
  bool is_quoted = false;
};

std::unexpected<Error> unclear_list(std::string_view what, std::string_view fix) {
  return fail(Code::bad_config, "has {}; {}, or put the item in double quotes", what, fix);
}

// `text` is trimmed at its start.
bool ends_with_space(std::string_view text) { return trim_invisible(text).size() != text.size(); }
bool starts_with_space(std::string_view text) { return !text.empty() && trim_invisible(text).data() != text.data(); }

// Decides whether the '#' at `at` starts a comment. It may also be part of a name such as "guest#EXT#" or "#N/A".
Result<bool> starts_list_comment(std::string_view rest, std::size_t at) {
  const std::string_view after = rest.substr(std::min(rest.find_first_not_of('#', at), rest.size()));
  const bool has_space_before = at == 0 || ends_with_space(rest.substr(0, at));
  const bool has_space_after = starts_with_space(after);
  if (has_space_before && has_space_after) return true;
  const bool is_last_word = at == 0 && rest.find_first_of(" \t,") == std::string_view::npos;
  if (is_last_word || (!has_space_before && !has_space_after)) return false;
  return unclear_list("a # that may or may not start a comment", "write a comment as ` # text`");
}

// Rejects the separators, comments and quotes of other formats.
Result<void> check_list_character(std::string_view rest, std::size_t at) {
  const std::string_view tail = rest.substr(at);
  if (tail.starts_with(';') || tail.starts_with("\uFF1B"))
    return unclear_list("a semicolon", "separate items with commas, start a comment with ` # `");
  if (tail.starts_with("\uFF0C")) return unclear_list("a full-width comma", "use an ASCII comma");
  if (tail.starts_with("// ") || (tail.starts_with("//") && ends_with_space(rest.substr(0, at))))
    return unclear_list("//", "write a comment as ` # text`");
  if (tail.starts_with('"')) return unclear_list("a quote inside an item", "separate items with commas");
  if (at == 0 && (tail.starts_with("\u201C") || tail.starts_with("\u2018")))
    return unclear_list("a typographic quote", "remove it");
  return {};
}

// These two remove the item from `rest`.
Result<ListItem> take_quoted_item(std::string_view& rest) {
  ListItem item{.is_quoted = true};
  for (std::size_t at = 1; at < rest.size(); ++at) {
    if (rest.substr(at).starts_with("\"\"")) {
      ++at;
    } else if (rest[at] == '"') {
      rest.remove_prefix(at + 1);
      return item;
    }
    item.text += rest[at];
  }
  return fail(Code::bad_config, "has a quote that is not closed");
}

Result<ListItem> take_bare_item(std::string_view& rest) {
  std::string text;
  std::size_t at = 0, depth = 0;
  for (; at < rest.size() && (rest[at] != ',' || depth > 0); ++at) {
    if (rest[at] == '#' && (at == 0 || rest[at - 1] != '#'))
      if (TRY(starts_list_comment(rest, at))) break;
    TRY(check_list_character(rest, at));
    if (rest[at] == '(') ++depth;
    if (rest[at] == ')' && depth > 0) --depth;
    if (rest.substr(at).starts_with("\\,")) ++at;
    text += rest[at];
  }
  if (depth > 0) return unclear_list("a parenthesis that is not closed", "close it");
  if (text.starts_with('[') && !text.contains(']')) return unclear_list("a square bracket", "remove the brackets");
  rest.remove_prefix(at);
  return ListItem{std::string(trim_invisible(text))};
}

bool continues_dn(const ListItem& before, const ListItem& item) {
  const std::string lower = in_lower_case(item.text);
  return !before.is_quoted && !item.is_quoted && before.text.contains('=') &&
         (lower.starts_with("dc=") || lower.starts_with("ou=") || lower.starts_with("o="));
}

Result<std::vector<ListItem>> parse_list_items(std::string_view rest) {
  std::vector<ListItem> items;
  bool has_single_quote = false;
  for (;; rest.remove_prefix(1)) {
    rest = trim_invisible(rest);
    const ListItem item = TRY(rest.starts_with('"') ? take_quoted_item(rest) : take_bare_item(rest));
    if (!items.empty() && continues_dn(items.back(), item))
      return fail(Code::bad_config, "has a DN whose commas would separate items; put each DN in double quotes");
    has_single_quote |= !item.is_quoted && item.text.starts_with('\'');
    if (has_single_quote && !item.is_quoted && item.text.ends_with('\''))
      return unclear_list("single quotes", "remove them");
    items.push_back(item);
    rest = trim_invisible(rest);
    if (rest.empty() || rest.starts_with('#')) return items;
    if (!rest.starts_with(','))
      return fail(Code::bad_config, "has text after a closing quote; separate items with commas");
  }
}

bool needs_list_quotes(const std::string& item) {
  const auto read = parse_list(item + ", x", ListItems::names);
  return item.contains('=') || item.starts_with('\'') || !read || *read != std::vector<std::string>{item, "x"};
}

}  // namespace

Result<std::vector<std::string>> parse_list(std::string_view written, ListItems kind) {
  std::vector<ListItem> items = TRY(parse_list_items(written));
  if (kind == ListItems::plain && items.size() == 1 && items.front().is_quoted)
    if (auto inside = parse_list_items(items.front().text); inside && inside->size() > 1) items = std::move(*inside);
  std::vector<std::string> texts;
  for (ListItem& item : items)
    if (!item.text.empty() || kind == ListItems::values) texts.push_back(std::move(item.text));
  return texts;
}

Result<std::vector<std::string>> read_list(ConfigFile& file, std::string_view section, std::string_view key,
                                           ListItems kind) {
  const auto written = find_as_written(file, section, key);
  if (!written) return std::vector<std::string>();
  auto items = parse_list(*written, kind);
  if (!items) return std::unexpected(file.error_at(section, key, items.error().text));
  return items;
}

std::string list_text(std::span<const std::string> items) {
  std::string text;
  for (const std::string& item : items) {
    if (!text.empty()) text += ", ";
    if (!needs_list_quotes(item)) {
      text += item;
      continue;
    }
    text += '"';
    for (const char next : item) text.append(next == '"' ? 2 : 1, next);
    text += '"';
  }
  return text;
}

}  // namespace hanse
