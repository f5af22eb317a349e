// SPDX-License-Identifier: Apache-2.0
// Copyright the Hanse authors
#include "access/site/rpc_hub.hpp"

#include "access/amop/broker.hpp"

namespace hanse::site {
namespace {

constexpr std::size_t kClientsMax = 4'096;  // a port takes 1,024 connections
constexpr TimeMs kReadWithinMs = 120'000;   // The service disconnects a stalled client much sooner.

// The node's side of remote_broker.hpp. A client joins the router with its first message, and all leave with the link.
class BrokerServer final : public Endpoint {
 public:
  // `broker` outlives the endpoint.
  BrokerServer(amop::Broker& broker, std::shared_ptr<port::Channel> channel)
      : broker_(broker), channel_(std::move(channel)) {}

  void serve(const port::Head& head, BytesView body, port::RawReply reply) override {
    if (clients_.size() >= kClientsMax && head.request != AmopWire::index_of<Leave>())
      return port::refuse(reply, {Code::rate_limited, "too many AMOP clients on this RPC service"});
    AmopWire::serve(*this, head, body, std::move(reply));
  }

  void handle(Subscribe request, port::ReplyTo<Subscribe> reply) {
    if (broker_.subscribe(client(request.client), std::move(request.topics))) reply(std::monostate());
    else reply(fail(Code::rate_limited, "this node's message queue is full"));
  }
  void handle(Publish request, port::ReplyTo<Publish> reply) {
    broker_.request(client(request.client), std::move(request.message), std::move(reply));
  }
  void handle(Broadcast notice) { broker_.broadcast(client(notice.client), std::move(notice.message)); }
  void handle(Respond notice) { broker_.answer(client(notice.client), notice.number, std::move(notice.answer)); }
  void handle(const ProveKey& request, port::ReplyTo<ProveKey> reply) {
    auto topic = amop::decode_signed_topic(request.signed_topic);
    if (!topic) return reply(pass(topic));
    amop::Broker::Client& who = client(request.client);
    who.nonce = request.nonce;  // the service made the challenge
    broker_.prove(who, std::move(*topic), std::move(reply));
  }
  void handle(const SetList& request, port::ReplyTo<SetList> reply) {
    auto list = amop::decode_signed_list(request.signed_list);
    if (!list) return reply(pass(list));
    broker_.set_list(client(request.client), std::move(*list),
                     [reply = std::move(reply)](const Result<void>& taken) mutable {
                       reply(taken ? Result<std::monostate>() : pass(taken));
                     });
  }
  void handle(Leave notice) { clients_.erase(notice.client); }

 private:
  amop::Broker::Client& client(std::uint64_t id) {
    auto& known = clients_[id];
    if (known) return *known;
    const auto deliver = [channel = channel_, id](std::optional<std::uint64_t> number, const amop::Message& message,
                                                  amop::Read read) {
      ToRpcWire::call(*channel, Deliver{{id}, number, message}, kReadWithinMs,
                      [read = std::move(read)](const auto&) mutable { read(); });
    };
    known = broker_.join({deliver, std::bind_front(deliver, std::nullopt)});
    return *known;
  }

  amop::Broker& broker_;
  const std::shared_ptr<port::Channel> channel_;
  std::map<std::uint64_t, std::shared_ptr<amop::Broker::Client>> clients_;  // By the service's client ID.
};

}  // namespace

class RpcHub::RpcEnd final : public Endpoint {
 public:
  RpcEnd(RpcHub& hub, std::shared_ptr<port::Channel> channel, std::string name)
      : hub_(hub), channel_(std::move(channel)), name_(std::move(name)) {
    if (hub.offer_.amop) amop_ = std::make_unique<BrokerServer>(*hub.offer_.amop, channel_);
  }
  ~RpcEnd() override {
    const std::lock_guard lock(hub_.mutex_);
    std::erase(hub_.channels_, channel_);
  }

  void serve(const port::Head& head, BytesView body, port::RawReply reply) override {
    if (head.port == port::PortId::amop && amop_) return amop_->serve(head, body, std::move(reply));
    if (!reply) return;
    const ServedGroup* group = hub_.group_at(head.group);
    if (group == nullptr) return reply(fail(Code::group_not_found, "the node does not host this group"));
    port::serve(group->ports, hub_.offer_.runs_scripts, head, body,
                [group, &log = hub_.log_, head, name = name_, began = port::CallLog::Clock::now(),
                 reply = std::move(reply)](Result<port::EncodedReply> result) mutable {
                  if (result) result->number = group->number();
                  log.record(head, name, began, result);
                  reply(std::move(result));
                });
  }

  void tick() override {
    GroupStates now;
    while (const ServedGroup* group = hub_.group_at(now.states.size())) {
      now.states.push_back({group->number(), group->is_serving(), group->is_stopped()});
      now.groups.push_back(group->name);
    }
    if (now.states != states_.states) ToRpcWire::notify(*channel_, states_ = std::move(now));
    Neighbours around{hub_.offer_.neighbours()};
    if (around.processes != neighbours_.processes) ToRpcWire::notify(*channel_, neighbours_ = std::move(around));
  }

 private:
  RpcHub& hub_;
  const std::shared_ptr<port::Channel> channel_;
  const std::string name_;
  std::unique_ptr<Endpoint> amop_;
  GroupStates states_;  // As last sent to the service.
  Neighbours neighbours_;
};

// The TLS files are sent last, because the service becomes ready when it receives them.
std::unique_ptr<Endpoint> RpcHub::join(std::shared_ptr<port::Channel> channel, std::string name) {
  auto end = std::make_unique<RpcEnd>(*this, channel, std::move(name));
  end->tick();
  const std::lock_guard lock(mutex_);
  ToRpcWire::notify(*channel, client_access_);
  ToRpcWire::notify(*channel, client_tls_);
  channels_.push_back(std::move(channel));
  return end;
}

void RpcHub::add_group(ServedGroup group) {
  const std::lock_guard lock(mutex_);
  groups_.push_back(std::move(group));
}

const ServedGroup* RpcHub::group_at(std::size_t place) const {
  const std::lock_guard lock(mutex_);
  return place < groups_.size() ? &groups_[place] : nullptr;
}

std::size_t RpcHub::service_count() const {
  const std::lock_guard lock(mutex_);
  return channels_.size();
}

void RpcHub::set_client_access(ClientAccess access) {
  const std::lock_guard lock(mutex_);
  client_access_ = std::move(access);
  for (const auto& channel : channels_) ToRpcWire::notify(*channel, client_access_);
}

void RpcHub::set_client_tls(net::TlsFiles files) {
  const std::lock_guard lock(mutex_);
  client_tls_.files = std::move(files);
  for (const auto& channel : channels_) ToRpcWire::notify(*channel, client_tls_);
}

}  // namespace hanse::site
