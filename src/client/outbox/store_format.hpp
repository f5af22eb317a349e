// SPDX-License-Identifier: Apache-2.0
// Copyright the Hanse authors
// The format of an outbox's database (docs/internals/outbox.md). Opening an outbox migrates it to this format.
#pragma once

#include <cstdint>

namespace hanse::outbox {

constexpr std::int64_t kStoreFormat = 2;

}  // namespace hanse::outbox
