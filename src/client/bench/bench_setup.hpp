// SPDX-License-Identifier: Apache-2.0
// Copyright the Hanse authors
// What stands before a load: accounts that own something, a contract if one is needed, and transactions signed ahead.
#pragma once

#include <string>
#include <vector>

#include "base/hex.hpp"
#include "client/bench/bench_load.hpp"

namespace hanse::bench {

inline const Address kDagTransfer = Address::of(*from_hex("000000000000000000000000000000000000100c"));   // FISCO BCOS's

enum class Workload { transfer, erc20, precompiled, flood };

// Who is given something: accounts first … first + count − 1 of an endless row, in an order that jumps about, each once before
// any of them twice.
struct Receivers {
  std::uint64_t first = 0, count = 1'000;
};

// `count` transactions of the test accounts and as many fresh ones as give each node equally many senders; a sender's
// transactions all go to one node. flood: each transaction is of an account of its own and moves nothing. erc20: of
// `token`, which the first test account holds, or of a new one. Errors: refused (what the node said), unreachable,
// bad_config (no funds).
Result<std::vector<SignedTransaction>> prepare_load(Workload workload, const Receivers& receivers,
                                                    const std::optional<Address>& token,
                                                    const std::vector<net::ServerUrl>& urls, std::size_t count,
                                                    std::string_view method);

// `count` transfers within the built-in contract, as FISCO BCOS clients send them: to native ports, in either suite. They may
// enter the next thousand blocks. Errors: as above.
Result<std::vector<SignedTransaction>> prepare_native_load(const std::string& group,
                                                           const std::vector<net::ServerUrl>& urls, std::size_t count);

}  // namespace hanse::bench
