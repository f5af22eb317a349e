// SPDX-License-Identifier: Apache-2.0
// Copyright the Hanse authors
// Finds out who sent a request, from a password or from a token.
#include "fabric/ca/call.hpp"
#include "fabric/ca/passwords.hpp"

namespace hanse::fabric::ca {
namespace {

constexpr std::size_t kRandomSecretLetters = 20;

Result<std::string_view> authorization_header(const Call& call) {
  const std::string_view header = call.exchange.request.field("Authorization");
  if (header.empty()) return reject(kNoAuthorizationHeader, "No authorization header");
  return header;
}

std::unexpected<Error> request_hash(Call& call, std::string password, std::string setting) {
  call.exchange.password = std::move(password);
  call.exchange.setting = std::move(setting);
  call.exchange.hash.reset();
  call.needs_hash = true;
  return fail(Code::internal, "the password has not been hashed yet");
}

Result<Identity> find_caller(Call& call, const std::string& id) {
  auto identity = TRY(call.registry.find_identity(id));
  if (!identity) return reject(kUnauthenticated, "'{:.255}' is not registered", id);
  return std::move(*identity);
}

}  // namespace

void Exchange::hash_password() { hash = ca::hash_password(password, setting); }

// The stored hash may have changed while the password was being hashed.
Result<bool> Call::is_password_of(const Identity& identity, const std::string& password) {
  if (!exchange.hash || exchange.setting != identity.password_hash)
    return request_hash(*this, password, identity.password_hash);
  return is_same_hash(*exchange.hash, identity.password_hash);
}

Result<std::string> Call::set_secret(Identity& identity, const std::string& secret, Reason if_invalid) {
  if (secret.size() > kPasswordBytesMax || secret.contains('\0'))
    return reject(if_invalid, "A secret must be at most {} bytes long, without zero bytes", kPasswordBytesMax);
  if (!exchange.hash)
    return request_hash(*this, secret.empty() ? random_letters(kRandomSecretLetters) : secret,
                        new_password_setting(static_cast<unsigned>(settings.password_cost)));
  if (exchange.hash->empty()) return fail(Code::internal, "the system's libcrypt cannot compute bcrypt hashes");
  identity.password_hash = *exchange.hash;
  identity.wrong_passwords = 0;
  return exchange.password;
}

Result<void> authenticate_by_password(Call& call) {
  const Login login = TRY(parse_basic_authorization(TRY(authorization_header(call))));
  Identity identity = TRY(find_caller(call, login.id));
  const std::int64_t attempts_max = call.settings.password_attempts;
  if (attempts_max > 0 && identity.wrong_passwords >= attempts_max)
    return reject(kLocked, "Incorrect password entered {} times, max incorrect password limit of {} reached",
                  identity.wrong_passwords, attempts_max);
  if (!TRY(call.is_password_of(identity, login.password))) {
    ++identity.wrong_passwords;
    TRY(call.registry.save_identity(identity));
    call.commits_on_error = true;
    return reject(kUnauthenticated, "wrong password for '{}'", identity.id);
  }
  TRY(check_may_enroll(identity, call.settings.max_enrollments));
  identity.wrong_passwords = 0;
  call.caller = std::move(identity);
  return {};
}

Result<void> authenticate_by_token(Call& call) {
  const auto certificate = TRY(verify_token(TRY(authorization_header(call)), call.exchange.request));
  if (!call.issuer.has_issued(certificate.get())) return reject(kUnauthenticated, "another CA issued the certificate");
  const CertificateId id = id_of(certificate.get());
  const auto record = TRY(call.registry.find_certificate(id));
  if (!record) return reject(kUnauthenticated, "the certificate {} is not in the database", id.serial);
  if (record->is_pseudonym) return reject(kUnauthenticated, "a pseudonym cannot be used at the CA");
  if (record->revoked_s) return reject(kUnauthenticated, "the certificate {} is revoked", id.serial);
  const bool may_be_expired = call.settings.reenrolls_expired && call.target.route == "reenroll";
  if (record->expires_s < call.now_s && !may_be_expired)
    return reject(kUnauthenticated, "the certificate {} has expired", id.serial);
  Identity identity = TRY(find_caller(call, record->owner));
  if (identity.is_revoked) return reject(kUnauthenticated, "'{}' is revoked", identity.id);
  call.caller = std::move(identity);
  call.caller_certificate = id;
  return {};
}

}  // namespace hanse::fabric::ca
