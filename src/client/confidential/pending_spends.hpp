// SPDX-License-Identifier: Apache-2.0
// Copyright the Hanse authors
// The payments of one account whose outcome the user has not seen. Each is a note on a payment in the outbox, which
// stores it before it is sent. So a command that is repeated after a crash or a lost response does not pay twice.
//
// A proof is valid only for the account's counter, which every spend increments. While the counter is unchanged,
// another attempt is safe, because at most one can be executed. A note reveals no amount.
#pragma once

#include "client/confidential/token.hpp"
#include "client/outbox/outbox.hpp"
#include "os/file_descriptor.hpp"

namespace hanse::wallet {

struct PendingSpend {
  std::uint64_t counter = 0;
  confidential::Point remainder;  // The first commitment of the bucket that the spend creates.
  std::string description;        // One line.
  Hash domain = {};               // The token's.
  // The payment's digest, if its command had --acknowledge. Repeating that command does not acknowledge this spend.
  std::optional<Hash> own_command = {};
  bool has_users_id = false;  // The user can ask for its outcome by ID, so it needs no acknowledgement.
  bool is_migrated = false;   // The outbox never had its payment, and does not know the outcome.

  // These come from the outbox, and are not part of the note.
  std::string id = {};
  outbox::State state = outbox::State::pending;

  static void fields(auto& self, auto&& field) {
    field(1, self.counter), field(2, self.remainder), field(3, self.description), field(4, self.domain);
    field(5, self.own_command), field(6, self.has_users_id);
    field(7, self.is_migrated);
  }
};

enum class SpendStatus : std::uint8_t {
  waiting,   // It has not been executed, but still can be.
  executed,  // The account has its remainder.
  unknown,   // The account has spent since, or the node is behind.
  failed,    // The account has spent since, and the outbox knows that this payment was not executed.
};

SpendStatus status_of(const PendingSpend& spend, const AccountState& account);
std::string describe(const PendingSpend& spend, SpendStatus status);

// Migration: moves the notes that releases before 0.3.1 kept in a file into the outbox. Errors: corrupt, io.
Result<void> migrate_note_file(const std::string& path, const Hash& domain, outbox::Store& store);

class PendingSpends {
 public:
  // With a key, it waits for the account's other commands, and excludes them until this object is destroyed. Without
  // one, it can only load. Errors: in_use, and those of the outbox.
  static Result<PendingSpends> open(const Token& token, const Address& account, const KeyPair* key);

  Result<std::vector<PendingSpend>> load();  // Oldest first.
  // Durably removes the notes for which `is_done` returns true.
  Result<void> remove_if(const std::function<bool(const PendingSpend&)>& is_done);
  // Brings the interrupted payments to an end: finishes those that have a user's ID, and cancels the others.
  Result<void> settle();
  // Returns false if the ID is unused or its payment was not sent. Errors: in_use, if only the ledger knows the ID.
  Result<bool> has_payment(const std::string& id);

 private:
  PendingSpends(FileDescriptor lock, const Hash& domain, outbox::Outbox outbox)
      : lock_(std::move(lock)), domain_(domain), outbox_(std::move(outbox)) {}

  FileDescriptor lock_;
  Hash domain_;
  outbox::Outbox outbox_;
};

}  // namespace hanse::wallet
