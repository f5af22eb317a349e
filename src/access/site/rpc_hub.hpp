// SPDX-License-Identifier: Apache-2.0
// Copyright the Hanse authors
// A node's side of its RPC services. It serves the groups' interfaces and the AMOP router, and pushes the state that
// the client APIs need. It has no socket. Endpoints may be called on different threads.
#pragma once

#include <deque>

#include "access/site/endpoint.hpp"
#include "access/site/messages.hpp"

namespace hanse::site {

struct ServedGroup {
  port::GroupPorts ports;
  std::function<BlockNumber()> number;  // of its latest block; asked for each reply
  std::function<bool()> is_serving;
  std::function<bool()> is_stopped = [] { return false; };
  port::GroupName name = {};
};

struct RpcOffer {
  std::vector<ServedGroup> groups;  // in the order of the node's hello
  amop::Broker* amop = nullptr;     // outlives the hub; the simulator has none
  std::function<std::vector<gateway::Neighbour>()> neighbours = [] { return std::vector<gateway::Neighbour>(); };
  bool runs_scripts = false;
};

// The hub must outlive its endpoints and the groups' last reply.
class RpcHub {
 public:
  RpcHub(RpcOffer offer, Registry& metrics, Log log)
      : offer_(std::move(offer)), log_(metrics, std::move(log)), groups_(offer_.groups.begin(), offer_.groups.end()) {}

  std::unique_ptr<Endpoint> join(std::shared_ptr<port::Channel> channel, std::string name);  // Adds a service.
  void add_group(ServedGroup group);  // A stopped group keeps its index.
  std::size_t service_count() const;
  void set_client_tls(net::TlsFiles files);  // for the port of FISCO BCOS's clients
  void set_client_access(ClientAccess access);

 private:
  class RpcEnd;
  const ServedGroup* group_at(std::size_t place) const;  // Returns null for an unknown index.

  const RpcOffer offer_;
  port::CallLog log_;
  mutable std::mutex mutex_;  // Guards the next four members.
  std::deque<ServedGroup> groups_;
  std::vector<std::shared_ptr<port::Channel>> channels_;
  ClientTls client_tls_;
  ClientAccess client_access_;
};

}  // namespace hanse::site
