// SPDX-License-Identifier: Apache-2.0
// Copyright the Hanse authors
// Verifies and signs for an event loop. The requests of one iteration form a batch. The loop does a small batch itself,
// because waking a thread would cost more, and spreads a large one over the worker pool.
#pragma once
#include <atomic>
#include <deque>

#include "fabric/config/channel_config.hpp"
#include "fabric/transport/revoked_certificates.hpp"
#include "net/io.hpp"
#include "node/runtime/runtime.hpp"

namespace hanse::fabric {

// Use it only on the loop, and destroy it after the loop has stopped. Callbacks run later, on the loop.
class SignatureQueue {
 public:
  using Message = std::shared_ptr<const std::string>;  // The aliasing constructor avoids a copy of a large one.
  using Checked = std::move_only_function<void(IdentityPtr)>;
  using Signed = std::move_only_function<void(Result<std::string>)>;

  SignatureQueue(net::IoLoop& loop, node::Runtime& runtime, SignatureCache& cache, const RevokedCertificates& revoked)
      : loop_(loop), cache_(cache), revoked_(revoked), jobs_(runtime.jobs()) {}

  // Calls `then` with the signer, or with null if the signer is unknown or in revoked(), or the signature is invalid.
  // These callbacks run in request order.
  void check(const MspSet& msps, const std::string& signer, Message message, std::string signature, Checked then);
  // Also caches the signature as valid. Fails only if the key is in a token.
  void sign(const Signer& signer, Message message, Signed then);
  SignatureCache& cache() { return cache_; }
  const RevokedCertificates& revoked() const { return revoked_; }

 private:
  struct Request {
    Message message;
    IdentityPtr identity;  // Reset if its signature is invalid.
    std::string signature;
    std::optional<Signer> signer;  // Set if the signature is to be made.
    std::move_only_function<void(Request&)> then;
  };
  struct Batch {
    std::vector<Request> requests;
    std::size_t bytes = 0;
    std::atomic_flag is_claimed;  // Set by the thread that computes the batch.
    bool is_done = false;
  };
  using BatchPtr = std::shared_ptr<Batch>;

  void push(Request request);
  void flush();
  void compute_unless_claimed(const BatchPtr& batch);  // This and the next run on any thread.
  void compute(Batch& batch) const;
  void finish(Batch& batch);

  net::IoLoop& loop_;
  SignatureCache& cache_;
  const RevokedCertificates& revoked_;
  BatchPtr open_ = std::make_shared<Batch>();
  std::deque<BatchPtr> running_;
  std::size_t running_bytes_ = 0;
  bool is_flush_due_ = false;
  const std::unique_ptr<node::Jobs> jobs_;  // Destroyed first, because it waits for the jobs.
};

}  // namespace hanse::fabric
