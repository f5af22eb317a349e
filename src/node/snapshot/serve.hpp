// SPDX-License-Identifier: Apache-2.0
// Copyright the Hanse authors
// Answers questions about snapshots. The state of the block that is asked for is pinned, so that it stands still while
// the chain goes on, until nobody has asked for it for a minute. Any thread.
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
    std::set<NodeId> askers;  // one that asks for another block has given this one up
  };
  Result<ledger::PinnedState> pinned(const std::shared_ptr<const ledger::LedgerView>& view, BlockNumber number,
                                     TimeMs now_ms, const NodeId& asker);

  const std::size_t answer_bytes_;
  std::mutex mutex_;
  std::map<BlockNumber, Pin> pins_;
};

}  // namespace hanse::node::snapshot
