// SPDX-License-Identifier: Apache-2.0
// Copyright the Hanse authors
#include "base/fuzz_target.hpp"
#include "services/light/epochs.hpp"

namespace hanse::light {
namespace {

// What a file is cut back to is whole, and leads to the same epoch. The seed is signed by the key 1.
FUZZ_TARGET(light_epochs, .per_byte = 128, .fixed = 1u << 20) {
  const GroupConfig first{.sealers = {{KeyPair::from_secret(Suite::standard, U256(1).to_be())->public_key}}};
  Epochs once(first), again(first);
  const std::size_t good = once.replay(input);
  CHECK(again.replay(input.first(good)) == good && again.present() == once.present());
}

}  // namespace
}  // namespace hanse::light
