// SPDX-License-Identifier: Apache-2.0
// Copyright the Hanse authors
#include "keys/encryption/http_exchange.hpp"

#include <netdb.h>
#include <openssl/ssl.h>
#include <openssl/x509v3.h>
#include <poll.h>
#include <sys/socket.h>
#include <unistd.h>

#include <array>
#include <charconv>
#include <chrono>
#include <cstring>
#include <filesystem>

#include "base/check.hpp"
#include "base/lower_case.hpp"
#include "base/text_encoding.hpp"
#include "crypto/openssl_handle.hpp"
#include "keys/pem_file.hpp"

namespace hanse::encryption {
namespace {

constexpr std::chrono::seconds kAnswerWithin{10};
using MaybeAnswer = Result<std::optional<HttpAnswer>>;

std::optional<std::size_t> leading_number(std::string_view text, int base) {
  std::size_t number = 0;
  if (std::from_chars(text.data(), text.data() + text.size(), number, base).ec != std::errc()) return std::nullopt;
  return number;
}

// `head` is in lower case, and each of its lines ends.
std::optional<std::string_view> field_of(std::string_view head, std::string_view name) {
  const std::size_t at = head.find(fmt::format("\r\n{}:", name));
  if (at == head.npos) return std::nullopt;
  const std::string_view rest = head.substr(at + name.size() + 3);
  return trimmed(rest.substr(0, rest.find("\r\n")));
}

MaybeAnswer join_chunks(HttpAnswer answer, std::string_view rest) {
  for (std::size_t end = rest.find("\r\n"); end != rest.npos; end = rest.find("\r\n")) {
    const auto size = leading_number(rest, 16);
    if (!size || *size > kAnswerSizeMax) return fail(Code::bad_frame, "a chunk of its answer has no sound size");
    if (*size == 0) return answer;
    rest.remove_prefix(end + 2);
    if (rest.size() < *size + 2) break;
    answer.body += rest.substr(0, *size);
    rest.remove_prefix(*size + 2);
  }
  return std::nullopt;
}

MaybeAnswer parse_so_far(std::string_view bytes, bool is_closed) {
  constexpr std::string_view kBegin = "HTTP/1.";
  if (!kBegin.starts_with(bytes.substr(0, kBegin.size()))) return fail(Code::bad_frame, "its answer is not HTTP");
  const std::size_t end = bytes.find("\r\n\r\n");
  if (end == bytes.npos) return std::nullopt;
  const std::string head = in_lower_case(bytes.substr(0, end + 2));
  const std::string_view rest = bytes.substr(end + 4);
  const auto status = leading_number(std::string_view(head).substr(kBegin.size() + 2), 10);
  if (!status || *status < 200 || *status > 599) return fail(Code::bad_frame, "its answer has no status");
  HttpAnswer answer{static_cast<int>(*status), {}};
  if (field_of(head, "transfer-encoding") == "chunked") return join_chunks(std::move(answer), rest);
  const auto length = field_of(head, "content-length");
  const auto size = length ? leading_number(*length, 10) : rest.size();
  if (!size) return fail(Code::bad_frame, "its answer has no sound length");
  if (rest.size() < *size || (!length && !is_closed)) return std::nullopt;
  answer.body = rest.substr(0, *size);
  return answer;
}

using AddressList = OpensslHandle<addrinfo, ::freeaddrinfo>;

Result<AddressList> resolve(const std::string& host, std::uint16_t port) {
  addrinfo wanted{}, *found = nullptr;
  wanted.ai_socktype = SOCK_STREAM;
  if (const int failed = ::getaddrinfo(host.c_str(), std::to_string(port).c_str(), &wanted, &found))
    return fail(Code::unreachable, "its host is not found: {}", ::gai_strerror(failed));
  return AddressList(found);
}

// Every wait ends at one deadline.
class Connection {
 public:
  Connection() = default;
  Connection(const Connection&) = delete;
  Connection& operator=(const Connection&) = delete;
  ~Connection() { close(); }

  Result<void> connect(const std::vector<std::string>& addresses, std::uint16_t port) {
    Result<void> connected = fail(Code::unreachable, "its host has no address");
    const auto end = deadline_;
    auto remaining = std::ssize(addresses);
    for (const std::string& text : addresses) {
      const auto now = std::chrono::steady_clock::now();
      deadline_ = now + (end - now) / remaining;
      --remaining;
      const auto address = resolve(text, port);
      connected = address ? connect_to(**address) : pass(address);
      if (connected) break;
    }
    deadline_ = end;
    return connected;
  }
  Result<void> send(std::string_view bytes) {
    while (!bytes.empty()) {
      if (auto ready = wait(POLLOUT); !ready) return ready;
      const ssize_t sent = ::send(socket_, bytes.data(), bytes.size(), MSG_NOSIGNAL);
      if (sent < 0 && errno != EAGAIN) return lost(errno);
      bytes.remove_prefix(sent < 0 ? 0 : static_cast<std::size_t>(sent));
    }
    return {};
  }
  Result<std::string> receive() {  // empty: the server has closed
    for (std::string piece(4096, '\0');;) {
      if (const auto ready = wait(POLLIN); !ready) return pass(ready);
      const ssize_t got = ::recv(socket_, piece.data(), piece.size(), 0);
      if (got >= 0) return piece.substr(0, static_cast<std::size_t>(got));
      if (errno != EAGAIN) return lost(errno);
    }
  }

 private:
  static std::unexpected<Error> lost(int reason) {
    return fail(Code::unreachable, "it cannot be reached: {}", std::strerror(reason));
  }
  void close() {
    if (socket_ >= 0) ::close(socket_);
  }
  Result<void> connect_to(const addrinfo& address) {
    close();
    socket_ = ::socket(address.ai_family, SOCK_STREAM | SOCK_NONBLOCK | SOCK_CLOEXEC, 0);
    if (socket_ < 0 || (::connect(socket_, address.ai_addr, address.ai_addrlen) != 0 && errno != EINPROGRESS))
      return lost(errno);
    if (auto ready = wait(POLLOUT); !ready) return ready;
    int reason = 0;
    socklen_t size = sizeof reason;
    if (::getsockopt(socket_, SOL_SOCKET, SO_ERROR, &reason, &size) != 0) reason = errno;
    return reason == 0 ? Result<void>() : lost(reason);
  }
  Result<void> wait(short events) {
    for (pollfd wanted{socket_, events, 0};;) {
      const auto left = std::chrono::ceil<std::chrono::milliseconds>(deadline_ - std::chrono::steady_clock::now());
      if (left.count() <= 0) return fail(Code::timeout, "it does not answer within {} s", kAnswerWithin.count());
      const int ready = ::poll(&wanted, 1, static_cast<int>(left.count()));
      if (ready > 0) return {};
      if (ready < 0 && errno != EINTR) return lost(errno);
    }
  }

  std::chrono::steady_clock::time_point deadline_ = std::chrono::steady_clock::now() + kAnswerWithin;
  int socket_ = -1;
};

// The OpenSSL that the archive and the wheel carry knows only Debian's paths.
void trust_system(SSL_CTX* context) {
  SSL_CTX_set_default_verify_paths(context);
  if (std::getenv(X509_get_default_cert_file_env()) != nullptr) return;
  if (const auto bundle = find_ca_bundle("/")) SSL_CTX_load_verify_locations(context, bundle->c_str(), nullptr);
}

Result<void> trust(SSL_CTX* context, const std::string& ca_file) {
  if (ca_file.empty()) {
    trust_system(context);
    return {};
  }
  X509_VERIFY_PARAM_set_flags(SSL_CTX_get0_param(context), X509_V_FLAG_PARTIAL_CHAIN);  // an intermediate CA is enough
  const auto pem = read_text_file(ca_file);
  if (!pem) return pass(pem);
  const OpensslHandle<BIO, BIO_free> text(BIO_new_mem_buf(pem->data(), static_cast<int>(pem->size())));
  int count = 0;
  while (const OpensslHandle<X509, X509_free> one{PEM_read_bio_X509(text.get(), nullptr, nullptr, nullptr)})
    count += X509_STORE_add_cert(SSL_CTX_get_cert_store(context), one.get());
  ERR_clear_error();
  if (count == 0) return fail(Code::bad_certificate, "{} holds no certificate in PEM", ca_file);
  return {};
}

// OpenSSL works on memory, so that the connection's deadline holds and a closed socket raises no signal.
class TlsClient {
 public:
  explicit TlsClient(Connection& connection) : connection_(connection) {}

  Result<void> shake_hands(const std::string& host, const std::string& ca_file) {
    const OpensslHandle<SSL_CTX, SSL_CTX_free> context(SSL_CTX_new(TLS_client_method()));
    CHECK(context && SSL_CTX_set_min_proto_version(context.get(), TLS1_2_VERSION) == 1);
    if (auto trusted = trust(context.get(), ca_file); !trusted) return trusted;
    SSL_CTX_set_verify(context.get(), SSL_VERIFY_PEER, nullptr);
    ssl_.reset(SSL_new(context.get()));
    CHECK(ssl_);
    SSL_set_bio(ssl_.get(), BIO_new(BIO_s_mem()), BIO_new(BIO_s_mem()));
    const bool is_address = X509_VERIFY_PARAM_set1_ip_asc(SSL_get0_param(ssl_.get()), host.c_str()) == 1;
    if (!is_address &&
        (SSL_set1_host(ssl_.get(), host.c_str()) != 1 || SSL_set_tlsext_host_name(ssl_.get(), host.c_str()) != 1))
      return fail(Code::bad_config, "its host has no name that TLS takes: {}", take_openssl_reason());
    const auto done = run([this] { return SSL_connect(ssl_.get()); });
    if (done && *done == 0) return fail(Code::unreachable, "it closes the connection in the handshake of TLS");
    return done ? Result<void>() : pass(done);
  }
  Result<void> send(std::string_view bytes) {
    const auto done = run([&] { return SSL_write(ssl_.get(), bytes.data(), static_cast<int>(bytes.size())); });
    return done ? Result<void>() : pass(done);
  }
  Result<std::string> receive() {
    std::string piece(4096, '\0');
    const auto got = run([&] { return SSL_read(ssl_.get(), piece.data(), static_cast<int>(piece.size())); });
    if (!got) return pass(got);
    return piece.substr(0, static_cast<std::size_t>(*got));
  }

 private:
  // What `step` answers once it succeeds; 0: the server has closed.
  Result<int> run(const auto& step) {
    for (;;) {
      ERR_clear_error();
      const int result = step(), error = SSL_get_error(ssl_.get(), result);
      if (const long verdict = SSL_get_verify_result(ssl_.get()); verdict != X509_V_OK) {
        ERR_clear_error();
        return fail(
            Code::bad_certificate,
            "its certificate is not trusted: {} (--vault-ca, or vault_ca in encryption.ini, names the CAs to trust)",
            X509_verify_cert_error_string(verdict));
      }
      if (error == SSL_ERROR_ZERO_RETURN) return 0;
      if (result <= 0 && error != SSL_ERROR_WANT_READ) return fail(Code::bad_frame, "TLS: {}", take_openssl_reason());
      std::array<char, 4096> out;
      for (int size = 0; (size = BIO_read(SSL_get_wbio(ssl_.get()), out.data(), out.size())) > 0;)
        if (const auto sent = connection_.send({out.data(), static_cast<std::size_t>(size)}); !sent) return pass(sent);
      if (result > 0) return result;
      const auto in = connection_.receive();
      if (!in) return pass(in);
      if (in->empty()) return 0;
      CHECK(BIO_write(SSL_get_rbio(ssl_.get()), in->data(), static_cast<int>(in->size())) > 0);
    }
  }

  Connection& connection_;
  OpensslHandle<SSL, SSL_free> ssl_;
};

Result<HttpAnswer> ask(auto& stream, std::string_view request) {
  if (const auto sent = stream.send(request); !sent) return pass(sent);
  for (std::string bytes;;) {
    const auto more = stream.receive();
    if (!more) return pass(more);
    if (bytes.size() + more->size() > kAnswerSizeMax)
      return fail(Code::too_large, "its answer is longer than {} bytes", kAnswerSizeMax);
    bytes += *more;
    auto answer = parse_answer(bytes, more->empty());
    if (!answer) return pass(answer);
    if (*answer) return std::move(**answer);
  }
}

}  // namespace

MaybeAnswer parse_answer(std::string_view bytes, bool is_closed) {
  auto answer = parse_so_far(bytes, is_closed);
  if (answer && !*answer && is_closed) return fail(Code::bad_frame, "its answer is cut off");
  return answer;
}

Result<HttpAnswer> exchange(const HttpServer& server, const std::string& ca_file, std::string_view request) {
  const auto found = resolve(server.host, server.port);
  if (!found) return pass(found);
  std::vector<std::string> addresses;
  for (const addrinfo* one = found->get(); one != nullptr; one = one->ai_next) {
    std::array<char, NI_MAXHOST> text{};
    if (::getnameinfo(one->ai_addr, one->ai_addrlen, text.data(), text.size(), nullptr, 0, NI_NUMERICHOST) == 0)
      addresses.emplace_back(text.data());
  }
  return exchange_at(addresses, server, ca_file, request);
}

Result<HttpAnswer> exchange_at(const std::vector<std::string>& addresses, const HttpServer& server,
                               const std::string& ca_file, std::string_view request) {
  Connection connection;
  if (const auto connected = connection.connect(addresses, server.port); !connected) return pass(connected);
  if (!server.has_tls) return ask(connection, request);
  TlsClient tls(connection);
  if (const auto secured = tls.shake_hands(server.host, ca_file); !secured) return pass(secured);
  return ask(tls, request);
}

std::optional<std::string> find_ca_bundle(const std::string& root) {
  constexpr std::array kBundles{
      "etc/ssl/certs/ca-certificates.crt",                 // Debian, Ubuntu, Arch
      "etc/pki/ca-trust/extracted/pem/tls-ca-bundle.pem",  // Fedora, RHEL, openEuler
      "etc/pki/tls/certs/ca-bundle.crt",                   // their older name
      "etc/ssl/ca-bundle.pem",                             // SUSE
      "etc/ssl/cert.pem",
  };
  std::error_code ignored;
  for (const char* name : kBundles)
    if (const auto path = std::filesystem::path(root) / name; std::filesystem::exists(path, ignored))
      return path.string();
  return std::nullopt;
}

}  // namespace hanse::encryption
