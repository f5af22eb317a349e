// SPDX-License-Identifier: Apache-2.0
// Copyright the Hanse authors
#include "computing/precompiled/privacy/proof_cache.hpp"

#include <map>
#include <mutex>

#include "base/check.hpp"
#include "computing/confidential/gas.hpp"
#include "computing/confidential/verifier.hpp"

namespace hanse::precompiled {
namespace {

constexpr std::size_t kGenerationSize = 16'384;  // ten blocks of transfers at the default gas limit

struct Verdict {
  std::optional<confidential::Check> failed;
};

class VerdictCache {
 public:
  std::optional<Verdict> find(const Hash& digest) {
    const std::lock_guard lock(mutex_);
    for (const auto* generation : {&newer_, &older_})
      if (const auto found = generation->find(digest); found != generation->end()) return found->second;
    return std::nullopt;
  }
  Verdict find_or_verify(const Hash& digest, const confidential::Claim& claim) {
    if (const auto known = find(digest)) return *known;
    const Verdict verdict{confidential::first_failed_check(claim)};
    const std::lock_guard lock(mutex_);
    if (newer_.size() == kGenerationSize) older_ = std::exchange(newer_, {});
    newer_.emplace(digest, verdict);
    ++verified_count_;
    return verdict;
  }
  std::uint64_t verified_count() {
    const std::lock_guard lock(mutex_);
    return verified_count_;
  }
  void clear() {
    const std::lock_guard lock(mutex_);
    newer_.clear();
    older_.clear();
  }

 private:
  std::mutex mutex_;
  std::map<Hash, Verdict> newer_, older_;
  std::uint64_t verified_count_ = 0;
};

VerdictCache& verdict_cache() {
  static VerdictCache cache;
  return cache;
}

thread_local ProofBatch* batch_of_thread = nullptr;

}  // namespace

Result<void> verify_once(const confidential::Claim& claim) {
  TRY(confidential::check_sizes(claim));
  const Hash digest = confidential::digest_of(claim);
  if (ProofBatch* batch = batch_of_thread) {
    batch->gas_ += confidential::gas_of(claim);
    if (batch->defers_ && !verdict_cache().find(digest)) {
      if (batch->digests_.insert(digest).second) batch->deferred_.push_back(claim);
      return {};
    }
  }
  if (const auto failed = verdict_cache().find_or_verify(digest, claim).failed)
    return confidential::failure_of(*failed);
  return {};
}

ProofBatch::ProofBatch() {
  CHECK(batch_of_thread == nullptr);
  batch_of_thread = this;
}

ProofBatch::~ProofBatch() { batch_of_thread = nullptr; }

bool ProofBatch::verify(std::size_t index) const {
  const confidential::Claim& claim = deferred_.at(index);
  return !verdict_cache().find_or_verify(confidential::digest_of(claim), claim).failed;
}

void ProofBatch::clear() {
  deferred_.clear();
  digests_.clear();
}

std::uint64_t verified_claim_count() { return verdict_cache().verified_count(); }
void clear_proof_cache() { verdict_cache().clear(); }

}  // namespace hanse::precompiled
