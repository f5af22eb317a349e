// SPDX-License-Identifier: Apache-2.0
// Copyright the Hanse authors
#include "server/console/sign_in/ldap_connection.hpp"

#include <fcntl.h>
#include <ldap.h>
#include <sys/socket.h>
#include <unistd.h>

#include <condition_variable>
#include <mutex>
#include <thread>

#include "os/shared_library.hpp"
#include "os/transfer.hpp"

namespace hanse::console {
namespace {

struct LdapLibrary : SharedLibrary {
  explicit LdapLibrary(const char* soname) : SharedLibrary(soname, "libldap-2.5-0 or libldap2", "openldap") {}

  SHARED_FUNCTION(ber_sockbuf_ctrl);
  SHARED_FUNCTION(ldap_connect);
  SHARED_FUNCTION(ldap_err2string);
  SHARED_FUNCTION(ldap_first_entry);
  SHARED_FUNCTION(ldap_get_dn);
  SHARED_FUNCTION(ldap_get_option);
  SHARED_FUNCTION(ldap_get_values_len);
  SHARED_FUNCTION(ldap_initialize);
  SHARED_FUNCTION(ldap_install_tls);
  SHARED_FUNCTION(ldap_memfree);
  SHARED_FUNCTION(ldap_msgfree);
  SHARED_FUNCTION(ldap_next_entry);
  SHARED_FUNCTION(ldap_sasl_bind_s);
  SHARED_FUNCTION(ldap_search_ext_s);
  SHARED_FUNCTION(ldap_set_option);
  SHARED_FUNCTION(ldap_start_tls_s);
  SHARED_FUNCTION(ldap_tls_inplace);
  SHARED_FUNCTION(ldap_unbind_ext);
  SHARED_FUNCTION(ldap_value_free_len);
};

const LdapLibrary& ldap_library() {
  static const LdapLibrary library = [] {
    LdapLibrary loaded("libldap-2.5.so.0");
    if (!loaded.status()) loaded = LdapLibrary("libldap.so.2");  // OpenLDAP 2.6
    // The first call initialises the library's global options, and is not thread-safe.
    int version = 0;
    if (loaded.status()) loaded.ldap_get_option(nullptr, LDAP_OPT_PROTOCOL_VERSION, &version);
    return loaded;
  }();
  return library;
}

// Shuts a socket down at a deadline or a stop request, which makes a blocked call fail. libldap's own timeouts do not
// suffice: version 2.5 spins forever if a server stalls during the TLS handshake.
class SocketWatchdog {
 public:
  // Takes ownership of `socket`.
  SocketWatchdog(int socket, std::chrono::steady_clock::time_point deadline, const std::stop_token& stop)
      : socket_(socket), on_stop_(stop, [this] { ended_.request_stop(); }), thread_([this, deadline] {
          std::mutex mutex;
          std::unique_lock lock(mutex);
          std::condition_variable_any().wait_until(lock, ended_.get_token(), deadline, [] { return false; });
          ::shutdown(socket_, SHUT_RDWR);
        }) {}

  ~SocketWatchdog() {
    ended_.request_stop();
    thread_.join();
    ::close(socket_);
  }

 private:
  const int socket_;
  std::stop_source ended_;
  std::stop_callback<std::function<void()>> on_stop_;
  std::thread thread_;
};

}  // namespace

struct LdapConnection::Impl {
  Impl(LdapServer server, std::uint32_t timeout_seconds) : server(std::move(server)), timeout(timeout_seconds) {}
  ~Impl() {
    if (handle != nullptr) library.ldap_unbind_ext(handle, nullptr, nullptr);
  }

  Result<void> set(int option, const void* value) const;
  std::string text_option(int option) const;
  std::unexpected<Error> failure(Code code, std::string_view step, int result) const;
  Result<void> connect(const std::stop_token& stop);
  Result<void> check_tls_version() const;
  Result<void> start_tls(const std::string& ca_file) const;
  LdapEntry read_entry(LDAPMessage* message, const std::vector<std::string>& attributes) const;

  const LdapLibrary& library = ldap_library();
  const LdapServer server;
  const std::chrono::seconds timeout;
  std::chrono::steady_clock::time_point deadline = std::chrono::steady_clock::now() + timeout;
  LDAP* handle = nullptr;
  std::optional<SocketWatchdog> watchdog;
};

Result<void> LdapConnection::Impl::set(int option, const void* value) const {
  if (library.ldap_set_option(handle, option, value) == LDAP_OPT_SUCCESS) return {};
  return fail(Code::not_supported, "libldap rejected option {:#x}", option);
}

std::string LdapConnection::Impl::text_option(int option) const {
  char* value = nullptr;
  library.ldap_get_option(handle, option, static_cast<void*>(&value));
  const std::unique_ptr<char, void (*)(void*)> owner(value, library.ldap_memfree);
  return value == nullptr ? "" : value;
}

std::unexpected<Error> LdapConnection::Impl::failure(Code code, std::string_view step, int result) const {
  constexpr std::size_t kDiagnosticSizeMax = 200;
  if (result < 0 && std::chrono::steady_clock::now() >= deadline)
    return fail(Code::timeout, "{}: {}: no response within {} s", server.address, step, timeout.count());
  std::string diagnostic = printable(text_option(LDAP_OPT_DIAGNOSTIC_MESSAGE).substr(0, kDiagnosticSizeMax));
  if (diagnostic == "(unknown error code)") diagnostic.clear();  // All that GnuTLS says of a rejected certificate.
  return fail(code, "{}: {}: {}{}{}", server.address, step, library.ldap_err2string(result),
              diagnostic.empty() ? "" : ": ", diagnostic);
}

// The URL never says ldaps://, so that the TLS handshake starts only after the watchdog has the socket.
Result<void> LdapConnection::Impl::connect(const std::stop_token& stop) {
  if (library.ldap_initialize(&handle, ("ldap://" + server.address).c_str()) != LDAP_SUCCESS)
    return fail(Code::unreachable, "{}: libldap rejected this address", server.address);
  const int version = LDAP_VERSION3, aliases = LDAP_DEREF_NEVER;
  const timeval connect_timeout{.tv_sec = timeout.count(), .tv_usec = 0};
  TRY(set(LDAP_OPT_PROTOCOL_VERSION, &version));
  TRY(set(LDAP_OPT_REFERRALS, LDAP_OPT_OFF));
  TRY(set(LDAP_OPT_DEREF, &aliases));
  TRY(set(LDAP_OPT_RESTART, &version));  // Any address means "on": calls resume after a signal.
  TRY(set(LDAP_OPT_NETWORK_TIMEOUT, &connect_timeout));
  if (library.ldap_connect(handle) != LDAP_SUCCESS)
    return failure(Code::unreachable, "cannot connect", LDAP_SERVER_DOWN);
  const timeval no_timeout{.tv_sec = -1, .tv_usec = 0};
  TRY(set(LDAP_OPT_NETWORK_TIMEOUT, &no_timeout));

  Sockbuf* buffer = nullptr;
  ber_len_t message_size_max = 4u << 20;
  int socket = -1;
  library.ldap_get_option(handle, LDAP_OPT_SOCKBUF, static_cast<void*>(&buffer));
  library.ber_sockbuf_ctrl(buffer, LBER_SB_OPT_SET_MAX_INCOMING, &message_size_max);
  library.ldap_get_option(handle, LDAP_OPT_DESC, &socket);
  // libldap may close its descriptor at any time, after which the number could belong to another connection.
  const int duplicate = ::fcntl(socket, F_DUPFD_CLOEXEC, 0);
  if (duplicate < 0) return fail(Code::unreachable, "{}: too many open files", server.address);
  deadline = std::chrono::steady_clock::now() + timeout;
  watchdog.emplace(duplicate, deadline, stop);
  return {};
}

// libldap's GnuTLS backend ignores the minimum version, and leaks 8 KiB per connection if it is given a cipher list.
Result<void> LdapConnection::Impl::check_tls_version() const {
  const std::string version = text_option(LDAP_OPT_X_TLS_VERSION);  // "TLS1.2" in GnuTLS, and "TLSv1.2" in OpenSSL
  if (version.ends_with("1.2") || version.ends_with("1.3")) return {};
  return fail(Code::bad_certificate, "{}: the server chose '{}'; enable TLS 1.2 or 1.3 on it", server.address, version);
}

// A context of its own keeps ldap.conf and the LDAPTLS_ variables from weakening the verification.
Result<void> LdapConnection::Impl::start_tls(const std::string& ca_file) const {
  const int required = LDAP_OPT_X_TLS_HARD, version_min = LDAP_OPT_X_TLS_PROTOCOL_TLS1_2, is_server = 0;
  const std::string trusted = ca_file.empty() ? find_ca_bundle("/").value_or("") : ca_file;
  TRY(set(LDAP_OPT_X_TLS_REQUIRE_CERT, &required));
  TRY(set(LDAP_OPT_X_TLS_CACERTFILE, trusted.c_str()));
  TRY(set(LDAP_OPT_X_TLS_PROTOCOL_MIN, &version_min));
  if (!set(LDAP_OPT_X_TLS_NEWCTX, &is_server))
    return fail(Code::bad_certificate, "cannot load CAs from '{}'; check [ldap] ca", trusted);
  const int result = server.security == LdapSecurity::ldaps ? library.ldap_install_tls(handle)
                                                            : library.ldap_start_tls_s(handle, nullptr, nullptr);
  if (result == LDAP_SUCCESS) return check_tls_version();
  Error error = failure(Code::bad_certificate, "the TLS handshake failed", result).error();
  if (error.code == Code::bad_certificate && result == LDAP_CONNECT_ERROR)
    error.text += "; check that the server's certificate is valid, names this host and is issued by [ldap] ca";
  return std::unexpected(std::move(error));
}

LdapEntry LdapConnection::Impl::read_entry(LDAPMessage* message, const std::vector<std::string>& attributes) const {
  LdapEntry entry;
  if (char* const dn = library.ldap_get_dn(handle, message)) {
    entry.dn = dn;
    library.ldap_memfree(dn);
  }
  for (const std::string& attribute : attributes) {
    std::vector<std::string>& values = entry.values[attribute];
    berval** const found = library.ldap_get_values_len(handle, message, attribute.c_str());
    if (found == nullptr) continue;
    for (berval** value = found; *value != nullptr; ++value) values.emplace_back((*value)->bv_val, (*value)->bv_len);
    library.ldap_value_free_len(found);
  }
  return entry;
}

Result<void> load_ldap_library() { return ldap_library().status(); }

LdapConnection::LdapConnection(std::unique_ptr<Impl> impl) : impl_(std::move(impl)) {}
LdapConnection::LdapConnection(LdapConnection&&) noexcept = default;
LdapConnection::~LdapConnection() = default;

Result<LdapConnection> LdapConnection::open(const LdapServer& server, const LdapSettings& settings,
                                            const std::stop_token& stop) {
  TRY(load_ldap_library());
  auto impl = std::make_unique<Impl>(server, settings.timeout_seconds);
  TRY(impl->connect(stop));
  if (server.security != LdapSecurity::none) TRY(impl->start_tls(settings.ca_file));
  return LdapConnection(std::move(impl));
}

Result<void> LdapConnection::bind(const std::string& dn, const std::string& password) {
  if (dn.empty() || password.empty()) return fail(Code::refused, "the DN or the password is empty");
  // libldap would replace a lost connection with an unencrypted one.
  if (impl_->server.security != LdapSecurity::none && impl_->library.ldap_tls_inplace(impl_->handle) == 0)
    return impl_->failure(Code::unreachable, "the connection was lost", LDAP_SERVER_DOWN);
  berval credential{password.size(), const_cast<char*>(password.data())};
  const int result = impl_->library.ldap_sasl_bind_s(impl_->handle, dn.c_str(), nullptr /* a simple bind */,
                                                     &credential, nullptr, nullptr, nullptr);
  if (result == LDAP_SUCCESS) return {};
  const bool is_outage = result < 0 || result == LDAP_BUSY || result == LDAP_UNAVAILABLE;
  return impl_->failure(is_outage ? Code::unreachable : Code::refused, "cannot bind as " + printable(dn), result);
}

Result<std::vector<LdapEntry>> LdapConnection::search(const std::string& base, const std::string& filter,
                                                      std::vector<std::string> attributes, int count_max) {
  const LdapLibrary& library = impl_->library;
  std::string no_attributes = LDAP_NO_ATTRS;
  std::vector<char*> names;
  names.reserve(attributes.size() + 2);
  for (std::string& attribute : attributes) names.push_back(attribute.data());
  if (names.empty()) names.push_back(no_attributes.data());
  names.push_back(nullptr);
  LDAPMessage* response = nullptr;
  const int result = library.ldap_search_ext_s(impl_->handle, base.c_str(), LDAP_SCOPE_SUBTREE, filter.c_str(),
                                               names.data(), 0, nullptr, nullptr, nullptr, count_max, &response);
  const std::unique_ptr<LDAPMessage, int (*)(LDAPMessage*)> owner(response, library.ldap_msgfree);
  if (result != LDAP_SUCCESS && result != LDAP_SIZELIMIT_EXCEEDED)
    return impl_->failure(Code::unreachable, "cannot search " + base, result);
  std::vector<LdapEntry> entries;
  for (LDAPMessage* message = library.ldap_first_entry(impl_->handle, response);
       message != nullptr && std::ssize(entries) < count_max; message = library.ldap_next_entry(impl_->handle, message))
    entries.push_back(impl_->read_entry(message, attributes));
  // A server whose own limit is 1 would otherwise make an ambiguous user name look unique.
  if (result == LDAP_SIZELIMIT_EXCEEDED && entries.size() < 2)
    return impl_->failure(Code::unreachable, "cannot search " + base, result);
  return entries;
}

}  // namespace hanse::console
