// SPDX-License-Identifier: Apache-2.0
// Copyright the Hanse authors
#include "crypto/simd/repeat_signers.hpp"

#include "crypto/simd/chunks.hpp"

namespace hanse::lanes {
namespace {

constexpr std::size_t kRecentMax = 1'024;    // keys
constexpr std::uint32_t kSignaturesMin = 8;  // one to eight tables take as long as some twenty signatures without
constexpr std::size_t kRefusedMax = 1'024;   // tables that were due; then keys that rest must give theirs up

bool names(const PublicKey& id, const PublicKey& key) { return id == key; }
bool names(const Address& id, const PublicKey& key) { return id == address_of(Suite::standard, key); }

}  // namespace

template <class Id>
std::vector<typename RepeatSigners<Id>::SignerPtr> RepeatSigners<Id>::find_all(std::span<const std::optional<Id>> ids) {
  std::vector<SignerPtr> found(ids.size());
  const std::lock_guard lock(mutex_);
  for (std::size_t i = 0; i < ids.size(); ++i) {
    if (!ids[i]) continue;
    if (const auto at = recent_.find(*ids[i]); at != recent_.end()) found[i] = at->second.known;
    else if (before_.contains(*ids[i])) found[i] = signer(*ids[i]).known;
  }
  return found;
}

template <class Id>
void RepeatSigners<Id>::count(std::span<const Named> signers, const Engine& engine) {
  std::vector<Named> due;
  {
    const std::lock_guard lock(mutex_);
    for (const Named& one : signers) {
      Signer& own = signer(one.first);
      if (own.known || ++own.signatures < kSignaturesMin) continue;
      own.signatures = 0;
      if (table_count_ + due.size() >= kSignerTablesMax) {
        if (++refused_count_ == kRefusedMax) begin_generation();
      } else if (!std::ranges::count(due, one) && names(one.first, one.second)) {
        due.push_back(one);
      }
    }
  }
  for (std::span<const Named> rest = due; !rest.empty(); rest = rest.subspan(std::min(kLanes, rest.size()))) {
    const auto eight = rest.first(std::min(kLanes, rest.size()));
    VerifyEight keys = {};
    std::shared_ptr<RepeatSigner> made[kLanes];
    SignerTable* tables[kLanes] = {};
    for (std::size_t lane = 0; lane < eight.size(); ++lane) {
      const BytesView key = eight[lane].second;
      put(keys.key_x, lane, U256::from_be(key.first(32))), put(keys.key_y, lane, U256::from_be(key.last(32)));
      made[lane] = std::make_shared<RepeatSigner>();
      made[lane]->key = eight[lane].second;
      tables[lane] = &made[lane]->table;
    }
    engine.make_signer_tables(group_, keys, tables);
    const std::lock_guard lock(mutex_);
    for (std::size_t lane = 0; lane < eight.size(); ++lane) {
      Signer& own = signer(eight[lane].first);
      if (!own.known && table_count_ < kSignerTablesMax) own.known = std::move(made[lane]), ++table_count_;
    }
  }
}

template <class Id>
RepeatSigners<Id>::Signer& RepeatSigners<Id>::signer(const Id& id) {
  if (const auto at = recent_.find(id); at != recent_.end()) return at->second;
  Signer known;
  if (const auto at = before_.find(id); at != before_.end()) {
    known = std::move(at->second);
    before_.erase(at);
  }
  if (recent_.size() == kRecentMax) begin_generation();
  return recent_[id] = std::move(known);
}

template <class Id>
void RepeatSigners<Id>::begin_generation() {
  for (const auto& forgotten : before_) table_count_ -= forgotten.second.known != nullptr;
  before_.swap(recent_);
  recent_.clear();
  refused_count_ = 0;
}

template class RepeatSigners<PublicKey>;
template class RepeatSigners<Address>;

}  // namespace hanse::lanes
