// SPDX-License-Identifier: Apache-2.0
// Copyright the Hanse authors
// Reads and validates a table of payments or a pain.001 message (docs/develop/pay-a-file.md). It contacts no node.
#pragma once

#include "apps/pay/row.hpp"
#include "client/shell/amount.hpp"

namespace hanse::pay {

// Empty members are detected, except for a table's batch.
struct FileOptions {
  std::string path, batch;
  std::string payees_file;  // A table that maps the file's accounts, such as IBANs, to addresses.
  std::string sheet, payee_column, amount_column, reference_column;
  std::string decimal_separator;  // "point" or "comma"
};

// What all rows have in common.
struct Terms {
  Address token, payer;
  shell::Currency currency;
  std::int64_t now_ms = 0;
};

struct PaymentFile {
  std::string batch;
  std::string description;  // of the format
  std::string message;      // A name such as pain.001.001.09, or empty for a table.
  std::string currency;     // The code in that message.
  reconcile::Spool rows{kRowsInMemoryBytes};
  Tally all;
  std::vector<std::uint64_t> repeated_lines;  // They have the payee and the amount of an earlier row.
};

// Errors: bad_request, which names the first bad line, and those of tabular::Reader.
Result<PaymentFile> read_payment_file(const FileOptions& options, const Terms& terms);

}  // namespace hanse::pay
