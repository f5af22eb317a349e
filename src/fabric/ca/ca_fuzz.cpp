// SPDX-License-Identifier: Apache-2.0
// Copyright the Hanse authors
#include "base/fuzz_target.hpp"
#include "base/split.hpp"
#include "fabric/ca/fabric_ca_files.hpp"
#include "fabric/ca/test_authority.hpp"

// The input is a method, a target and a body, on three lines. The registrar signs it, so it reaches the handlers. No
// request may cause an internal error.
FUZZ_TARGET(fabric_ca_request, .per_byte = 512, .fixed = 16u << 20) {
  using namespace hanse::fabric::ca;
  auto lines = hanse::split(hanse::as_text(input), '\n');
  lines.resize(3);
  // Creating a CA costs far more than a request, so it is kept until a request changes it.
  static std::optional<TestAuthority> ca;
  if (!ca)
    ca.emplace(Settings{.allows_identity_removal = true, .allows_affiliation_removal = true, .pseudonyms_max = 10});
  Exchange exchange{ca->signed_request(ca->admin, lines[0], lines[1], lines[2]), ca->now_s};
  auto response = ca->authority.handle(exchange);
  if (!response) {
    exchange.hash_password();
    response = ca->authority.handle(exchange);
  }
  CHECK(response && Json::accept(response->body));
  CHECK(!response->body.contains(R"("message":"Internal error;)"));
  if (lines[0] != "GET" && response->status < 300) ca.reset();
}

// What a client can send before it is authenticated, and the times of a query.
FUZZ_TARGET(fabric_ca_credentials, .per_byte = 512, .fixed = 4u << 20) {
  using namespace hanse::fabric::ca;
  const std::string_view text = hanse::as_text(input);
  CHECK(!verify_token(text, {"GET", "/never-signed"}));
  if (const auto login = parse_basic_authorization(text)) CHECK(!login->id.contains(':'));
  if (const auto request = parse_signing_request(text)) CHECK(request->key && request->common_name.size() <= 64);
  if (const auto seconds = parse_duration_s(text)) CHECK(*seconds >= 0);
}

FUZZ_TARGET(fabric_ca_settings, .per_byte = 2048, .fixed = 32u << 20) {
  using namespace hanse::fabric::ca;
  if (const auto settings = parse_settings(hanse::as_text(input), "/ca"))
    CHECK(settings->password_cost >= 4 && settings->pseudonym_period_hours > 0 && !settings->key.empty());
  if (const auto config = parse_fabric_config(hanse::as_text(input))) CHECK(!config->database_file.empty());
}
