// SPDX-License-Identifier: Apache-2.0
// Copyright the Hanse authors
#include "access/rpc/fisco/group_directory.hpp"

#include "access/rpc/fisco/event_news.hpp"
#include "access/rpc/fisco/group_news.hpp"
#include "access/rpc/web3/filters.hpp"

namespace hanse::rpc::fisco {

GroupDirectory::GroupDirectory(std::uint32_t receipt_timeout_ms, Neighbours neighbours)
    : receipt_timeout_ms_(receipt_timeout_ms),
      groups_(std::make_shared<const Groups>(Groups{{}, std::move(neighbours)})) {}

void GroupDirectory::add(const GroupEndpoint& endpoint) {
  const auto news = std::make_shared<GroupNews>(endpoint);
  std::unique_lock lock(mutex_);
  Groups next = *groups_;
  next.groups.push_back({endpoint,
                         receipt_timeout_ms_,
                         {.node = endpoint.node, .filters = std::make_shared<web3::Filters>()},
                         news,
                         std::make_shared<EventNews>(endpoint.node, endpoint.feed, endpoint.traffic)});
  groups_ = std::make_shared<const Groups>(std::move(next));
  const auto clients = clients_;
  lock.unlock();
  for (const auto& client : clients)
    if (!client.expired()) news->join_later(client);
}

void GroupDirectory::remove(std::string_view group_id) {
  std::unique_lock lock(mutex_);
  Groups next = *groups_;
  std::erase_if(next.groups, [&](const Group& one) { return one.group_id == group_id; });
  const Snapshot before = std::exchange(groups_, std::make_shared<const Groups>(std::move(next)));
  lock.unlock();
  if (const Group* gone = before->find(group_id)) {
    gone->events->stop();
    gone->news->stop();
  }
}

GroupDirectory::Snapshot GroupDirectory::snapshot() const {
  const std::lock_guard lock(mutex_);
  return groups_;
}

GroupDirectory::Snapshot GroupDirectory::follow(std::weak_ptr<const Listener> client) {
  const std::lock_guard lock(mutex_);
  std::erase_if(clients_, [](const auto& one) { return one.expired(); });
  clients_.push_back(std::move(client));
  return groups_;
}

}  // namespace hanse::rpc::fisco
