// SPDX-License-Identifier: Apache-2.0
// Copyright the Hanse authors
// Finds the header of a payment file, and the columns that matter.
#pragma once

#include "apps/pay/payment_file.hpp"
#include "apps/reconcile/sides/header.hpp"

namespace hanse::pay {

struct Columns {
  reconcile::Header header;
  std::size_t payee = 0, amount = 0, reference = 0;
  std::vector<std::size_t> currencies;
};

// Rewinds the reader. Errors: bad_request, if a column is missing or has several candidates.
Result<Columns> find_columns(tabular::Reader& reader, const FileOptions& options);

// Returns true if the text contains a word for "currency".
bool mentions_currency(std::string_view text);

}  // namespace hanse::pay
