// SPDX-License-Identifier: Apache-2.0
// Copyright the Hanse authors
// Keeps a standby's state tries up to date (storage/ledger/trie_follower.hpp). It has a strand of its own, so no
// acknowledgement waits for a trie. The tries start with a catch-up or after a full transfer, and end when a full
// transfer begins or the process becomes primary.
//
// take() is thread-safe. Call the other functions on the pair's strand, or after that has stopped.
#pragma once

#include "node/failover/replicator.hpp"
#include "node/runtime/runtime.hpp"
#include "storage/ledger/trie_follower.hpp"

namespace hanse::failover {

class StandbyTries {
 public:
  using OnError = std::function<void(std::uint64_t copy, const Error& error)>;

  // It writes to a group's database only while it holds Replicator::pause_writes(). `on_error` runs on its strand.
  StandbyTries(node::Runtime& runtime, Replicator& replicator, std::map<std::string, std::size_t> cache_bytes,
               OnError on_error);
  ~StandbyTries();

  void start(std::uint64_t copy);
  void discard();  // Nothing is written after it returns. It does not wait for an update that is in progress.
  void finish();   // Like discard(), but first brings the tries up to date and keeps them for take().
  std::unique_ptr<ledger::TrieRows> take(const std::string& group);  // Returns null if there are none.

 private:
  struct Followers {
    std::uint64_t copy = 0;
    std::atomic<bool> has_ended = false;
    std::mutex advancing;  // Guards `of_group`.
    std::map<std::string, ledger::TrieFollower> of_group;
  };
  std::shared_ptr<Followers> current();
  std::chrono::milliseconds turn();
  Result<void> advance(Followers& followers);  // The caller holds `advancing`.

  Replicator& replicator_;
  const std::map<std::string, std::size_t> cache_bytes_;
  const OnError on_error_;
  std::mutex mutex_;                      // Guards the next two.
  std::shared_ptr<Followers> followers_;  // Shared with a turn that is in progress.
  std::map<std::string, std::unique_ptr<ledger::TrieRows>> finished_;
  const std::unique_ptr<node::Strand> strand_;
};

}  // namespace hanse::failover
