// SPDX-License-Identifier: Apache-2.0
// Copyright the Hanse authors
#include "server/console/users.hpp"

#include <arpa/inet.h>
#include <openssl/evp.h>

#include "base/check.hpp"
#include "base/lower_case.hpp"
#include "crypto/tokens.hpp"
#include "net/address.hpp"
#include "net/http/proxy_fields.hpp"

namespace hanse::console {
namespace {

constexpr std::size_t kPasswordSizeMin = 10;
constexpr std::size_t kSaltSize = 64;  // hex digits, in front of the hash

std::string host_in(std::string_view authority) {
  auto parsed = net::parse_host_port(authority);
  if (!parsed) parsed = net::parse_host_port(std::string(authority) + ":80");
  return parsed ? parsed->host : "";
}

// Uses a low-memory OWASP setting (16 MiB, five passes), because several workers may hash concurrently.
std::string salted_hash(const std::string& password, std::string_view salt) {
  constexpr std::uint64_t kCost = 1u << 14, kBlockSize = 8, kPasses = 5, kMemoryMax = 32u << 20;
  Hash hash;
  CHECK(EVP_PBE_scrypt(password.data(), password.size(), as_bytes(salt).data(), salt.size(), kCost, kBlockSize, kPasses,
                       kMemoryMax, hash.bytes.data(), Hash::kSize) == 1);
  return std::string(salt) + to_hex(hash);
}

}  // namespace

bool is_loopback(const std::string& host) {
  constexpr std::uint32_t kLoopbackNetwork = 127;
  const std::string plain = host.starts_with("::ffff:") ? host.substr(7) : host;
  in_addr address{};
  return host == "::1" ||
         (::inet_pton(AF_INET, plain.c_str(), &address) == 1 && ntohl(address.s_addr) >> 24 == kLoopbackNetwork);
}

bool imitates_owner(std::string_view user_name) { return in_lower_case(user_name).contains(kOwnerName); }

std::string stored_token(const std::string& token) { return to_hex(sha256(as_bytes(token))); }

std::string address_of(const net::HttpRequest& request) { return host_in(request.peer); }

bool is_private(const net::HttpRequest& request, const std::string& listen_host) {
  const std::string address = address_of(request);
  return request.has_tls || is_loopback(address) || address == listen_host;
}

bool is_cross_site(const net::HttpRequest& request) {
  const std::string_view site = request.field("Sec-Fetch-Site"), origin = request.field("Origin");
  if (!site.empty()) return site != "same-origin" && site != "none";
  return !origin.empty() && !origin.ends_with("://" + std::string(request.field("Host")));
}

bool is_local(const net::HttpRequest& request) {
  if (net::has_proxy_field(request)) return false;
  const std::string host = host_in(request.field("Host"));
  return !is_cross_site(request) && is_loopback(address_of(request)) &&
         (is_loopback(host) || net::equal_ignoring_case(host, "localhost"));
}

Result<void> Users::save(const std::string& name, Role role, const std::string& password) {
  if (password.empty()) {
    const auto changed =
        TRY(database_.run("UPDATE users SET role = ?2 WHERE name = ?1 RETURNING name", {name, node::role_name(role)}));
    if (changed.empty()) return fail(Code::bad_request, "a password is required for a new user");
    return {};
  }
  if (imitates_owner(name) && TRY(database_.run("SELECT name FROM users WHERE name = ?1", {name})).empty())
    return fail(Code::bad_request, "the name {} is reserved for the command", kOwnerName);
  const auto letters = std::ranges::count_if(password, [](unsigned char c) { return (c & 0xc0) != 0x80; });
  if (std::cmp_less(letters, kPasswordSizeMin))
    return fail(Code::bad_request, "the password must have at least {} characters", kPasswordSizeMin);
  TRY(database_.run("INSERT INTO users VALUES (?1, ?2, ?3) ON CONFLICT DO UPDATE SET role = ?2, password = ?3",
                    {name, node::role_name(role), salted_hash(password, random_token())}));
  TRY(database_.run("DELETE FROM sessions WHERE name = ?1 COLLATE NOCASE", {name}));
  return {};
}

Result<std::string> Users::log_in(const std::string& name, const std::string& password, const std::string& address,
                                  TimeMs now_ms, TimeMs until_ms) {
  std::unique_lock lock(throttle_mutex_);
  TRY(require_no_wait(throttle_.begin(in_lower_case(name), address, now_ms)));
  lock.unlock();
  const auto found = TRY(database_.run("SELECT name, password FROM users WHERE name = ?1", {name}));
  // An unknown name takes as long as a known one.
  const std::string kept = found.empty() ? std::string(2 * kSaltSize, '-') : found.front().value("password", "");
  const std::string given = salted_hash(password, kept.substr(0, kSaltSize));
  if (!equals_in_constant_time(given, kept)) return fail(Code::refused, "incorrect username or password");
  lock.lock();
  throttle_.succeed(in_lower_case(name), address);
  lock.unlock();
  std::string token = random_token();
  TRY(database_.run("DELETE FROM sessions WHERE until_ms <= ?1", {now_ms}));
  TRY(database_.run("INSERT INTO sessions VALUES (?1, ?2, ?3)",
                    {stored_token(token), found.front().at("name"), until_ms}));
  return token;
}

Result<void> Users::log_out(const std::string& token) {
  TRY(database_.run("DELETE FROM sessions WHERE token = ?1", {stored_token(token)}));
  return {};
}

Result<Visitor> Users::visitor_with(const std::string& token, TimeMs now_ms) {
  const auto found =
      TRY(database_.run("SELECT name, role FROM sessions JOIN users USING (name) WHERE token = ?1 AND until_ms > ?2",
                        {stored_token(token), now_ms}));
  if (found.empty()) return Visitor();
  return Visitor{found.front().value("name", ""),
                 node::console_role(found.front().value("role", "")).value_or(Role::none)};
}

}  // namespace hanse::console
