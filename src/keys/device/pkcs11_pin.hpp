// SPDX-License-Identifier: Apache-2.0
// Copyright the Hanse authors
// The PIN of a device, from its file. Devices lock after a few wrong PINs, while nodes retry and supervisors restart
// them. So the processes that share a PIN file present it one at a time, and never present a rejected PIN again until
// the file has been saved again (see PinRejections). Any thread.
#pragma once

#include <filesystem>
#include <functional>
#include <set>
#include <string>
#include <string_view>
#include <vector>

#include "base/result.hpp"

namespace hanse {

// The record on disk of PINs that a device rejected, so that a restarted process does not present them again. It has
// one line per rejected version of a PIN file, and nothing that is derived from a PIN. It is stored next to the PIN
// file, where every process finds it, or else in the fallback directories. The caller serialises access.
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

// Calls `log_in` with the first non-empty line of the file, trimmed. `device` identifies the device. `log_in` must
// return `refused` for a wrong PIN. Errors: those of `log_in`, io, bad_encoding, bad_config (an empty file).
Result<void> present_pin(const std::string& device, const std::string& pin_file,
                         const std::function<Result<void>(std::string_view pin)>& log_in);

// Names a directory for the record of rejected PINs, for when the PIN file's own is read-only. $HOME always is one.
void add_pin_record_directory(const std::string& directory);
// Adds the directory of the node that `file` belongs to, if there is one.
void add_pin_record_directory_of(const std::string& file);

// Whether this process's latest attempt with some device ended with a rejected PIN.
bool has_rejected_pin();

}  // namespace hanse
