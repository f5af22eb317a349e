// SPDX-License-Identifier: Apache-2.0
// Copyright the Hanse authors
#include "node/group/health/expiry.hpp"

#include <fmt/chrono.h>

namespace hanse::node {
namespace {

using Certificate = NetworkFacts::Certificate;
using Kind = Certificate::Kind;

constexpr TimeMs kDayMs = 86'400'000, kWarnMs = 30 * kDayMs;

struct ExpiryWording {
  std::string subject, consequence, fix;
};

ExpiryWording wording_of(const Certificate& one) {
  switch (one.kind) {
    case Kind::own:
      return {one.file, "new TLS connections will fail", "hanse certificate renew " + one.folder};
    case Kind::authority:
      return {fmt::format("CA {} in {}", one.name, one.file),
              "new connections with certificates from this CA will fail",
              fmt::format("the operator of CA {} must run `hanse certificate new-authority DIR`; see "
                          "docs/operate/certificates.md",
                          one.name)};
    case Kind::revocation_list:
      return {fmt::format("the revocation list of {} in {}", one.name, one.file),
              "it still applies, but may lack recent revocations",
              fmt::format("have the operator of CA {} issue a new list with `hanse certificate revoke DIR`, then run "
                          "`hanse certificate install {} FILE`",
                          one.name, one.folder)};
  }
  return {};
}

}  // namespace

std::optional<ExpiryProblem> expiry_problem(const Certificate& certificate, TimeMs now_ms) {
  const auto [subject, consequence, fix] = wording_of(certificate);
  const TimeMs left = certificate.until_ms - now_ms;
  if (certificate.revoked)
    return ExpiryProblem{
        true, fmt::format("{} is revoked: peers reject this node", subject),
        fmt::format("to keep using this node, run `hanse certificate renew {} --new-key`", certificate.folder)};
  if (now_ms < certificate.from_ms)
    return ExpiryProblem{
        true,
        fmt::format("{} is not valid yet: it becomes valid in {} day(s), according to the local clock", subject,
                    (certificate.from_ms - now_ms) / kDayMs + 1),
        "check the system clock; if it is correct, " + (certificate.kind == Kind::own ? "run " + fix : fix)};
  if (left >= kWarnMs) return {};
  if (left > 0)
    return ExpiryProblem{
        false, fmt::format("{} expires in {} day{}", subject, left / kDayMs, left / kDayMs == 1 ? "" : "s"), fix};
  const auto date = fmt::gmtime(static_cast<std::time_t>(certificate.until_ms / 1000));
  return ExpiryProblem{certificate.kind != Kind::revocation_list,
                       fmt::format("{} expired on {:%FT%TZ}: {}", subject, date, consequence), fix};
}

}  // namespace hanse::node
