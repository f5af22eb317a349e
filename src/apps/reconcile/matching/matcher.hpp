// SPDX-License-Identifier: Apache-2.0
// Copyright the Hanse authors
// Gives each record a class. Every pass sorts the remaining records by a key and handles those with equal keys
// together:
//   1. each rule in order removes the rows that it matches;
//   2. ids that a spreadsheet appears to have changed are marked as damaged;
//   3. each rule in order reports the rows whose keys are equal but whose other values are not;
//   4. what remains has no counterpart.
#pragma once

#include "apps/reconcile/matching/results.hpp"
#include "apps/reconcile/rules.hpp"

namespace hanse::reconcile {

// Errors: io, and too_large if too many rows share a key.
Result<void> match_records(const Rules& rules, Spool records, Results& results);

}  // namespace hanse::reconcile
