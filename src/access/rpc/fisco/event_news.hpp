// SPDX-License-Identifier: Apache-2.0
// Copyright the Hanse authors
// A group's events, told to the clients that subscribed: one message for each block that has some, in order, each once.
// Those in step with the chain are told together, and a block's logs are read once for all of them. Who begins in the
// past is behind: such are led on in turns, one question to the node at a time, and none faster than its client reads.
// Any thread.
#pragma once

#include <atomic>
#include <deque>
#include <memory>
#include <mutex>
#include <vector>

#include "access/rpc/client_traffic.hpp"
#include "access/rpc/feed.hpp"
#include "access/rpc/fisco/event_request.hpp"
#include "access/rpc/listener.hpp"

namespace hanse::rpc::fisco {

class EventNews : public std::enable_shared_from_this<EventNews> {
 public:
  using Client = std::weak_ptr<const Listener>;  // its subscriptions end with it
  using Answer = std::move_only_function<void(EventStatus)>;

  EventNews(port::Caller<port::NodePort> node, port::Caller<port::NodePort> feed,
            std::shared_ptr<ClientTraffic> traffic);  // as in GroupEndpoint

  // Instead of one of the same id that the client has.
  void subscribe(Client client, EventRequest request, Answer answer);
  EventStatus unsubscribe(const Client& client, std::string_view id);
  void stop();  // for good: each subscription ends with group_not_exist, and its client keeps the session

 private:
  struct Subscription {
    Client client;
    std::string id;
    port::GetLogs wanted;           // `first`: the next block to look at; it stays once in step
    std::deque<BlockNumber> found;  // before that one, with events that were not told yet
    BlockNumber blocks_at_once = 0;
    bool in_step = false;  // under the lock
    std::atomic<bool> ended = false;
    std::atomic<bool> told = false;                        // of an event
    std::shared_ptr<const auth::Confinement> confinement;  // Null unless the client is a confined reader.
    EventFormat format;

    std::string events_in(const BlockLogs& block) const;  // Empty if no log matches.
  };
  using SubscriptionPtr = std::shared_ptr<Subscription>;

  void begin(const SubscriptionPtr& one, BlockNumber head, Answer answer);
  SubscriptionPtr find(const Client& client, std::string_view id) const;  // null: none that goes on; under the lock
  void forget_ended();                                                    // under the lock
  bool has_subscriptions();
  void give_up();
  void end(const SubscriptionPtr& one, EventStatus status);
  void tell(const Listener& client, Subscription& one, const std::string& news,
            std::move_only_function<void()> gone = {});

  void tell_of_next(FeedDone done);
  void tell_all(BlockNumber number, const BlockLogs& block);

  void lead_on();  // those who are behind
  void take_step();
  SubscriptionPtr next_behind();
  void search(const SubscriptionPtr& one);
  void tell_found(const SubscriptionPtr& one);
  void step_done(const SubscriptionPtr& one);  // null: it comes again once its client has read
  void come_again(const SubscriptionPtr& one);

  const port::Caller<port::NodePort> node_, feed_;
  const std::shared_ptr<ClientTraffic> traffic_;
  std::mutex mutex_;  // of what follows, but for the last two
  std::vector<SubscriptionPtr> subscriptions_;
  std::deque<SubscriptionPtr> behind_;
  bool followed_ = false, asks_ = false, is_stopped_ = false;
  BlockNumber told_ = 0;  // to those in step
  Steps steps_;
  Feed blocks_;
};

}  // namespace hanse::rpc::fisco
