// SPDX-License-Identifier: Apache-2.0
// Copyright the Hanse authors
// Replaces a port's TLS context, so that an error in another file does not hold up a revocation.
#pragma once

#include "net/tls/tls.hpp"

namespace hanse::net {

// Sets `current` to `next`. If `next` is an error, it returns that error, and `current` keeps its certificates and CAs
// but gains the revocation lists that are beside its CA file now. `current` may be null.
Result<void> reload_tls(std::shared_ptr<const TlsContext>& current, Result<std::shared_ptr<const TlsContext>> next,
                        TlsPeers peers);

}  // namespace hanse::net
