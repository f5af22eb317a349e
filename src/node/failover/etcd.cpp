// SPDX-License-Identifier: Apache-2.0
// Copyright the Hanse authors
#include "node/failover/etcd.hpp"

#include <fmt/ranges.h>

#include <deque>
#include <future>

#include "keys/encryption/encrypted_pem.hpp"
#include "keys/pem_file.hpp"
#include "net/client/server_ca.hpp"
#include "net/http/http_client.hpp"
#include "net/tls/tls_client.hpp"
#include "node/failover/etcd_messages.hpp"
#include "os/files.hpp"

namespace hanse::failover {
namespace {

using EtcdClock = std::chrono::steady_clock;
using EtcdTls = std::shared_ptr<const net::TlsContext>;  // Shared with the connections that use it.

constexpr std::uint32_t kEtcdAttemptsPerTimeout = 4, kEtcdRepeatMsMax = 1'000;
// Each attempt has its own connection, so that it does not wait behind a lost one. A busy member is skipped.
constexpr std::size_t kEtcdConnectionsPerMember = kEtcdAttemptsPerTimeout + 1;
// A login costs etcd a bcrypt hash. It may outlast the exchange that started it, and is not repeated at once.
constexpr std::uint32_t kEtcdLoginTimeoutMs = 5'000;
constexpr std::chrono::seconds kEtcdLoginPause{2};
// A restored member does not reject a token from its future, but hangs. So a token that has not worked for this many
// timeouts is dropped.
constexpr std::uint32_t kEtcdTimeoutsPerToken = 10;

Result<EtcdTls> read_etcd_tls(const EtcdConfig& config, const std::string& host) {
  net::TlsClientOptions options{
      .files = {.authorities = {config.ca_file},
                .certificate = {config.cert_file},
                .key = {config.key_file},
                .protocols = std::vector<std::string>{"tls"}},
      .server_name = host,
      .hints = {.untrusted_ca = "; set [failover] etcd_ca to the CA of etcd's server certificate",
                .wrong_name = "; use one of those names in [failover] etcd",
                .certificate_rejected =
                    config.cert_file.empty()
                        ? "; etcd requires a client certificate, so set [failover] etcd_certificate and etcd_key"
                        : "; check that [failover] etcd_certificate has not expired and that its CA is in etcd's "
                          "--trusted-ca-file"}};
  options.files.authorities.text = TRY(read_pem_file(config.ca_file));
  if (!config.cert_file.empty()) {
    options.files.certificate.text = TRY(read_pem_file(config.cert_file));
    options.files.key.text = TRY(read_open_key_file(config.key_file));
  }
  return net::TlsContext::for_client(options);
}

// Returns one context for each endpoint. They are null without TLS.
Result<std::vector<EtcdTls>> read_etcd_tls(const EtcdConfig& config) {
  std::vector<EtcdTls> contexts;
  for (const net::HostPort& endpoint : config.endpoints) {
    auto tls = net::uses_tls(config.ca_file) ? read_etcd_tls(config, endpoint.host) : Result<EtcdTls>();
    if (!tls) return fail(tls.error(), "cannot load the TLS files for etcd: {}", tls.error().text);
    contexts.push_back(std::move(*tls));
  }
  return contexts;
}

}  // namespace

// Everything except the public functions runs on the one I/O loop.
class EtcdClient::Impl {
 public:
  Impl(EtcdConfig config, std::vector<EtcdTls> contexts);
  ~Impl();
  void start(const std::optional<Revision>& swap, port::OneReply<Revision> reply);
  Result<void> reload_certificates();

 private:
  struct Exchange {
    std::string request;
    port::OneReply<Revision> reply;            // Empty once the exchange has ended.
    std::vector<std::optional<Error>> errors;  // The last one of each member.
  };
  using ExchangePtr = std::shared_ptr<Exchange>;  // Shared by its attempts and timers.

  struct Member {
    std::size_t index = 0;
    std::string address;
    EtcdTls tls;
    std::unique_ptr<net::HttpClient> requests, logins;
    std::size_t request_count = 0;  // in flight
    std::string cluster_id;         // From the last response, if that was a success.
    std::string token;
    EtcdClock::time_point token_worked_at;
    std::vector<ExchangePtr> awaiting_login;  // Not empty while a login is in flight, which its timeout bounds.
    std::optional<EtcdRejection> login_rejection;
    EtcdClock::time_point login_rejected_at;
  };

  void send_to_all(const ExchangePtr& exchange);
  void send(const ExchangePtr& exchange, Member& member, bool may_log_in);
  void handle_success(Exchange& exchange, Member& member, const std::string& body);
  void log_in(const ExchangePtr& exchange, Member& member);
  void finish_login(Member& member, const Result<net::HttpResponse>& response);
  EtcdRejection rejection_of(const Member& member, const Result<net::HttpResponse>& response) const;
  void record_failure(Exchange& exchange, const Member& member, const EtcdRejection& rejection);
  void give_up(Exchange& exchange);

  const EtcdConfig config_;
  net::IoPool io_{1};
  net::IoLoop& loop_ = io_.at(0);
  std::deque<Member> members_;
  bool is_closing_ = false;
};

EtcdClient::Impl::Impl(EtcdConfig config, std::vector<EtcdTls> contexts) : config_(std::move(config)) {
  for (const net::HostPort& endpoint : config_.endpoints) {
    Member& member = members_.emplace_back();
    member.index = members_.size() - 1;
    member.address = to_text(endpoint);
    member.tls = std::move(contexts[member.index]);
    net::HttpClientConfig http{.host = endpoint.host,
                               .port = endpoint.port,
                               .connection_count = kEtcdConnectionsPerMember,
                               .timeout_ms = config_.timeout_ms,
                               .limits = {.body_bytes_max = kEtcdResponseBytesMax},
                               .tls = [&member] { return member.tls; },
                               .plain_closed_hint = "; if etcd uses TLS on this port, set [failover] etcd_ca"};
    member.requests = std::make_unique<net::HttpClient>(io_, http);
    if (config_.user.empty()) continue;
    http.connection_count = 1;
    http.timeout_ms = std::max(config_.timeout_ms, kEtcdLoginTimeoutMs);
    member.logins = std::make_unique<net::HttpClient>(io_, http);
  }
}

EtcdClient::Impl::~Impl() {
  loop_.run_and_wait([this] { is_closing_ = true; });
  for (Member& member : members_) {
    member.requests.reset();
    member.logins.reset();
  }
  io_.stop();
}

void EtcdClient::Impl::start(const std::optional<Revision>& swap, port::OneReply<Revision> reply) {
  const auto exchange = std::make_shared<Exchange>();
  exchange->request = etcd_request(config_.key, swap);
  exchange->reply = std::move(reply);
  exchange->errors.resize(members_.size());
  loop_.after(std::chrono::milliseconds(config_.timeout_ms), [this, exchange] { give_up(*exchange); });
  loop_.post([this, exchange] { send_to_all(exchange); });
}

Result<void> EtcdClient::Impl::reload_certificates() {
  const auto contexts = TRY(read_etcd_tls(config_));
  loop_.run_and_wait([&] {
    for (Member& member : members_) member.tls = contexts[member.index];
  });
  return {};
}

void EtcdClient::Impl::send_to_all(const ExchangePtr& exchange) {
  if (is_closing_ || !exchange->reply) return;
  for (Member& member : members_) send(exchange, member, true);
  const std::uint32_t pause_ms = std::min(config_.timeout_ms / kEtcdAttemptsPerTimeout, kEtcdRepeatMsMax);
  loop_.after(std::chrono::milliseconds(pause_ms), [this, exchange] { send_to_all(exchange); });
}

void EtcdClient::Impl::send(const ExchangePtr& exchange, Member& member, bool may_log_in) {
  if (!exchange->reply || member.request_count == kEtcdConnectionsPerMember) return;
  const std::chrono::milliseconds token_lifetime(config_.timeout_ms * kEtcdTimeoutsPerToken);
  if (EtcdClock::now() - member.token_worked_at > token_lifetime) member.token.clear();
  ++member.request_count;
  auto on_response = [this, exchange, &member, may_log_in,
                      token = member.token](const Result<net::HttpResponse>& response) {
    if (is_closing_) return;
    --member.request_count;
    if (response && response->status == 200) {
      handle_success(*exchange, member, response->body);
      return;
    }
    member.cluster_id.clear();
    const EtcdRejection rejection = rejection_of(member, response);
    if (rejection.kind != EtcdRejection::Kind::needs_login || !member.logins || !may_log_in)
      record_failure(*exchange, member, rejection);
    else if (token != member.token) send(exchange, member, false);  // Another attempt has logged in since.
    else log_in(exchange, member);
  };
  member.requests->post_as(member.token, "/v3/kv/txn", exchange->request, std::move(on_response));
}

// Two clusters could each name a different primary, so the faster one must not be believed.
void EtcdClient::Impl::handle_success(Exchange& exchange, Member& member, const std::string& body) {
  member.token_worked_at = EtcdClock::now();
  member.cluster_id = parse_etcd_cluster_id(body);
  if (!exchange.reply) return;
  for (const Member& other : members_) {
    if (other.cluster_id.empty() || member.cluster_id.empty() || other.cluster_id == member.cluster_id) continue;
    exchange.reply(fail(Code::bad_config, "the endpoints in [failover] etcd belong to different etcd clusters"));
    return;
  }
  auto revision = parse_etcd_answer(body);
  if (revision) exchange.reply(std::move(revision));
  else record_failure(exchange, member, {.error = revision.error()});
}

void EtcdClient::Impl::log_in(const ExchangePtr& exchange, Member& member) {
  if (member.login_rejection && EtcdClock::now() - member.login_rejected_at < kEtcdLoginPause) {
    record_failure(*exchange, member, *member.login_rejection);
    return;
  }
  member.awaiting_login.push_back(exchange);
  if (member.awaiting_login.size() > 1) return;
  const auto password = read_etcd_password(config_.password_file);
  if (!password) {
    member.awaiting_login.clear();
    record_failure(*exchange, member, {EtcdRejection::Kind::cluster_wide, password.error()});
    return;
  }
  member.logins->post("/v3/auth/authenticate", etcd_login_request(config_.user, *password),
                      [this, &member](const Result<net::HttpResponse>& response) {
                        if (!is_closing_) finish_login(member, response);
                      });
}

void EtcdClient::Impl::finish_login(Member& member, const Result<net::HttpResponse>& response) {
  std::optional<EtcdRejection> rejection;
  member.token.clear();
  member.token_worked_at = EtcdClock::now();
  if (!response || response->status != 200) rejection = rejection_of(member, response);
  else if (auto token = parse_etcd_token(response->body)) member.token = std::move(*token);
  else rejection = EtcdRejection{.error = token.error()};
  if (rejection && rejection->kind == EtcdRejection::Kind::login_disabled) rejection.reset();
  member.login_rejection = rejection && rejection->error.code != Code::unreachable ? rejection : std::nullopt;
  member.login_rejected_at = EtcdClock::now();
  for (const ExchangePtr& exchange : std::exchange(member.awaiting_login, {})) {
    if (rejection) record_failure(*exchange, member, *rejection);
    else send(exchange, member, false);
  }
}

EtcdRejection EtcdClient::Impl::rejection_of(const Member& member, const Result<net::HttpResponse>& response) const {
  if (response) {
    EtcdRejection rejection = parse_etcd_rejection(response->status, response->body);
    if (rejection.kind == EtcdRejection::Kind::other)
      rejection.error.text = fmt::format("{}: {}", member.address, rejection.error.text);
    return rejection;
  }
  Error error = response.error();
  if (error.code == Code::timeout) error.code = Code::unreachable;
  if (error.code == Code::bad_config)
    error.text = member.address + ": this port does not use TLS; enable TLS in etcd, or leave [failover] etcd_ca empty";
  if (error.code == Code::bad_frame && !member.tls)
    error.text = member.address + ": the response is not HTTP; if etcd uses TLS on this port, set [failover] etcd_ca";
  return {.error = std::move(error)};
}

void EtcdClient::Impl::record_failure(Exchange& exchange, const Member& member, const EtcdRejection& rejection) {
  if (!exchange.reply) return;
  exchange.errors[member.index] = rejection.error;
  if (rejection.kind == EtcdRejection::Kind::cluster_wide) exchange.reply(std::unexpected(rejection.error));
  else if (std::ranges::all_of(exchange.errors, &std::optional<Error>::has_value)) give_up(exchange);
}

// Lists the members' errors in a fixed order, so that the same situation always has the same text.
void EtcdClient::Impl::give_up(Exchange& exchange) {
  if (!exchange.reply) return;
  Code code = Code::unreachable;
  std::vector<std::string> texts;
  for (const Member& member : members_) {
    const Error error = exchange.errors[member.index].value_or(
        Error{Code::unreachable, fmt::format("{} did not respond within {} ms", member.address, config_.timeout_ms)});
    if (code == Code::unreachable) code = error.code;
    if (std::ranges::count(texts, error.text) == 0) texts.push_back(error.text);
  }
  exchange.reply(fail(code, "{}", fmt::join(texts, "; ")));
}

Result<std::string> read_etcd_password(const std::string& file) {
  auto text = read_text_file(file);
  if (text && encryption::is_encrypted_pem(*text)) text = encryption::decrypt_pem(file, *text);
  if (!text) return fail(text.error(), "cannot read the etcd password: {}", text.error().text);
  std::string password = text->substr(0, text->find_first_of("\r\n"));
  if (password.empty()) return fail(Code::bad_config, "the first line of {} must be the etcd password", file);
  return password;
}

EtcdClient::EtcdClient(std::unique_ptr<Impl> impl) : impl_(std::move(impl)) {}
EtcdClient::~EtcdClient() = default;

Result<std::unique_ptr<EtcdClient>> EtcdClient::open(EtcdConfig config) {
  CHECK(!config.endpoints.empty());
  auto contexts = TRY(read_etcd_tls(config));
  if (!config.user.empty()) TRY(read_etcd_password(config.password_file));
  return std::unique_ptr<EtcdClient>(new EtcdClient(std::make_unique<Impl>(std::move(config), std::move(contexts))));
}

void EtcdClient::exchange(const std::optional<Revision>& swap, port::OneReply<Revision> reply) {
  impl_->start(swap, std::move(reply));
}

Result<Revision> EtcdClient::exchange_and_wait(const std::optional<Revision>& swap) {
  std::promise<Result<Revision>> result;
  auto awaited = result.get_future();
  exchange(swap, [result = std::move(result)](Result<Revision> one) mutable { result.set_value(std::move(one)); });
  return awaited.get();
}

Result<void> EtcdClient::reload_certificates() { return impl_->reload_certificates(); }

}  // namespace hanse::failover
