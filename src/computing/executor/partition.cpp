// SPDX-License-Identifier: Apache-2.0
// Copyright the Hanse authors
#include "computing/executor/partition.hpp"

#include <algorithm>
#include <numeric>

#include "computing/executor/prefetch.hpp"
#include "storage/state/flat_map.hpp"

namespace hanse::executor {
namespace {

constexpr BlockNumber kRememberedBlocks = 1024;
constexpr std::size_t kRememberedMax = 4096;      // contracts
constexpr int kMispredictionsMax = 10;            // 2^10 blocks without a guess at most
constexpr std::size_t kSelector = 4, kWord = 32, kWordsRead = 4;

// Sets of parties that appear together in some transaction.
class Parties {
 public:
  explicit Parties(std::size_t count) {
    indices_.reserve(count);
    joined_.reserve(count);
  }
  std::uint32_t of(const Address& address) {
    const std::uint32_t known = indices_.find(address);
    if (known != state::kAbsent) return root(known);
    joined_.push_back(static_cast<std::uint32_t>(joined_.size()));
    return indices_.insert(address, 0);
  }
  void join(std::uint32_t a, std::uint32_t b) { joined_[root(b)] = root(a); }
  std::uint32_t root(std::uint32_t party) {
    while (joined_[party] != party) party = joined_[party] = joined_[joined_[party]];
    return party;
  }
  std::size_t size() const { return joined_.size(); }

 private:
  state::FlatMap<Address, std::uint32_t> indices_;   // an entry's index is the party's number
  std::vector<std::uint32_t> joined_;
};

// A word of the ABI that is an address: twelve zeros, and too large for an amount or an offset that anybody would pass.
std::optional<Address> named_in(BytesView word) {
  if (std::ranges::any_of(word.first(12), [](std::uint8_t byte) { return byte != 0; })) return std::nullopt;
  if (std::ranges::all_of(word.subspan(12, 8), [](std::uint8_t byte) { return byte == 0; })) return std::nullopt;
  return Address::of(word.last(20));
}

std::uint32_t parties_of(const Transaction& tx, Parties& parties, const Contention& contention, BlockNumber number, const Declared& declared) {
  if (!tx.to) return parties.of(tx.sender);
  const auto conflict_keys = declared(tx);
  // It has no nonce that its sender's others wait for: programs send all that they have with one key.
  const bool is_apart = conflict_keys && tx.kind == TransactionKind::native && tx.value.is_zero();
  const std::uint32_t party = parties.of(is_apart ? Address::of(BytesView(tx.hash).last(Address::kSize)) : tx.sender);
  if (tx.input.empty() || !tx.value.is_zero() || contention.is_contended(*tx.to, number))
    parties.join(party, parties.of(*tx.to));
  if (conflict_keys) {
    for (const ConflictKey& key : *conflict_keys) parties.join(party, parties.of(key));
    return party;
  }
  for (std::size_t word = 0; word < kWordsRead && kSelector + (word + 1) * kWord <= tx.input.size(); ++word)
    if (const auto named = named_in(BytesView(tx.input).subspan(kSelector + word * kWord, kWord)))
      parties.join(party, parties.of(*named));
  return party;
}

// The parties that weigh more than `weight_min`, heaviest first.
std::vector<std::uint32_t> heavy_parties(std::span<const std::uint64_t> weights, std::uint64_t weight_min) {
  std::vector<std::uint32_t> heavy;
  for (std::uint32_t party = 0; party < weights.size(); ++party)
    if (weights[party] > weight_min) heavy.push_back(party);
  std::ranges::stable_sort(heavy, std::greater(), [&](std::uint32_t party) { return weights[party]; });
  return heavy;
}

}  // namespace

bool Contention::is_contended(const Address& contract, BlockNumber number) const {
  if (contended_until_.empty()) return false;
  const auto known = contended_until_.find(contract);
  return known != contended_until_.end() && number < known->second;
}

void Contention::add_conflict(const Address& contract, BlockNumber number) {
  std::erase_if(contended_until_, [&](const auto& one) { return one.second <= number; });
  if (contended_until_.size() < kRememberedMax) contended_until_[contract] = number + kRememberedBlocks;
}

void Contention::mispredicted(BlockNumber number) {
  again_at_ = number + (BlockNumber{1} << mispredictions_);
  mispredictions_ = std::min(mispredictions_ + 1, kMispredictionsMax);
}

std::vector<std::vector<std::uint32_t>> partition(std::span<const Transaction* const> transactions,
                                                  std::size_t parts_max, const Contention& contention,
                                                  const GasHistory& gas_history, BlockNumber number,
                                                  const Declared& declared) {
  if (parts_max < 2) return {};
  Parties parties(2 * transactions.size());
  std::vector<std::uint32_t> party_of(transactions.size());
  for (std::size_t index = 0; index < transactions.size(); ++index) {
    prefetch_after(transactions, index);
    party_of[index] = parties_of(*transactions[index], parties, contention, number, declared);
  }
  std::vector<std::uint64_t> weights(parties.size());
  for (std::size_t index = 0; index < transactions.size(); ++index) {
    party_of[index] = parties.root(party_of[index]);
    weights[party_of[index]] += gas_history.expected_gas(*transactions[index]);
  }
  const std::uint64_t total = std::reduce(weights.begin(), weights.end());

  std::vector<std::uint64_t> loads(parts_max);
  std::vector<std::size_t> part_of(parties.size(), parts_max);
  const auto assign = [&](std::uint32_t party) {
    if (part_of[party] == parts_max) {
      part_of[party] = static_cast<std::size_t>(std::ranges::min_element(loads) - loads.begin());
      loads[part_of[party]] += weights[party];
    }
    return part_of[party];
  };
  // Longest processing time first. Parties below a sixteenth of a part are too light to be worth sorting.
  for (const std::uint32_t party : heavy_parties(weights, total / (16 * parts_max))) assign(party);
  std::vector<std::vector<std::uint32_t>> parts(parts_max);
  for (std::uint32_t index = 0; index < transactions.size(); ++index) parts[assign(party_of[index])].push_back(index);
  if (std::ranges::max(loads) * 10 > total * 9) return {};
  std::erase_if(parts, [](const auto& part) { return part.empty(); });
  return parts;
}

}  // namespace hanse::executor
