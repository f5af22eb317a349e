// SPDX-License-Identifier: Apache-2.0
// Copyright the Hanse authors
#include "node/group/body_store.hpp"

#include <algorithm>

namespace hanse::node {
namespace {

constexpr std::size_t kPlaceBytes = 160;   // in the tables and the row of spare ones, with what the allocator adds

// Of memory: what takes little in its encoded form may be large as it stands here.
std::size_t bytes_of(const Transaction& tx) {
  std::size_t bytes = sizeof(Transaction) + kPlaceBytes + tx.encoded.size() + tx.input.size() + tx.abi.size();
  for (const AccessListEntry& entry : tx.access_list) bytes += sizeof(entry) + entry.slots.size() * sizeof(Hash);
  return bytes + tx.authorizations.size() * sizeof(Authorization);
}

}  // namespace

std::vector<const Transaction*> plain(std::span<const Body> bodies) {
  std::vector<const Transaction*> out;
  out.reserve(bodies.size());
  for (const Body& body : bodies) out.push_back(body.get());
  return out;
}

std::pair<BodyStore::Entry&, bool> BodyStore::insert(const Body& body) {
  const auto [at, is_new] = bodies_.try_emplace(body->identity, Entry{body});
  if (is_new) {
    bytes_ += bytes_of(*body);
    if (body->hash != body->identity) native_[body->hash] = body->identity;
  }
  return {at->second, is_new};
}

void BodyStore::make_spare(Entry& entry) {
  spare_.push_back(entry.body);
  entry.spare = left_spare_ + spare_.size();
  spare_bytes_ += bytes_of(*entry.body);
}

void BodyStore::make_room(std::size_t newest) {
  while (spare_bytes_ > spare_bytes_max_ && spare_.size() > newest) {
    const Body oldest = std::move(spare_.front());
    spare_.pop_front();
    ++left_spare_;
    spare_bytes_ -= bytes_of(*oldest);
    if (const auto at = bodies_.find(oldest->identity); at != bodies_.end() && at->second.spare == left_spare_) erase(at);
  }
}

void BodyStore::erase(Bodies::iterator at) {
  const Transaction& tx = *at->second.body;
  bytes_ -= bytes_of(tx);
  if (const auto native = native_.find(tx.hash); native != native_.end() && native->second == tx.identity)
    native_.erase(native);
  bodies_.erase(at);
}

void BodyStore::add(std::span<const Body> bodies) {
  const std::lock_guard lock(mutex_);
  for (const Body& body : bodies) {
    Entry& entry = insert(body).first;
    entry.spare = 0;  // waits, perhaps again
    entry.left_pool = false;
  }
}

std::size_t BodyStore::add_spare(std::span<const Body> bodies) {
  const std::lock_guard lock(mutex_);
  std::size_t bytes = 0, spare = 0;
  for (const Body& body : bodies) {
    bytes += bytes_of(*body);
    if (const auto [entry, is_new] = insert(body); is_new || entry.spare > 0) make_spare(entry), ++spare;
  }
  make_room(spare);
  return bytes;
}

Body BodyStore::find(const Hash& identity) const {
  const std::lock_guard lock(mutex_);
  const auto at = bodies_.find(identity);
  return at == bodies_.end() ? nullptr : at->second.body;
}

Body BodyStore::find_by_hash(const Hash& hash) const {
  const std::lock_guard lock(mutex_);
  const auto native = native_.find(hash);
  const auto at = bodies_.find(native == native_.end() ? hash : native->second);
  return at == bodies_.end() || at->second.left_pool ? nullptr : at->second.body;
}

std::vector<Body> BodyStore::find_all(std::span<const Hash> identities) const {
  std::vector<Body> found;
  found.reserve(identities.size());
  const std::lock_guard lock(mutex_);
  for (const Hash& identity : identities)
    if (const auto at = bodies_.find(identity); at != bodies_.end()) found.push_back(at->second.body);
  return found;
}

void BodyStore::drop(std::span<const Hash> identities) {
  const std::lock_guard lock(mutex_);
  for (const Hash& identity : identities)
    if (const auto at = bodies_.find(identity); at != bodies_.end() && at->second.spare == 0)
      make_spare(at->second), at->second.left_pool = true;
  make_room(0);
}

void BodyStore::stored(std::span<const Body> bodies) {
  const std::lock_guard lock(mutex_);
  for (const Body& body : bodies)
    if (const auto at = bodies_.find(body->identity); at != bodies_.end() && at->second.spare == 0)
      make_spare(at->second), make_room(0);
}

std::size_t BodyStore::size() const {
  const std::lock_guard lock(mutex_);
  return bodies_.size();
}

BodyStore::Memory BodyStore::memory() const {
  const std::lock_guard lock(mutex_);
  return {bytes_ - std::min(bytes_, spare_bytes_), spare_bytes_};
}

}  // namespace hanse::node
