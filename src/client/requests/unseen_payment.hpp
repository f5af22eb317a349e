// SPDX-License-Identifier: Apache-2.0
// Copyright the Hanse authors
// Keeps the ID that a command has generated until the user has seen the outcome, so that repeating a killed command
// finds the first payment. Each ID is an empty file, which its command locks. Equal commands that run at the same time
// therefore stay separate payments.
#pragma once

#include "base/bytes.hpp"
#include "base/result.hpp"
#include "os/file_descriptor.hpp"

namespace hanse::client {

class UnseenPayment {
 public:
  // Takes over the ID of an equal payment whose command has ended, or else durably keeps a new ID. Errors: io.
  static Result<UnseenPayment> claim(const std::string& directory, const Hash& digest);

  // Returns true if a file anywhere in `directory` keeps another ID than `own_id` for an equal payment.
  static bool is_kept(const std::string& directory, const Hash& digest, const std::string& own_id);

  const std::string& id() const { return id_; }
  bool is_taken_over() const { return is_taken_over_; }
  // Call it once the payment is final, or no command has signed it. The ID is kept until confirm_outcomes_shown().
  void settle() &&;
  // Does the same for an ID that another command has left, if there is one.
  static void settle_id(const std::string& directory, const std::string& id);

 private:
  friend void confirm_outcomes_shown();

  std::string id_, path_;
  FileDescriptor lock_;
  bool is_taken_over_ = false;
};

// Forgets the settled IDs of this process. Call it after printing the command's result. Thread-safe.
void confirm_outcomes_shown();

}  // namespace hanse::client
