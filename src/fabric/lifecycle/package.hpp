// SPDX-License-Identifier: Apache-2.0
// Copyright the Hanse authors
// A chaincode package as `peer lifecycle chaincode package` writes it: metadata.json and code.tar.gz.
#pragma once
#include "fabric/ledger/rows.hpp"
#include "fabric/lifecycle/archive.hpp"

namespace hanse::fabric {

// connection.json
struct ServiceAddress {
  std::string address, domain, root_cert, client_cert, client_key;
  bool needs_tls = false;
};

struct Package {
  std::string id, label;
  std::string type;  // in lower case: ccaas, golang, node, java, or sample for the one in this program
  std::string path;  // of a Go program's main package
  ServiceAddress service;
  std::vector<Index> indexes;  // their scopes name no chaincode
};

struct OpenedPackage {
  Package package;
  Files code;
};

// `variables` take the place of {{.name}} in connection.json. Errors: bad_request, and those of unpack().
Result<OpenedPackage> open_package(std::string_view bytes, const std::map<std::string, std::string>& variables = {});
std::string make_package(const std::string& label, const std::string& type, const Files& code);

// Letters and digits, and after the first of them also the characters in `others`.
bool is_made_of(std::string_view name, std::string_view others);

}  // namespace hanse::fabric
