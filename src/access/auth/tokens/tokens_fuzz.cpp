// SPDX-License-Identifier: Apache-2.0
// Copyright the Hanse authors
#include "access/auth/tokens/access_token.hpp"
#include "access/auth/tokens/base64url.hpp"
#include "access/auth/tokens/discovery.hpp"
#include "access/auth/tokens/id_token.hpp"
#include "access/auth/tokens/siwe_message.hpp"
#include "access/auth/tokens/uri.hpp"
#include "access/auth/tokens/wallet_login.hpp"
#include "base/fuzz_target.hpp"
#include "base/text_encoding.hpp"
#include "protocol/checksum_address.hpp"

namespace hanse::auth {
namespace {

constexpr TimeMs kFuzzNowMs = 1'800'000'000'000;

// The private keys were discarded after they had signed the corpus, in which every token has the subject "seed".
constexpr std::string_view kFuzzKeys =
    R"({"keys":[{"kid":"RS256","kty":"RSA","n":"5VVUPgZhUHiDc1qVKqxHCL88hhgvCPEcDCbGvzxj2HKwUVwcDru-_2omLHhssMeiuN1)"
    R"(ALK6lcEo_RWcZAyz3EImzGriSfhlBMk6jZxD7IGpMsLxcdDhyp9UPO2LHqYhB0zEEH1QFblGhE0Laem1JayoEjIuFt3oV0ayv_hMUOsvmdiq)"
    R"(-dc4e_aaI62K3dEnF6-zAuIvdxC0qrWHBHoKJ5-A3cUxXR2UyG9GwhsdRf-NbfPlPV71PVLTaU48EICvgdEC9MQ3UaGRxNkAQosu_peey3Th)"
    R"(oFkkllgXU9wfFfs4h9r5zJTcpIQtbBTKrQXS3gZ_borCZPMMrT8bmNEOy1w","e":"AQAB"},{"kid":"ES256","kty":"EC","x":"dLiv)"
    R"(_369J9R0HcBB6puWK-BcPBvZ7lrk9Dz-ZjjD4po","y":"i0vRNlvR9VabiqNW1CpZrzXut9-NiemQIYFm_rFZpz4","crv":"P-256"},{")"
    R"(kid":"EdDSA","crv":"Ed25519","x":"eiEZY0r36K43TYeGv191Bsbm7Hmaeo4oqb_gScEJENI","kty":"OKP"}]})";

void check_fuzzed_token(std::string_view token) {
  static const KeySet keys = KeySet::parse_file(kFuzzKeys).value();
  const auto jwt = Jwt::parse(token);
  if (!jwt) {
    CHECK(jwt.error().code == Code::refused);
    return;
  }
  if (jwt->verify_signature(keys)) CHECK(jwt->subject() == "seed");
  const IssuerSettings issuer{.issuer = "iss", .audience = "aud", .groups_claim = "a.b.c", .accounts_claim = "scope"};
  const auto claims = check_access_claims(*jwt, issuer, kFuzzNowMs);
  if (!claims) return;
  CHECK(claims->expires_ms > kFuzzNowMs);
  CHECK(!claims->subject.empty() && printable(claims->subject) == claims->subject);
}

// Converts three lines to a token, so that the fuzzer can mutate JSON instead of base64.
std::string token_from_lines(std::string_view text) {
  std::string token;
  for (int part = 0; part < 2; ++part) {
    const std::string_view line = text.substr(0, text.find('\n'));
    token += encode_base64url(line) + ".";
    text.remove_prefix(std::min(text.size(), line.size() + 1));
  }
  return token + encode_base64url(text);
}

}  // namespace

FUZZ_TARGET(jwt, .per_byte = 256, .fixed = 2u << 20) {
  check_fuzzed_token(as_text(input));
  check_fuzzed_token(token_from_lines(as_text(input)));
}

FUZZ_TARGET(key_set, .per_byte = 256, .fixed = 2u << 20) {
  const auto file = KeySet::parse_file(as_text(input));
  const auto published = KeySet::parse_published(as_text(input));
  if (file) CHECK(!file->keys().empty());
  if (file && published && !JsonDocument::parse(decode_text(as_text(input), "").value()).value()["kty"].exists())
    CHECK(file->includes(*published) && published->includes(*file));
  for (const KeySet& keys : {file.value_or(KeySet()), published.value_or(KeySet())}) {
    for (const SigningKey& key : keys.keys()) {
      CHECK(!key.allows("none") && !key.allows("HS256"));
      CHECK(key.parameters().type != KeyType::rsa || key.parameters().modulus.size() >= 256);
    }
  }
}

FUZZ_TARGET(oidc_discovery, .per_byte = 256) {
  if (const auto groups = groups_in_user_info(as_text(input), "seed", "a.b")) CHECK(groups->size() < input.size());
  const auto metadata = parse_provider_metadata(as_text(input), "https://login.example");
  if (metadata) CHECK(metadata->keys_url.starts_with("https://") && is_uri(metadata->keys_url));
}

FUZZ_TARGET(siwe_message) {
  const std::string_view text = as_text(input);
  const auto message = parse_siwe_message(text);
  if (!message) return;
  const std::string origin = message->scheme.empty() ? message->domain : message->scheme + "://" + message->domain;
  CHECK(text.starts_with(fmt::format("{} wants you to sign in with your Ethereum account:\n{}\n\n", origin,
                                     checksum_address(Suite::standard, message->account))));
  CHECK(text.contains(fmt::format("\n\nURI: {}\nVersion: 1\n", message->uri)));
  CHECK(text.contains(fmt::format("\nNonce: {}\nIssued At: ", message->nonce)));
}

FUZZ_TARGET(wallet_token, .fixed = 2u << 20) {
  const WalletLogin login({.secret = "fuzz"});
  const auto session = login.verify(as_text(input), kFuzzNowMs);
  if (session) CHECK(login.token_for(*session) == as_text(input));
  if (input.size() < sizeof(TimeMs) + Address::kSize) return;
  const WalletSession issued{Address::of(input.subspan(sizeof(TimeMs))), read_be<TimeMs>(input.data())};
  const auto verified = login.verify(login.token_for(issued), kFuzzNowMs);
  CHECK(verified.has_value() == (issued.expires_ms > kFuzzNowMs));
  if (verified) CHECK(verified->account == issued.account && verified->expires_ms == issued.expires_ms);
}

}  // namespace hanse::auth
