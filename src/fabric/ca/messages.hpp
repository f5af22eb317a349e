// SPDX-License-Identifier: Apache-2.0
// Copyright the Hanse authors
// Reads the parts of a request, and writes the JSON forms of records. Only this module's sources include it.
#pragma once

#include <map>
#include <nlohmann/json.hpp>

#include "fabric/ca/rules.hpp"

namespace hanse::fabric::ca {

using Json = nlohmann::json;

std::string json_text(const Json& value);  // Replaces invalid UTF-8 with U+FFFD.

// Reads the members of a JSON object as Go does: names match in any case, and null or a missing member is the empty
// value. A member of the wrong type fails with kBadBody. The object must outlive the reader.
class Members {
 public:
  explicit Members(const Json& object) : object_(object) {}

  bool has(std::string_view name) const { return !find(name).is_null(); }
  Result<std::string> text(std::string_view name) const;
  Result<std::int64_t> number(std::string_view name) const;
  Result<bool> flag(std::string_view name) const;
  Result<std::vector<std::string>> texts(std::string_view name) const;
  Result<Attributes> attributes(std::string_view name) const;
  Result<std::optional<std::vector<AttributeRequest>>> attribute_requests(std::string_view name) const;
  Result<std::optional<std::int64_t>> time_s(std::string_view name) const;  // RFC 3339; the year 1 means "not set"

 private:
  const Json& find(std::string_view name) const;
  Result<const Json*> list(std::string_view name, Json::value_t item_type) const;

  const Json& object_;
};

// Returns an object, or null for an empty body.
Result<Json> parse_body(std::string_view body);
Result<Attributes> parse_attributes(const std::string& text);

struct Target {
  std::string route;  // such as "identities"
  std::string name;   // the rest of the path, decoded
  std::map<std::string, std::string> query;

  std::string parameter(const std::string& key) const;
  Result<bool> flag(const std::string& key) const;
};
Target parse_target(std::string_view text);

struct Login {
  std::string id, password;
};
Result<Login> parse_basic_authorization(std::string_view header);

// Parses a date, an RFC 3339 time, or an offset from now such as -30d or +1h30m.
std::optional<std::int64_t> parse_query_time(std::string_view text, std::int64_t now_s);
// Parses a Go duration such as 8760h or 1h30m. It also accepts d for days, but no units below seconds.
std::optional<std::int64_t> parse_duration_s(std::string_view text);

Json attributes_json(const Attributes& attributes);
Json identity_json(const Identity& identity);

}  // namespace hanse::fabric::ca
