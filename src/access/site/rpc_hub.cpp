// SPDX-License-Identifier: Apache-2.0
// Copyright the Hanse authors
#include "access/site/rpc_hub.hpp"

#include "access/site/broker_server.hpp"

namespace hanse::site {

class RpcHub::RpcEnd final : public Endpoint {
 public:
  RpcEnd(RpcHub& hub, std::shared_ptr<port::Channel> channel, std::string name)
      : hub_(hub), channel_(std::move(channel)), name_(std::move(name)) {
    if (hub.offer_.amop) amop_ = serve_broker(*hub.offer_.amop, channel_);
  }
  ~RpcEnd() override {
    const std::lock_guard lock(hub_.mutex_);
    std::erase(hub_.channels_, channel_);
  }

  void serve(const port::Head& head, BytesView body, port::RawReply reply) override {
    if (head.port == port::PortId::amop && amop_) return amop_->serve(head, body, std::move(reply));
    if (!reply) return;
    if (head.group >= hub_.offer_.groups.size())
      return reply(fail(Code::group_not_found, "the node has no such group"));
    const ServedGroup& group = hub_.offer_.groups[head.group];
    port::serve(group.ports, hub_.offer_.runs_scripts, head, body,
                [&group, &log = hub_.log_, head, name = name_, began = port::CallLog::Clock::now(),
                 reply = std::move(reply)](Result<port::EncodedReply> result) mutable {
                  if (result) result->number = group.number();
                  log.record(head, name, began, result);
                  reply(std::move(result));
                });
  }

  void tick() override {
    GroupStates now;
    for (const ServedGroup& group : hub_.offer_.groups) now.states.push_back({group.number(), group.is_serving()});
    if (now.states != states_.states) ToRpcWire::notify(*channel_, states_ = std::move(now));
    Neighbours around{hub_.offer_.neighbours()};
    if (around.processes != neighbours_.processes) ToRpcWire::notify(*channel_, neighbours_ = std::move(around));
  }

 private:
  RpcHub& hub_;
  const std::shared_ptr<port::Channel> channel_;
  const std::string name_;
  std::unique_ptr<Endpoint> amop_;
  GroupStates states_;  // as the service was told
  Neighbours neighbours_;
};

// TLS comes last: with it the service is ready.
std::unique_ptr<Endpoint> RpcHub::join(std::shared_ptr<port::Channel> channel, std::string name) {
  auto end = std::make_unique<RpcEnd>(*this, channel, std::move(name));
  end->tick();
  const std::lock_guard lock(mutex_);
  ToRpcWire::notify(*channel, client_tls_);
  channels_.push_back(std::move(channel));
  return end;
}

std::size_t RpcHub::service_count() const {
  const std::lock_guard lock(mutex_);
  return channels_.size();
}

void RpcHub::set_client_tls(net::TlsFiles files) {
  const std::lock_guard lock(mutex_);
  client_tls_.files = std::move(files);
  for (const auto& channel : channels_) ToRpcWire::notify(*channel, client_tls_);
}

}  // namespace hanse::site
