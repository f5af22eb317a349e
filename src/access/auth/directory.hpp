// SPDX-License-Identifier: Apache-2.0
// Copyright the Hanse authors
// Maps credentials to callers under one policy. A reload builds a new directory. It verifies no JWT itself, but caches
// the callers of tokens that the gate has verified. Thread-safe.
#pragma once

#include <unordered_map>

#include "access/auth/budgets.hpp"
#include "access/auth/credential.hpp"
#include "access/auth/principal.hpp"

namespace hanse::auth {

bool is_jwt(std::string_view token);  // Returns true for any token that is neither an API key nor a wallet session.

class Directory {
 public:
  // `budgets` and `metrics` must outlive the directory. The wallet login is taken from `previous` if its settings are
  // unchanged, so that used nonces stay used. `owner_key` is the hash of the owner's token (net/client).
  Directory(Policy policy, const Hash& owner_key, Budgets& budgets, Registry& metrics, const Directory* previous);

  const Policy& policy() const { return policy_; }
  WalletLogin* wallet_login() const { return wallet_login_.get(); }  // Null if the policy has no [wallet].

  // Returns null for a JWT that is not in the cache. Errors: refused, with a text for the client.
  Result<PrincipalPtr> find(const Credential& credential, TimeMs now_ms) const;
  // Maps a verified JWT to a role, and caches the result. Errors: refused.
  Result<PrincipalPtr> add_token(std::string_view token, const VerifiedToken& verified) const;
  void forget_tokens() const;
  // Returns the client that lists this key or certificate, even if it is expired or revoked, or an empty string.
  std::string owner_of(const Credential& credential) const;
  // Returns a caller without rights, which stands for a rejected credential in `mode = log`.
  PrincipalPtr unidentified() const { return unidentified_; }

 private:
  PrincipalPtr make(Caller caller, const std::string& label, TimeMs expires_ms = kNeverMs) const;
  void add_client(const std::string& name, const ClientEntry& client);
  Result<PrincipalPtr> find_key(std::string_view key, TimeMs now_ms) const;
  Result<PrincipalPtr> find_wallet(std::string_view token, TimeMs now_ms) const;
  Result<PrincipalPtr> find_certificate(const Credential& credential) const;
  Result<PrincipalPtr> find_anonymous(const Credential& credential) const;
  PrincipalPtr cached_token(std::string_view token, TimeMs now_ms) const;
  PrincipalPtr cache_token(std::string_view token, PrincipalPtr principal) const;
  bool is_revoked(const Principal& principal) const;

  const Policy policy_;
  const Hash owner_key_;
  Budgets& budgets_;
  std::map<std::string, RequestCounters> counters_;  // by label
  std::shared_ptr<WalletLogin> wallet_login_;        // Shared with the next directory.
  std::unordered_map<Hash, PrincipalPtr> by_key_;
  std::unordered_map<std::string, PrincipalPtr> by_certificate_;
  PrincipalPtr owner_, unidentified_;
  mutable std::mutex tokens_mutex_;
  mutable std::unordered_map<Hash, PrincipalPtr> by_token_;
};

}  // namespace hanse::auth
