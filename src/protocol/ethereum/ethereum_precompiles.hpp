// SPDX-License-Identifier: Apache-2.0
// Copyright the Hanse authors
// Ethereum's precompiled contracts, with the names of EIP-7910.
#pragma once

#include <span>

#include "base/uint256.hpp"
#include "protocol/features.hpp"
#include "protocol/types.hpp"

namespace hanse {

struct EthereumPrecompile {
  std::uint16_t number = 0;
  std::string_view name;

  Address address() const { return Address::of(BytesView(U256(number).to_be()).last(Address::kSize)); }
};

// Returns the precompiles of a group with these features.
inline std::span<const EthereumPrecompile> ethereum_precompiles(Features features) {
  static constexpr EthereumPrecompile kAll[] = {
      {0x01, "ECREC"},
      {0x02, "SHA256"},
      {0x03, "RIPEMD160"},
      {0x04, "ID"},
      {0x05, "MODEXP"},
      {0x06, "BN254_ADD"},
      {0x07, "BN254_MUL"},
      {0x08, "BN254_PAIRING"},
      {0x09, "BLAKE2F"},
      {0x0a, "KZG_POINT_EVALUATION"},
      {0x0b, "BLS12_G1ADD"},
      {0x0c, "BLS12_G1MSM"},
      {0x0d, "BLS12_G2ADD"},
      {0x0e, "BLS12_G2MSM"},
      {0x0f, "BLS12_PAIRING_CHECK"},
      {0x10, "BLS12_MAP_FP_TO_G1"},
      {0x11, "BLS12_MAP_FP2_TO_G2"},
      {0x100, "P256VERIFY"},  // since Osaka
  };
  return std::span(kAll).first(std::size(kAll) - (features.has(Feature::evm_osaka) ? 0 : 1));
}

}  // namespace hanse
