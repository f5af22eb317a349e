// SPDX-License-Identifier: Apache-2.0
// Copyright the Hanse authors
// The record on disk of PINs that a device rejected, so that a restarted process does not present them again. It has
// one line per rejected version of a PIN file, and nothing that is derived from a PIN. It is stored next to the PIN
// file, where every process finds it, or else in the fallback directories. The caller serialises access.
#pragma once

#include <filesystem>
#include <set>
#include <vector>

#include "base/result.hpp"

namespace hanse {

class PinRejections {
 public:
  // Bounds the attempts when something rewrites the PIN file before every start.
  static constexpr std::size_t kConsecutiveMax = 5;

  PinRejections(const std::string& device, std::string pin_file, std::set<std::filesystem::path> fallback_directories);

  // Identifies the PIN file as it was at construction. It changes whenever the file is saved or replaced.
  const std::string& version() const { return version_; }
  // Fails with `refused` if this version was rejected, or kConsecutiveMax versions were.
  Result<void> check() const;
  // Records this version as rejected. Returns false if no directory is writable.
  bool add() const;
  // Removes the records after a successful login, as far as this user may.
  void clear() const;

 private:
  std::string pin_file_, version_;
  std::vector<std::filesystem::path> records_;  // the first is next to the PIN file
};

}  // namespace hanse
