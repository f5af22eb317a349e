// SPDX-License-Identifier: Apache-2.0
// Copyright the Hanse authors
#include "crypto/signature_hints.hpp"

#include <algorithm>

#include "crypto/simd/verify_signers.hpp"

namespace hanse {

std::vector<Result<PublicKey>> recover_all(Suite suite, std::span<const SignedDigest> signatures,
                                           std::span<HintSlot> hints) {
  const auto engines = lanes::engines();
  const bool hints_matter = hints.size() >= kHintedBatchMin || std::ranges::any_of(hints, &HintSlot::is_wanted);
  if (engines.empty() || !hints_matter) return recover_all(suite, signatures);
  if (suite == Suite::standard) return lanes::recover_signers(signatures, engines.front(), hints).keys;
  return lanes::verify_signers(signatures, engines.front(), hints).keys;
}

}  // namespace hanse
