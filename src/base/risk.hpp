// SPDX-License-Identifier: Apache-2.0
// Copyright the Hanse authors
// What may go wrong if an operator overrides a refusal. A refusal names its risks in Error::risks, and a request
// carries the risks that the operator has accepted. Each check looks at its own risk only. docs/operate/risks.md
// describes them.
#pragma once

#include <cstdint>
#include <initializer_list>
#include <string_view>
#include <vector>

namespace hanse {

enum class Risk : std::uint8_t {
  outage,
  rollback,
  absent_members,
  data_loss,
  unseen_copy,
  double_vote,
  two_primaries,
  old_credentials,
  revoked_key,
  overwrite,
  version,
  outside_window,
  irreversible,
  lockout,
};
inline constexpr std::string_view kRiskNames[] = {
    "outage",          "rollback",    "absent-members", "data-loss", "unseen-copy",    "double-vote",  "two-primaries",
    "old-credentials", "revoked-key", "overwrite",      "version",   "outside-window", "irreversible", "lockout"};
constexpr std::string_view name_of(Risk risk) { return kRiskNames[static_cast<std::size_t>(risk)]; }

class Risks {
 public:
  constexpr Risks() = default;
  constexpr Risks(std::initializer_list<Risk> risks) {
    for (const Risk risk : risks) add(risk);
  }

  constexpr bool has(Risk risk) const { return (bits_ >> static_cast<int>(risk) & 1) != 0; }
  constexpr void add(Risk risk) { bits_ |= 1 << static_cast<int>(risk); }
  // Returns false if no risk has this name.
  bool add(std::string_view name);
  std::vector<std::string_view> names() const;
  bool operator==(const Risks&) const = default;

 private:
  std::uint16_t bits_ = 0;
};

}  // namespace hanse
