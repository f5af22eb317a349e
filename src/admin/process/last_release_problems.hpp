// SPDX-License-Identifier: Apache-2.0
// Copyright the Hanse authors
// Release 0.4.0 reports its problems without a subject, so it is inferred from their text.
#pragma once

#include <string_view>

#include "node/failover/problem_subjects.hpp"
#include "protocol/ports/health_port.hpp"

namespace hanse::admin {

// Returns the subject that this release gives the same problem, or an empty string.
inline std::string_view subject_in_last_release(std::string_view text) {
  constexpr std::string_view kNoLink = "no link to the node at ";
  if (text.starts_with(kNoLink)) return text.substr(kNoLink.size(), text.find(": ") - kNoLink.size());
  if (text.starts_with("etcd has lost its data")) return failover::kEtcdLostData;
  const bool is_rejection = text.starts_with("cannot load the new certificates") ||
                            text.starts_with("the previous access policy is still in force");
  return is_rejection ? port::kRejectedFiles : "";
}

}  // namespace hanse::admin
