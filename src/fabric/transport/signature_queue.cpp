// SPDX-License-Identifier: Apache-2.0
// Copyright the Hanse authors
#include "fabric/transport/signature_queue.hpp"

#include "fabric/wire/envelopes.hpp"

namespace hanse::fabric {
namespace {

constexpr std::size_t kSpreadCountMin = 8, kSpreadBytesMin = 64u << 10;
constexpr std::size_t kBatchCountMax = 64, kBatchBytesMax = 256u << 10;
constexpr std::size_t kRequestOverheadBytes = 1u << 10, kRunningBytesMax = 32u << 20;
// A full batch always goes to the workers, so push() never runs a callback.
static_assert(kBatchCountMax >= kSpreadCountMin && kBatchBytesMax >= kSpreadBytesMin);

std::string sign_and_cache(const Signer& signer, std::string_view message, SignatureCache& cache) {
  const auto& key = signer.identity().p256_key;
  if (!key) return signer.sign({message});
  const Hash digest = sha256_of({message});
  const RawSignature signature = signer.sign_digest(digest).value();
  cache.add({*key, digest, signature});
  return der_of(signature);
}

}  // namespace

void SignatureQueue::check(const MspSet& msps, const std::string& signer, Message message, std::string signature,
                           Checked then) {
  IdentityPtr identity = msps.identify(signer).value_or(nullptr);
  if (identity && revoked_.contains(*identity)) identity = nullptr;
  push({std::move(message), std::move(identity), std::move(signature), std::nullopt,
        [then = std::move(then)](Request& done) mutable { then(std::move(done.identity)); }});
}

void SignatureQueue::sign(const Signer& signer, Message message, Signed then) {
  if (!signer.is_in_token()) {
    push({std::move(message), nullptr, "", signer,
          [then = std::move(then)](Request& done) mutable { then(std::move(done.signature)); }});
    return;
  }
  signer.sign_async({*message}, [&loop = loop_, &cache = cache_, &identity = signer.identity(), message,
                                 then = std::move(then)](Result<std::string> signature) mutable {
    loop.post([&cache, &identity, message, then = std::move(then), signature = std::move(signature)]() mutable {
      if (signature) cache.add({identity, {*message}, *signature});
      then(std::move(signature));
    });
  });
}

void SignatureQueue::push(Request request) {
  open_->bytes += request.message->size() + kRequestOverheadBytes;
  open_->requests.push_back(std::move(request));
  if (open_->requests.size() >= kBatchCountMax || open_->bytes >= kBatchBytesMax) flush();
  else if (!std::exchange(is_flush_due_, true))
    loop_.post([this] {
      is_flush_due_ = false;
      if (!open_->requests.empty()) flush();
    });
}

// Anyone can send a request, so if the workers are far behind, the loop does their batches instead of reading more.
void SignatureQueue::flush() {
  if (running_bytes_ > kRunningBytesMax)
    for (const BatchPtr& earlier : running_) compute_unless_claimed(earlier);
  const BatchPtr batch = running_.emplace_back(std::exchange(open_, std::make_shared<Batch>()));
  running_bytes_ += batch->bytes;
  if (batch->requests.size() >= kSpreadCountMin || batch->bytes >= kSpreadBytesMin) {
    jobs_->post([this, batch] { compute_unless_claimed(batch); });
    return;
  }
  batch->is_claimed.test_and_set();
  compute(*batch);
  finish(*batch);
}

void SignatureQueue::compute_unless_claimed(const BatchPtr& batch) {
  if (batch->is_claimed.test_and_set()) return;
  compute(*batch);
  loop_.post([this, batch] { finish(*batch); });
}

void SignatureQueue::compute(Batch& batch) const {
  std::vector<SignatureCheck> checks;
  for (Request& one : batch.requests) {
    if (one.signer) one.signature = sign_and_cache(*one.signer, *one.message, cache_);
    else if (one.identity) checks.emplace_back(*one.identity, MessageParts{*one.message}, one.signature);
  }
  cache_.check(checks);
  auto next = checks.begin();
  for (Request& one : batch.requests)
    if (one.identity && !*(next++)->is_valid) one.identity = nullptr;
}

void SignatureQueue::finish(Batch& batch) {
  batch.is_done = true;
  while (!running_.empty() && running_.front()->is_done) {
    std::vector<Request> requests = std::move(running_.front()->requests);
    running_bytes_ -= running_.front()->bytes;
    running_.pop_front();
    for (Request& one : requests) one.then(one);
  }
}

}  // namespace hanse::fabric
