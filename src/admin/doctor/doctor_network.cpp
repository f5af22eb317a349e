// SPDX-License-Identifier: Apache-2.0
// Copyright the Hanse authors
#include <netdb.h>
#include <poll.h>
#include <sys/socket.h>
#include <unistd.h>

#include <algorithm>
#include <cerrno>
#include <cstring>
#include <future>
#include <map>
#include <nlohmann/json.hpp>

#include "access/rpc/server.hpp"
#include "access/sdk/client.hpp"
#include "admin/doctor/doctor.hpp"
#include "admin/layout/local_access.hpp"
#include "admin/layout/site_addresses.hpp"
#include "admin/process/monitoring_client.hpp"
#include "admin/process/node_client.hpp"
#include "admin/process/node_problems.hpp"
#include "admin/site/site_standby.hpp"
#include "base/display/name_list.hpp"
#include "base/hex.hpp"
#include "net/address.hpp"
#include "node/config/group_status.hpp"
#include "node/stores/closed_group.hpp"
#include "protocol/release_window.hpp"
#include "server/standby/stale_access.hpp"

namespace hanse::admin {
namespace {

constexpr int kAnswerWithinMs = 1'500;

// An address that getaddrinfo found, and a socket for it.
class Socket {
 public:
  Socket(const std::string& host, std::uint16_t port, bool to_listen) {
    addrinfo wanted{};
    wanted.ai_socktype = SOCK_STREAM;
    wanted.ai_flags = to_listen ? AI_PASSIVE : 0;
    if (const int reason = ::getaddrinfo(host.c_str(), std::to_string(port).c_str(), &wanted, &found_); reason != 0) {
      problem_ = ::gai_strerror(reason);
      return;
    }
    descriptor_ = ::socket(found_->ai_family, SOCK_STREAM | SOCK_CLOEXEC | SOCK_NONBLOCK, 0);
  }
  ~Socket() {
    if (descriptor_ >= 0) ::close(descriptor_);
    if (found_) ::freeaddrinfo(found_);
  }
  Socket(const Socket&) = delete;

  // Empty, or why not.
  std::string listen() {
    const int yes = 1;
    ::setsockopt(descriptor_, SOL_SOCKET, SO_REUSEADDR, &yes, sizeof yes);
    if (found_ && (::bind(descriptor_, found_->ai_addr, found_->ai_addrlen) != 0 || ::listen(descriptor_, 1) != 0))
      problem_ = std::strerror(errno);
    return problem_;
  }
  std::string connect() {
    if (!found_) return problem_;
    if (::connect(descriptor_, found_->ai_addr, found_->ai_addrlen) == 0) return {};
    if (errno != EINPROGRESS) return std::strerror(errno);
    pollfd waiting{descriptor_, POLLOUT, 0};
    if (::poll(&waiting, 1, kAnswerWithinMs) != 1) return "connection timed out";
    int reason = 0;
    socklen_t size = sizeof reason;
    ::getsockopt(descriptor_, SOL_SOCKET, SO_ERROR, &reason, &size);
    return reason == 0 ? std::string() : std::strerror(reason);
  }

 private:
  addrinfo* found_ = nullptr;
  int descriptor_ = -1;
  std::string problem_;
};

// What the node itself finds wrong. The certificates of its groups are looked at as files, which may be newer than
// those that it read.
void ask_health(const node::NodeConfig& config, Findings& out) {
  const auto problems = ask_problems(config.rpc);
  if (!problems)
    return out.push_back({problems.error().code != Code::not_supported, "health", problems.error().text,
                          problems.error().code == Code::not_supported
                              ? "set [rpc] console_port in config.ini and restart the node"
                              : "check the node's log"});
  for (const NodeProblem& one : *problems)
    if ((one.name != "certificate" || one.group.empty()) && std::ranges::count(out, one.text, &Finding::text) == 0)
      out.push_back({one.severity != "warning", one.name,
                     one.group.empty() ? one.text : fmt::format("{}: {}", one.group, one.text), one.fix,
                     runbook_for(one)});
}

// A sealer's port may be open although the sealer is rejected or cannot vote. Observers need not reach every sealer.
void look_at_sealers(const node::NodeConfig& config, Findings& out) {
  const auto url = native_url(config);
  for (const node::GroupFolder& group : config.groups) {
    if (!url || !runs_group(config, group.id)) continue;
    const auto members = ask_members(*url, group.id);
    const auto own = node::identity_of(group, group.genesis_file);
    if (!members || !own) continue;  // ask_health() still reports a lost quorum.
    if (!std::ranges::contains(members->sealers, own->key.public_key, &Sealer::node)) continue;
    std::vector<std::string> away;
    for (const Sealer& sealer : members->sealers)
      if (sealer.node != own->key.public_key && !members->answering.contains(sealer.node))
        away.push_back(to_hex(sealer.node).substr(0, 16));
    if (!away.empty())
      out.push_back({false, "member_away",
                     fmt::format("{}: these sealers are not connected or not voting: {}", group.id, some_of(away)),
                     "run `hanse doctor` on them, and do not stop another sealer meanwhile", runbook_for("peer")});
  }
}

// Those that two keys of one node name.
void look_at_collisions(const std::vector<ListenPort>& ports, Findings& out) {
  for (auto one = ports.begin(); one != ports.end(); ++one)
    for (auto earlier = ports.begin(); earlier != one; ++earlier)
      if (ports_collide(*one, *earlier))
        out.push_back({true, "port", fmt::format("port {} ({}) conflicts with {}", one->number, one->key, earlier->key),
                       "change one of the two ports"});
}

}  // namespace

void look_at_ports(const Patient& node, Findings& out) {
  if (node.pid && stands_by(process_at(node.config.folder, Role::node))) return ask_health(node.config, out);
  if (node.pid && !node::recorded_stale_access(node.config.folder).empty()) {  // It keeps its ports closed on purpose.
    ask_health(node.config, out);
    return;
  }
  std::vector<ListenPort> ports = listen_ports(node.config);
  const std::size_t of_config = ports.size();
  // Both members of a pair have the same Fabric ports.
  if (const auto other = other_member(node.config.folder); node.pid || !other || other->pid == 0)
    for (const auto& [key, host, number] : node.channels.ports) ports.push_back({key, host, number});
  if (!node.pid) look_at_collisions(ports, out);
  for (std::size_t i = 0; i < ports.size(); ++i) {
    const ListenPort& port = ports[i];
    Socket socket(node.pid ? net::reachable_host(port.host) : port.host, port.number, !node.pid);
    const std::string problem = node.pid ? socket.connect() : socket.listen();
    if (problem.empty()) continue;
    const std::string at = fmt::format("{} ({})", net::to_text({port.host, port.number}), port.key);
    if (node.pid)
      out.push_back({true, "port", fmt::format("the node is running but does not respond at {}: {}", at, problem),
                     "check the node's log, then restart the node", runbook_for("health")});
    else
      out.push_back({true, "port", fmt::format("cannot listen on {}: {}", at, problem),
                     fmt::format("stop the process using the port (ss -ltnp 'sport = :{}'). Unless it is a copy of "
                                 "this node, you can instead change the port in {}",
                                 port.number, i < of_config ? "config.ini" : "fabric.ini")});
  }
  if (node.pid) ask_health(node.config, out);
}

// All at once: each may take its time to say nothing.
void look_at_peers(const Patient& node, Findings& out) {
  std::vector<std::pair<std::string, std::future<std::string>>> asked;
  for (const std::string& peer : node.config.gateway.peers) {
    if (std::ranges::find(node.stopped_peers, peer) != node.stopped_peers.end()) continue;
    const auto address = net::parse_host_port(peer);
    if (!address) {
      out.push_back({true, "peer", fmt::format("[p2p] peers: {}", address.error().text), "use the format host:port"});
      continue;
    }
    asked.emplace_back(peer, std::async(std::launch::async, [address = *address] {
                         return Socket(address.host, address.port, false).connect();
                       }));
  }
  std::map<std::string, std::vector<std::string>> unreachable;  // by the reason
  for (auto& [peer, answer] : asked)
    if (const std::string problem = answer.get(); !problem.empty()) unreachable[problem].push_back(peer);
  for (const auto& [problem, peers] : unreachable)
    out.push_back({false, "peer", fmt::format("cannot reach {}: {}", some_of(peers), problem),
                   peers.size() == 1 ? "check that the peer is running and that no firewall blocks its TCP port"
                                     : "check that the peers are running and that no firewall blocks their TCP ports"});
  if (node.pid && unreachable.empty() && node.stopped_peers.empty()) look_at_sealers(node.config, out);
}

// The native port reports FISCO BCOS's version number, but Hanse's commit.
static void look_at_commit(const node::NodeConfig& config, Findings& out) {
  using nlohmann::json;
  const auto url = config.rpc.native_port ? native_url(config) : std::nullopt;
  if (!url) return;
  sdk::JsonRpcClient rpc(*url, kAnswerWithinMs);
  const auto text_at = [](const std::string& document, const char* path) {
    const json root = json::parse(document, nullptr, false);
    const json::json_pointer pointer(path);
    return root.contains(pointer) && root.at(pointer).is_string() ? root.at(pointer).get<std::string>() : "";
  };
  const std::string info = rpc.call("getGroupInfo", json::array({first_running_group(config).id}).dump()).value_or("");
  const std::string commit = text_at(text_at(info, "/nodeList/0/iniConfig"), "/binaryInfo/gitCommitHash");
  if (!commit.empty() && commit != kCommit)
    out.push_back({false, "version",
                   fmt::format("the node is running commit {:.12}, but this binary is {}", commit,
                               rpc::RpcConfig().client_version),
                   "restart the node to run this version"});
}

bool look_at_release(const std::string& build, Findings& out) {
  const auto fit = check_peer_build("the process", build);
  if (!fit)
    out.push_back({true, "version", fit.error().text, "do not restart processes one at a time with this binary"});
  return fit.has_value();
}

void look_at_version(const Patient& node, Findings& out) {
  if (!node.pid) return;
  if (const auto status = query_process_status(node.config.rpc); status && !look_at_release(status->build, out)) return;
  // native_url() supplies the credential that a policy requires.
  if (!node.config.rpc.access_policy_file.empty() || !web3_port_allows_plain(node.config.rpc)) {
    look_at_commit(node.config, out);
    return;
  }
  const auto url = web3_url(node.config);
  if (!url) return;
  sdk::JsonRpcClient rpc(*url, kAnswerWithinMs);
  const auto answer = rpc.call("web3_clientVersion", "[]");
  if (!answer) return;                       // look_at_ports says so
  const auto version = nlohmann::json::parse(*answer, nullptr, false);
  const std::string own = rpc::RpcConfig().client_version;
  if (version.is_string() && version.get<std::string>() != own)
    out.push_back({false, "version",
                   fmt::format("the node is running {}, but this binary is {}", version.get<std::string>(), own),
                   "restart the node to run this version"});
}

}  // namespace hanse::admin
