// SPDX-License-Identifier: Apache-2.0
// Copyright the Hanse authors
#include "client/bench/population/traffic.hpp"

#include <cmath>
#include <numbers>

#include "base/check.hpp"
#include "base/hex.hpp"
#include "base/prng.hpp"
#include "client/bench/bench_calls.hpp"

namespace hanse::bench {
namespace {

double draw_fraction(Prng& prng) { return static_cast<double>(prng.next() >> 11) * 0x1p-53; }

// Rejection sampling needs no table. Rank k is proposed with weight ln(1 + 1/k), and accepted with a probability that
// corrects this weight to 1/k.
std::uint64_t draw_zipf(Prng& prng, std::uint64_t count) {
  const auto last = static_cast<double>(count);
  for (;;) {
    const double rank = std::floor(std::pow(last + 1, draw_fraction(prng)));
    const double acceptance = std::numbers::ln2 / (rank * std::log1p(1 / rank));
    if (rank <= last && draw_fraction(prng) < acceptance) return static_cast<std::uint64_t>(rank) - 1;
  }
}

sdk::Account account_of(const SecretKey& secret) {
  const auto account = sdk::Account::from_secret(Suite::standard, secret);
  CHECK(account);
  return *account;
}

}  // namespace

Result<Traffic> parse_traffic(std::string_view name) {
  if (name == "erc20") return Traffic::erc20;
  if (name == "transfer") return Traffic::transfer;
  if (name == "zipf") return Traffic::zipf;
  if (name == "swap") return Traffic::swap;
  return fail(Code::bad_request, "unknown workload: {}", name);
}

std::string describe_traffic(Traffic traffic, std::uint64_t accounts) {
  if (traffic == Traffic::swap) return fmt::format("swaps on {} pools", kPoolCount);
  return fmt::format("{} transfers to {} accounts, {}", traffic == Traffic::transfer ? "coin" : "ERC-20", accounts,
                     traffic == Traffic::zipf ? "Zipf-distributed" : "chosen uniformly");
}

Address account_address(std::uint64_t index) {
  const Hash hash = keccak256(U256(index).to_be());
  return Address::of(BytesView(hash).first(Address::kSize));
}

sdk::Account derive_account(std::string_view name) { return account_of(keccak256(as_bytes(name))); }

SecretKey derive_sender_secret(const Address& token, std::uint64_t index) {
  return keccak256(as_bytes(fmt::format("sender {} of {}", index, to_hex0x(token))));
}

sdk::Account derive_sender(const Address& token, std::uint64_t index) {
  return account_of(derive_sender_secret(token, index));
}

std::vector<std::uint64_t> choose_targets(Traffic traffic, std::uint64_t accounts, std::size_t count,
                                          std::uint64_t seed) {
  Prng prng(seed);
  const std::uint64_t choices = traffic == Traffic::swap ? kPoolCount : accounts;
  std::vector<std::uint64_t> targets(count);
  for (std::uint64_t& target : targets)
    target = traffic == Traffic::zipf ? draw_zipf(prng, choices) : prng.below(choices);
  return targets;
}

sdk::Web3Order make_order(Traffic traffic, const Address& token, const Address& target) {
  if (traffic == Traffic::transfer) return {.to = target, .value = 1, .gas_limit = kCoinTransferGas};
  if (traffic == Traffic::swap)
    return {.to = target, .input = contract_call("swap(uint256)", {U256(kSwapAmount)}), .gas_limit = kTrafficGasMax};
  return {.to = token,
          .input = contract_call("transfer(address,uint256)", {U256::from_be(target), U256(1)}),
          .gas_limit = kTrafficGasMax};
}

Reserves reserves_after(Reserves reserves, std::uint64_t count) {
  using Wide = unsigned __int128;
  constexpr Wide kAfterFee = Wide{kSwapAmount} * 997;
  for (std::uint64_t i = 0; i < count; ++i) {
    reserves.quote -=
        static_cast<std::uint64_t>(kAfterFee * reserves.quote / (Wide{reserves.base} * 1'000 + kAfterFee));
    reserves.base += kSwapAmount;
  }
  return reserves;
}

}  // namespace hanse::bench
