// SPDX-License-Identifier: Apache-2.0
// Copyright the Hanse authors
// Strict JSON for tokens, key sets and discovery documents. It uses Jansson, which is also cjose's parser, so the two
// cannot read a token's header differently. A document is immutable and thread-safe.
#pragma once

#include <memory>
#include <optional>
#include <string_view>
#include <vector>

#include "base/result.hpp"

struct json_t;

namespace hanse::auth {

// A value within a JsonDocument, or an absent value. It and its strings are valid as long as the document.
class JsonNode {
 public:
  explicit JsonNode(const json_t* value = nullptr) : value_(value) {}

  bool exists() const { return value_ != nullptr; }
  bool is_array() const;
  JsonNode operator[](std::string_view name) const;  // The result is absent unless this object has such a member.
  // Follows a path such as `realm_access.roles`. Member names may contain dots; the longest name is tried first.
  JsonNode find_path(std::string_view path) const;

  std::optional<std::string_view> string() const;
  std::optional<double> number() const;
  std::vector<JsonNode> elements() const;    // Empty unless this is an array.
  std::vector<std::string> strings() const;  // Returns this string, or the strings in this array.
  // Does the same, but for an object it returns the names of the members that are non-empty objects. That is how
  // Zitadel lists roles, each with the organisations that grant it.
  std::vector<std::string> names() const;

 private:
  const json_t* value_;
};

class JsonDocument {
 public:
  // Parses an object. Duplicate names, invalid UTF-8, NUL characters and more than 16 levels are rejected.
  // Errors: bad_encoding, with a text such as "is not valid JSON" that never quotes the input.
  static Result<JsonDocument> parse(std::string_view text);

  JsonNode root() const { return JsonNode(root_.get()); }
  JsonNode operator[](std::string_view name) const { return root()[name]; }

 private:
  struct Release {
    void operator()(json_t* value) const;
  };
  std::unique_ptr<json_t, Release> root_;
};

}  // namespace hanse::auth
