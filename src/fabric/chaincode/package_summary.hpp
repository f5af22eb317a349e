// SPDX-License-Identifier: Apache-2.0
// Copyright the Hanse authors
// What a peer needs of an installed package at start-up. It is saved beside the package, which can be much larger.
#pragma once
#include "fabric/lifecycle/package.hpp"

namespace hanse::fabric {

struct PackageSummary {
  std::string id, label, type, path;
  Files definitions;  // connection.json and the index files.

  Package package() const { return {.id = id, .label = label, .type = type, .path = path}; }
  static void fields(auto& self, auto&& field) {
    field(1, self.id);
    field(2, self.label);
    field(3, self.type);
    field(4, self.path);
    field(5, self.definitions);
  }
};

// Returns the summary of the package in `file`, and saves it first if it is missing or damaged. Errors: io, and those
// of open_raw_package().
Result<PackageSummary> load_package_summary(const std::string& file);

}  // namespace hanse::fabric
