// SPDX-License-Identifier: Apache-2.0
// Copyright the Hanse authors
#include "admin/layout/trust_bundle.hpp"

#include <algorithm>
#include <set>

#include "crypto/x509/x509.hpp"

namespace hanse::admin {

std::vector<std::string> split_certificates(std::string_view pem) {
  constexpr std::string_view kBegin = "-----BEGIN CERTIFICATE-----", kEnd = "-----END CERTIFICATE-----";
  std::vector<std::string> certificates;
  for (std::size_t begin = pem.find(kBegin); begin != pem.npos; begin = pem.find(kBegin)) {
    const std::size_t end = pem.find(kEnd, begin);
    if (end == pem.npos) break;
    certificates.push_back(std::string(pem.substr(begin, end + kEnd.size() - begin)) + "\n");
    pem.remove_prefix(end + kEnd.size());
  }
  return certificates;
}

std::string organisation_of(std::string_view authority) {
  constexpr std::string_view kEnd = "-ca";
  const std::size_t at = authority.rfind(kEnd);
  if (at == authority.npos || at == 0) return std::string(authority);
  const std::string_view rest = authority.substr(at + kEnd.size());
  const bool is_number = rest.size() > 1 && rest[0] == '-' && rest.find_first_not_of("0123456789", 1) == rest.npos;
  return std::string(rest.empty() || is_number ? authority.substr(0, at) : authority);
}

Result<std::string> add_authority(std::string_view bundle, std::string_view certificate) {
  TRY(x509::parse_certificate(certificate));
  std::string text(bundle);
  std::set<Hash> known;
  const std::vector<std::string> present = split_certificates(bundle);
  for (const std::string& each : split_certificates(fmt::format("{}\n{}", bundle, certificate))) {
    const auto parsed = TRY(x509::parse_certificate(each));
    if (known.insert(parsed.fingerprint).second && std::ranges::count(present, each) == 0)
      text += (text.empty() || text.ends_with('\n') ? "" : "\n") + each;
  }
  return text;
}

}  // namespace hanse::admin
