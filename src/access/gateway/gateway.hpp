// SPDX-License-Identifier: Apache-2.0
// Copyright the Hanse authors
// The gateway connects organisations: mutual TLS sessions between node processes, each carrying the messages of many
// groups. It decides who may connect (certificate, allow and deny lists, proof of the node key) and who may send what
// (only a member of a group reaches that group); it does not look into messages. Runs its own io threads; every method
// may be called from any thread; callbacks arrive on io threads and must not block.
#pragma once

#include <functional>
#include <map>
#include <memory>
#include <string>
#include <vector>

#include "access/gateway/gateway_config.hpp"
#include "access/gateway/hello.hpp"
#include "base/bytes.hpp"
#include "base/log.hpp"
#include "base/metrics.hpp"
#include "base/result.hpp"
#include "net/io.hpp"
#include "protocol/types.hpp"

namespace hanse::gateway {

// A group as the gateway knows it. `node_id` is that of its own node there. Messages of one peer arrive
// after its on_peer(true); short ones overtake long ones, and what it says after it reconnected may overtake what it
// said before. Those of several peers arrive on several threads. A peer that restarted is reported as gone and come.
struct GroupMembership {
  std::string group_id;                                                       // at most 200 bytes
  Suite suite = Suite::standard;
  NodeId node_id;
  std::function<bool(const NodeId&)> is_member;                               // asked for each session and message
  std::function<void(const NodeId& from, Bytes message)> on_message;
  std::function<void(const NodeId& peer, bool connected)> on_peer;
};

// What processes say to each other whatever their groups, so long as they are connected. A process is known by the
// SHA-256 of its certificate. They wait until no group has something to send, and keep their order.
struct ProcessMessages {
  std::function<void(const Hash& from, Bytes message)> on_message = [](const Hash&, Bytes) {};
  std::function<void(const Hash& process, bool connected)> on_process = [](const Hash&, bool) {};
};

struct GatewayStats {
  std::size_t sessions = 0;
  std::uint64_t bytes_in = 0, bytes_out = 0, frames_in = 0, frames_out = 0;
  std::uint64_t queue_full_drops = 0;     // outgoing
  std::uint64_t not_connected_drops = 0;  // outgoing
  std::uint64_t not_member_drops = 0;     // incoming: the sender is no member, or has not proved to be one
  std::map<std::string, std::uint64_t> refused;   // by reason: "certificate", "denied", …
};

// A process of an organisation, and the node keys that it proved, by group.
struct Neighbour {
  Hash certificate;  // SHA-256 of its DER form
  std::string address;
  std::vector<std::pair<std::string, NodeId>> nodes;
  bool operator==(const Neighbour&) const = default;
  static void fields(auto& self, auto&& field) {
    field(1, self.certificate), field(2, self.address), field(3, self.nodes);
  }
};

// What an operator should know of the way to a group's members.
struct Outlook {
  std::map<NodeId, std::string> names;  // those that were connected since the start, by the name in their certificate
  std::map<NodeId, std::string> two_processes;  // members whose node key two processes use, and where these are
  bool rejects_peers =
      false;  // A peer's last attempt failed on a certificate or the allow list, which may be outdated.
};

// As the gateway reads its PEM files.
Result<std::shared_ptr<const net::TlsContext>> read_tls(const GatewayConfig& files);
// The same, for a context that replaces `present`. Errors: also bad_certificate when the authority of the node's own
// certificate is gone.
Result<std::shared_ptr<const net::TlsContext>> read_next_tls(const GatewayConfig& files,
                                                             const net::TlsContext& present);

// How a node reaches other organisations: by a gateway in its process, or by those of its site (site/gateway_hub.hpp).
class PeerNetwork {
 public:
  virtual ~PeerNetwork() = default;

  virtual void multicast(const std::string& group_id, std::span<const NodeId> to,
                         std::shared_ptr<const Bytes> message) = 0;
  void send(const std::string& group_id, const NodeId& to, std::shared_ptr<const Bytes> message) {
    multicast(group_id, {&to, 1}, std::move(message));
  }
  virtual void broadcast(const std::string& group_id,
                         std::shared_ptr<const Bytes> message) = 0;  // to every connected member
  virtual void send_to_process(const Hash& process, std::shared_ptr<const Bytes> message) = 0;
  // Takes the place of `allow` and `deny` at once, and ends the sessions that they do not let in any more. Errors: bad_config,
  // and the lists stay as they were.
  virtual Result<void> set_lists(const std::vector<std::string>& allow, const std::vector<std::string>& deny) = 0;
  // Dials these addresses from now on, instead of the earlier ones. Open sessions continue. Errors: bad_config, and
  // nothing changes.
  virtual Result<void> set_peers(const std::vector<std::string>& addresses) = 0;
  // Reads the PEM files of the configuration again. Sessions go on with the certificate that they began with; those end
  // at once whose peer the new authorities and revocation lists do not admit. Errors: those of read_next_tls(); then
  // all stays as it was.
  virtual Result<void> reload_certificates() = 0;
  virtual std::vector<Neighbour> neighbours() const = 0;  // this process, then those that are connected
  virtual Outlook outlook(const std::string& group_id) const = 0;
};

// What differs for a gateway that is one of several services of a node.
struct InSite {
  std::shared_ptr<net::IoPool>
      io;  // shared with the link to the node, so that a message changes no thread; the gateway stops it
  std::shared_ptr<const net::TlsContext> tls;  // in place of the configuration's files
  // Whether another gateway of the site has a session with that process: this one does not dial it then.
  std::function<bool(const Hash& process)> is_held_elsewhere = [](const Hash&) { return false; };
};

class Gateway final : public PeerNetwork {
 public:
  // `metrics` outlives the gateway. Errors: bad_config, bad_certificate, io (the port is taken: names it).
  static Result<std::unique_ptr<Gateway>> start(GatewayConfig config, NodeIdentity node,
                                                std::vector<GroupMembership> groups, Registry& metrics, Log log = {},
                                                ProcessMessages processes = {}, InSite site = {});
  ~Gateway() override;  // closes every session and joins the io threads; not from a callback

  void multicast(const std::string& group_id, std::span<const NodeId> to,
                 std::shared_ptr<const Bytes> message) override;
  void broadcast(const std::string& group_id, std::shared_ptr<const Bytes> message) override;
  void send_to_process(const Hash& process, std::shared_ptr<const Bytes> message) override;
  Result<void> set_lists(const std::vector<std::string>& allow, const std::vector<std::string>& deny) override;
  Result<void> set_peers(const std::vector<std::string>& addresses) override;
  Result<void> reload_certificates() override;
  std::vector<Neighbour> neighbours() const override;
  Outlook outlook(const std::string& group_id) const override;

  // Sessions go on, and peers hear of the change in them. `NodeIdentity` must know of it already. Both wait for an io
  // thread, so they are not called from a callback. Only is_member and on_message may still be called after a removal.
  Result<void> add_group(GroupMembership group);  // Errors: bad_config (the id, or too many groups)
  void remove_group(const std::string& group_id);

  // For a gateway in a site.
  void set_tls(const std::shared_ptr<const net::TlsContext>& tls);
  void look_again();                  // at once: is_member or is_held_elsewhere has another answer
  void release(const Hash& process);  // ends the session with it, for another gateway to take over

  std::vector<NodeId> connected(const std::string& group_id) const;  // in order
  std::uint16_t port() const;
  GatewayStats stats() const;

 private:
  explicit Gateway(std::unique_ptr<class Roster> roster);
  std::unique_ptr<class Roster> roster_;
};

}  // namespace hanse::gateway
