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
};

struct OpenedPackage {
  Package package;
  Files code;
};

// Parses a package, substituting `variables` for {{.name}} in connection.json. Errors: bad_request, those of unpack().
Result<OpenedPackage> open_package(std::string_view bytes, const std::map<std::string, std::string>& variables = {});
std::string make_package(const std::string& label, const std::string& type, const Files& code);

// Returns true if `name` is a letter or digit followed by letters, digits and characters in `others`.
bool is_made_of(std::string_view name, std::string_view others);

}  // namespace hanse::fabric
