// SPDX-License-Identifier: Apache-2.0
// Copyright the Hanse authors
// One source for all engines: each engine_*.cpp names its words and is compiled for its instructions. Such a source includes
// nothing that has an inline function which others use as well, unless it is always inlined or a template of those words: the
// linker keeps one copy of such a function, and it could be this one.
#pragma once

#include "crypto/simd/batch/pair_sums.hpp"
#include "crypto/simd/engine.hpp"
#include "crypto/simd/keccak_lanes.hpp"
#include "crypto/simd/known_sums.hpp"
#include "crypto/simd/recover_eights.hpp"
#include "crypto/simd/signer_tables.hpp"
#include "crypto/simd/sm3_lanes.hpp"
#include "crypto/simd/verify_eights.hpp"

namespace hanse::lanes {

// Rounding lives while numbers are multiplied.
template <class W, class Rounding, class KeccakWord, class Sm3Word>
struct EngineOf {
  static void recover(RecoverEight* eights, std::size_t count, const GeneratorTable& generator) {
    [[maybe_unused]] const Rounding rounding;
    EightsRecovery<W> recovery;
    recovery.recover(eights, count, generator);
  }
  template <class C>
  static void verify(VerifyEight* eights, std::size_t count, const GeneratorTable& generator) {
    [[maybe_unused]] const Rounding rounding;
    EightsVerification<Field<W, C>> verification;
    verification.verify(eights, count, generator);
  }
  static void verify_again(Group group, VerifyEight* eights, std::size_t count, const SignerTable* const* tables,
                           const SignerTable& generator) {
    [[maybe_unused]] const Rounding rounding;
    const auto verify = [&]<class C>() {
      SignerTables<Field<W, C>> walk;
      walk.verify(eights, count, tables, generator);
    };
    if (group == Group::secp256k1) verify.template operator()<Secp256k1>();
    else if (group == Group::p256) verify.template operator()<P256>();
    else verify.template operator()<Sm2>();
  }
  static void make_signer_tables(Group group, const VerifyEight& keys, SignerTable* const (&tables)[kLanes]) {
    [[maybe_unused]] const Rounding rounding;
    const auto make = [&]<class C>() {
      SignerTables<Field<W, C>> walk;
      walk.make(keys, tables);
    };
    if (group == Group::secp256k1) make.template operator()<Secp256k1>();
    else if (group == Group::p256) make.template operator()<P256>();
    else make.template operator()<Sm2>();
  }
  static void make_table(Group group, GeneratorTable& generator) {
    [[maybe_unused]] const Rounding rounding;
    make_generator_table<W>(group, generator);
  }
  static void make_known(Group group, const std::uint64_t (&point)[8], KnownPoint& known) {
    [[maybe_unused]] const Rounding rounding;
    const auto make = [&]<class C>() {
      KnownSums<Field<W, C>> sums;
      sums.make(point, known);
    };
    if (group == Group::secp256k1) make.template operator()<Secp256k1>();
    else if (group == Group::p256) make.template operator()<P256>();
    else make.template operator()<Sm2>();
  }
  static void add_known(Group group, KnownSum& sum) {
    [[maybe_unused]] const Rounding rounding;
    if (group == Group::secp256k1) KnownSums<Field<W, Secp256k1>>::add(sum);
    else if (group == Group::p256) KnownSums<Field<W, P256>>::add(sum);
    else KnownSums<Field<W, Sm2>>::add(sum);
  }
  static void add_pairs(Group group, const PairAdditions& job) {
    [[maybe_unused]] const Rounding rounding;
    const auto add = [&]<class C>() {
      PairSums<Field<W, C>> sums;
      sums.add(job);
    };
    if (group == Group::secp256k1) add.template operator()<Secp256k1>();
    else add.template operator()<Sm2>();
  }
  static void absorb(KeccakEight& states) {
    for (std::size_t lane = 0; lane < kLanes; lane += sizeof(KeccakWord) / 8) absorb_lanes<KeccakWord>(states, lane);
  }
  static void compress(Sm3Sixteen& sixteen) {
    for (std::size_t lane = 0; lane < 2 * kLanes; lane += sizeof(Sm3Word) / 4) compress_lanes<Sm3Word>(sixteen, lane);
  }
  static consteval Engine make(std::string_view name, std::size_t recovered_min, std::size_t verified_min,
                               std::size_t hashes_min, std::size_t hinted_min) {
    return {name,         recovered_min, verified_min,       hashes_min, hinted_min, recover,   verify<Sm2>,
            verify<P256>, verify_again,  make_signer_tables, make_table, make_known, add_known, add_pairs,
            absorb,       compress};
  }
};

}  // namespace hanse::lanes
