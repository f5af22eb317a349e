// SPDX-License-Identifier: Apache-2.0
// Copyright the Hanse authors
// What the holder of a token's auditor keys can do. All reads use the token's pinned block.
#pragma once

#include "client/confidential/token.hpp"
#include "client/prover/secret_key.hpp"

namespace hanse::wallet {

using AuditorKeys = std::span<const confidential::SecretKey>;  // They may come in any order.

struct AuditedAccount {
  Address address;
  U256 balance;
  std::uint32_t oldest_epoch = 0;  // Of its buckets and outgoing holds, or the current epoch if it has none.
};

struct Audit {
  std::uint32_t epoch = 0;
  U256 supply, pool;
  U256 balances, held;  // The decrypted totals.
  std::vector<AuditedAccount> accounts;
  std::size_t hold_count = 0;

  bool adds_up() const;
};

// Decrypts every bucket and hold. Errors: bad_key (one of them needs a key that is missing), and those of Token.
Result<Audit> audit_token(Token& token, AuditorKeys keys);

// Returns the call data that appoints the holder of `key` for the next epoch. Any administrator can send it.
Result<Bytes> prepare_set_auditor(Token& token, const confidential::SecretKey& key);

struct Seizure {
  std::uint64_t amount = 0;
  std::vector<Bytes> calls;  // To be sent in this order. They reveal the amount.
};

// Prepares the seizure of a frozen account's whole balance. Errors: refused (it is not frozen, or has outgoing holds),
// not_found (it has no bucket), bad_key, bad_request.
Result<Seizure> prepare_seizure(Token& token, AuditorKeys keys, const Address& account, const Address& to,
                                const std::string& reason);
// Fails with refused unless the profile's account may seize. A rejected seizure would still reveal the amount.
Result<void> check_may_seize(Token& token);

}  // namespace hanse::wallet
