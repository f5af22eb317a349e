// SPDX-License-Identifier: Apache-2.0
// Copyright the Hanse authors
// Transactions by identity, decoded once and shared: by admission, proposals in execution, the writer, and those that
// other nodes ask for. Shared ownership, because each of them lets go at its own time. A body that is in the ledger
// stays until newer ones need its place; the others stay until the pool names them, and so are bounded by the pool.
// Any thread; locks are short.
#pragma once

#include <atomic>
#include <boost/unordered/unordered_flat_map.hpp>
#include <deque>
#include <memory>
#include <mutex>
#include <span>
#include <vector>

#include "protocol/transaction.hpp"

namespace hanse::node {

using Body = std::shared_ptr<const Transaction>;
std::vector<const Transaction*> plain(std::span<const Body> bodies);

class BodyStore {
 public:
  explicit BodyStore(std::size_t spare_bytes_max) : spare_bytes_max_(spare_bytes_max) {}
  void bound_spare(std::size_t bytes_max) { spare_bytes_max_ = bytes_max; }

  void add(std::span<const Body> bodies);
  // Of blocks that are fetched and not executed: kept as those in the ledger are, but all of one call together, however much that
  // is: a block of which some are missing cannot run. Answers how many bytes they take.
  std::size_t add_spare(std::span<const Body> bodies);

  Body find(const Hash& identity) const;
  Body find_by_hash(const Hash& hash) const;                   // as clients know it
  std::vector<Body> find_all(std::span<const Hash> identities) const;   // those that are there, in order

  // They left the pool undecided, and are kept as those in the ledger are: another copy may be on its way to the pool.
  void drop(std::span<const Hash> identities);
  void stored(std::span<const Body> bodies);                   // in the ledger now

  std::size_t size() const;
  struct Memory { std::size_t waiting = 0, spare = 0; };       // bytes
  Memory memory() const;

 private:
  struct Entry {
    Body body;
    std::uint64_t spare = 0; // its place among all that were ever in spare_, from 1: dropped when that is needed; 0: it waits
    bool left_pool = false;  // undecided: clients are not told of it
  };
  // Each transaction is looked for here some ten times, among hundreds of thousands.
  using Bodies = boost::unordered_flat_map<Hash, Entry, std::hash<Hash>>;

  std::pair<Entry&, bool> insert(const Body& body);   // whether it is new
  void make_spare(Entry& entry);
  void make_room(std::size_t newest);       // so many of spare_ stay
  void erase(Bodies::iterator at);

  std::atomic<std::size_t> spare_bytes_max_;
  mutable std::mutex mutex_;
  Bodies bodies_;
  boost::unordered_flat_map<Hash, Hash, std::hash<Hash>> native_;   // hash → identity, where they differ
  std::deque<Body> spare_;                  // oldest first; one that came again stands here twice, and the later place counts
  std::uint64_t left_spare_ = 0;            // stood before them
  std::size_t bytes_ = 0;
  std::size_t spare_bytes_ = 0;
};

}  // namespace hanse::node
