// SPDX-License-Identifier: Apache-2.0
// Copyright the Hanse authors
// The payments of one account whose outcome the user has not seen. Each is saved before it is sent, so a command that
// is repeated after a crash or a lost response does not pay twice.
//
// A proof is valid only for the account's counter, which every spend increments. While the counter is unchanged,
// another attempt is safe, because at most one can be executed. The file contains only public data.
#pragma once

#include "client/confidential/token.hpp"
#include "os/file_descriptor.hpp"

namespace hanse::wallet {

struct PendingSpend {
  std::uint64_t counter = 0;
  confidential::Point remainder;  // The first commitment of the bucket that the spend creates.
  std::string description;        // One line.
};

enum class SpendStatus : std::uint8_t {
  waiting,   // It has not been executed, but still can be.
  executed,  // The account has its remainder.
  unknown,   // The account has spent since, or the node is behind.
};

SpendStatus status_of(const PendingSpend& spend, const AccountState& account);
std::string describe(const PendingSpend& spend, SpendStatus status);

class PendingSpends {
 public:
  explicit PendingSpends(std::string path) : path_(std::move(path)) {}

  // Waits for the account's other commands, and excludes them until this object is destroyed. Errors: in_use, io.
  Result<void> lock();
  Result<std::vector<PendingSpend>> load() const;                 // Errors: corrupt, io.
  Result<void> save(std::span<const PendingSpend> spends) const;  // The list is durable when it returns. Errors: io.

 private:
  std::string path_;
  FileDescriptor lock_;
};

}  // namespace hanse::wallet
