// SPDX-License-Identifier: Apache-2.0
// Copyright the Hanse authors
// Tables of keys that sign again and again, as those of a group's clients do. From any thread.
#pragma once

#include <algorithm>
#include <array>
#include <boost/unordered/unordered_flat_map.hpp>
#include <memory>
#include <mutex>
#include <span>
#include <utility>

#include "base/seeded_hash.hpp"
#include "crypto/simd/engine.hpp"
#include "crypto/suite.hpp"

namespace hanse::lanes {

inline constexpr std::size_t kSignerTablesMax = 768;  // 24 MiB; further keys wait until one of these is forgotten

struct RepeatSigner {
  PublicKey key;
  SignerTable table;
};

// Id: what names a signer before its signature is checked. An SM2 signature carries the PublicKey; of secp256k1 somebody may have
// told the Address.
template <class Id>
class RepeatSigners {
 public:
  using SignerPtr = std::shared_ptr<const RepeatSigner>;
  using Named = std::pair<Id, PublicKey>;

  explicit RepeatSigners(Group group) : group_(group) {}

  std::vector<SignerPtr> find_all(std::span<const std::optional<Id>> ids);  // one for each; null: no table yet
  // These keys' signatures were found right without a table, one each.
  void count(std::span<const Named> signers, const Engine& engine);

 private:
  struct Signer {
    std::uint32_t signatures = 0;                     // without a table
    SignerPtr known;
  };
  struct IdHash {  // Seeded, because peers choose the IDs.
    std::size_t operator()(const Id& id) const { return seeded_hash(id); }
  };
  Signer& signer(const Id& id);
  void begin_generation();

  const Group group_;
  std::mutex mutex_;
  std::size_t table_count_ = 0, refused_count_ = 0;
  // A key that does not sign while many others do is forgotten.
  boost::unordered_flat_map<Id, Signer, IdHash> recent_, before_;
};

// For each lane of signatures whose `known` signers have tables; lanes without one have the last one's.
std::array<const SignerTable*, kLanes * kEightsMax> tables_of(const auto& signatures) {
  std::array<const SignerTable*, kLanes * kEightsMax> tables;
  for (std::size_t i = 0; i < tables.size(); ++i) tables[i] = &signatures[std::min(i, signatures.size() - 1)].known->table;
  return tables;
}

extern template class RepeatSigners<PublicKey>;
extern template class RepeatSigners<Address>;

}  // namespace hanse::lanes
