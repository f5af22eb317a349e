// SPDX-License-Identifier: Apache-2.0
// Copyright the Hanse authors
// Warns about certificates, CAs and revocation lists that expire soon.
#pragma once

#include <optional>
#include <string>

#include "node/group/peers/network.hpp"

namespace hanse::node {

// Describes the problem and how to fix it.
struct ExpiryProblem {
  bool is_over = false;  // True if sessions already fail because of it.
  std::string text, fix;
};
// Returns a problem if the certificate is not valid now or expires within 30 days.
std::optional<ExpiryProblem> expiry_problem(const NetworkFacts::Certificate& certificate, TimeMs now_ms);

}  // namespace hanse::node
