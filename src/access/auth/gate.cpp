// SPDX-License-Identifier: Apache-2.0
// Copyright the Hanse authors
#include "access/auth/gate.hpp"

#include <algorithm>

#include "access/auth/address_limits.hpp"
#include "access/auth/directory.hpp"
#include "access/auth/policy/api_key.hpp"
#include "access/auth/policy/policy_file.hpp"
#include "access/auth/policy_history.hpp"
#include "access/auth/tokens/issuers.hpp"
#include "base/utc_time.hpp"
#include "net/client/owner_token.hpp"
#include "net/io.hpp"
#include "os/files.hpp"

namespace hanse::auth {
namespace {

constexpr std::chrono::milliseconds kSweepInterval{100};
constexpr std::uint64_t kSweepsPerCleanUp = 600;

const Rejection kNeedsTls{
    403,
    "credentials are accepted only over TLS, on loopback or from a trusted proxy; this credential "
    "was sent in plain text, so replace it"};
const Rejection kTooManyFailures{429, "too many invalid tokens or signatures have come from this address", 1};
const Rejection kTooManyWaiting{503, "too many requests are waiting for an issuer's new keys", 1};
const Rejection kNoNodeYet{503, "no node is available yet; try another site or retry later", 1};
const Rejection kNoWalletLogin{404, "wallet sign-in is not enabled; the access policy has no [wallet] section"};

Rejection rejection_for(const Error& error) {
  if (error.code == Code::unreachable) return {503, error.text, 1};
  if (error.code == Code::rate_limited) return {429, error.text, 1};
  return {error.code == Code::bad_request ? 400 : 401, error.text};
}

bool has_same_rights(const Caller& a, const Caller& b) {
  return a.name == b.name && a.accounts == b.accounts && *a.role == *b.role;
}

// Returns the token's hash. It is written without a policy too, because a reload can add one. A full disk must not keep
// the process from starting.
Hash write_owner_token(const std::string& directory, const Log& log) {
  const std::string token = new_api_key();
  if (directory.empty()) return hash_of_key(token);
  if (const auto written = write_small_file(net::owner_token_file(directory), token + "\n", kSecretMode, false);
      !written)
    log.warn("under an access policy, commands will need an API key: {}", written.error().text);
  return hash_of_key(token);
}

}  // namespace

class Gate::Connection {
 public:
  Connection(Authenticated given, std::shared_ptr<Budget> counted_in)
      : authenticated(std::move(given)), budget(std::move(counted_in)) {}
  Connection(const Connection&) = delete;
  ~Connection() {
    if (budget) budget->close_websocket();
  }

  // After watch(), only the gate's thread uses these.
  Authenticated authenticated;
  TimeMs expires_ms = authenticated.client ? authenticated.client->principal().expires_ms : kNeverMs;
  Close close;

  const std::shared_ptr<Budget> budget;  // Null if the connection is not counted.
};

struct Gate::Impl {
  // What requests read. The version changes whenever open connections must be checked again.
  struct State {
    std::shared_ptr<const Directory> directory;  // Null: no policy. Shared with authentications in progress.
    std::uint64_t version = 0;
  };

  Impl(const std::string& directory, Registry& registry, const Log& own_log)
      : metrics(registry),
        log(own_log),
        owner_key(write_owner_token(directory, own_log)),
        audit_path(audit_directory(directory)),
        audit(audit_path, registry, own_log),
        history(directory) {}

  State current() const {
    const std::lock_guard lock(mutex);
    return state;
  }
  Result<void> replace_policy(const PolicyFiles& next, std::span<const std::string_view> method_names);
  void forget_tokens();
  Result<PrincipalPtr> admit_token(const State& used, std::string_view token, const Result<VerifiedToken>& verified);
  Authentication conclude(const State& used, Credential credential, const Result<PrincipalPtr>& found);
  void verify_jwt(State used, Credential credential, std::size_t request_bytes, Done done);
  Authentication reject(const State& used, Credential credential, Rejection rejection);
  void record_rejection(const Directory& directory, const Credential& credential, std::string action,
                        const Rejection& rejection, bool only_logs);
  void sweep(std::uint64_t count);
  std::optional<std::string> why_close(Connection& connection, const State& now, TimeMs now_ms);

  Registry& metrics;
  const Log log;
  const Hash owner_key;
  const std::string audit_path;
  AuditLog audit;
  PolicyHistory history;  // Guarded by `reload_mutex`.
  Budgets budgets;
  AddressLimits addresses;
  std::atomic<bool> has_policy = false;  // Lets requests skip the mutex if there is none.
  std::atomic<bool> is_waiting = false;

  std::mutex reload_mutex;   // Serialises set_policy().
  mutable std::mutex mutex;  // Guards the next four members.
  State state;
  PolicyFiles files;
  std::string policy_error;
  std::vector<std::weak_ptr<Connection>> connections;

  // These two have threads that use the members above, so they are destroyed first.
  Issuers issuers{log, [this] { forget_tokens(); }};
  std::optional<net::IoLoop> sweeper;
};

Result<void> Gate::Impl::replace_policy(const PolicyFiles& next, std::span<const std::string_view> method_names) {
  const std::shared_ptr<const Directory> before = current().directory;
  const auto after = std::make_shared<const Directory>(TRY(parse_policy(next, method_names)), owner_key, budgets,
                                                       metrics, before.get());
  std::vector<IssuerSettings> settings;
  for (const IssuerEntry& issuer : after->policy().issuers) settings.push_back(issuer.settings);
  issuers.configure(std::move(settings));
  const Policy& policy = after->policy();
  audit.set_rules({policy.audits_reads, !policy.sends_without_audit, policy.audits_ahead && !policy.only_logs});
  {
    const std::lock_guard lock(mutex);
    state = {after, state.version + 1};
    files = next;
    has_policy = true;
  }
  metrics
      .gauge("hanse_access_policy_hash",
             "Fingerprint of the access policy in force. Identical policies have the same value.")
      .set(static_cast<double>(fingerprint(next)));
  if (!sweeper) sweeper.emplace().post([this] { sweep(1); });

  const std::string summary = history.record(next, after->policy(), audit);
  log.info("access policy: {:.500}", summary);
  if (after->policy().only_logs) log.warn("the access policy has `mode = log`, so no request is denied");
  return {};
}

void Gate::Impl::forget_tokens() {
  const std::lock_guard lock(mutex);
  if (state.directory) state.directory->forget_tokens();
  ++state.version;
}

Result<PrincipalPtr> Gate::Impl::admit_token(const State& used, std::string_view token,
                                             const Result<VerifiedToken>& verified) {
  if (!verified) return pass(verified);
  auto added = used.directory->add_token(token, *verified);
  if (!added || current().version == used.version) return added;
  // The key may have been withdrawn after the verification, and the cache cleared before this token entered it.
  const auto again = issuers.verify_now(token, wall_clock_ms());
  if (again) return added;
  forget_tokens();
  return pass(again);
}

Authentication Gate::Impl::conclude(const State& used, Credential credential, const Result<PrincipalPtr>& found) {
  if (!found) return reject(used, std::move(credential), rejection_for(found.error()));
  auto client = std::make_shared<Client>(*found, credential, used.directory->policy(), audit);
  return Authenticated{std::move(client), std::move(credential), used.version};
}

// A request that may not wait is still served if its token's key is known.
void Gate::Impl::verify_jwt(State used, Credential credential, std::size_t request_bytes, Done done) {
  const std::string token = credential.token;
  const bool may_wait = addresses.begin_wait(credential.address, request_bytes);
  auto finish = [this, used = std::move(used), credential = std::move(credential), request_bytes, may_wait,
                 done = std::move(done)](const Result<VerifiedToken>& verified) mutable {
    if (may_wait) addresses.end_wait(credential.address, request_bytes);
    const auto added = admit_token(used, credential.token, verified);
    if (!added) addresses.add_failure(credential.address, wall_clock_ms());
    if (!verified && !may_wait) done(reject(used, std::move(credential), kTooManyWaiting));
    else done(conclude(used, std::move(credential), added));
  };
  if (may_wait) issuers.verify(token, wall_clock_ms(), std::move(finish));
  else finish(issuers.verify_now(token, wall_clock_ms()));
}

Authentication Gate::Impl::reject(const State& used, Credential credential, Rejection rejection) {
  const bool only_logs = used.directory->policy().only_logs;
  record_rejection(*used.directory, credential, "authenticate", rejection, only_logs);
  if (only_logs) return conclude(used, std::move(credential), used.directory->unidentified());
  return std::unexpected(std::move(rejection));
}

void Gate::Impl::record_rejection(const Directory& directory, const Credential& credential, std::string action,
                                  const Rejection& rejection, bool only_logs) {
  metrics.counter("hanse_access_rejected_credentials_total", "Requests with a missing or invalid credential.").add();
  audit.record({.kind = AuditKind::denial,
                .source = std::string(name_of(credential.port)),
                .caller = directory.owner_of(credential),
                .address = credential.address,
                .action = std::move(action),
                .outcome = only_logs ? "would-deny" : "denied",
                .detail = rejection.reason});
}

std::optional<std::string> Gate::Impl::why_close(Connection& connection, const State& now, TimeMs now_ms) {
  Authenticated& known = connection.authenticated;
  if (!known.client) return "access control was turned on";
  if (known.policy_version == now.version && now_ms < connection.expires_ms) return std::nullopt;

  const Directory& directory = *now.directory;
  if (!known.client->has_mode_of(directory.policy())) return "the policy's mode changed";
  auto found = directory.find(known.credential, now_ms);
  if (found && !*found) {
    const auto verified = issuers.verify_now(known.credential.token, now_ms);
    found = admit_token(now, known.credential.token, verified);
  }
  known.policy_version = now.version;
  connection.expires_ms = found ? (*found)->expires_ms : kNeverMs;
  if (directory.policy().only_logs) return std::nullopt;
  if (!found) return found.error().text;
  if (!has_same_rights(known.client->caller(), (*found)->caller)) return "the client's role or accounts changed";
  return std::nullopt;
}

void Gate::Impl::sweep(std::uint64_t count) {
  std::unique_lock lock(mutex);
  const State now = state;
  const auto watched = connections;
  lock.unlock();
  const TimeMs now_ms = wall_clock_ms();
  for (const auto& weak : watched) {
    const auto connection = weak.lock();
    if (!connection || !connection->close) continue;
    auto reason = why_close(*connection, now, now_ms);
    if (!reason) continue;
    if (const ClientPtr& client = connection->authenticated.client) {
      client->revoke();
      client->record({.kind = AuditKind::denial, .action = "close WebSocket", .outcome = "denied", .detail = *reason});
    }
    std::exchange(connection->close, {})(*reason);
  }
  if (count % kSweepsPerCleanUp == 0) budgets.forget_unused(now_ms);
  sweeper->after(kSweepInterval, [this, count] { sweep(count + 1); });
}

Gate::Gate(const std::string& directory, Registry& metrics, const Log& log)
    : impl_(std::make_unique<Impl>(directory, metrics, log)) {}

Gate::~Gate() {
  if (impl_->sweeper) impl_->sweeper->stop();
}

Result<void> Gate::set_policy(const Result<PolicyFiles>& files, std::span<const std::string_view> method_names) {
  const std::lock_guard reloading(impl_->reload_mutex);
  Result<void> replaced = files ? Result<void>() : pass(files);
  if (files && *files != policy_files()) replaced = impl_->replace_policy(*files, method_names);
  if (!replaced)
    record({.source = "node", .action = "load policy", .outcome = "failed", .detail = replaced.error().text});
  const std::lock_guard lock(impl_->mutex);
  impl_->policy_error = replaced ? "" : replaced.error().text;
  return replaced;
}

bool Gate::has_policy() const { return impl_->has_policy; }

void Gate::set_waiting(bool is_waiting) { impl_->is_waiting = is_waiting; }

// A policy is set before the waiting ends, so the flags are read in the opposite order.
bool Gate::is_open() const { return !impl_->is_waiting && !impl_->has_policy; }

PolicyFiles Gate::policy_files() const {
  const std::lock_guard lock(impl_->mutex);
  return impl_->files;
}

void Gate::authenticate(const net::HttpRequest& request, Port port, Done done) {
  if (impl_->is_waiting) {
    done(std::unexpected(kNoNodeYet));
    return;
  }
  Impl::State used = impl_->current();
  if (!used.directory) {
    done(Authenticated());
    return;
  }
  Credential credential = credential_of(request, port, used.directory->policy().trusted_proxies);
  const TimeMs now_ms = wall_clock_ms();
  if (!credential.token.empty() && !credential.is_private) {
    done(impl_->reject(used, std::move(credential), kNeedsTls));
  } else if (const auto found = used.directory->find(credential, now_ms); !found || *found) {
    done(impl_->conclude(used, std::move(credential), found));
  } else if (impl_->addresses.has_failed_too_often(credential.address, now_ms)) {
    done(impl_->reject(used, std::move(credential), kTooManyFailures));
  } else {
    impl_->verify_jwt(std::move(used), std::move(credential), request.body.size(), std::move(done));
  }
}

std::expected<std::shared_ptr<Gate::Connection>, Rejection> Gate::open_connection(Authenticated authenticated) {
  std::shared_ptr<Budget> budget;
  if (const ClientPtr& client = authenticated.client) {
    const auto counted = client->open_websocket();
    if (!counted) return std::unexpected(rejection_for(counted.error()));
    budget = *counted;
  }
  return std::make_shared<Connection>(std::move(authenticated), std::move(budget));
}

void Gate::watch(const std::shared_ptr<Connection>& connection, Close close) {
  const std::lock_guard lock(impl_->mutex);
  connection->close = std::move(close);
  std::erase_if(impl_->connections, [](const auto& one) { return one.expired(); });
  impl_->connections.push_back(connection);
}

std::expected<std::string, Rejection> Gate::new_wallet_nonce() const {
  const auto directory = impl_->current().directory;
  if (!directory || !directory->wallet_login()) return std::unexpected(kNoWalletLogin);
  return directory->wallet_login()->new_nonce(wall_clock_ms());
}

std::expected<Gate::WalletToken, Rejection> Gate::log_in_wallet(const net::HttpRequest& request,
                                                                std::string_view message, BytesView signature,
                                                                std::uint64_t chain_id) {
  const auto directory = impl_->current().directory;
  if (!directory || !directory->wallet_login()) return std::unexpected(kNoWalletLogin);
  Credential credential = credential_of(request, Port::web3, directory->policy().trusted_proxies);
  const auto rejected = [&](Rejection rejection) {
    impl_->record_rejection(*directory, credential, "wallet sign-in", rejection, false);
    return std::unexpected(std::move(rejection));
  };
  const TimeMs now_ms = wall_clock_ms();
  if (!credential.is_private) return rejected(kNeedsTls);
  if (impl_->addresses.has_failed_too_often(credential.address, now_ms)) return rejected(kTooManyFailures);
  impl_->addresses.add_failure(credential.address, now_ms);  // Anyone can sign in, so a success counts too.
  const auto session = directory->wallet_login()->log_in(message, signature, chain_id, now_ms);
  if (!session) return rejected(rejection_for(session.error()));
  credential.token = directory->wallet_login()->token_for(*session);
  const auto principal = directory->find(credential, now_ms);
  if (!principal) return rejected(rejection_for(principal.error()));
  // Anyone can sign in as often as they like, so recording it by default would let them fill the disk.
  if (directory->policy().audits_reads) {
    Client(*principal, credential, directory->policy(), impl_->audit)
        .record({.kind = AuditKind::login, .action = "wallet sign-in", .outcome = "ok"});
  }
  return WalletToken{std::move(credential.token), *session};
}

void Gate::record(AuditEvent event) {
  if (has_policy()) impl_->audit.record(std::move(event));
}

Credential Gate::read_credential(const net::HttpRequest& request) const {
  const auto directory = impl_->current().directory;
  if (!directory) return credential_of(request, Port::web3, {});
  return credential_of(request, Port::web3, directory->policy().trusted_proxies);
}

Result<void> Gate::check_sending() const {
  const auto directory = impl_->current().directory;
  return directory && !directory->policy().only_logs ? impl_->audit.check_sending() : Result<void>();
}

AuditLog& Gate::audit_log() { return impl_->audit; }

std::vector<port::Problem> Gate::problems() const {
  using enum port::Severity;
  constexpr auto kKind = port::ProblemKind::access_control;
  std::vector<port::Problem> found;
  if (auto text = impl_->audit.problem())
    found.push_back({kKind, error, std::move(*text), "free disk space, or correct the owner of the audit directory"});
  for (std::string& text : impl_->issuers.problems())
    found.push_back({kKind, warning, std::move(text), "check the identity provider; its last known keys stay in use"});
  const std::lock_guard lock(impl_->mutex);
  if (!impl_->policy_error.empty())
    found.push_back({kKind, error, "the previous access policy is still in force: " + impl_->policy_error,
                     "correct the file, then run `hanse client reload`", port::kRejectedFiles});
  if (auto text = impl_->audit.open_loss())
    found.push_back({kKind, error, std::move(*text), audit_loss_fix(impl_->audit_path)});
  return found;
}

}  // namespace hanse::auth
