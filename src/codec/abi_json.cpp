// SPDX-License-Identifier: Apache-2.0
// Copyright the Hanse authors
#include "codec/abi_json.hpp"

#include <nlohmann/json.hpp>

#include "base/display/clean_text.hpp"
#include "base/text_encoding.hpp"
#include "codec/json_writer.hpp"

namespace hanse::abi {
namespace {

using Json = nlohmann::json;

// Returns null unless `object` is an object with this key.
const Json& member_of(const Json& object, const char* key) {
  static const Json kNull;
  const auto found = object.find(key);
  return found == object.end() ? kNull : *found;
}

std::string text_of(const Json& object, const char* key) {
  const Json& value = member_of(object, key);
  return value.is_string() ? clean_text(value.get_ref<const std::string&>()) : std::string();
}

Result<Type> read_parameters(const Json& parameters, std::size_t depth) {
  if (depth > kTypeDepthMax)
    return fail(Code::bad_encoding, "a type has more than {} levels of nesting", kTypeDepthMax);
  if (!parameters.is_array() && !parameters.is_null()) return fail(Code::bad_encoding, "parameters must be an array");
  std::vector<Type> members;
  for (const Json& parameter : parameters) {
    if (parameter.is_null()) continue;  // Liquid's placeholder for an absent parameter
    const std::string text = text_of(parameter, "type");
    const std::string stem = text.substr(0, text.find('['));
    Type type =
        TRY(stem == "tuple" ? read_parameters(member_of(parameter, "components"), depth + 1) : elementary_type(stem));
    type = TRY(with_dimensions(std::move(type), text.substr(stem.size())));
    type.name = text_of(parameter, "name");
    type.is_indexed = member_of(parameter, "indexed") == true;
    members.push_back(std::move(type));
  }
  return tuple_type(std::move(members));
}

Result<std::vector<Declaration>> read_entry(const Json& entry) {
  if (entry.is_string()) return parse_declarations(entry.get_ref<const std::string&>());
  if (!entry.is_object()) return fail(Code::bad_encoding, "expected an object or a signature");
  const std::string kind = text_of(entry, "type");
  if (!kind.empty() && kind != "function" && kind != "event") return {};
  const std::string mutability = text_of(entry, "stateMutability");
  Declaration declaration{.is_event = kind == "event", .name = text_of(entry, "name")};
  declaration.inputs = TRY(read_parameters(member_of(entry, "inputs"), 1));
  if (declaration.is_event) {
    declaration.is_anonymous = member_of(entry, "anonymous") == true;
  } else {
    declaration.is_read_only = mutability == "view" || mutability == "pure" || member_of(entry, "constant") == true;
    declaration.outputs = TRY(read_parameters(member_of(entry, "outputs"), 1));
  }
  TRY(check_declaration(declaration));
  return std::vector{std::move(declaration)};
}

Result<std::vector<Declaration>> read_document(const Json& document) {
  const Json& artifact = document.contains("output") ? member_of(document, "output") : document;
  const Json& entries = artifact.is_object() ? member_of(artifact, "abi") : artifact;
  if (entries.is_string()) return parse_abi(entries.get_ref<const std::string&>());
  if (!entries.is_array())
    return fail(Code::bad_encoding,
                "no ABI found; expected a JSON array, or one contract's artifact with the key \"abi\"");
  std::vector<Declaration> declarations;
  for (std::size_t i = 0; i < entries.size(); ++i) {
    auto found = read_entry(entries[i]);
    if (!found) return fail(found.error(), "entry {} of the ABI: {}", i + 1, found.error().text);
    std::ranges::move(*found, std::back_inserter(declarations));
  }
  return declarations;
}

void write_parameters(JsonWriter& json, const Type& tuple) {
  json.begin_array();
  for (const Type& member : tuple.children) {
    const Type* stem = &member;
    while (stem->kind != Type::Kind::tuple && !stem->children.empty()) stem = &stem->children.front();
    const bool is_tuple = stem->kind == Type::Kind::tuple;
    json.begin_object().key("name").text(member.name);
    json.key("type").text(is_tuple ? "tuple" + member.text.substr(stem->text.size()) : member.text);
    if (is_tuple) write_parameters(json.key("components"), *stem);
    if (member.is_indexed) json.key("indexed").boolean(true);
    json.end_object();
  }
  json.end_array();
}

}  // namespace

Result<std::vector<Declaration>> parse_abi(std::string_view saved) {
  if (saved.size() > kAbiFileSizeMax) return fail(Code::too_large, "the ABI exceeds {} MiB", kAbiFileSizeMax >> 20);
  // Comments in an artifact may use a code page.
  const std::string decoded = clean_text(TRY(decode_text(saved, "the ABI")));
  const std::string_view text = trimmed(decoded);
  if (text.empty()) return fail(Code::bad_encoding, "the ABI is empty");
  if (!std::string_view("[{\"").contains(text[0])) return parse_declarations(text);
  try {
    return read_document(Json::parse(decoded, nullptr, true, true));
  } catch (const Json::exception& error) {
    const std::string_view message = error.what();
    return fail(Code::bad_encoding, "invalid JSON:{}", printable(message.substr(message.find(']') + 1, 200)));
  }
}

std::string to_abi_json(const Declaration& declaration) {
  JsonWriter json;
  json.begin_array().begin_object();
  json.key("type").text(declaration.is_event ? "event" : "function").key("name").text(declaration.name);
  write_parameters(json.key("inputs"), declaration.inputs);
  if (declaration.is_event) json.key("anonymous").boolean(declaration.is_anonymous);
  else write_parameters(json.key("outputs"), declaration.outputs);
  return json.end_object().end_array().take();
}

}  // namespace hanse::abi
