// SPDX-License-Identifier: Apache-2.0
// Copyright the Hanse authors
#include "fabric/lifecycle/json_file.hpp"

#include "base/lower_case.hpp"
#include "base/text_encoding.hpp"

namespace hanse::fabric {

Result<Json> parse_json_file(std::string_view saved, std::string_view name) try {
  const auto text = TRY(decode_text(saved, name));
  if (trimmed(text).empty()) return fail(Code::bad_encoding, "{} is empty", printable(name));
  if (!Json::accept(text)) std::ignore = Json::parse(text);  // Throws a descriptive error.
  auto wrapped = parse_object("{\"all\":" + text + "}");
  if (!wrapped) return fail(Code::bad_encoding, "{} is nested {} or more levels deep", printable(name), kJsonDepthMax);
  return Result<Json>(std::in_place, std::move((*wrapped)["all"]));
} catch (const Json::exception& problem) {
  const std::string_view said = problem.what();
  return fail(Code::bad_encoding, "{} is not valid JSON (comments and trailing commas are not allowed): {:.200}",
              printable(name), printable(said.substr(said.find(' ') + 1)));
}

const Json* member_of(const Json& object, std::string_view name) {
  if (!object.is_object()) return nullptr;
  const std::string wanted = in_lower_case(name);
  for (const auto& [key, value] : object.items())
    if (in_lower_case(key) == wanted && !value.is_null()) return &value;
  return nullptr;
}

std::string text_member(const Json& object, std::string_view name) {
  const Json* value = member_of(object, name);
  return value && value->is_string() ? value->get<std::string>() : "";
}

Result<Json> parse_object_file(std::string_view saved, std::string_view name) {
  auto json = parse_json_file(saved, name);
  if (json && json->is_object()) return json;
  return fail(Code::bad_request, "could not unmarshal {} as json: {}", name,
              json ? "expected a JSON object" : json.error().text);
}

}  // namespace hanse::fabric
