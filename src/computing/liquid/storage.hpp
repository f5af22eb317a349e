// SPDX-License-Identifier: Apache-2.0
// Copyright the Hanse authors
// The key-value storage of a Liquid contract. Entries are rows of the journal and cost what other rows cost.
#pragma once

#include "computing/precompiled/contract.hpp"

namespace hanse::liquid {

// The size of the buffer that Liquid passes to getStorage.
constexpr std::size_t kStorageReadSizeMax = 16U << 10;

// Returns an empty value if the key is absent. Fails if the value would overflow Liquid's buffer.
Result<Bytes> get_storage(precompiled::Call& call, const Address& contract, BytesView key);

// An empty value deletes the key. Liquid writes back every field that it borrowed mutably, so storing the current value
// counts as a read: it causes no conflict in parallel execution and is allowed in a static call.
Result<void> set_storage(precompiled::Call& call, const Address& contract, BytesView key, BytesView value);

}  // namespace hanse::liquid
