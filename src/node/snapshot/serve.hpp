// SPDX-License-Identifier: Apache-2.0
// Copyright the Hanse authors
// Serves snapshot requests. The requested block's state is pinned, so that it stays readable as the chain advances,
// until it has been idle for a minute. Thread-safe.
#pragma once

#include <map>
#include <mutex>
#include <set>

#include "node/snapshot/messages.hpp"
#include "storage/ledger/make_proof.hpp"

namespace hanse::node::snapshot {

class Server {
 public:
  explicit Server(std::size_t answer_bytes = kAnswerBytes) : answer_bytes_(answer_bytes) {}

  Answer answer(const std::shared_ptr<const ledger::LedgerView>& view, const Question& question, TimeMs now_ms,
                const NodeId& asker = {});
  void expire(TimeMs now_ms);

 private:
  struct Pin {
    ledger::PinnedState state;
    TimeMs asked_ms = 0;
    std::set<NodeId> askers;  // A peer is removed when it requests another block.
  };
  Result<ledger::PinnedState> pinned(const std::shared_ptr<const ledger::LedgerView>& view, BlockNumber number,
                                     TimeMs now_ms, const NodeId& asker);

  const std::size_t answer_bytes_;
  std::mutex mutex_;
  std::map<BlockNumber, Pin> pins_;
};

}  // namespace hanse::node::snapshot
