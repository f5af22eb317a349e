// SPDX-License-Identifier: Apache-2.0
// Copyright the Hanse authors
#include "fabric/query/rich_query.hpp"

#include <algorithm>

#include "fabric/query/index.hpp"

namespace hanse::fabric {
namespace {

constexpr std::size_t kQueryBytesMax = 1u << 20;
constexpr std::size_t kSkipMax = std::size_t{1} << 62;  // more rows than any store has, and safe to add to

// A malformed value is ignored, like the name of an index that does not exist.
std::vector<std::string> parse_use_index(const Json& value) {
  if (const auto* text = value.get_ptr<const std::string*>()) {
    std::string name = without_design_prefix(*text);
    const std::size_t slash = name.find('/');
    if (name != *text || slash == std::string::npos) return {std::move(name)};
    return {name.substr(0, slash), name.substr(slash + 1)};
  }
  if (!value.is_array() || value.empty() || value.size() > 2 || !std::ranges::all_of(value, &Json::is_string))
    return {};
  auto names = value.get<std::vector<std::string>>();
  names.front() = without_design_prefix(names.front());
  return names;
}

// CouchDB returns no rows if the whole selector is an empty `$and` or `$or`. It rejects {"$not": {}}.
bool selects_nothing(const Json& json, const Selector& selector) {
  if (json.size() != 1) return false;
  if (json.contains("$not") && json.front() == Json::object()) return true;
  return (selector.kind == Selector::Kind::all_of || selector.kind == Selector::Kind::any_of) &&
         selector.children.empty();
}

}  // namespace

Result<RichQuery> RichQuery::parse(std::string_view text) {
  auto parsed = text.size() <= kQueryBytesMax ? parse_object(text) : std::nullopt;
  if (!parsed)
    return fail(Code::bad_request, "the query is not one valid JSON object, or exceeds 1 MiB or {} nesting levels",
                kJsonDepthMax);
  Json& json = *parsed;
  if (!json["selector"].is_object()) return fail(Code::bad_request, "the query has no `selector` object");
  auto selector = TRY(Selector::compile(json["selector"]));
  auto sort = TRY(parse_field_list(json["sort"], "sort"));
  if (sort.descending_count != 0 && sort.descending_count != sort.names.size())
    return fail(Code::bad_request, "all `sort` fields must have the same direction");
  auto fields = TRY(parse_field_list(json["fields"], "fields"));
  const Json skip = json.value("skip", Json(0));
  if (!skip.is_number_unsigned() && skip != 0) return fail(Code::bad_request, "`skip` must be a non-negative integer");
  const bool matches_nothing = selects_nothing(json["selector"], selector);
  return RichQuery{.selector = std::move(selector),
                   .matches_nothing = matches_nothing,
                   .sort = std::move(sort.names),
                   .is_descending = sort.descending_count != 0,
                   .fields = std::move(fields.names),
                   .has_field_list = json["fields"].is_array(),
                   .skip = std::min(skip.get<std::size_t>(), kSkipMax),
                   .use_index = parse_use_index(json["use_index"]),
                   .bookmark = json["bookmark"].is_string() ? json["bookmark"].get<std::string>() : ""};
}

}  // namespace hanse::fabric
