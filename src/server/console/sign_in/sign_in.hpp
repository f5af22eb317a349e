// SPDX-License-Identifier: Apache-2.0
// Copyright the Hanse authors
// Logins through an identity provider, and the sessions that they create.
//
// These sessions have a table of their own, so an external user is never looked up among the local users, and an older
// release ignores them. A session records a fingerprint of the settings that granted its role, and ends when these
// settings change. Each provider has its own login throttle, so that failures during an outage do not delay local
// logins.
//
// A session counts only while its provider has confirmed the user within kConfirmationLastsMs. One thread per provider
// asks every minute. The tokens for that are kept only in memory, so a restart ends these sessions. Thread-safe.
#pragma once

#include <condition_variable>
#include <stop_token>
#include <thread>

#include "server/console/audit_trail.hpp"
#include "server/console/sign_in/oidc_client.hpp"
#include "server/console/users.hpp"

namespace hanse::console {

inline constexpr std::string_view kSignInRunbook = "docs/operate/single-sign-on.md#troubleshoot";

inline constexpr TimeMs kConfirmationLastsMs = 300'000;

// Returns true if the name has the prefix of an external user's name.
bool is_external_name(std::string_view name);

// A login request. The functions of SignIn add what only the audit log may show to `note`.
struct LoginAttempt {
  std::string address;
  TimeMs now_ms = 0;
  AuditNote& note;
};

struct ExternalSession {
  std::string token;
  TimeMs until_ms = 0;
};

struct OidcStart {
  std::string url, ticket, redirect_url;
};

class SignIn {
 public:
  // No provider is configured until the first reload(). An empty `path` means that there is no file.
  SignIn(std::string path, Database& database, Log log, std::stop_token stop);

  // Reads the file, and returns whether the settings have changed. After an error, the earlier settings stay in force
  // and problem() returns the error's text. It does not contact the providers. Call it from one thread at a time.
  Result<bool> reload();
  void confirm_soon();  // Has the providers confirm every session without waiting for the next minute.
  std::string problem() const;
  std::map<std::string, std::string> labels() const;  // By provider: `oidc` or `ldap`.
  std::string describe_roles() const;  // Lists each provider's groups and their roles, for the audit log.

  // These block on the provider. Errors: refused, rate_limited, unreachable, not_supported (no such provider).
  Result<ExternalSession> log_in_with_ldap(const std::string& name, const std::string& password,
                                           const LoginAttempt& attempt);
  Result<OidcStart> start_oidc(TimeMs now_ms);
  Result<ExternalSession> finish_oidc(const OidcResponse& response, const LoginAttempt& attempt);

  // The role is `none` if the token is unknown or its session has ended.
  Result<Visitor> visitor_with(const std::string& token, TimeMs now_ms) const;
  Result<void> log_out(const std::string& token);
  Result<Json> list_users(TimeMs now_ms) const;  // Returns the name, role and session end of each logged-in user.
  // Ends all sessions of an account, under whichever name an OIDC user had at the time. Errors: not_found.
  Result<void> end_sessions(const std::string& name);

 private:
  struct Providers {
    SignInSettings settings;
    std::string oidc_fingerprint, ldap_fingerprint;
    std::unique_ptr<OidcClient> oidc;
  };

  // Asks the provider about a session's user again. Only that provider's thread calls it.
  using Confirm = std::function<Result<ExternalUser>(const Providers&)>;
  struct Confirmation {
    Confirm ask;
    TimeMs until_ms = 0;
  };
  // Selects a provider.
  using Fingerprint = std::string Providers::*;

  std::shared_ptr<const Providers> providers() const;
  Result<bool> load();
  Result<ExternalSession> create_session(const ExternalUser& user, const ProviderSettings& settings,
                                         const std::string& fingerprint, const LoginAttempt& attempt, Confirm confirm);
  void confirm_sessions(Fingerprint provider, const std::stop_token& stop);
  Result<void> confirm_session(const Providers& current, const ProviderSettings& settings, const Json& session);
  Error report_outage(const ProviderSettings& settings, const Error& cause);

  const std::string path_;
  Database& database_;
  const Log log_;
  const std::stop_token stop_;

  mutable std::mutex mutex_;                    // Guards the members below.
  std::shared_ptr<const Providers> providers_;  // Logins in progress share ownership.
  std::string problem_;
  LoginThrottle ldap_throttle_, oidc_throttle_;
  std::string last_outage_;
  std::chrono::steady_clock::time_point last_outage_at_;
  std::map<std::string, Confirmation> confirmations_;  // By stored token.
  std::uint64_t confirm_request_count_ = 0;
  std::condition_variable_any confirm_requested_;
  std::vector<std::jthread> threads_;  // They end before the other members.
};

}  // namespace hanse::console
