// SPDX-License-Identifier: Apache-2.0
// Copyright the Hanse authors
// Which certificate, authority or revocation list ends soon, and who renews it.
#pragma once

#include <optional>
#include <string>

#include "node/group/peers/network.hpp"

namespace hanse::node {

// Why it is not valid, or will not be within 30 days, and what to do. None: it is.
struct ExpiryProblem {
  bool is_over = false;  // sessions fail for it
  std::string text, fix;
};
std::optional<ExpiryProblem> expiry_problem(const NetworkFacts::Certificate& certificate, TimeMs now_ms);

}  // namespace hanse::node
