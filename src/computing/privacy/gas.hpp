// SPDX-License-Identifier: Apache-2.0
// Copyright the Hanse authors
// What each operation costs a transaction: about 50 gas for a microsecond, as for the other built-in contracts. Every
// price follows from sizes alone, so it is known before the work. gas_bench.cpp measures them. They are consensus.
#pragma once

#include "computing/privacy/discrete_log_proofs.hpp"
#include "computing/privacy/pairing.hpp"
#include "computing/privacy/ring_signature.hpp"

namespace hanse::privacy::gas {

constexpr std::uint64_t kPointSum = 1'500;

std::uint64_t of_decoding(std::size_t text_size);
std::uint64_t of_paillier_sum(std::size_t ciphertext_size);
std::uint64_t of_proof(zkp::Kind kind);
std::uint64_t of_group_signature(const pairing::Curve& curve);
std::uint64_t of_ring_signature(const ring::Parameters& parameters, std::size_t member_count);

}  // namespace hanse::privacy::gas
