// SPDX-License-Identifier: Apache-2.0
// Copyright the Hanse authors
// `hanse dev` leaves this empty file in a chain directory that it creates.
#pragma once

namespace hanse::admin {

inline constexpr const char* kDevelopmentMark = "/development-chain";

}  // namespace hanse::admin
