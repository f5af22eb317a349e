// SPDX-License-Identifier: Apache-2.0
// Copyright the Hanse authors
#include "access/auth/directory.hpp"

#include <algorithm>

#include "access/auth/policy/api_key.hpp"
#include "base/hex.hpp"
#include "base/text_encoding.hpp"
#include "base/utc_time.hpp"

namespace hanse::auth {
namespace {

constexpr std::size_t kCachedTokensMax = 20'000, kTokenAccountsMax = 256;

// A client's name cannot contain a colon, so these labels and the callers' names cannot be taken for one.
const std::string kAnonymousLabel = "other:anonymous", kLocalLabel = "other:local",
                  kCertificateLabel = "other:certificate", kWalletLabel = "other:wallet";

std::string issuer_label(const std::string& name) { return "issuer:" + name; }

RequestCounters counters_for(Registry& metrics, const std::string& label) {
  const auto counter = [&](const char* decision) -> Counter& {
    return metrics.counter("hanse_access_requests_total", "Requests checked against the access policy.",
                           {{"client", label}, {"decision", decision}});
  };
  return {counter("allowed"), counter("denied"), counter("rate_limited")};
}

RolePtr role_for(const IssuerEntry& issuer, const VerifiedToken& token) {
  for (const IssuerEntry::Mapping& mapping : issuer.mappings)
    if (std::ranges::find_first_of(mapping.groups, token.groups) != mapping.groups.end()) return mapping.role;
  return issuer.default_role;
}

}  // namespace

bool is_jwt(std::string_view token) {
  return !token.empty() && !token.starts_with(kApiKeyPrefix) && !token.starts_with(kWalletTokenPrefix);
}

Directory::Directory(Policy policy, const Hash& owner_key, Budgets& budgets, Registry& metrics,
                     const Directory* previous)
    : policy_(std::move(policy)), owner_key_(owner_key), budgets_(budgets) {
  std::vector<std::string> labels{kAnonymousLabel, kLocalLabel, kCertificateLabel, kWalletLabel};
  for (const IssuerEntry& issuer : policy_.issuers) labels.push_back(issuer_label(issuer.settings.name));
  for (const auto& entry : policy_.clients) labels.push_back(entry.first);
  for (const std::string& label : labels) counters_.emplace(label, counters_for(metrics, label));

  for (const auto& [name, client] : policy_.clients) add_client(name, client);
  Role owner{"owner"};
  owner.classes.set();
  owner_ = make({"local:owner", std::make_shared<const Role>(std::move(owner))}, kLocalLabel);
  unidentified_ = make({"", std::make_shared<const Role>(Role{"none"})}, kAnonymousLabel);
  if (!policy_.wallet) return;
  const bool is_unchanged =
      previous && previous->policy_.wallet && previous->policy_.wallet->settings == policy_.wallet->settings;
  wallet_login_ = is_unchanged ? previous->wallet_login_ : std::make_shared<WalletLogin>(policy_.wallet->settings);
}

PrincipalPtr Directory::make(Caller caller, const std::string& label, TimeMs expires_ms) const {
  std::shared_ptr<Budget> budget;
  if (caller.role->limits != Limits()) budget = budgets_.find(label + " " + caller.role->name, caller.name);
  return std::make_shared<const Principal>(std::move(caller), expires_ms, std::move(budget), counters_.at(label));
}

void Directory::add_client(const std::string& name, const ClientEntry& client) {
  const Caller caller{name, client.role, client.accounts};
  for (const KeyEntry& key : client.keys) by_key_.emplace(key.hash, make(caller, name, key.expires_ms));
  for (const std::string& certificate : client.certificates) by_certificate_.emplace(certificate, make(caller, name));
}

bool Directory::is_revoked(const Principal& principal) const {
  return policy_.clients.at(principal.caller.name).is_revoked;
}

Result<PrincipalPtr> Directory::find(const Credential& credential, TimeMs now_ms) const {
  if (credential.is_malformed)
    return fail(Code::refused, "the Authorization header is malformed; send `Authorization: Bearer TOKEN`");
  const std::string& token = credential.token;
  if (token.empty()) return credential.certificate.empty() ? find_anonymous(credential) : find_certificate(credential);
  if (token.starts_with(kApiKeyPrefix)) return find_key(token, now_ms);
  if (PrincipalPtr cached = cached_token(token, now_ms)) return cached;
  return is_jwt(token) ? PrincipalPtr() : find_wallet(token, now_ms);
}

std::string Directory::owner_of(const Credential& credential) const {
  if (const auto found = by_key_.find(hash_of_key(credential.token)); found != by_key_.end())
    return found->second->caller.name;
  const auto found = by_certificate_.find(credential.certificate);
  return found != by_certificate_.end() && credential.is_certificate_direct ? found->second->caller.name : "";
}

Result<PrincipalPtr> Directory::find_key(std::string_view key, TimeMs now_ms) const {
  const Hash hash = hash_of_key(key);
  if (hash == owner_key_) return owner_;
  const auto found = by_key_.find(hash);
  if (found == by_key_.end())
    return fail(Code::refused, "the API key is unknown; it may have been replaced or revoked (key ID {})",
                key_id(hash));
  const Principal& principal = *found->second;
  if (is_revoked(principal)) return fail(Code::refused, "the client {} is revoked", principal.caller.name);
  if (now_ms >= principal.expires_ms)
    return fail(Code::refused, "the API key of {} expired at {}", principal.caller.name,
                utc_text(principal.expires_ms));
  return found->second;
}

Result<PrincipalPtr> Directory::find_wallet(std::string_view token, TimeMs now_ms) const {
  if (!wallet_login_) return fail(Code::refused, "this node does not accept wallet sessions");
  const WalletSession session = TRY(wallet_login_->verify(token, now_ms));
  const std::string account = to_hex0x(session.account);
  if (std::ranges::count(policy_.wallet->denied, session.account) != 0)
    return fail(Code::refused, "the account {} is on the deny list", account);
  return cache_token(
      token, make({"wallet:" + account, policy_.wallet->role, {session.account}}, kWalletLabel, session.expires_ms));
}

Result<PrincipalPtr> Directory::find_certificate(const Credential& credential) const {
  const std::string name = printable(credential.certificate);
  if (const auto found = by_certificate_.find(credential.certificate); found != by_certificate_.end()) {
    if (is_revoked(*found->second)) return fail(Code::refused, "the client {} is revoked", found->second->caller.name);
    if (credential.is_certificate_direct) return found->second;
    return fail(Code::refused, "the certificate {} was issued by an intermediate CA; add that CA to the port's CA file",
                name);
  }
  if (policy_.certificate_role && !credential.is_server_certificate)
    return make({"certificate:" + name, policy_.certificate_role}, kCertificateLabel);
  if (policy_.anonymous_role) return find_anonymous(credential);
  return fail(Code::refused, "the certificate {} is not listed for any client in the access policy", name);
}

Result<PrincipalPtr> Directory::find_anonymous(const Credential& credential) const {
  if (policy_.anonymous_role) return make({"anonymous:" + credential.address, policy_.anonymous_role}, kAnonymousLabel);
  return fail(Code::refused,
              "a credential is required; send an API key or token as `Authorization: Bearer TOKEN`, or append "
              "/key/TOKEN to the URL");
}

Result<PrincipalPtr> Directory::add_token(std::string_view token, const VerifiedToken& verified) const {
  const auto is_its_issuer = [&](const IssuerEntry& issuer) { return issuer.settings.name == verified.issuer_name; };
  const auto issuer = std::ranges::find_if(policy_.issuers, is_its_issuer);
  if (issuer == policy_.issuers.end()) return fail(Code::refused, "the token's issuer is no longer accepted");
  Caller caller{fmt::format("{}:{}", issuer_label(verified.issuer_name), printable(verified.subject)),
                role_for(*issuer, verified)};
  if (std::ranges::count(issuer->denied, verified.subject) + std::ranges::count(issuer->denied, verified.id) != 0)
    return fail(Code::refused, "the token of {} is on the deny list", caller.name);
  if (!caller.role)
    return fail(Code::refused, "the token of {} has no group in its claim `{}` that maps to a role", caller.name,
                issuer->settings.groups_claim);
  if (verified.accounts.size() > kTokenAccountsMax)
    return fail(Code::refused, "the token lists more than {} accounts", kTokenAccountsMax);
  for (const std::string& text : verified.accounts) {
    const auto account = fixed_from_hex<Address::kSize>(text);
    if (!account)
      return fail(Code::refused, "the token's claim `{}` must contain only addresses", issuer->settings.accounts_claim);
    caller.accounts.push_back(*account);
  }
  return cache_token(token, make(std::move(caller), issuer_label(verified.issuer_name), verified.expires_ms));
}

PrincipalPtr Directory::cached_token(std::string_view token, TimeMs now_ms) const {
  const Hash hash = hash_of_key(token);
  const std::lock_guard lock(tokens_mutex_);
  const auto found = by_token_.find(hash);
  return found != by_token_.end() && now_ms < found->second->expires_ms ? found->second : nullptr;
}

PrincipalPtr Directory::cache_token(std::string_view token, PrincipalPtr principal) const {
  const Hash hash = hash_of_key(token);
  const std::lock_guard lock(tokens_mutex_);
  if (by_token_.size() >= kCachedTokensMax) by_token_.clear();
  by_token_[hash] = principal;
  return principal;
}

void Directory::forget_tokens() const {
  const std::lock_guard lock(tokens_mutex_);
  by_token_.clear();
}

}  // namespace hanse::auth
