// SPDX-License-Identifier: Apache-2.0
// Copyright the Hanse authors
// Crypto: hashes and signatures of either suite, whichever the group has.
#include "computing/precompiled/contract.hpp"
#include "crypto/vrf.hpp"

namespace hanse::precompiled {
namespace {

// The precompile of EIP-7951 does as much on another curve for 6,900. SM2 takes ten times as long here: up to a millisecond.
constexpr std::uint64_t kVerifySm2Gas = 45'000, kVerifyVrfGas = 13'800;

template <Hash (*hash)(BytesView)>
Result<void> hash_of_bytes(Call& call) {
  const auto data = TRY(call.arguments.text());
  call.results = to_bytes(hash(as_bytes(data)));
  return {};
}

// (bytes32 digest, bytes key, bytes32 r, bytes32 s) → (bool, address): false and nobody where it is not the key's signature.
Result<void> sm2_verify(Call& call) {
  TRY(call.charge(kVerifySm2Gas));
  const auto digest = call.arguments.number();
  const auto key = call.arguments.text();
  const auto r = call.arguments.number(), s = call.arguments.number();
  if (!key) return pass(key);
  for (const auto* number : {&digest, &r, &s})
    if (!*number) return pass(*number);
  Bytes signature = to_bytes(r->to_be());
  append(signature, s->to_be());
  append(signature, as_bytes(*key));
  const auto signer = recover(Suite::sm, digest->to_be(), signature);
  const U256 account = signer ? U256::from_be(address_of(Suite::sm, *signer)) : U256();
  return set_results(call, {U256(signer.has_value()), account});
}

// (bytes input, bytes key, bytes proof) → (bool, uint256 value)
Result<void> verify_vrf(Call& call) {
  TRY(call.charge(kVerifyVrfGas));
  const auto input = TRY(call.arguments.text());
  const auto key = TRY(call.arguments.text());
  const auto proof = TRY(call.arguments.text());
  const auto value = vrf_value(as_bytes(key), as_bytes(input), as_bytes(proof));
  return set_results(call, {U256(value.has_value()), value ? U256::from_be(*value) : U256()});
}

constexpr Function kCryptoFunctions[] = {
    {"sm3(bytes)", 0, hash_of_bytes<sm3>},
    {"keccak256Hash(bytes)", 0, hash_of_bytes<keccak256>},
    {"sm2Verify(bytes32,bytes,bytes32,bytes32)", 0, sm2_verify},
    {"curve25519VRFVerify(bytes,bytes,bytes)", 0, verify_vrf},
};

}  // namespace

Contract crypto_tools() { return {built_in(0x100a), kCryptoFunctions, Feature::system_contracts}; }

}  // namespace hanse::precompiled
