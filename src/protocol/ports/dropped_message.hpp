// SPDX-License-Identifier: Apache-2.0
// Copyright the Hanse authors
#pragma once

namespace hanse {

// FISCO BCOS's sendTransaction has the same codes for a rejected transaction and for one that the pool dropped while
// the client waited. Only the latter has reached other nodes, so its message ends with this text.
inline constexpr char kDroppedFromPool[] = " (it was accepted, and then dropped from the pool)";

}  // namespace hanse
