// SPDX-License-Identifier: Apache-2.0
// Copyright the Hanse authors
// An index as a chaincode package declares it.
#pragma once
#include <string>
#include <vector>

namespace hanse::fabric {

using FieldNames = std::vector<std::string>;  // each is a path, such as "owner.name"

struct IndexDefinition {
  FieldNames field_names;
  std::string filter;           // `partial_filter_selector` as JSON; empty if the index is not partial
  std::string design_document;  // without "_design/"
  std::string name;
};

}  // namespace hanse::fabric
