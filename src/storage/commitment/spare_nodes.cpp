// SPDX-License-Identifier: Apache-2.0
// Copyright the Hanse authors
#include "storage/commitment/spare_nodes.hpp"

namespace hanse::commitment {

void SpareNodes::add(NodePtr node, std::size_t lines) {
  if (lines < by_lines_.size()) by_lines_[lines].push_back(std::move(node));
}

void SpareNodes::add(SpareNodes more) {
  for (std::size_t lines = 0; lines < by_lines_.size(); ++lines) {
    std::vector<NodePtr>&own = by_lines_[lines], &other = more.by_lines_[lines];
    if (own.size() < other.size()) own.swap(other);
    own.insert(own.end(), std::move_iterator(other.begin()), std::move_iterator(other.end()));
  }
}

SpareNodes SpareNodes::take(std::size_t parts, std::size_t count_max) {
  SpareNodes taken;
  for (std::size_t lines = 0; lines < by_lines_.size(); ++lines) {
    std::vector<NodePtr>& nodes = by_lines_[lines];
    const auto first = nodes.end() - static_cast<std::ptrdiff_t>(std::min(nodes.size() / parts, count_max));
    taken.by_lines_[lines].assign(std::move_iterator(first), std::move_iterator(nodes.end()));
    nodes.erase(first, nodes.end());
  }
  return taken;
}

boost::intrusive_ptr<Node> SpareNodes::make(BytesView key, std::size_t row_size) {
  constexpr std::size_t kAhead = 3;
  const std::size_t lines = Node::lines_for(key.size(), row_size);
  if (lines >= by_lines_.size() || by_lines_[lines].empty()) return Node::make(key, row_size);
  std::vector<NodePtr>& nodes = by_lines_[lines];
  NodePtr spare = std::move(nodes.back());
  nodes.pop_back();
  if (nodes.size() >= kAhead) fetch(nodes[nodes.size() - kAhead].get(), lines);
  return Node::make(key, row_size, spare->has_one_owner() ? std::move(spare) : nullptr);
}

std::size_t SpareNodes::bytes() const {
  std::size_t all = 0;
  for (std::size_t lines = 0; lines < by_lines_.size(); ++lines) all += by_lines_[lines].size() * lines * kLineBytes;
  return all;
}

// Shrinks all size classes proportionally, so that an unused class cannot crowd out the others.
void SpareNodes::shrink_to(std::size_t bytes_max) {
  const std::size_t all = bytes();
  if (all <= bytes_max) return;
  for (std::vector<NodePtr>& nodes : by_lines_) nodes.resize(nodes.size() * bytes_max / all);
}

}  // namespace hanse::commitment
