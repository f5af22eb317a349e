// SPDX-License-Identifier: Apache-2.0
// Copyright the Hanse authors
// Hierarchical deterministic keys (BIP-32). No standard covers SM2. The SM suite uses the same construction on the SM2
// curve, as FISCO BCOS's Governance-Key does.
#pragma once

#include <string>
#include <vector>

#include "crypto/suite.hpp"

namespace hanse::bip32 {

constexpr std::uint32_t kHardened = 1u << 31;

using Path = std::vector<std::uint32_t>;

// Parses a path such as m/44'/60'/0'/0/0. The letter h also marks a hardened index. Errors: bad_key.
Result<Path> parse_path(std::string_view text);
std::string format_path(const Path& path);

// Returns the BIP-44 path of an Ethereum account, m/44'/60'/0'/0/INDEX.
Path account_path(std::uint32_t index);

// Errors: bad_key (the seed is not 16 to 64 bytes long, or the path leads to an invalid key).
Result<KeyPair> derive_key(Suite suite, BytesView seed, const Path& path);

}  // namespace hanse::bip32
