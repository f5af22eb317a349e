// SPDX-License-Identifier: Apache-2.0
// Copyright the Hanse authors
#include "access/auth/tokens/json_document.hpp"

#include <jansson.h>

#include "codec/json_depth.hpp"

namespace hanse::auth {
namespace {

constexpr int kJsonDepthMax = 16;  // Jansson's own limit is 2,048 levels, and it recurses for each.

}  // namespace

bool JsonNode::is_array() const { return json_is_array(value_); }

JsonNode JsonNode::operator[](std::string_view name) const {
  return JsonNode(json_object_getn(value_, name.data(), name.size()));
}

JsonNode JsonNode::find_path(std::string_view path) const {
  if (!json_is_object(value_) || path.empty()) return JsonNode();
  if (const JsonNode member = (*this)[path]; member.exists()) return member;
  for (std::size_t dot = path.rfind('.'); dot != path.npos && dot > 0; dot = path.rfind('.', dot - 1)) {
    const JsonNode found = (*this)[path.substr(0, dot)].find_path(path.substr(dot + 1));
    if (found.exists()) return found;
  }
  return JsonNode();
}

std::optional<std::string_view> JsonNode::string() const {
  if (!json_is_string(value_)) return std::nullopt;
  return std::string_view(json_string_value(value_), json_string_length(value_));
}

std::optional<double> JsonNode::number() const {
  if (!json_is_number(value_)) return std::nullopt;
  return json_number_value(value_);
}

std::vector<JsonNode> JsonNode::elements() const {
  std::vector<JsonNode> all;
  all.reserve(json_array_size(value_));
  for (std::size_t i = 0; i < json_array_size(value_); ++i) all.emplace_back(json_array_get(value_, i));
  return all;
}

std::vector<std::string> JsonNode::strings() const {
  std::vector<std::string> all;
  if (const auto text = string()) all.emplace_back(*text);
  for (const JsonNode element : elements())
    if (const auto text = element.string()) all.emplace_back(*text);
  return all;
}

std::vector<std::string> JsonNode::names() const {
  std::vector<std::string> all = strings();
  auto* const object = const_cast<json_t*>(value_);  // Jansson has no constant iterators.
  for (void* member = json_object_iter(object); member != nullptr; member = json_object_iter_next(object, member))
    if (json_object_size(json_object_iter_value(member)) != 0) all.emplace_back(json_object_iter_key(member));
  return all;
}

void JsonDocument::Release::operator()(json_t* value) const { json_decref(value); }

Result<JsonDocument> JsonDocument::parse(std::string_view text) {
  if (exceeds_json_depth(text, kJsonDepthMax))
    return fail(Code::bad_encoding, "is nested more than {} levels deep", kJsonDepthMax);
  json_error_t error{};
  JsonDocument document;
  document.root_.reset(json_loadb(text.data(), text.size(), JSON_REJECT_DUPLICATES | JSON_DECODE_INT_AS_REAL, &error));
  if (json_is_object(document.root_.get())) return document;
  if (document.root_) return fail(Code::bad_encoding, "is not a JSON object");
  if (json_error_code(&error) == json_error_duplicate_key) return fail(Code::bad_encoding, "has a duplicate JSON key");
  return fail(Code::bad_encoding, "is not valid JSON");
}

}  // namespace hanse::auth
