// SPDX-License-Identifier: Apache-2.0
// Copyright the Hanse authors
#include "computing/executor/slot_prefetch.hpp"

#include <ranges>

#include "protocol/payment_id.hpp"

namespace hanse::executor {
namespace {

constexpr std::size_t kSelectorBytes = 4;
constexpr std::size_t kCallsMin = 24;  // Learning a function costs about as much as it saves for this many calls.
constexpr std::size_t kMissedMax = 64;
constexpr std::size_t kWordCount = 4;        // the sender and the first three arguments
constexpr std::uint8_t kPositionCount = 12;  // Mappings that are declared later are not recognised.

// The slot H(word ‖ position), where Solidity stores the word's entry of the mapping that is declared at `position`.
struct MappingEntry {
  std::size_t word;
  std::uint8_t position;
};

void add_preimage(Messages& preimages, const Transaction& call, const MappingEntry& entry) {
  const std::size_t at = preimages.bytes.size();
  preimages.bytes.resize(at + 2 * Hash::kSize);
  std::uint8_t* const word = &preimages.bytes[at];
  if (entry.word == 0) std::ranges::copy(call.sender.bytes, word + Hash::kSize - Address::kSize);
  else if (const std::size_t end = kSelectorBytes + entry.word * Hash::kSize; end <= call.input.size())
    std::memcpy(word, &call.input[end - Hash::kSize], Hash::kSize);
  preimages.bytes.back() = entry.position;
  preimages.end_one();
}

// Returns the key of each entry for each call.
auto keys_of(Suite suite, std::span<const Transaction* const> calls, std::span<const MappingEntry> entries) {
  Messages preimages;
  preimages.bytes.reserve(calls.size() * entries.size() * 2 * Hash::kSize);
  for (const Transaction* call : calls)
    for (const MappingEntry& entry : entries) add_preimage(preimages, *call, entry);
  std::vector<Hash> slots(preimages.ends.size());
  hash_each(suite, preimages, slots);
  return slots | std::views::transform([&](const Hash& slot) { return state::slot_key(*calls.front()->to, slot); }) |
         std::ranges::to<std::vector>();
}

}  // namespace

SlotPrefetch::SlotPrefetch(Suite suite, const state::StateReader& below,
                           std::span<const Transaction* const> transactions)
    : suite_(suite), below_(below) {
  std::vector<SlotKey> listed;
  std::map<std::pair<Address, std::uint32_t>, std::size_t> first_calls;
  for (std::size_t index = 0; index < transactions.size(); ++index) {
    const Transaction& tx = *transactions[index];
    for (const AccessListEntry& entry : tx.access_list) {
      if (entry.address == kPaymentIdAddress || entry.address == kPaymentDeadlineAddress) continue;  // not slots
      for (const Hash& slot : entry.slots) listed.push_back(state::slot_key(entry.address, slot));
    }
    if (transactions.size() < kCallsMin || !tx.to || tx.input.size() < kSelectorBytes) continue;
    const auto first = first_calls.try_emplace({*tx.to, read_be<std::uint32_t>(tx.input.data())}, index).first;
    calls_[first->second].push_back(&tx);
  }
  std::erase_if(calls_, [](const auto& function) { return function.second.size() < kCallsMin; });
  fetch(listed);
}

void SlotPrefetch::after_transaction(std::size_t index) {
  if (const auto function = missed_.empty() ? calls_.end() : calls_.find(index); function != calls_.end()) {
    const std::span<const Transaction* const> calls = function->second;
    const std::size_t word_count =
        std::min(kWordCount, 1 + (calls.front()->input.size() - kSelectorBytes) / Hash::kSize);
    std::vector<MappingEntry> candidates, read;
    for (std::size_t word = 0; word < word_count; ++word)
      for (std::uint8_t position = 0; position < kPositionCount; ++position) candidates.push_back({word, position});
    for (const auto& [entry, key] : std::views::zip(candidates, keys_of(suite_, calls.first(1), candidates)))
      if (std::ranges::contains(missed_, key)) read.push_back(entry);
    fetch(keys_of(suite_, calls.subspan(1), read));
  }
  missed_.clear();
}

// An error is ignored here, because a transaction that needs the slot will meet it again.
void SlotPrefetch::fetch(std::span<const SlotKey> keys) {
  if (keys.empty()) return;
  fetched_.reserve(fetched_.size() + keys.size());
  std::vector<Bytes> unknown;
  unknown.reserve(keys.size());
  for (const SlotKey& key : keys)
    if (fetched_.try_emplace(key).second) unknown.push_back(to_bytes(key));
  auto values = below_.get_all(unknown);
  for (std::size_t i = 0; i < unknown.size(); ++i) {
    if (values) fetched_[SlotKey::of(unknown[i])] = std::move((*values)[i]);
    else fetched_.erase(SlotKey::of(unknown[i]));
  }
}

Result<std::optional<Bytes>> SlotPrefetch::get(BytesView key) const {
  if (key.size() != SlotKey::kSize || key[0] != 's') return below_.get(key);
  if (const auto found = fetched_.find(SlotKey::of(key)); found != fetched_.end()) return found->second;
  if (missed_.size() < kMissedMax) missed_.push_back(SlotKey::of(key));
  return below_.get(key);
}

}  // namespace hanse::executor
