// SPDX-License-Identifier: Apache-2.0
// Copyright the Hanse authors
// Limits the rows that a webhook receives (docs/reference/export-sinks.md).
#pragma once

#include <functional>

#include "apps/export/model/batch.hpp"
#include "base/config_file.hpp"

namespace hanse::exporter {

using RowFilter = std::function<bool(const Rows& rows, std::size_t row)>;

// Reads [sink] accounts. The filter accepts the rows in which a column is one of the accounts, as an address or as a
// topic, and all coin gaps, which may hide any account's payment. It is empty without the key. Errors: bad_config.
Result<RowFilter> read_account_filter(ConfigFile& file);
// Removes the rows that the filter does not accept.
void filter_rows(Batch& batch, const RowFilter& filter);

}  // namespace hanse::exporter
