// SPDX-License-Identifier: Apache-2.0
// Copyright the Hanse authors
#include "node/group/peers/peers.hpp"

#include <algorithm>

#include "node/group/admission/recent_hints.hpp"
#include "node/group/peers/envelope.hpp"
#include "protocol/rotation.hpp"
#include "scheduling/sync/sources.hpp"

namespace hanse::node {
namespace {

constexpr std::size_t kGossipBytesMax = 1u << 20;  // of one message
constexpr std::size_t kServedBytesMax = 8u << 20;  // blocks of one reply; the first always goes
constexpr std::size_t kServedHintsMax = 50'000;    // 5.5 MB, which fit in a message with that many bytes of blocks
constexpr int kServingMax = 4;                     // replies being read at once; a request beyond is dropped
constexpr std::size_t kBodiesBytesMax = 8u << 20;  // per response; the peer requests the rest again
constexpr std::size_t kFewBytes = 64u << 10;       // faster to encode inline than to wake a thread

// A candidate that is about to take a seat needs the waiting transactions, or it would lead with an empty pool.
std::optional<NodeId> imminent_entrant(const ledger::LedgerView& view) {
  constexpr BlockNumber kBlocksAhead = 32;
  if (!is_rotation_due(view.config(), view.head().number + kBlocksAhead)) return std::nullopt;
  return view.config().candidates.front().node;
}

std::vector<TxHistory> histories_of(std::span<const Body> bodies, std::span<const TxHistory> histories) {
  std::vector<TxHistory> out;
  for (const Body& body : bodies) {
    const auto found = std::ranges::find(histories, body->identity, &TxHistory::hash);
    if (found == histories.end()) continue;
    out.push_back(*found);
    histories = {found + 1, histories.end()};
  }
  return out;
}

// A larger block may leave no room for hints in the message.
SharedBytes encode_with_hints(group::BlockReply reply, const RecentHints& recent) {
  std::size_t first_bytes = 0;
  for (const EncodedTransaction& tx : reply.blocks.front().transactions) first_bytes += tx.bytes.size();
  std::vector<TransactionHint> hints;
  if (first_bytes <= kServedBytesMax) hints = recent.find(reply.blocks);
  hints.resize(std::min(hints.size(), kServedHintsMax));
  return std::make_shared<const Bytes>(encode_blocks({std::move(reply), std::move(hints)}));
}

}  // namespace

void Peers::set_connected(const NodeId& peer, bool connected) {
  const std::lock_guard lock(connected_mutex_);
  if (connected) connected_.insert(peer);
  else connected_.erase(peer);
}

void Peers::send_to(std::span<const NodeId> peers, SharedBytes bytes) const {
  std::unique_lock lock(connected_mutex_);
  for (const NodeId& peer : peers)
    if (connected_.contains(peer)) bytes_out_.add(bytes->size());
  lock.unlock();
  network_.send(peers, std::move(bytes));
}

void Peers::broadcast(SharedBytes bytes) const {
  std::unique_lock lock(connected_mutex_);
  bytes_out_.add(bytes->size() * connected_.size());
  lock.unlock();
  network_.broadcast(std::move(bytes));
}

void Peers::send_to_sealers(SharedBytes bytes) const {
  const auto config = ledger_.view()->shared_config();
  std::vector<NodeId> others;
  others.reserve(config->sealers.size());
  for (const Sealer& sealer : config->sealers)
    if (sealer.node != self_) others.push_back(sealer.node);
  if (!others.empty()) send_to(others, std::move(bytes));
}

void Peers::send_to_listeners(SharedBytes bytes) const {
  const auto config = ledger_.view()->shared_config();
  if (const auto listeners = sync::listeners_of(*config, self_); !listeners.empty())
    send_to(listeners, std::move(bytes));
}

void Peers::gossip(const group::Gossip& gossip) const {
  const std::vector<Body> found = bodies_.find_all(gossip.hashes);
  const auto entrant = imminent_entrant(*ledger_.view());
  for (std::size_t first = 0; first < found.size();) {
    std::size_t last = first, bytes = 0;
    while (last < found.size() && last - first < kBodiesCountMax && (last == first || bytes < kGossipBytesMax))
      bytes += found[last++]->encoded.size();
    const auto batch = std::span(found).subspan(first, last - first);
    const auto message = std::make_shared<const Bytes>(
        encode_bodies(batch, false, gossip.submitted_ms, histories_of(batch, gossip.histories), hints_.find(batch)));
    send_to_sealers(message);
    if (entrant && *entrant != self_) send(*entrant, message);
    first = last;
  }
}

void Peers::serve_blocks(const group::ServeBlocks& request) {
  const int trees = ledger_.view()->config().rotation ? 2 : 1;  // at a rotation old and new listeners ask together
  if (serving_blocks_ >= trees * kServingMax || !is_member(request.to)) return;
  ++serving_blocks_;
  jobs_.post([this, request, view = ledger_.view()] {
    group::BlockReply reply;
    std::size_t bytes = 0;
    for (std::uint32_t i = 0; i < request.count && i < kBlocksCountMax; ++i) {
      auto block = view->certified_block(request.first + i);
      if (!block) {
        const Error& error = block.error();
        if (error.code == Code::not_supported)  // the peer backs off and tries another node
          log_.info("a lagging peer must sync from another node: {}", error.text);
        else if (error.code != Code::not_found) log_.error("cannot serve blocks: {}", error.text);
        break;
      }
      for (const EncodedTransaction& tx : block->transactions) bytes += tx.bytes.size();
      if (!reply.blocks.empty() && bytes > kServedBytesMax) break;
      reply.blocks.push_back(std::move(*block));
    }
    if (!reply.blocks.empty()) send(request.to, encode_with_hints(std::move(reply), hints_));
    --serving_blocks_;
  });
}

void Peers::serve_bodies(const NodeId& from, const group::BodyRequest& request) {
  if (!is_member(from)) return;
  std::vector<Body> found = bodies_.find_all(request.hashes);
  std::size_t count = 0, bytes = 0;
  while (count < found.size() && (count == 0 || bytes + found[count]->encoded.size() <= kBodiesBytesMax))
    bytes += found[count++]->encoded.size();
  if (count == 0) return;
  found.resize(count);
  const auto answer = [this, from, found = std::move(found)] {
    send(from, std::make_shared<const Bytes>(encode_bodies(found, true)));
  };
  if (bytes <= kFewBytes) return answer();
  if (!serving_bodies_.begin(from)) return;
  jobs_.post([this, from, answer] {
    answer();
    serving_bodies_.end(from);
  });
}

bool Peers::is_isolated() const {
  const auto config = ledger_.view()->shared_config();
  if (config->sealers.size() == 1 && is_sealer(*config, self_)) return false;  // No block is decided without it.
  const std::lock_guard lock(connected_mutex_);
  return std::ranges::none_of(connected_, [&](const NodeId& peer) { return hanse::is_member(*config, peer); });
}

bool Peers::is_member(const NodeId& node) const {
  const auto view = ledger_.view();
  return members_.contains(view->config(), view->head().number, node);
}

}  // namespace hanse::node
