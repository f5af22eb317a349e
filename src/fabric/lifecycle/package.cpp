// SPDX-License-Identifier: Apache-2.0
// Copyright the Hanse authors
#include "fabric/lifecycle/package.hpp"

#include <algorithm>

#include "base/hex.hpp"
#include "base/lower_case.hpp"
#include "base/text_encoding.hpp"
#include "fabric/lifecycle/json_file.hpp"
#include "fabric/query/index.hpp"
#include "fabric/wire/envelopes.hpp"

namespace hanse::fabric {
namespace {

constexpr std::size_t kLabelSizeMax = 150;  // The label and the hash must fit in a file name.

// In CouchDB, a design document has one index of each name.
bool replaces(const Index& later, const Index& earlier) {
  const IndexDefinition& named = later.definition;
  return !named.design_document.empty() && !named.name.empty() && later.scope == earlier.scope &&
         named.design_document == earlier.definition.design_document && named.name == earlier.definition.name;
}

}  // namespace

Result<std::vector<Index>> indexes_in(const Files& code) {
  constexpr std::string_view kFolder = "META-INF/statedb/couchdb/", kCollections = "collections/";
  std::vector<Index> indexes;
  for (const auto& [name, saved] : code) {
    if (!name.starts_with(kFolder) || !name.ends_with(".json") || !name.contains("/indexes/") || name.contains("/._"))
      continue;
    const auto json = parse_json_file(saved, name);
    if (!json) return fail(Code::bad_request, "{}", json.error().text);
    const auto definition = parse_index(json->dump());
    if (!definition) return within(printable(name), definition.error());
    if (!Indexer::compile(*definition)) continue;  // Fabric also installs such a package, and creates no index
    std::string_view rest = std::string_view(name).substr(kFolder.size());
    rest = rest.starts_with(kCollections) ? rest.substr(kCollections.size()) : "";
    Index index{{"", std::string(rest.substr(0, rest.find('/')))}, *definition};
    std::erase_if(indexes, [&](const Index& earlier) { return replaces(index, earlier); });
    indexes.push_back(std::move(index));
  }
  return indexes;
}

bool is_made_of(std::string_view name, std::string_view others) {
  const auto is_plain = [](char c) { return std::isalnum(static_cast<unsigned char>(c)) != 0; };
  return !name.empty() && is_plain(name.front()) &&
         std::ranges::all_of(name, [&](char c) { return is_plain(c) || others.contains(c); });
}

Result<RawPackage> open_raw_package(std::string_view bytes) {
  auto outer = TRY(unpack(bytes));
  if (!outer.contains("code.tar.gz")) return fail(Code::bad_request, "did not find a code package inside the package");
  if (!outer.contains("metadata.json"))
    return fail(Code::bad_request, "did not find any package metadata (missing metadata.json)");
  const auto metadata = TRY(parse_object_file(outer["metadata.json"], "metadata.json"));
  Package package{.label = text_member(metadata, "label"),
                  .type = in_lower_case(text_member(metadata, "type")),
                  .path = text_member(metadata, "path")};
  if (!is_made_of(package.label, ".+-_") || package.label.size() > kLabelSizeMax)
    return fail(Code::bad_request,
                "invalid label '{:.200}'. Label must be non-empty, can only consist of alphanumerics, symbols from "
                "'.+-_', and can only "
                "begin with alphanumerics",
                printable(package.label));
  package.id = package.label + ":" + to_hex(sha256_of({bytes}));
  if (package.type == "external") package.type = "ccaas";
  return RawPackage{std::move(package), std::move(outer["metadata.json"]), std::move(outer["code.tar.gz"])};
}

Result<OpenedPackage> open_package(std::string_view bytes, const std::map<std::string, std::string>& variables) {
  const auto raw = TRY(open_raw_package(bytes));
  return open_package(raw, variables);
}

Result<OpenedPackage> open_package(const RawPackage& raw, const std::map<std::string, std::string>& variables) {
  auto code = TRY(unpack(raw.code_archive));
  auto package = TRY(with_definitions(raw.package, code, variables));
  return OpenedPackage{std::move(package), std::move(code)};
}

Result<Package> with_definitions(Package package, const Files& code,
                                 const std::map<std::string, std::string>& variables) {
  package.indexes = TRY(indexes_in(code));
  if (package.type == "ccaas") {
    const auto connection = code.find("connection.json");
    if (connection == code.end()) return fail(Code::bad_request, "did not find connection.json in the package");
    package.service = TRY(parse_connection(connection->second, variables));
  }
  return package;
}

std::string make_package(const std::string& label, const std::string& type, const Files& code) {
  return pack({{"metadata.json", Json{{"label", label}, {"type", type}}.dump()}, {"code.tar.gz", pack(code)}});
}

}  // namespace hanse::fabric
