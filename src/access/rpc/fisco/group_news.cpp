// SPDX-License-Identifier: Apache-2.0
// Copyright the Hanse authors
#include "access/rpc/fisco/group_news.hpp"

#include <algorithm>

#include "access/rpc/fisco/group_info.hpp"
#include "access/rpc/fisco/wire_message.hpp"
#include "codec/json_writer.hpp"

namespace hanse::rpc::fisco {
namespace {

std::string block_message(const std::string& group_id, const std::string& node_name, BlockNumber number) {
  JsonWriter json(128);
  json.begin_object().key("group").text(group_id).key("nodeName").text(node_name).key("blockNumber").number(number);
  const std::string payload = json.end_object().take();
  return encode({.type = WireType::block_news, .payload = payload});
}

std::string group_message(const std::string& json) { return encode({.type = WireType::group_news, .payload = json}); }

}  // namespace

GroupNews::GroupNews(GroupEndpoint group)
    : group_(std::move(group)),
      blocks_({.ask = ask_for_blocks(group_.feed),
               .tell =
                   [this](const Hash&, FeedDone done) {
                     group_.feed->send(port::GetGroupInfo{},
                                       [weak = weak_from_this(), done = std::move(done)](const auto& info) mutable {
                                         if (const auto self = weak.lock(); self && info) self->tell_of_next(*info);
                                         done(info.has_value());
                                       });
                   },
               .goes_on = [this] { return has_clients(); },
               .give_up = [this] { give_up(); }}) {}

void GroupNews::join(std::weak_ptr<const Listener> client, const Introduced& known) {
  {
    const std::lock_guard lock(mutex_);
    if (is_stopped_) {
      if (const auto listener = client.lock()) listener->tell(group_message(without_nodes(known.json)), {});
      return;
    }
    clients_.push_back({client, known.number});
    if (std::exchange(followed_, true)) {  // it may have gone on since the client was told
      const auto listener = client.lock();
      if (!listener) return;
      for (BlockNumber number = known.number + 1; number <= told_; ++number)
        listener->tell(block_message(group_.group_id, node_name_, number), {});
      if (known.json != json_) listener->tell(group_message(json_), {});
      return;
    }
    is_member_ = true, followed_to_ = told_ = known.number, json_ = known.json, node_name_ = known.node_name;
  }
  blocks_.begin(weak_from_this(), static_cast<std::uint64_t>(known.number));
}

void introduce(const port::Caller<port::NodePort>& node, const std::string& group_id,
               port::OneReply<Introduced> reply) {
  node->send(port::GetGroupInfo{}, [node, group_id, reply = std::move(reply)](const auto& info) mutable {
    if (!info) return reply(pass(info));
    node->send(port::GetHead{}, [group = Introduced{group_id, group_json(*info), info->node_name},
                                 reply = std::move(reply)](const auto& head) mutable {
      if (!head) return reply(pass(head));
      group.number = head->number;
      reply(std::move(group));
    });
  });
}

void GroupNews::join_later(std::weak_ptr<const Listener> client) {
  {
    const std::lock_guard lock(mutex_);
    const bool has_asked = !late_.empty();
    std::erase_if(late_, [](const auto& one) { return one.expired(); });
    late_.push_back(std::move(client));
    if (has_asked) return;
  }
  introduce(group_.feed, group_.group_id, [self = shared_from_this()](Result<Introduced> group) {
    std::unique_lock lock(self->mutex_);
    const auto late = std::exchange(self->late_, {});
    lock.unlock();
    if (!group) return;
    group->number = std::max<BlockNumber>(group->number - 1, 0);  // so that they are told of the latest block
    for (const auto& one : late) {
      if (const auto listener = one.lock()) listener->tell(group_message(group->json), {});
      self->join(one, *group);
    }
  });
}

void GroupNews::stop() {
  const std::lock_guard lock(mutex_);
  is_stopped_ = true;
  late_.clear();
  for (const Client& client : std::exchange(clients_, {}))
    if (const auto listener = client.listener.lock()) listener->tell(group_message(without_nodes(json_)), {});
}

bool GroupNews::has_clients() {
  const std::lock_guard lock(mutex_);
  std::erase_if(clients_, [](const Client& client) { return client.listener.expired(); });
  return followed_ = !clients_.empty();
}

void GroupNews::tell_of_next(const port::GetGroupInfo::Reply& info) {
  const std::lock_guard lock(mutex_);
  ++followed_to_;
  is_member_ = is_member(info.config, info.self);
  if (is_member_) tell_of_blocks(followed_to_);
  else told_ = std::max(told_, followed_to_);
  std::string json = group_json(info);
  if (json == json_) return;
  json_ = std::move(json);
  for (const Client& client : clients_)
    if (const auto listener = client.listener.lock()) listener->tell(group_message(json_), {});
}

void GroupNews::tell_up_to(BlockNumber number) {
  const std::lock_guard lock(mutex_);
  if (followed_ && is_member_) tell_of_blocks(number);
}

void GroupNews::tell_of_blocks(BlockNumber last) {
  while (told_ < last) {
    const std::string block = block_message(group_.group_id, node_name_, ++told_);
    for (const Client& client : clients_)
      if (const auto listener = client.listener.lock(); listener && told_ > client.known) {
        group_.traffic->bytes_out.add(block.size());
        listener->tell(block, {});
      }
  }
}

// Better no session than one that lacks something: who connects again learns where the chain is.
void GroupNews::give_up() {
  std::vector<Client> given_up;
  {
    const std::lock_guard lock(mutex_);
    given_up.swap(clients_);
    followed_ = false;
  }
  for (const Client& client : given_up)
    if (const auto listener = client.listener.lock()) listener->close();
}

}  // namespace hanse::rpc::fisco
