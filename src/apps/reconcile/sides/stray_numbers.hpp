// SPDX-License-Identifier: Apache-2.0
// Copyright the Hanse authors
// Finds numbers in the parts of a file that are not reconciled. It does not judge what a number means: only a rule can
// say that a row is not a payment.
#pragma once

#include "apps/reconcile/rules.hpp"

namespace hanse::reconcile {

// Returns true if a cell is a number or an error, has a number between separators, or has an amount with decimals.
bool has_number(const tabular::Row& row);
// Returns true if two stray quotes have joined several rows of a CSV file into this one.
bool has_swallowed_rows(const tabular::Row& row, std::string_view separator, std::size_t column_count,
                        std::size_t amount_column);
// Returns true if the sheet has a number, or is too long for a cover sheet. Errors: those of tabular::Reader.
Result<bool> may_have_numbers(const std::string& path, const tabular::ReadOptions& sheet);

}  // namespace hanse::reconcile
