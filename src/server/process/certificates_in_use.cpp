// SPDX-License-Identifier: Apache-2.0
// Copyright the Hanse authors
#include "server/process/certificates_in_use.hpp"

#include <limits>
#include <map>

namespace hanse::node {

void CertificatesInUse::refresh(const NodeConfig& settings, Registry& metrics) {
  auto read = certificates_of(settings);
  if (!read) return;
  using Kind = NetworkFacts::Certificate::Kind;
  constexpr double kNever = std::numeric_limits<double>::infinity();
  std::map<Kind, double> first_s{{Kind::own, kNever}, {Kind::authority, kNever}};
  const std::lock_guard lock(mutex_);
  for (const NetworkFacts::Certificate& gone : certificates_) first_s[gone.kind] = kNever;
  for (const NetworkFacts::Certificate& one : *read)
    first_s[one.kind] =
        std::min(first_s.try_emplace(one.kind, kNever).first->second, static_cast<double>(one.until_ms) / 1000);
  for (const auto& [kind, at_s] : first_s)
    metrics
        .gauge("hanse_certificate_expiry_timestamp_seconds",
               "Earliest expiry time of the TLS certificates, CAs and revocation lists.",
               {{"certificate", kind == Kind::own         ? "own"
                                : kind == Kind::authority ? "authority"
                                                          : "revocation_list"}})
        .set(at_s);
  certificates_ = std::move(*read);
}

void CertificatesInUse::set_refusal(std::string why) {
  const std::lock_guard lock(mutex_);
  refusal_ = std::move(why);
}

std::pair<std::vector<NetworkFacts::Certificate>, std::string> CertificatesInUse::now() const {
  const std::lock_guard lock(mutex_);
  return {certificates_, refusal_};
}

}  // namespace hanse::node
