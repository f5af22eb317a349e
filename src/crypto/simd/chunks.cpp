// SPDX-License-Identifier: Apache-2.0
// Copyright the Hanse authors
#include "crypto/simd/chunks.hpp"

#include <memory>

#include "crypto/simd/arithmetic/scalars.hpp"

namespace hanse::lanes {

const GeneratorTable& generator_table(Group group, const Engine& engine) {
  const auto make = [&] {
    auto made = std::make_unique<GeneratorTable>();
    engine.make_generator_table(group, *made);
    return made;
  };
  if (group == Group::secp256k1) {
    static const auto table = make();
    return *table;
  }
  if (group == Group::sm2) {
    static const auto table = make();
    return *table;
  }
  static const auto table = make();
  return *table;
}

const SignerTable& generator_combs(Group group, const Engine& engine) {
  const auto make = [&](const Words256(&generator)[2]) {
    auto made = std::make_unique<SignerTable>();
    VerifyEight keys = {};
    put(keys.key_x, 0, number_of(generator[0])), put(keys.key_y, 0, number_of(generator[1]));
    engine.make_signer_tables(group, keys, {made.get()});
    return made;
  };
  if (group == Group::secp256k1) {
    static const auto table = make(Secp256k1::kGenerator);
    return *table;
  }
  if (group == Group::p256) {
    static const auto table = make(P256::kGenerator);
    return *table;
  }
  static const auto table = make(Sm2::kGenerator);
  return *table;
}

}  // namespace hanse::lanes
