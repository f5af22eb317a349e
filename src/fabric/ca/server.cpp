// SPDX-License-Identifier: Apache-2.0
// Copyright the Hanse authors
#include "fabric/ca/server.hpp"

#include <thread>

#include "base/utc_time.hpp"
#include "fabric/ca/pseudonyms.hpp"
#include "keys/pem_file.hpp"
#include "net/address.hpp"

namespace hanse::fabric::ca {
namespace {

constexpr std::size_t kWaitingMax = 512, kHashingMax = 256;
constexpr net::HttpLimits kRequestLimits{.header_bytes_max = 64u << 10, .body_bytes_max = 128u << 10};

net::HttpResponse busy_response() { return error_response(reject(kBusy, "The CA is busy; try again later").error()); }

// The certificate exists only in memory, so every start renews it. It lasts as long as the CA's own.
Result<void> issue_server_certificate(const Authority& authority, net::TlsFiles& files) {
  const Settings& settings = authority.settings();
  const std::string name = settings.path(kSettingsFile) + ": [server] hosts";
  const auto hosts = parse_hosts(settings.hosts);
  if (!hosts) return fail(Code::bad_config, "{}: {}", name, hosts.error().text);
  const std::int64_t now_s = wall_clock_ms() / 1000;
  const std::string key = x509::create_key();
  const auto record = TRY(authority.issuer().issue(
      {subject_of({}, "CA server", {}), now_s - kBackdatingS, INT64_MAX, extensions_of(Profile::tls), *hosts},
      TRY(x509::read_keys(key)).front().get(), now_s));
  files.certificate = {name, record.pem + authority.issuer().chain()};
  files.key = {name, key};
  return {};
}

Result<std::shared_ptr<const net::TlsContext>> create_tls_context(const Authority& authority) {
  const Settings& settings = authority.settings();
  net::TlsFiles files{.protocols = std::vector<std::string>{"tls"}};
  if (settings.tls_cert.empty()) {
    TRY(issue_server_certificate(authority, files));
  } else {
    files.certificate.path = settings.path(settings.tls_cert);
    files.certificate.text = TRY(read_pem_file(files.certificate.path));
    files.key.path = settings.path(settings.tls_key);
    files.key.text = TRY(read_open_key_file(files.key.path));
  }
  if (settings.client_ca.empty()) return net::TlsContext::from(std::move(files), net::TlsPeers::browsers);
  files.authorities.path = settings.path(settings.client_ca);
  files.authorities.text = TRY(read_pem_file(files.authorities.path));
  return net::TlsContext::from(std::move(files), net::TlsPeers::clients);
}

// Finds a missing device or a wrong key before the first client does.
Result<void> check_keys(const Authority& authority) {
  const Settings& settings = authority.settings();
  if (!settings.auditor_key.empty()) TRY(load_auditor_key(settings.path(settings.auditor_key)));
  const std::int64_t now_s = wall_clock_ms() / 1000;
  const auto keys = TRY(x509::read_keys(x509::create_key()));
  TRY(authority.issuer().issue({subject_of({}, "test", {}), now_s, now_s, {}}, keys.front().get(), now_s));
  return {};
}

void warn_of_validity(const Settings& settings, const Log& log) {
  const auto check = [&](const std::string& file, const char* advice) {
    const std::string path = settings.path(file);
    const std::string problem = describe_validity_problem(read_pem_file(path).value_or(""), wall_clock_ms() / 1000);
    if (!problem.empty()) log.warn("the certificate {} {}; {}", path, problem, advice);
  };
  check(kCertificateFile, "no certificate of this CA is valid outside that period");
  if (settings.has_tls && !settings.tls_cert.empty())
    check(settings.tls_cert, "replace it, or remove tls_cert and tls_key from ca.ini so that the CA issues its own");
}

}  // namespace

std::string describe_validity_problem(std::string_view pem, std::int64_t now_s) {
  constexpr std::int64_t kWarningS = 30L * 86'400;
  const auto certificate = x509::parse_certificate(pem);
  if (!certificate) return "cannot be read";
  if (now_s < certificate->valid_from_s) return "is not valid before " + utc_text(certificate->valid_from_s * 1000);
  const std::int64_t until_s = certificate->valid_until_s;
  if (until_s - now_s >= kWarningS) return "";
  return (now_s > until_s ? "expired on " : "expires on ") + utc_text(until_s * 1000);
}

struct Server::Pending {
  Exchange exchange;
  net::HttpReply reply;
};

Server::Server(Authority authority)
    : authority_(std::move(authority)), hashers_(std::clamp(std::thread::hardware_concurrency() / 2, 1U, 8U)) {}

Server::~Server() {
  if (http_) http_->stop();
  hashers_.stop();
  worker_.stop();
}

Result<std::unique_ptr<Server>> Server::start(const Settings& settings, const Log& log) {
  Authority authority = TRY(Authority::open(settings, log));
  TRY(check_keys(authority));
  TRY(authority.write_revocation_file(wall_clock_ms() / 1000));
  warn_of_validity(settings, log);
  net::HttpServerConfig config{
      .host = settings.listen_host, .port = static_cast<std::uint16_t>(settings.port), .limits = kRequestLimits};
  config.pipeline_count_max = 1;  // One connection must not fill the queues.
  config.turned_away = [log](const std::string& peer, const Error& why) {
    log.warn("rejected a connection from {}: {}", peer, why.text);
  };
  if (settings.has_tls) {
    config.tls = TRY(create_tls_context(authority));
    config.plain = net::Plain::none;
  }
  std::unique_ptr<Server> server(new Server(std::move(authority)));
  const auto handler = [self = server.get()](net::HttpRequest request, net::HttpReply reply) {
    self->admit(std::move(request), std::move(reply));
  };
  server->http_ = TRY(net::HttpServer::start(server->network_, std::move(config), handler));
  return server;
}

std::string Server::url() const {
  const Settings& settings = authority_.settings();
  const bool has_name = settings.has_tls && !settings.hosts.empty();
  const std::string host = has_name ? settings.hosts.front() : net::reachable_host(settings.listen_host);
  return (settings.has_tls ? "https://" : "http://") + net::to_text({host, http_->port()});
}

void Server::admit(net::HttpRequest request, net::HttpReply reply) {
  if (waiting_count_ >= kWaitingMax) {
    reply(busy_response());
    return;
  }
  ++waiting_count_;
  worker_.post([this, pending = Pending{{std::move(request)}, std::move(reply)}]() mutable {
    --waiting_count_;
    handle(std::move(pending));
  });
}

void Server::handle(Pending pending) {
  pending.exchange.now_s = wall_clock_ms() / 1000;
  auto response = authority_.handle(pending.exchange);
  if (!response && hashing_count_ >= kHashingMax) response = busy_response();
  if (response) {
    pending.reply(std::move(*response));
    return;
  }
  ++hashing_count_;
  hashers_.next().post([this, pending = std::move(pending)]() mutable {
    pending.exchange.hash_password();
    worker_.post([this, pending = std::move(pending)]() mutable {
      --hashing_count_;
      handle(std::move(pending));
    });
  });
}

}  // namespace hanse::fabric::ca
