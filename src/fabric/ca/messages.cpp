// SPDX-License-Identifier: Apache-2.0
// Copyright the Hanse authors
#include "fabric/ca/messages.hpp"

#include <charconv>

#include "base/encoding/base64.hpp"
#include "base/encoding/percent_coding.hpp"
#include "base/split.hpp"
#include "base/utc_time.hpp"
#include "net/http/http_message.hpp"

namespace hanse::fabric::ca {
namespace {

constexpr std::size_t kItemsMax = 1'000;

std::unexpected<Error> wrong_type(std::string_view name, std::string_view expected) {
  return reject(kBadBody, "Invalid request body: '{}' must be {}", name, expected);
}

std::string decode_query_part(std::string text) {
  std::ranges::replace(text, '+', ' ');
  return percent_decode(text);
}

}  // namespace

std::string json_text(const Json& value) { return value.dump(-1, ' ', false, Json::error_handler_t::replace); }

const Json& Members::find(std::string_view name) const {
  static const Json kNull;
  if (!object_.is_object()) return kNull;
  // Go's client renames an affiliation with both "Name", the old name, and "name", the new one.
  if (const auto exact = object_.find(name); exact != object_.end()) return *exact;
  for (const auto& [key, value] : object_.get_ref<const Json::object_t&>())
    if (net::equal_ignoring_case(key, name) && !value.is_null()) return value;
  return kNull;
}

Result<std::string> Members::text(std::string_view name) const {
  const Json& value = find(name);
  if (value.is_null()) return std::string();
  if (!value.is_string()) return wrong_type(name, "a string");
  return value.get<std::string>();
}

Result<std::int64_t> Members::number(std::string_view name) const {
  const Json& value = find(name);
  if (value.is_null()) return 0;
  if (!value.is_number_integer() || (value.is_number_unsigned() && value.get<std::uint64_t>() > INT64_MAX))
    return wrong_type(name, "an integer");
  return value.get<std::int64_t>();
}

Result<bool> Members::flag(std::string_view name) const {
  const Json& value = find(name);
  if (!value.is_null() && !value.is_boolean()) return wrong_type(name, "true or false");
  return value.is_boolean() && value.get<bool>();
}

// Returns an array, or null, which has no items.
Result<const Json*> Members::list(std::string_view name, Json::value_t item_type) const {
  const Json& value = find(name);
  const auto has_type = [&](const Json& item) { return item.type() == item_type; };
  if (value.is_null() ||
      (value.is_array() && value.size() <= kItemsMax && std::all_of(value.begin(), value.end(), has_type)))
    return &value;
  return wrong_type(name, fmt::format("a list of at most {} {}s", kItemsMax, Json(item_type).type_name()));
}

Result<std::vector<std::string>> Members::texts(std::string_view name) const {
  const Json* const items = TRY(list(name, Json::value_t::string));
  std::vector<std::string> all;
  for (const Json& item : *items) all.push_back(item);
  return all;
}

Result<Attributes> Members::attributes(std::string_view name) const {
  const Json* const items = TRY(list(name, Json::value_t::object));
  Attributes all;
  for (const Json& item : *items) {
    const Members members(item);
    Attribute attribute;
    attribute.name = TRY(members.text("name"));
    attribute.value = TRY(members.text("value"));
    attribute.is_default = TRY(members.flag("ecert"));
    set_attribute(all, std::move(attribute));
  }
  return all;
}

Result<std::optional<std::vector<AttributeRequest>>> Members::attribute_requests(std::string_view name) const {
  const Json* const items = TRY(list(name, Json::value_t::object));
  std::optional<std::vector<AttributeRequest>> all;
  if (!items->is_null()) all.emplace();
  for (const Json& item : *items) {
    AttributeRequest& request = all->emplace_back();
    request.name = TRY(Members(item).text("name"));
    request.is_optional = TRY(Members(item).flag("optional"));
  }
  return all;
}

Result<std::optional<std::int64_t>> Members::time_s(std::string_view name) const {
  const std::string value = TRY(text(name));
  if (value.empty() || value.starts_with("0001-")) return std::optional<std::int64_t>();
  const auto time_ms = parse_rfc3339(value);
  if (!time_ms) return wrong_type(name, "an RFC 3339 time");
  return std::optional(*time_ms / 1000);
}

// The library parses and destroys without recursion, and nothing copies or prints a body, so any depth is safe.
Result<Json> parse_body(std::string_view body) {
  if (body.empty()) return Json();
  Json value = Json::parse(body, nullptr, false);
  if (value.is_null()) return Json::object();
  if (!value.is_object()) return reject(kBadBody, "Invalid request body: expected a JSON object");
  return value;
}

Result<Attributes> parse_attributes(const std::string& text) {
  Json wrapped = Json::object();
  wrapped["attrs"] = Json::parse(text, nullptr, false);
  return Members(wrapped).attributes("attrs");
}

std::string Target::parameter(const std::string& key) const {
  const auto found = query.find(key);
  return found == query.end() ? "" : found->second;
}

Result<bool> Target::flag(const std::string& key) const {
  const std::string text = parameter(key);
  const auto value = text.empty() ? std::optional(false) : parse_flag(text);
  if (!value) return reject(kBadFlag, "The query parameter '{}' must be true or false", key);
  return *value;
}

Target parse_target(std::string_view text) {
  Target target;
  std::string_view path = text.substr(0, text.find('?'));
  for (const std::string& pair : split(text.substr(std::min(path.size() + 1, text.size())), '&'))
    if (const std::size_t equals = pair.find('='); equals != pair.npos)
      target.query.emplace(decode_query_part(pair.substr(0, equals)), decode_query_part(pair.substr(equals + 1)));
  for (const std::string_view prefix : {"/", "api/v1/"})
    if (path.starts_with(prefix)) path.remove_prefix(prefix.size());
  target.route = path.substr(0, path.find('/'));
  target.name = percent_decode(path.substr(std::min(target.route.size() + 1, path.size())));
  return target;
}

Result<Login> parse_basic_authorization(std::string_view header) {
  constexpr std::string_view kScheme = "Basic ";
  const bool is_basic = net::equal_ignoring_case(header.substr(0, kScheme.size()), kScheme);
  const std::string both = is_basic ? from_base64(header.substr(kScheme.size())).value_or("") : "";
  const std::size_t colon = both.find(':');
  if (colon == both.npos) return reject(kUnauthenticated, "the Authorization header has no ID and password");
  return Login{both.substr(0, colon), both.substr(colon + 1)};
}

std::optional<std::int64_t> parse_duration_s(std::string_view text) {
  constexpr std::string_view kUnits = "smhd";
  constexpr std::array kUnitSeconds{1, 60, 3600, 86'400};
  constexpr double kSecondsMax = 1e11;
  if (text.empty()) return std::nullopt;
  double seconds = 0;
  while (!text.empty()) {
    double count = 0;
    const auto [end, error] = std::from_chars(text.data(), text.data() + text.size(), count, std::chars_format::fixed);
    text.remove_prefix(static_cast<std::size_t>(end - text.data()));
    const std::size_t unit = text.empty() ? kUnits.npos : kUnits.find(text.front());
    if (error != std::errc() || unit == kUnits.npos || !(count >= 0)) return std::nullopt;
    seconds += count * kUnitSeconds.at(unit);
    text.remove_prefix(1);
  }
  return seconds <= kSecondsMax ? std::optional(static_cast<std::int64_t>(seconds)) : std::nullopt;
}

std::optional<std::int64_t> parse_query_time(std::string_view text, std::int64_t now_s) {
  if (text.starts_with('+') || text.starts_with('-')) {
    const auto offset_s = parse_duration_s(text.substr(1));
    if (!offset_s) return std::nullopt;
    return text.front() == '+' ? now_s + *offset_s : now_s - *offset_s;
  }
  const auto time_ms = parse_date_or_time(text);
  return time_ms ? std::optional(*time_ms / 1000) : std::nullopt;
}

Json attributes_json(const Attributes& attributes) {
  Json list = Json::array();
  for (const Attribute& one : attributes) {
    Json& item = list.emplace_back(Json{{"name", one.name}, {"value", one.value}});
    if (one.is_default) item["ecert"] = true;
  }
  return list;
}

Json identity_json(const Identity& identity) {
  return {{"id", identity.id},
          {"type", identity.type},
          {"affiliation", identity.affiliation},
          {"attrs", attributes_json(identity.attributes)},
          {"max_enrollments", identity.max_enrollments}};
}

}  // namespace hanse::fabric::ca
