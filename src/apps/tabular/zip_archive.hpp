// SPDX-License-Identifier: Apache-2.0
// Copyright the Hanse authors
// Reads a ZIP archive of business files. docs/reference/limits.md states its limits.
#pragma once

#include <memory>
#include <optional>
#include <string>
#include <vector>

#include "base/result.hpp"

struct HanseUnzip;

namespace hanse::tabular {

class ZipArchive {
 public:
  // Returns nothing for any other file, including a workbook. `name` appears in errors.
  // Errors: io, bad_encoding, too_large, not_supported.
  static Result<std::optional<ZipArchive>> open(const std::string& path, const std::string& name);

  // Returns the paths within the archive. That of a directory ends in a slash. Never use one as a path on disk.
  const std::vector<std::string>& members() const { return members_; }
  // Writes a member to a new file, and verifies its size and checksum. Errors: as above.
  Result<void> extract(std::size_t index, const std::string& path);

 private:
  explicit ZipArchive(HanseUnzip* unzip);

  std::unique_ptr<HanseUnzip, void (*)(HanseUnzip*)> unzip_;
  std::string name_;
  std::vector<std::string> members_;
};

}  // namespace hanse::tabular
