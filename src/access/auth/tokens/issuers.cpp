// SPDX-License-Identifier: Apache-2.0
// Copyright the Hanse authors
#include "access/auth/tokens/issuers.hpp"

#include <algorithm>

#include "access/auth/tokens/access_token.hpp"
#include "access/auth/tokens/discovery.hpp"
#include "access/auth/tokens/key_fetcher.hpp"
#include "base/text_encoding.hpp"

namespace hanse::auth {
namespace {

struct TrustedIssuer {
  IssuerSettings settings;
  KeySet file_keys = {};
  std::shared_ptr<KeyFetcher> fetcher = {};  // Null with a key file. Issuers::Impl::fetchers is the second owner.
};
using TrustedIssuers = std::vector<TrustedIssuer>;

// Several issuers may have the same `iss` and differ in their audience.
const TrustedIssuer* find_issuer(const TrustedIssuers& issuers, const Jwt& jwt) {
  const TrustedIssuer* found = nullptr;
  for (const TrustedIssuer& issuer : issuers) {
    if (jwt.claims()["iss"].string() != issuer.settings.issuer) continue;
    if (jwt.has_audience(issuer.settings.audience, issuer.settings.audience_claim)) return &issuer;
    found = &issuer;
  }
  return found;
}

struct TokenAttempt {
  Result<VerifiedToken> result;
  std::shared_ptr<KeyFetcher> fetcher = {};  // Set if newer keys might change the result.
  std::string key_id = {};
};

// The claims are checked first, so a token that is invalid anyway costs no signature check and no fetch.
TokenAttempt attempt_verification(const TrustedIssuers& issuers, std::string_view token, TimeMs now_ms) {
  const auto jwt = Jwt::parse(token);
  if (!jwt) return {pass(jwt)};
  const TrustedIssuer* issuer = find_issuer(issuers, *jwt);
  if (issuer == nullptr) return {fail(Code::refused, "the token's issuer (iss) is not trusted")};
  auto claims = check_access_claims(*jwt, issuer->settings, now_ms);
  if (!claims) return {pass(claims)};

  const std::optional<KeySet> keys = issuer->fetcher ? issuer->fetcher->keys() : issuer->file_keys;
  std::string key_id(jwt->key_id());
  if (!keys) {
    return {fail(Code::unreachable, "the node has not yet fetched the keys of the token's issuer"), issuer->fetcher,
            std::move(key_id)};
  }
  const auto signature = jwt->verify_signature(*keys);
  if (signature) return {std::move(claims)};
  if (signature.error().code != Code::not_found) return {pass(signature)};
  return {fail(Code::refused, "{}", signature.error().text), issuer->fetcher, std::move(key_id)};
}

}  // namespace

Result<void> check_issuer(const IssuerSettings& settings) {
  if (settings.issuer.empty()) return fail(Code::bad_config, "issuer is missing");
  if (settings.audience.empty()) return fail(Code::bad_config, "audience is missing");
  constexpr std::array<std::string_view, 5> kAudienceClaims{"aud", "client_id", "azp", "scope", "scp"};
  if (std::ranges::count(kAudienceClaims, settings.audience_claim) == 0)
    return fail(Code::bad_config, "audience_claim must be one of {}", fmt::join(kAudienceClaims, ", "));
  if (!settings.keys.empty()) {
    if (!settings.keys_url.empty()) return fail(Code::bad_config, "specify a key file or keys_url, but not both");
    const auto keys = KeySet::parse_file(settings.keys);
    if (!keys) return fail(Code::bad_config, "invalid key file: {}", keys.error().text);
    return {};
  }
  if (!settings.ca_pem.empty() && !settings.ca_pem.contains("CERTIFICATE-----"))
    return fail(Code::bad_config, "the CA file contains no PEM certificate");
  if (!settings.keys_url.empty()) {
    const auto url = check_provider_url(settings.keys_url);
    if (!url) return fail(Code::bad_config, "invalid keys_url: {}", url.error().text);
    return {};
  }
  if (const auto url = check_provider_url(settings.issuer); !url)
    return fail(Code::bad_config, "issuer cannot be used for OIDC discovery: {}", url.error().text);
  if (settings.issuer.contains('?')) return fail(Code::bad_config, "issuer must not contain a query");
  return {};
}

struct Issuers::Impl {
  std::shared_ptr<const TrustedIssuers> snapshot() const {
    const std::scoped_lock lock(mutex);
    return issuers;
  }

  // Returns the fetcher that `next` or the current issuers already have for this source, or starts one.
  std::shared_ptr<KeyFetcher> obtain_fetcher(const KeySource& source, const TrustedIssuers& next) {
    for (const TrustedIssuers* list : {&next, issuers.get()})
      for (const TrustedIssuer& issuer : *list)
        if (issuer.fetcher && issuer.fetcher->source() == source) return issuer.fetcher;
    return fetchers.emplace_back(std::make_shared<KeyFetcher>(source, limits, log, on_key_withdrawn));
  }

  Log log;
  std::function<void()> on_key_withdrawn;
  FetchLimits limits;

  mutable std::mutex mutex;
  std::shared_ptr<const TrustedIssuers> issuers = std::make_shared<TrustedIssuers>();  // shared with verifications
  // A fetcher stays here until its thread has finished. configure() therefore never waits for a callback, which might
  // need a lock that the caller holds.
  std::vector<std::shared_ptr<KeyFetcher>> fetchers;
};

Issuers::Issuers(Log log, std::function<void()> on_key_withdrawn, FetchLimits limits)
    : impl_(std::make_unique<Impl>()) {
  impl_->log = std::move(log);
  impl_->on_key_withdrawn = std::move(on_key_withdrawn);
  impl_->limits = limits;
}

Issuers::~Issuers() {
  for (const auto& fetcher : impl_->fetchers) fetcher->request_stop();
  for (const auto& fetcher : impl_->fetchers) fetcher->join();
}

void Issuers::configure(std::vector<IssuerSettings> issuers) {
  auto next = std::make_shared<TrustedIssuers>();
  for (IssuerSettings& settings : issuers) {
    TrustedIssuer& issuer = next->emplace_back(TrustedIssuer{std::move(settings)});
    if (!issuer.settings.keys.empty()) issuer.file_keys = KeySet::parse_file(issuer.settings.keys).value_or(KeySet());
  }
  const std::scoped_lock lock(impl_->mutex);
  for (TrustedIssuer& issuer : *next) {
    const IssuerSettings& settings = issuer.settings;
    if (!settings.keys.empty()) continue;
    issuer.fetcher = impl_->obtain_fetcher({settings.issuer, settings.keys_url, settings.ca_pem}, *next);
  }
  std::erase_if(impl_->fetchers, [](const auto& fetcher) { return fetcher->has_finished(); });
  for (const auto& fetcher : impl_->fetchers)
    if (std::ranges::count(*next, fetcher, &TrustedIssuer::fetcher) == 0) fetcher->request_stop();
  impl_->issuers = std::move(next);
}

void Issuers::verify(std::string_view token, TimeMs now_ms, Callback done) {
  TokenAttempt attempt = attempt_verification(*impl_->snapshot(), token, now_ms);
  if (!attempt.fetcher) {
    done(std::move(attempt.result));
    return;
  }
  const auto start = std::chrono::steady_clock::now();
  auto resume = [this, token = std::string(token), now_ms, start,
                 done = std::move(done)](const Result<void>& waited) mutable {
    const auto elapsed = std::chrono::floor<std::chrono::milliseconds>(std::chrono::steady_clock::now() - start);
    if (waited) done(verify_now(token, now_ms + elapsed.count()));
    else done(pass(waited));
  };
  attempt.fetcher->await_key(std::move(attempt.key_id), std::move(resume));
}

Result<VerifiedToken> Issuers::verify_now(std::string_view token, TimeMs now_ms) const {
  return attempt_verification(*impl_->snapshot(), token, now_ms).result;
}

std::vector<std::string> Issuers::problems() const {
  std::vector<std::string> sentences;
  const auto issuers = impl_->snapshot();
  for (const TrustedIssuer& issuer : *issuers) {
    const std::string problem = issuer.fetcher ? issuer.fetcher->problem() : "";
    if (problem.empty()) continue;
    sentences.push_back(
        fmt::format("cannot fetch the signing keys of issuer {}: {}", issuer.settings.name, printable(problem)));
  }
  return sentences;
}

}  // namespace hanse::auth
