// SPDX-License-Identifier: Apache-2.0
// Copyright the Hanse authors
#include "server/console/sign_in/sign_in.hpp"

#include <ranges>

#include "base/lower_case.hpp"
#include "crypto/suite.hpp"
#include "crypto/tokens.hpp"
#include "os/files.hpp"
#include "server/console/node_context.hpp"
#include "server/console/sign_in/ldap_connection.hpp"
#include "server/console/sign_in/ldap_login.hpp"

namespace hanse::console {
namespace {

constexpr std::size_t kGroupsListedMax = 10;
constexpr std::chrono::seconds kOutageLoggedEvery{10}, kConfirmEvery{60};

// Covers the settings that decide who a user is and which role they get, but not addresses, secrets or CAs.
std::string fingerprint_of(const ProviderSettings& settings, Json identity) {
  for (const auto& [group, role] : settings.roles)
    identity.push_back(fmt::format("{} {}", node::role_name(role), to_hex(as_bytes(group))));
  return to_hex(sha256(as_bytes(json_text(identity))));
}

// A session is named `oidc:SUBJECT (NAME)`, `oidc:SUBJECT` or `ldap:NAME`. `name` may have any NAME for an OIDC user.
bool is_session_of(const Json& session, const std::string& name) {
  std::string account = session.value("name", "");
  if (!account.starts_with("oidc:")) return name == account;
  const std::string annotation = " (" + session.value("display_name", "") + ")";
  if (account.ends_with(annotation)) account.resize(account.size() - annotation.size());
  return name == account || (name.starts_with(account + " (") && name.ends_with(')'));
}

std::unexpected<Error> not_configured(std::string_view provider) {
  return fail(Code::not_supported, "this console has no {} login; see docs/operate/single-sign-on.md", provider);
}

}  // namespace

bool is_external_name(std::string_view name) {
  const std::string lower = in_lower_case(name);
  return lower.starts_with("oidc:") || lower.starts_with("ldap:");
}

SignIn::SignIn(std::string path, Database& database, Log log, std::stop_token stop)
    : path_(std::move(path)),
      database_(database),
      log_(std::move(log)),
      stop_(std::move(stop)),
      providers_(std::make_shared<Providers>()) {
  if (const auto deleted = database_.run("DELETE FROM external_sessions"); !deleted)
    log_.warn("cannot delete ended sessions: {}", deleted.error().text);
  if (path_.empty()) return;
  for (const Fingerprint provider : {&Providers::oidc_fingerprint, &Providers::ldap_fingerprint})
    threads_.emplace_back([this, provider](const std::stop_token& own_stop) { confirm_sessions(provider, own_stop); });
}

std::shared_ptr<const SignIn::Providers> SignIn::providers() const {
  const std::lock_guard lock(mutex_);
  return providers_;
}

Result<bool> SignIn::load() {
  if (path_.empty()) return false;
  const auto saved = TRY(read_small_file(path_));
  auto next = std::make_shared<Providers>();
  next->settings = TRY(parse_sign_in_settings(saved, path_, read_small_file));
  if (next->settings == providers()->settings) return false;
  if (const auto& ldap = next->settings.ldap) {
    TRY(load_ldap_library());
    next->ldap_fingerprint = fingerprint_of(
        *ldap, Json::array({"ldap", ldap->user_base, ldap->user_filter, ldap->group_base, ldap->group_filter}));
  }
  if (const auto& oidc = next->settings.oidc) {
    next->oidc_fingerprint =
        fingerprint_of(*oidc, Json::array({"oidc", oidc->issuer, oidc->client_id, oidc->groups_claim}));
    next->oidc = std::make_unique<OidcClient>(*oidc);
  }
  // Lookups compare the fingerprint too. Deleting the rows only keeps them from returning with the earlier settings.
  if (const auto deleted = database_.run("DELETE FROM external_sessions WHERE fingerprint NOT IN (?1, ?2)",
                                         {next->oidc_fingerprint, next->ldap_fingerprint});
      !deleted)
    log_.warn("cannot delete ended sessions: {}", deleted.error().text);
  const std::lock_guard lock(mutex_);
  providers_ = std::move(next);
  return true;
}

Result<bool> SignIn::reload() {
  auto loaded = load();
  const std::lock_guard lock(mutex_);
  problem_ = loaded ? "" : loaded.error().text;
  return loaded;
}

std::string SignIn::problem() const {
  const std::lock_guard lock(mutex_);
  return problem_;
}

std::map<std::string, std::string> SignIn::labels() const {
  const auto current = providers();
  std::map<std::string, std::string> all;
  if (current->settings.oidc) all["oidc"] = current->settings.oidc->label;
  if (current->settings.ldap) all["ldap"] = current->settings.ldap->label;
  return all;
}

std::string SignIn::describe_roles() const {
  const auto current = providers();
  const auto& [oidc, ldap] = current->settings;
  std::vector<std::string> grants;
  // The audit log cuts long texts, so the highest role comes first.
  for (const Role role : {Role::admin, Role::developer, Role::viewer}) {
    const auto add = [&](std::string_view provider, const ProviderSettings& settings) {
      for (const auto& [group, granted] : settings.roles)
        if (granted == role) grants.push_back(fmt::format("{}: {} group {}", node::role_name(role), provider, group));
    };
    if (oidc) add("OIDC", *oidc);
    if (ldap) add("LDAP", *ldap);
  }
  return grants.empty() ? "no provider is configured" : fmt::format("{}", fmt::join(grants, "; "));
}

// The cause describes the internal network, so it goes to the log and not to an anonymous client.
Error SignIn::report_outage(const ProviderSettings& settings, const Error& cause) {
  const auto now = std::chrono::steady_clock::now();
  const std::lock_guard lock(mutex_);
  if (cause.text != last_outage_ || now - last_outage_at_ >= kOutageLoggedEvery) {
    log_.warn("login through {} is unavailable: {}", settings.label, cause.text);
    last_outage_ = cause.text;
    last_outage_at_ = now;
  }
  return {Code::unreachable,
          fmt::format("{} is unavailable; see the node's log for the cause. Try again later, or log in as a local user",
                      settings.label)};
}

Result<ExternalSession> SignIn::create_session(const ExternalUser& user, const ProviderSettings& settings,
                                               const std::string& fingerprint, const LoginAttempt& attempt,
                                               Confirm confirm) {
  const Role role = settings.role_of(user.groups);
  const auto namesakes = TRY(database_.run("SELECT name FROM users WHERE name = ?1", {user.name}));
  if (!namesakes.empty())
    return fail(Code::refused, "a local user named {} already exists; ask an administrator to remove that user",
                user.name);
  attempt.note.caller = user.name;
  if (role == Role::none) {
    attempt.note.detail = fmt::format("account: {}; groups ({}): {}", user.origin, user.groups.size(),
                                      fmt::join(user.groups | std::views::take(kGroupsListedMax), "; "));
    return fail(Code::refused, "none of your groups has access to this console; ask its administrator");
  }
  attempt.note.detail = fmt::format("role: {}; account: {}", node::role_name(role), user.origin);
  ExternalSession created{random_token(), attempt.now_ms + TimeMs{60'000} * settings.session_minutes};
  TRY(database_.run("DELETE FROM external_sessions WHERE until_ms <= ?1", {attempt.now_ms}));
  std::unique_lock lock(mutex_);
  confirmations_[stored_token(created.token)] = {std::move(confirm), attempt.now_ms + kConfirmationLastsMs};
  lock.unlock();
  TRY(database_.run("INSERT INTO external_sessions VALUES (?1, ?2, ?3, ?4, ?5, ?6)",
                    {stored_token(created.token), user.name, user.display_name, node::role_name(role), fingerprint,
                     created.until_ms}));
  return created;
}

Result<void> SignIn::confirm_session(const Providers& current, const ProviderSettings& settings, const Json& session) {
  const std::string token = session.value("token", ""), name = session.value("name", "");
  const TimeMs asked_ms = wall_ms();
  std::unique_lock lock(mutex_);
  const auto found = confirmations_.find(token);
  const Confirmation last = found == confirmations_.end() ? Confirmation() : found->second;
  lock.unlock();
  const auto user = last.until_ms > asked_ms ? last.ask(current) : fail(Code::refused, "it was not confirmed in time");
  if (!user && user.error().code != Code::refused) return std::unexpected(report_outage(settings, user.error()));
  const Role role = user ? settings.role_of(user->groups) : Role::none;
  if (role == Role::none) {
    log_.info("ended a session of {}: {}", name, user ? "none of its groups has access" : user.error().text);
    TRY(database_.run("DELETE FROM external_sessions WHERE token = ?1", {token}));
    return {};
  }
  if (session.value("role", "") != node::role_name(role))
    TRY(database_.run("UPDATE external_sessions SET role = ?1 WHERE token = ?2", {node::role_name(role), token}));
  lock.lock();
  confirmations_[token] = {last.ask, asked_ms + kConfirmationLastsMs};
  return {};
}

void SignIn::confirm_sessions(Fingerprint provider, const std::stop_token& stop) {
  for (std::uint64_t seen_count = 0; !stop.stop_requested();) {
    std::unique_lock lock(mutex_);
    confirm_requested_.wait_for(lock, stop, kConfirmEvery, [&] { return confirm_request_count_ != seen_count; });
    seen_count = confirm_request_count_;
    std::erase_if(confirmations_, [](const auto& one) { return one.second.until_ms <= wall_ms(); });
    const auto current = providers_;
    lock.unlock();
    const auto& [oidc, ldap] = current->settings;
    const bool is_oidc = provider == &Providers::oidc_fingerprint;
    const auto sessions = database_.run("SELECT * FROM external_sessions WHERE fingerprint = ?1 AND until_ms > ?2",
                                        {(*current).*provider, wall_ms()});
    // An outage has been logged, and a session that is not confirmed ends by itself.
    for (const Json& session : sessions.value_or(Json::array())) {
      if (stop.stop_requested()) break;
      if (is_oidc && oidc) std::ignore = confirm_session(*current, *oidc, session);
      if (!is_oidc && ldap) std::ignore = confirm_session(*current, *ldap, session);
    }
  }
}

void SignIn::confirm_soon() {
  const std::lock_guard lock(mutex_);
  ++confirm_request_count_;
  confirm_requested_.notify_all();
}

Result<ExternalSession> SignIn::log_in_with_ldap(const std::string& name, const std::string& password,
                                                 const LoginAttempt& attempt) {
  const auto current = providers();
  if (!current->settings.ldap) return not_configured("LDAP");
  const LdapSettings& settings = *current->settings.ldap;
  const std::string typed = "typed " + in_lower_case(name);
  std::unique_lock lock(mutex_);
  TRY(require_no_wait(ldap_throttle_.begin(typed, attempt.address, attempt.now_ms)));
  lock.unlock();
  // A directory matches many spellings of a name, so the entry is throttled as well.
  const auto throttle_entry = [&](const std::string& dn) {
    const std::lock_guard entry_lock(mutex_);
    return require_no_wait(ldap_throttle_.begin_name("entry " + dn, attempt.now_ms));
  };
  const auto user = authenticate_with_ldap(settings, name, password, throttle_entry, stop_);
  if (!user) {
    if (user.error().code == Code::rate_limited) return pass(user);
    attempt.note.detail = user.error().text;
    if (user.error().code == Code::refused) return fail(Code::refused, "incorrect username or password");
    return std::unexpected(report_outage(settings, user.error()));
  }
  const auto confirm = [this, name, dn = user->origin](const Providers& later) -> Result<ExternalUser> {
    if (!later.settings.ldap) return not_configured("LDAP");
    auto found = TRY(confirm_with_ldap(*later.settings.ldap, name, wall_ms(), stop_));
    if (found.origin != dn) return fail(Code::refused, "the username now matches another entry");
    return found;
  };
  auto created = TRY(create_session(*user, settings, current->ldap_fingerprint, attempt, confirm));
  lock.lock();
  ldap_throttle_.succeed(typed, attempt.address);
  ldap_throttle_.forget_name("entry " + user->origin);
  return created;
}

Result<OidcStart> SignIn::start_oidc(TimeMs now_ms) {
  const auto current = providers();
  if (!current->oidc) return not_configured("OIDC");
  const std::string ticket = new_oidc_ticket(now_ms);
  const auto url = current->oidc->start(ticket, stop_);
  if (!url) return std::unexpected(report_outage(*current->settings.oidc, url.error()));
  return OidcStart{*url, ticket, current->settings.oidc->redirect_url};
}

// There is no password to guess here. The throttle bounds the failures that an anonymous client adds to the database.
Result<ExternalSession> SignIn::finish_oidc(const OidcResponse& response, const LoginAttempt& attempt) {
  const auto current = providers();
  if (!current->oidc) return not_configured("OIDC");
  const OidcSettings& settings = *current->settings.oidc;
  std::unique_lock lock(mutex_);
  TRY(require_no_wait(oidc_throttle_.begin_name(attempt.address, attempt.now_ms)));
  lock.unlock();
  const auto grant = current->oidc->finish(response, attempt.now_ms, stop_);
  if (!grant) {
    if (grant.error().code == Code::refused) return pass(grant);
    attempt.note.detail = grant.error().text;
    return std::unexpected(report_outage(settings, grant.error()));
  }
  // The copies of this function share the latest tokens.
  const auto confirm = [this,
                        kept = std::make_shared<OidcGrant>(*grant)](const Providers& later) -> Result<ExternalUser> {
    TRY(later.oidc->confirm(*kept, wall_ms(), stop_));
    return later.oidc->user_of(*kept);
  };
  auto created =
      TRY(create_session(current->oidc->user_of(*grant), settings, current->oidc_fingerprint, attempt, confirm));
  lock.lock();
  oidc_throttle_.forget_name(attempt.address);
  return created;
}

Result<Visitor> SignIn::visitor_with(const std::string& token, TimeMs now_ms) const {
  std::unique_lock lock(mutex_);
  const auto confirmation = confirmations_.find(stored_token(token));
  if (confirmation == confirmations_.end() || confirmation->second.until_ms <= now_ms) return Visitor();
  const auto current = providers_;
  lock.unlock();
  const auto found = TRY(
      database_.run("SELECT * FROM external_sessions WHERE token = ?1 AND until_ms > ?2 AND fingerprint IN (?3, ?4)",
                    {stored_token(token), now_ms, current->oidc_fingerprint, current->ldap_fingerprint}));
  if (found.empty()) return Visitor();
  const Json& row = found.front();
  return Visitor{.name = row.value("name", ""),
                 .role = node::console_role(row.value("role", "")).value_or(Role::none),
                 .external_name = row.value("display_name", ""),
                 .is_external = true};
}

Result<void> SignIn::log_out(const std::string& token) {
  TRY(database_.run("DELETE FROM external_sessions WHERE token = ?1", {stored_token(token)}));
  return {};
}

Result<Json> SignIn::list_users(TimeMs now_ms) const {
  const auto current = providers();
  return database_.run(
      "SELECT name, role, max(until_ms) AS until_ms FROM external_sessions WHERE until_ms > ?1 AND "
      "fingerprint IN (?2, ?3) GROUP BY name, role ORDER BY name",
      {now_ms, current->oidc_fingerprint, current->ldap_fingerprint});
}

Result<void> SignIn::end_sessions(const std::string& name) {
  const auto sessions = TRY(database_.run("SELECT DISTINCT name, display_name FROM external_sessions"));
  bool has_ended = false;
  for (const Json& session : sessions) {
    if (!is_session_of(session, name)) continue;
    TRY(database_.run("DELETE FROM external_sessions WHERE name = ?1", {session.at("name")}));
    has_ended = true;
  }
  if (!has_ended)
    return fail(Code::not_found, "'{}' is not logged in; use the external-users method to list logged-in users", name);
  return {};
}

}  // namespace hanse::console
