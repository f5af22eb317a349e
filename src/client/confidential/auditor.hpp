// SPDX-License-Identifier: Apache-2.0
// Copyright the Hanse authors
// What the holder of a token's auditor keys can do. All reads use the token's pinned block.
#pragma once

#include <map>

#include "base/verdict.hpp"
#include "client/confidential/token.hpp"
#include "client/prover/secret_key.hpp"

namespace hanse::wallet {

using AuditorKeys = std::span<const confidential::SecretKey>;  // They may come in any order.
// The public keys of the epochs that have funds which no given key can read.
using MissingKeys = std::map<std::uint32_t, confidential::Point>;

struct AuditedAccount {
  Address address;
  U256 balance, held;                // What could be decrypted. `held` is in the account's outgoing holds.
  std::size_t unreadable_count = 0;  // Of its buckets and outgoing holds.
  std::uint32_t oldest_epoch = 0;    // Of its buckets and outgoing holds, or the current epoch if it has none.
};

struct Audit {
  std::uint32_t epoch = 0;
  U256 supply, pool;
  U256 balances, held;  // The decrypted totals.
  std::vector<AuditedAccount> accounts;
  std::vector<StoredHold> holds;
  MissingKeys missing_keys;

  bool adds_up() const;
  Verdict verdict() const;  // Incomplete if a key is missing. Otherwise it passes if the funds add up.
};

// Decrypts every bucket and hold that the keys can read. Errors: those of Token.
Result<Audit> audit_token(Token& token, AuditorKeys keys);

// Returns the call data that appoints the holder of `key` for the next epoch. Any administrator can send it.
Result<Bytes> prepare_set_auditor(Token& token, const confidential::SecretKey& key);

struct Seizure {
  std::uint64_t amount = 0;
  std::vector<Bytes> calls;          // To be sent in this order.
  std::size_t unreadable_count = 0;  // The buckets that the calls leave.
  MissingKeys missing_keys;
};

// Prepares to take all of an account's buckets that the keys can read. Operation::seize makes them public tokens of
// `to`, and reveals the amount. Operation::recover encrypts them for the current key of `to`. Errors: refused (the
// account must be frozen, or has outgoing holds), not_found (it has no bucket), bad_key (none is readable),
// bad_request, not_supported.
Result<Seizure> prepare_seizure(Token& token, AuditorKeys keys, Operation operation, const Address& account,
                                const Address& to, const std::string& reason);
// Returns a sentence that names the keys and says how to supply them.
std::string describe_missing(const MissingKeys& keys);
// Fails with refused unless the profile's account may seize. A rejected seizure would still reveal the amount.
Result<void> check_may_seize(Token& token);

}  // namespace hanse::wallet
