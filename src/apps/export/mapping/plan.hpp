// SPDX-License-Identifier: Apache-2.0
// Copyright the Hanse authors
// Resolves options against their ABIs and the catalogue.
#pragma once

#include "apps/export/mapping/payment_tables.hpp"
#include "apps/export/mapping/stored_state.hpp"

namespace hanse::exporter::mapping {

// The limit for one event or function as JSON. It keeps catalogue entries within the size of a State value.
constexpr std::size_t kDeclarationSizeMax = 128U << 10;

struct Plan {
  Selection selection;
  std::vector<CatalogueEntry> tables;
  State catalogue_changes;
  std::vector<PaymentTable> payment_tables;
};

// Returns the name under which a token is one of the contracts of a Selection. No [contract.NAME] can have it.
std::string selection_name(const TokenOptions& token);

// Tables that are in the catalogue keep their names and columns. Errors: bad_config, with the section and the key.
Result<Plan> make_plan(const MappingOptions& options, Suite suite, BlockNumber from_block,
                       std::span<const CatalogueEntry> catalogue);

}  // namespace hanse::exporter::mapping
