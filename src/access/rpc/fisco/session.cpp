// SPDX-License-Identifier: Apache-2.0
// Copyright the Hanse authors
#include "access/rpc/fisco/session.hpp"

#include <algorithm>

#include "access/rpc/checked_call.hpp"
#include "access/rpc/fisco/errors.hpp"
#include "access/rpc/fisco/wasm_port.hpp"
#include "access/rpc/web3/filters.hpp"
#include "protocol/contract_path.hpp"

namespace hanse::rpc::fisco {
namespace {

bool is_visible(const auth::ClientPtr& client, std::string_view group_id) {
  return !client || client->sees_group(group_id);
}

}  // namespace

GroupDirectory::GroupDirectory(std::uint32_t receipt_timeout_ms, Neighbours neighbours, bool is_wasm_port)
    : receipt_timeout_ms_(receipt_timeout_ms),
      is_wasm_port_(is_wasm_port),
      groups_(std::make_shared<const Groups>(Groups{{}, std::move(neighbours)})) {}

void GroupDirectory::add(GroupEndpoint endpoint) {
  if (is_wasm_port_) {
    endpoint.node = with_wasm_view(endpoint.node);
    endpoint.feed = with_wasm_view(endpoint.feed);
  }
  const auto news = std::make_shared<GroupNews>(endpoint);
  std::unique_lock lock(mutex_);
  Groups next = *groups_;
  next.groups.push_back({endpoint,
                         receipt_timeout_ms_,
                         {.node = endpoint.node, .filters = std::make_shared<web3::Filters>()},
                         news,
                         std::make_shared<EventNews>(endpoint.node, endpoint.feed, endpoint.traffic),
                         is_wasm_port_});
  groups_ = std::make_shared<const Groups>(std::move(next));
  const auto followers = followers_;
  lock.unlock();
  for (const Follower& one : followers)
    if (!one.listener.expired() && is_visible(one.client, endpoint.group_id)) news->join_later(one.listener);
  close_dependants(endpoint.group_id);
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
    close_dependants(group_id);
  }
}

void GroupDirectory::close_on_change(std::string group_id, std::weak_ptr<const Listener> listener) {
  const std::lock_guard lock(mutex_);
  std::erase_if(dependants_, [](const auto& one) { return one.second.expired(); });
  dependants_.emplace_back(std::move(group_id), std::move(listener));
}

void GroupDirectory::close_dependants(std::string_view group_id) {
  std::unique_lock lock(mutex_);
  const auto dependants = dependants_;
  lock.unlock();
  for (const auto& [id, weak] : dependants)
    if (const auto listener = weak.lock(); listener && id == group_id) listener->close();
}

GroupDirectory::Snapshot GroupDirectory::snapshot() const {
  const std::lock_guard lock(mutex_);
  return groups_;
}

GroupDirectory::Snapshot GroupDirectory::follow(std::weak_ptr<const Listener> listener, auth::ClientPtr client) {
  const std::lock_guard lock(mutex_);
  std::erase_if(followers_, [](const Follower& one) { return one.listener.expired(); });
  followers_.push_back({std::move(listener), std::move(client)});
  return groups_;
}

void subscribe_to_events(const Groups& groups, const auth::ClientPtr& client, EventNews::Client listener,
                         EventRequest request, std::string_view text, EventNews::Answer answer) {
  const Group* group = groups.find(request.group_id);
  if (!request.paths.empty() && group && !group->is_wasm_port) request.status = EventStatus::invalid_params;
  if (request.status != EventStatus::ok) return answer(request.status);
  if (!check_message(client, {kSubscribeEvents.name, kSubscribeEvents.access, request.group_id}, 0, text))
    request.status = EventStatus::not_permitted;
  else if (!group) request.status = EventStatus::group_not_exist;
  if (request.status != EventStatus::ok) return answer(request.status);
  for (const std::string& path : request.paths)
    request.logs.addresses.push_back(contract_address_of_path(group->suite, path));
  if (client && client->is_confined())
    request.confinement = client->principal().confinement(group->suite, request.group_id);
  group->events->subscribe(std::move(listener), std::move(request), std::move(answer));
}

// A handshake whose answer is being gathered, group by group.
struct Session::Greeting {
  std::string sequence;
  std::uint16_t extension = 0;
  int version = 0;
  std::vector<Introduced> groups;
  MessageReply reply;
  bool joins = true;
  GroupDirectory::Snapshot listed;
  std::size_t asked = 0;  // groups
};

Session::Session(std::shared_ptr<const Served> served, Listener listener, std::string peer, auth::ClientPtr client)
    : served_(std::move(served)),
      listener_(std::make_shared<const Listener>(std::move(listener))),
      client_(std::move(client)),
      mailbox_(served_->amop, listener_, client_),
      peer_(std::move(peer)) {}

void Session::receive(std::string_view bytes, MessageReply reply) {
  const auto message = decode_wire(bytes);
  if (!message) return close(message.error());
  switch (message->type) {
    case WireType::handshake:
      return shake_hands(*message, std::move(reply));
    case WireType::event_subscribe:
      return subscribe(*message, std::move(reply));
    case WireType::event_unsubscribe:
      return unsubscribe(*message, std::move(reply));
    case WireType::amop_subscribe:
      return close_unless(mailbox_.subscribe(*message));
    case WireType::amop_request:
      return mailbox_.request(*message, std::move(reply));
    case WireType::amop_broadcast:
      return close_unless(mailbox_.broadcast(*message));
    case WireType::amop_answer:
      return mailbox_.answer(*message);
    case WireType::amop_challenge:
      return mailbox_.challenge(*message, std::move(reply));
    case WireType::amop_key:
      return mailbox_.show_key(*message, std::move(reply));
    case WireType::amop_list:
      return mailbox_.set_list(*message, std::move(reply));
    case WireType::rpc_request:
      return served_->jsonrpc.handle(
          message->payload,
          [request = WireMessage{.sequence = message->sequence, .extension = message->extension},
           reply = std::move(reply)](const std::string& answer) mutable {
            reply(encode_answer(request, WireType::rpc_answer, answer));
          },
          client_);
    default:
      return;  // of a newer client: it does not wait for an answer that it needs
  }
}

void Session::shake_hands(const WireMessage& message, MessageReply reply) {
  const auto version = agree_on_version(message.payload);
  if (!version) return close(version.error());
  if (const auto allowed = check_message(client_, {kHandshake.name, kHandshake.access}); !allowed) {
    close(allowed.error());
    return;
  }
  auto visible = std::make_shared<Groups>(*served_->groups->snapshot());
  std::erase_if(visible->groups, [this](const Group& group) { return !is_visible(client_, group.group_id); });
  introduce_next(std::make_shared<Greeting>(message.sequence, message.extension, *version, std::vector<Introduced>(),
                                            std::move(reply), !std::exchange(greeted_, true), std::move(visible)));
}

// A group whose node is away is left out while another one is there, and the client hears of it once it is back.
void Session::introduce_next(std::shared_ptr<Greeting> greeting) {
  if (greeting->asked == greeting->listed->groups.size()) return greet(*greeting);
  const GroupEndpoint& group = greeting->listed->groups[greeting->asked++];
  introduce(group.node, group.group_id, [self = shared_from_this(), greeting](Result<Introduced> one) {
    const bool is_last_chance = greeting->groups.empty() && greeting->asked == greeting->listed->groups.size();
    if (one) greeting->groups.push_back(std::move(*one));
    else if (is_last_chance || !is_away(one.error())) return self->close(one.error());
    self->introduce_next(greeting);
  });
}

// The answer leaves first: what comes before it the client throws away.
void Session::greet(Greeting& greeting) {
  const WireMessage request{.sequence = std::move(greeting.sequence), .extension = greeting.extension};
  greeting.reply(encode_answer(request, WireType::handshake, handshake_json(greeting.version, greeting.groups)));
  if (!greeting.joins) return;
  std::vector<const GroupNews*> joined;
  for (const Introduced& known : greeting.groups) {
    GroupNews& news = *greeting.listed->find(known.id)->news;
    news.join(listener_, known);
    joined.push_back(&news);
  }
  const GroupDirectory::Snapshot present = served_->groups->follow(listener_, client_);
  for (const Group& group : present->groups)
    if (std::ranges::count(joined, group.news.get()) == 0 && is_visible(client_, group.group_id))
      group.news->join_later(listener_);
}

std::shared_ptr<EventNews> Session::events_of(std::string_view group_id) const {
  const GroupDirectory::Snapshot present = served_->groups->snapshot();
  const Group* group = present->find(group_id);
  return group ? group->events : nullptr;
}

void Session::subscribe(const WireMessage& message, MessageReply reply) {
  EventRequest request = parse_subscribe(message.payload);
  auto answer = [id = request.id, head = WireMessage{.sequence = message.sequence, .extension = message.extension},
                 reply = std::move(reply)](EventStatus status) mutable {
    reply(encode_answer(head, WireType::event_subscribe, event_answer(id, status)));
  };
  subscribe_to_events(*served_->groups->snapshot(), client_, listener_, std::move(request), message.payload,
                      std::move(answer));
}

void Session::unsubscribe(const WireMessage& message, MessageReply reply) {
  const EventRequest request = parse_unsubscribe(message.payload);
  const auto events = events_of(request.group_id);
  EventStatus status = request.status;
  if (status == EventStatus::ok)
    status = events ? events->unsubscribe(listener_, request.id) : EventStatus::group_not_exist;
  reply(encode_answer(message, WireType::event_unsubscribe, event_answer(request.id, status)));
}

void Session::close_unless(const Result<void>& done) {
  if (!done) close(done.error());
}

void Session::close(const Error& why) {
  served_->log.warn("closed the session with {}: {}", peer_, why.text);
  listener_->close();
}

}  // namespace hanse::rpc::fisco
