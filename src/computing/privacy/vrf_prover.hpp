// SPDX-License-Identifier: Apache-2.0
// Copyright the Hanse authors
// The prover's side of crypto/vrf.hpp. A secret is any bytes, as in WeDPR.
#pragma once

#include "computing/privacy/random_source.hpp"

namespace hanse::privacy::vrf {

Bytes public_key(BytesView secret);
Bytes prove(BytesView secret, BytesView input, const RandomSource& random);

}  // namespace hanse::privacy::vrf
