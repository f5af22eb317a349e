// SPDX-License-Identifier: Apache-2.0
// Copyright the Hanse authors
// OpenAPI 3.1, from the console's table of methods and that of the web3 façade.
#include "server/console/answer_schema.hpp"
#include "server/console/methods.hpp"

namespace hanse::console {
namespace {

Json schema_of(const Field& field) {
  const auto hex = [](const char* count) {
    return Json{{"type", "string"}, {"pattern", fmt::format("^(0x)?([0-9a-fA-F]{{2}}){}$", count)}};
  };
  switch (field.kind) {
    case Kind::name:
    case Kind::text:
      return {{"type", "string"}};
    case Kind::secret:
      return {{"type", "string"}, {"format", "password"}};
    case Kind::choice:
      return {{"type", "string"}, {"enum", choices_of(field)}};
    case Kind::number:
      return {{"type", "integer"}, {"minimum", 0}};
    case Kind::count:
      return {{"type", "integer"}, {"minimum", 1}, {"maximum", kPageCountMax}, {"default", kPageCountDefault}};
    case Kind::decimal:
      return {{"type", "number"}};
    case Kind::flag:
      return {{"type", "boolean"}};
    case Kind::address:
      return hex("{20}");
    case Kind::hash:
      return hex("{32}");
    case Kind::data:
      return hex("*");
    case Kind::list:
      break;
  }
  return {{"type", "array"}, {"items", Json::object()}};
}

Json with_schema(Json schema) { return {{"application/json", {{"schema", std::move(schema)}}}}; }

Json path_item(std::string_view name, std::string_view doc, Role role, Json properties, Json required,
               std::string_view answer) {
  Json operation{{"operationId", name},
                 {"summary", doc},
                 {"x-role", node::role_name(role)},
                 {"requestBody",
                  {{"content", with_schema({{"type", "object"},
                                            {"properties", std::move(properties)},
                                            {"required", std::move(required)},
                                            {"additionalProperties", false}})}}},
                 {"responses",
                  {{"200", {{"description", "successful response"}, {"content", with_schema(answer_schema(answer))}}},
                   {"default", {{"$ref", "#/components/responses/Error"}}}}}};
  if (role == Role::none) operation["security"] = Json::array();
  return {{"post", std::move(operation)}};
}

Json path_item(const Method& method) {
  Json properties = Json::object(), required = Json::array(), query = Json::array();
  for (const Field& field : method.fields) {
    properties[field.name] = schema_of(field);
    if (field.required) required.push_back(field.name);
    query.push_back(
        {{"name", field.name}, {"in", "query"}, {"required", field.required}, {"schema", schema_of(field)}});
  }
  Json item =
      path_item(method.name, method.doc, method.role, std::move(properties), std::move(required), method.answer);
  if (method.effect != Effect::reads) return item;
  Json& get = item["get"] = Json(item["post"]);
  get.erase("requestBody");
  get.update({{"operationId", fmt::format("get-{}", method.name)}, {"parameters", std::move(query)}});
  return item;
}

Json web3_path_item(const Json& method) {
  Json params{{"type", "array"}, {"items", false}};
  for (const Json& param : method.at("params"))
    (params["prefixItems"].emplace_back(param.at("schema")))["title"] = param.at("name");
  return path_item(method.value("name", ""), method.value("summary", ""), Role::viewer,
                   {{"group", {{"type", "string"}}}, {"params", std::move(params)}}, Json::array(), "JsonRpcAnswer");
}

Json components() {
  const Json response{
      {"description", "error response; `code` is stable, and `text` is a human-readable message that may change"},
      {"content", with_schema(answer_schema("{error:{code:integer text:text risks?:[text]}}"))}};
  return {{"securitySchemes", {{"token", {{"type", "http"}, {"scheme", "bearer"}}}}},
          {"schemas", named_schemas()},
          {"responses", {{"Error", response}}}};
}

}  // namespace

Result<Json> open_api(const Call& call) {
  auto discovered = TRY(parse_json(call_web3(call, "rpc.discover", Json())));
  Json paths;
  for (const Method* one : methods_of(call.node)) paths[fmt::format("/api/v1/{}", one->name)] = path_item(*one);
  for (const Json& method : discovered.at("result").at("methods"))
    if (const std::string name = method.value("name", ""); is_relayed(name))
      paths["/api/v1/web3/" + name] = web3_path_item(method);
  return Json{{"openapi", "3.1.0"},
              {"info", {{"title", "Hanse console"}, {"version", kVersion}}},
              {"security", Json::array({{{"token", Json::array()}}})},
              {"paths", std::move(paths)},
              {"components", components()}};
}

}  // namespace hanse::console
