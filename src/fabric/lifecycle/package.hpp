// SPDX-License-Identifier: Apache-2.0
// Copyright the Hanse authors
// A chaincode package as `peer lifecycle chaincode package` writes it: metadata.json and code.tar.gz.
#pragma once
#include "fabric/ledger/rows.hpp"
#include "fabric/lifecycle/archive.hpp"
#include "fabric/lifecycle/connection_file.hpp"

namespace hanse::fabric {

struct Package {
  std::string id, label;
  std::string type;  // In lower case: ccaas, golang, node, java, or sample for the built-in chaincode.
  std::string path;  // The main package of a Go program.
  ServiceAddress service;
  std::vector<Index> indexes;  // The chaincode name in their scopes is empty.
  std::string builder;         // The name of the external builder that built the package, if any.

  bool is_service() const { return !service.address.empty(); }
};

// A package whose code has not been interpreted, as an external builder receives it.
struct RawPackage {
  Package package;  // Has no service and no indexes.
  std::string metadata, code_archive;
};

struct OpenedPackage {
  Package package;
  Files code;
};

// Parses only the outer archive and metadata.json. Errors: bad_request, those of unpack().
Result<RawPackage> open_raw_package(std::string_view bytes);
// Returns the indexes under META-INF/statedb/couchdb. Fails if a definition is invalid.
Result<std::vector<Index>> indexes_in(const Files& code);

// Parses a package, substituting `variables` for {{.name}} in connection.json. Errors: bad_request, those of unpack().
Result<OpenedPackage> open_package(std::string_view bytes, const std::map<std::string, std::string>& variables = {});
Result<OpenedPackage> open_package(const RawPackage& raw, const std::map<std::string, std::string>& variables);
// Returns `package` with the service and the indexes that `code` defines.
Result<Package> with_definitions(Package package, const Files& code,
                                 const std::map<std::string, std::string>& variables);
std::string make_package(const std::string& label, const std::string& type, const Files& code);

// Returns true if `name` is a letter or digit followed by letters, digits and characters in `others`.
bool is_made_of(std::string_view name, std::string_view others);

}  // namespace hanse::fabric
