// SPDX-License-Identifier: Apache-2.0
// Copyright the Hanse authors
// A queue with one lane for each key, which pops from its lanes in turn. A lane may itself be a RoundRobin.
#pragma once

#include <deque>
#include <map>

namespace hanse::node {

template <class Item>
struct FifoLane {
  bool empty() const { return items.empty(); }
  Item pop() {
    Item item = std::move(items.front());
    items.pop_front();
    return item;
  }

  std::deque<Item> items;
};

template <class Key, class Lane>
class RoundRobin {
 public:
  // Returns the lane of a key. The caller must add an item to it.
  Lane& lane(const Key& key) {
    const auto [found, is_new] = lanes_.try_emplace(key);
    if (is_new) turns_.push_back(found);
    return found->second;
  }

  bool empty() const { return turns_.empty(); }

  auto pop() {
    const auto next = turns_.front();
    turns_.pop_front();
    auto item = next->second.pop();
    if (next->second.empty()) lanes_.erase(next);
    else turns_.push_back(next);
    return item;
  }

 private:
  std::map<Key, Lane> lanes_;
  std::deque<typename std::map<Key, Lane>::iterator> turns_;
};

}  // namespace hanse::node
