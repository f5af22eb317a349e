// SPDX-License-Identifier: Apache-2.0
// Copyright the Hanse authors
#include "server/process/genesis_check.hpp"

#include "protocol/consensus_kind.hpp"

namespace hanse::node {
namespace {

constexpr std::uint8_t kDigest = 0x30, kText = 0x31;  // beside the kinds of node/group/peers/envelope.cpp
constexpr std::size_t kTextBytesMax = 512u << 10;     // fits every frame; a longer genesis is cut
constexpr std::size_t kPeersMax = 4'096, kDifferenceBytesMax = 400;
constexpr std::string_view kTextAwaited = "the digests differ";

SharedBytes message_of(std::uint8_t kind, BytesView body) {
  Bytes message(1 + std::min(body.size(), kTextBytesMax), kind);
  std::ranges::copy(body.first(message.size() - 1), message.begin() + 1);
  return std::make_shared<const Bytes>(std::move(message));
}

}  // namespace

GenesisCheck::GenesisCheck(const Genesis& genesis, Send send, OnPeer notify_group)
    : consensus_(name_of(consensus_of(genesis.config.features))),
      text_(message_of(kText, as_bytes(genesis.to_text()))),
      digest_(message_of(kDigest, hash_of(genesis.config.suite, as_bytes(genesis.to_text())))),
      send_(std::move(send)),
      notify_group_(std::move(notify_group)) {}

// The peer's digest may have come before there was a way to answer it.
void GenesisCheck::on_peer(const NodeId& peer, bool is_connected) {
  std::unique_lock lock(mutex_);
  if (is_connected) connected_.insert(peer);
  else {
    connected_.erase(peer);
    differences_.erase(peer);
  }
  const bool differs = differences_.contains(peer);
  lock.unlock();
  if (is_connected) send_({&peer, 1}, differs ? text_ : digest_);
  update_group(peer);
}

bool GenesisCheck::passes(const NodeId& from, BytesView message) {
  if (message.empty() || (message[0] != kDigest && message[0] != kText)) {
    const std::lock_guard lock(mutex_);
    return !differences_.contains(from);
  }
  compare(from, message);
  update_group(from);
  return false;
}

void GenesisCheck::compare(const NodeId& from, BytesView message) {
  std::unique_lock lock(mutex_);
  if (std::ranges::equal(message, *digest_) ||
      (message.size() <= kTextBytesMax && std::ranges::equal(message, *text_))) {
    differences_.erase(from);
    return;
  }
  if (message.size() > 1 + kTextBytesMax || differences_.size() >= kPeersMax) return;
  const auto [entry, is_new] = differences_.try_emplace(from, kTextAwaited);
  if (message[0] == kText && entry->second == kTextAwaited) entry->second = difference_to(as_text(message.subspan(1)));
  lock.unlock();
  if (is_new) send_({&from, 1}, text_);
}

void GenesisCheck::update_group(const NodeId& peer) {
  const std::lock_guard in_order(notify_mutex_);
  std::unique_lock lock(mutex_);
  const bool is_heard = connected_.contains(peer) && !differences_.contains(peer);
  lock.unlock();
  if (is_heard ? heard_.insert(peer).second : heard_.erase(peer) != 0) notify_group_(peer, is_heard);
}

std::string GenesisCheck::difference_to(std::string_view theirs) const {
  const auto genesis = Genesis::parse(theirs);
  const std::string_view consensus = genesis ? name_of(consensus_of(genesis->config.features)) : consensus_;
  if (consensus != consensus_) return fmt::format("the consensus is {} here, {} there", consensus_, consensus);
  std::string words = genesis_difference(as_text(*text_).substr(1), theirs).substr(0, kDifferenceBytesMax);
  std::ranges::replace_if(words, [](char one) { return one < ' ' || one > '~'; }, '?');
  return words.empty() ? "the genesis files differ after the first 512 KiB" : words;
}

std::map<NodeId, std::string> GenesisCheck::differences() const {
  const std::lock_guard lock(mutex_);
  return differences_;
}

}  // namespace hanse::node
