// SPDX-License-Identifier: Apache-2.0
// Copyright the Hanse authors
// Writes the outcome of each row: as CSV for a table, and as a pain.002.001.10 status report for pain.001.
#pragma once

#include <fstream>

#include "apps/pay/payment_file.hpp"

namespace hanse::pay {

// Returns a path next to the input, which is named after the batch.
std::string default_result_path(const std::string& input_path, const PaymentFile& file);
// Fails with in_use if the path has anything but a result of this payer. IDs belong to an account, so another one
// would pay the whole batch again.
Result<void> check_replaceable(const std::string& path, const Address& payer);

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
