// SPDX-License-Identifier: Apache-2.0
// Copyright the Hanse authors
// Writes the outcome of each row: as CSV for a table, and as a pain.002.001.10 status report for pain.001.
#pragma once

#include <fstream>

#include "apps/pay/payment_file.hpp"

namespace hanse::pay {

// The file has a temporary name until it is complete. Errors: io.
class ResultFile {
 public:
  // Both arguments must outlive this object.
  ResultFile(const PaymentFile& file, const Terms& terms) : file_(file), terms_(terms) {}
  ResultFile(const ResultFile&) = delete;
  ResultFile& operator=(const ResultFile&) = delete;
  ~ResultFile();

  Result<void> create(const std::string& path);
  void add(const Row& row);
  Result<void> publish();

 private:
  std::string csv_line(const Row& row) const;
  std::string xml_status(const Row& row);

  const PaymentFile& file_;
  const Terms& terms_;
  std::string path_, temporary_path_;
  std::ofstream stream_;
  std::optional<std::string> group_;  // The one whose element is open.
};

}  // namespace hanse::pay
