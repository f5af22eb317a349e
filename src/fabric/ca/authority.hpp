// SPDX-License-Identifier: Apache-2.0
// Copyright the Hanse authors
// Answers the requests of Fabric CA's REST API. It has no socket, thread or clock. Each request runs in one database
// transaction, which is durable before the response is returned. One thread at a time uses an Authority.
//
// Hashing a password is slow, so handle() never does it. It returns no response instead, and changes nothing. The
// caller then runs Exchange::hash_password(), on any thread, and passes the same Exchange to handle() again.
#pragma once

#include "base/log.hpp"
#include "fabric/ca/issuer.hpp"

namespace hanse::fabric::ca {

struct Exchange {
  net::HttpRequest request;
  std::int64_t now_s = 0;
  // Set for a local command, which can read the CA's key anyway. It needs no token and has every power.
  bool is_operator = false;

  void hash_password();

  // Only this module uses these.
  std::string password = {}, setting = {};
  std::optional<std::string> hash = {};
};

class Authority {
 public:
  // Errors: those of Issuer::load() and Registry::open().
  static Result<Authority> open(Settings settings, Log log = {});

  std::optional<net::HttpResponse> handle(Exchange& exchange);

  // Handles a request as the operator, hashing on this thread. Returns the response's `result`, or the error in full.
  Result<nlohmann::json> call_as_operator(const std::string& method, const std::string& target,
                                          const nlohmann::json& body);
  // Issues an enrolment certificate without asking for the identity's password.
  Result<std::string> issue_as_operator(const std::string& id, const std::string& signing_request);

  // Brings kRevocationFile up to date, as each request that revokes does. Errors: io, and those of the key's device.
  Result<void> write_revocation_file(std::int64_t now_s);

  const Settings& settings() const { return settings_; }
  const Issuer& issuer() const { return issuer_; }
  Registry& registry() { return registry_; }

 private:
  struct Outcome;
  std::optional<Outcome> run(Exchange& exchange);

  Settings settings_;
  Log log_;
  Issuer issuer_;
  Registry registry_;
};

net::HttpResponse error_response(const Error& error);

}  // namespace hanse::fabric::ca
