// SPDX-License-Identifier: Apache-2.0
// Copyright the Hanse authors
// For tests: a CA in a temporary directory, and a client that calls it without a socket.
#pragma once

#include "base/encoding/base64.hpp"
#include "base/temporary_folder.hpp"
#include "fabric/ca/authority.hpp"
#include "fabric/ca/messages.hpp"
#include "fabric/ca/passwords.hpp"
#include "os/files.hpp"

namespace hanse::fabric::ca {

struct TestReply {
  int status = 0, code = 0;
  Json result;

  std::pair<int, int> outcome() const { return {status, code}; }
};

// The registrar is admin with the password adminpw. The affiliations are org1.sales, org1_x and org2.
class TestAuthority {
 public:
  static constexpr std::int64_t kStartS = 1'800'000'000;

  explicit TestAuthority(Settings settings = {}) {
    settings.folder = folder_.path();
    settings.name = "ca-test";
    settings.password_cost = 4;
    const std::string key = x509::create_key();
    const AuthorityKey signer{std::move(x509::read_keys(key)->front())};
    write(kKeyFile, key);
    write(kCertificateFile, create_root_certificate("root", "Bank", signer, kStartS).value());
    Identity first = administrator("admin");
    first.password_hash = hash_password("adminpw", new_password_setting(4));
    Registry registry = Registry::create(path(kDatabaseFile), false).value();
    registry.save_identity(first).value();
    for (const char* name : {"org1.sales", "org1_x", "org2"}) registry.add_affiliation(name).value();
    authority = Authority::open(settings).value();
    admin = enroll("admin", "adminpw");
  }

  std::string path(std::string_view name) const { return folder_.path() / name; }
  void write(std::string_view name, std::string_view text) const {
    write_small_file(path(name), text, kSecretMode, false).value();
  }

  TestReply send(net::HttpRequest request) {
    Exchange exchange{std::move(request), now_s};
    auto response = authority.handle(exchange);
    for (; !response; response = authority.handle(exchange)) exchange.hash_password();
    const Json body = Json::parse(response->body);
    return {response->status, body["errors"].empty() ? 0 : body["errors"][0]["code"].get<int>(), body["result"]};
  }

  static net::HttpRequest signed_request(const x509::Identity& caller, const std::string& method,
                                         const std::string& target, const std::string& body) {
    const std::string certificate = to_base64(caller.certificate);
    const std::string message = fmt::format("{}.{}.{}.{}", method, to_base64(target), to_base64(body), certificate);
    const auto context = x509::signing_context(x509::read_keys(caller.key)->front().get());
    Bytes signature(80);
    std::size_t size = signature.size();
    CHECK(EVP_DigestSign(context.get(), signature.data(), &size, as_bytes(message).data(), message.size()) == 1);
    signature.resize(size);
    return {method, target, {{"Authorization", certificate + "." + to_base64(as_text(signature))}}, body};
  }

  TestReply call(const x509::Identity& caller, const std::string& method, const std::string& target,
                 const std::string& body = "") {
    return send(signed_request(caller, method, target, body));
  }

  static std::string request_for(const std::string& id, const std::string& key = x509::create_key()) {
    return x509::make_request(id, key).value();
  }

  static net::HttpRequest enrollment(const std::string& id, const std::string& password, Json body = Json::object()) {
    if (!body.contains("certificate_request")) body["certificate_request"] = request_for(id);
    return {"POST", "/api/v1/enroll", {{"Authorization", "Basic " + to_base64(id + ":" + password)}}, body.dump()};
  }

  x509::Identity enroll(const std::string& id, const std::string& password, Json body = Json::object()) {
    const std::string key = x509::create_key();
    body["certificate_request"] = request_for(id, key);
    const TestReply reply = send(enrollment(id, password, body));
    return {from_base64(reply.result.at("Cert").get<std::string>()).value(), key};
  }

  // Registers and enrols an identity whose password is "pw". `members` is a JSON object.
  x509::Identity add(const std::string& id, const char* members = "{}") {
    Json body = Json::parse(members);
    body.update({{"id", id}, {"secret", "pw"}});
    CHECK(call(admin, "POST", "/register", body.dump()).status == 201);
    return enroll(id, "pw");
  }

 private:
  TemporaryFolder folder_{"ca"};

 public:
  std::int64_t now_s = kStartS;
  Authority authority;
  x509::Identity admin;
};

}  // namespace hanse::fabric::ca
