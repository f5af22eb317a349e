// SPDX-License-Identifier: Apache-2.0
// Copyright the Hanse authors
// How long credentials must remain valid. `hanse doctor` and `hanse deploy` apply the same limits.
#pragma once

#include <cstdint>

namespace hanse::admin {

constexpr std::int64_t kCertificateDaysMin = 90;       // for a node's certificates in production
constexpr std::int64_t kClientCredentialDaysMin = 14;  // for a client's last API key or certificate

}  // namespace hanse::admin
