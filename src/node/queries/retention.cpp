// SPDX-License-Identifier: Apache-2.0
// Copyright the Hanse authors
// How far back this node can serve blocks, state and proofs.
#include "node/queries/node_service.hpp"
#include "storage/ledger/state_history.hpp"
#include "storage/ledger/trie_rows.hpp"

namespace hanse::node {
namespace {

// Returns the first block in [first, last] for which `is_kept` holds, or last + 1. Data is pruned oldest first.
BlockNumber oldest_kept(BlockNumber first, BlockNumber last, const std::function<bool(BlockNumber)>& is_kept) {
  while (first <= last) {
    const BlockNumber middle = first + ((last - first) / 2);
    if (is_kept(middle)) last = middle - 1;
    else first = middle + 1;
  }
  return first;
}

}  // namespace

void NodeService::handle(port::GetRetention, port::ReplyTo<port::GetRetention> reply) {
  const auto view = host_.view();
  const ledger::Head& head = view->head();
  port::GetRetention::Reply out{.head = head.number, .head_hash = head.ethereum_hash.value_or(head.header)};
  out.oldest_body = view->first_whole() > 1 ? view->first_whole() : 0;
  out.oldest_state =
      oldest_kept(0, head.number, [&](BlockNumber number) { return view->keeps_state_of(number).has_value(); });
  const BlockNumber oldest_proof = oldest_kept(out.oldest_state, head.number, [&](BlockNumber number) {
    return ledger::trie_root_at(*view, number).has_value();
  });
  if (oldest_proof <= head.number) out.oldest_proof = oldest_proof;
  const BlockNumber history = host_.config().history_blocks;
  if (history < ledger::kWholeHistory) out.state_blocks = history + 1;
  out.proof_blocks = std::min(history, ledger::kProvableBlocks) + 1;
  reply(out);
}

}  // namespace hanse::node
