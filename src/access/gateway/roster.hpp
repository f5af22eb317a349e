// SPDX-License-Identifier: Apache-2.0
// Copyright the Hanse authors
// All sessions of a gateway: which one stands for a peer, who can be reached, whom to dial. Decisions are taken on one
// loop, "home", one after the other, so that callers of on_peer see them in their order; only the table that send()
// reads is shared, under a mutex.
//
// When two processes dial each other at the same time, the session dialled by the one with the smaller certificate hash
// stands in the end, whatever the order of events. A session that another takes over from is still read for a while and
// closed later, so that nothing on its way is lost and no peer seems gone in between.
#pragma once

#include <condition_variable>
#include <mutex>

#include "access/gateway/dial_plan.hpp"
#include "access/gateway/gateway_metrics.hpp"
#include "access/gateway/refusal_lines.hpp"
#include "access/gateway/session.hpp"
#include "base/prng.hpp"

namespace hanse::gateway {

Bytes message_head(std::string_view group_id);  // of the frames that carry a group's messages; empty: between processes

class Roster {
 public:
  static Result<std::unique_ptr<Roster>> start(GatewayConfig config, NodeIdentity node,
                                               std::vector<GroupMembership> groups, ProcessMessages processes,
                                               InSite site, Registry& metrics, Log log);
  ~Roster();

  void multicast(const std::string& group_id, std::span<const NodeId> to, std::shared_ptr<const Bytes> message);
  void broadcast(const std::string& group_id, std::shared_ptr<const Bytes> message);
  std::vector<NodeId> connected(const std::string& group_id) const;
  void send_to_process(const Hash& process, std::shared_ptr<const Bytes> message);
  std::vector<Neighbour> neighbours() const;
  Outlook outlook(const std::string& group_id) const;
  std::uint16_t port() const { return listener_->port(); }
  GatewayStats stats() const;
  void set_lists(AccessLists lists);               // any thread
  Result<void> set_peers(const std::vector<std::string>& addresses);  // any thread
  Result<void> reload_certificates();                                 // any thread
  void set_tls(const std::shared_ptr<const net::TlsContext>& tls);    // any thread
  void look_again();                                                  // any thread
  void release(const Hash& process);                                  // any thread
  Result<void> add_group(GroupMembership group);                      // any thread but those of the loops
  void remove_group(const std::string& group_id);                     // likewise

  // From sessions, on any loop.
  // The peer's groups have changed; without a hello, it acknowledges a change of ours.
  void take_revision(std::shared_ptr<Session> session, std::uint64_t revision, std::optional<Hello> hello);
  void offer(std::shared_ptr<Session> session);    // dialled and verified: proceed or end it
  void admit(std::shared_ptr<Session> session);    // both sides agree: open or end it
  void gone(std::shared_ptr<Session> session, const Error& why);
  void note_refusal(const Refused& refused, bool by_port = false);
  void note_candidate(const Session& session, std::vector<ProvedGroup> proved);
  void note_itself(std::size_t target) {  // that address leads to this process
    home().post([this, target] { targets_[target].is_self = true; });
  }
  void note_twin(const std::string& where);  // another process runs with our node keys

 private:
  struct Target {
    std::string address, host;
    std::uint16_t port = 0;
    DialPlan plan;
    std::optional<Hash> certificate;   // of the process that was found there last
    bool is_self = false;
    std::string last_problem;          // told once
    bool is_listed = true;             // A former peer keeps its entry, because sessions refer to targets by index.
  };
  struct Admitted {
    std::shared_ptr<Session> session;  // second owner: its link, until that closes
    std::chrono::steady_clock::time_point since;
  };
  struct Candidate {  // runs and is a member of nothing yet: it knocks every few seconds
    std::string address;
    std::vector<ProvedGroup> proved;
    std::chrono::steady_clock::time_point since;
  };
  struct TwoProcesses {  // that use one node key
    std::string where;
    std::chrono::steady_clock::time_point until;
  };
  using Standing = std::map<Hash, Admitted>;  // by certificate: the session that stands for each process
  using Table = std::map<NodeId, std::shared_ptr<Session>>;
  using Processes = std::map<Hash, std::shared_ptr<Session>>;  // by certificate
  struct GroupPeers {
    LocalGroupPtr group;
    Table table;  // whom a message reaches now
    std::map<NodeId, std::string> names;
    std::map<NodeId, TwoProcesses> two_processes;
  };

  Roster(GatewayConfig config, NodeIdentity node, ProcessMessages processes, InSite site, Registry& metrics, Log log);
  Result<void> list_group(GroupMembership membership, std::uint64_t revision);
  std::pair<LocalGroupPtr, std::shared_ptr<Session>> route_to(const std::string& group_id, const NodeId& peer) const;

  void begin_session(std::shared_ptr<net::Link> link, std::optional<std::size_t> target);   // on the link's loop
  void note_failed_link(const Error& error);
  net::IoLoop& home() { return io_->at(0); }

  // On the home loop.
  void tick();
  void dial_those_due();
  void dial(std::size_t index);
  void dial_failed(std::size_t index, const Error& error);
  bool is_preferred(const Session& session) const;
  enum class Place { stands, in_use_by_peer, none };
  Place place_of(const Session& arrived, const std::shared_ptr<Session>& present);
  Standing::iterator standing_for(const Session& session);
  bool may_take_over(Session& arrived);  // from those that use its node keys; else it is refused
  void make_way_for_nodes_of(const Session& arrived);
  void note_two_processes(std::span<const ProvedGroup> nodes, const std::string& where, std::chrono::seconds lasts);
  void end_later(std::shared_ptr<Session> session);
  void note_ended_early(const Session& session, const Error& why);
  void remove(const Hash& certificate, const Session& successor);
  void heed(const Session& session, const Error& why);
  bool is_let_in(Session& session);                // by the lists as they are now; else it is refused
  void refresh();
  void revise_groups();
  void set_table(GroupPeers& peers, Table fresh);
  void tell_peer(const LocalGroup& group, const NodeId& peer, bool connected);
  void end_sessions_without_membership();
  double chance();

  const std::shared_ptr<net::IoPool> io_;  // first: what lives on its loops goes before it
  const std::function<bool(const Hash&)> is_held_elsewhere_;
  Local local_;
  GatewayMetrics metrics_;                     // of the home loop
  net::LinkConfig link_config_;
  Prng prng_;
  std::vector<Target> targets_;
  Standing admitted_;
  std::pair<Hash, std::chrono::steady_clock::time_point>
      released_;  // the process that is left to another gateway, until when
  // Whom another process with the same node key took over from. One that restarted never comes back, so whoever does
  // shows that two run. `came_later`: it gives way to the other.
  struct Replaced {
    bool came_later = false;
  };
  std::map<Instance, Replaced> replaced_;
  std::uint64_t tick_count_ = 0;
  std::atomic<std::size_t> session_count_ = 0;

  std::mutex live_mutex_;
  std::condition_variable live_changed_;
  std::set<std::shared_ptr<Session>> live_;    // every session from TLS to its end
  bool stopping_ = false;

  mutable std::mutex tables_mutex_;
  std::map<std::string, GroupPeers> groups_;  // only the home loop adds, removes and sets tables
  Processes processes_;                       // whom a message reaches now
  std::map<Hash, Candidate> candidates_;      // by certificate

  mutable std::mutex refusals_mutex_;
  std::array<std::uint64_t, kRefusalCount> refused_{};
  std::optional<std::chrono::steady_clock::time_point> rejected_peer_at_;  // See Outlook::rejects_peers.
  RefusalLines refusal_lines_;

  std::unique_ptr<net::LinkListener> listener_;
};

}  // namespace hanse::gateway
