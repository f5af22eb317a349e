// SPDX-License-Identifier: Apache-2.0
// Copyright the Hanse authors
// What a group's clients are told of its own accord: the number of each block, and the group itself once it has
// changed. The group is followed while there is a client, once for all of them. Any thread.
#pragma once

#include <memory>
#include <mutex>
#include <string>
#include <vector>

#include "access/rpc/feed.hpp"
#include "access/rpc/fisco/handshake.hpp"
#include "access/rpc/listener.hpp"
#include "access/rpc/server.hpp"

namespace hanse::rpc::fisco {

void introduce(const port::Caller<port::NodePort>& node, const std::string& group_id, port::OneReply<Introduced> reply);

class GroupNews : public std::enable_shared_from_this<GroupNews> {
 public:
  explicit GroupNews(GroupEndpoint group);

  // From now on the client hears of every block above the one that it knows, and of the group when it is another.
  void join(std::weak_ptr<const Listener> client, const Introduced& known);
  void join_later(std::weak_ptr<const Listener> client);  // once a node of the group is back, beginning with the group
  // Of every block up to this one, before an answer that shows it: an SDK asks next one of those nodes that told of the
  // latest block, and finds there what it has written.
  void tell_up_to(BlockNumber number);
  void stop();  // for good: the clients hear that the group has no node here, and keep their sessions

 private:
  struct Client {
    std::weak_ptr<const Listener> listener;
    BlockNumber known = 0;
  };

  bool has_clients();
  void tell_of_next(const port::GetGroupInfo::Reply& info);
  void tell_of_blocks(BlockNumber last);  // under the lock
  void give_up();

  const GroupEndpoint group_;
  std::mutex mutex_;  // of what follows
  std::vector<Client> clients_;
  std::vector<std::weak_ptr<const Listener>> late_;
  bool followed_ = false, is_stopped_ = false;
  // Outside the group a node tells of no blocks: an SDK sends transactions to the nodes that told of the latest one.
  bool is_member_ = true;
  BlockNumber followed_to_ = 0, told_ = 0;  // an answer may be ahead of the feed
  std::string json_, node_name_;  // the group as they know it, and what this node is called
  Feed blocks_;                   // needs no lock
};

}  // namespace hanse::rpc::fisco
