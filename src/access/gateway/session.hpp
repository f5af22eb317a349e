// SPDX-License-Identifier: Apache-2.0
// Copyright the Hanse authors
// One link from TLS to its end. The side that accepted introduces itself first; the side that dialled answers with its
// own hello when it has no better session with that process; the accepting side decides last and says welcome. Messages
// flow only then. The roster takes the decisions that need to know of other sessions; while it thinks, the link waits.
//   accepted: hello → · ← hello · (admit) · welcome →          dialled: ← hello · (offer) · hello → · ← welcome ·
//   (admit)
//
// When the groups of a process change, it says hello again inside each open session (roster_groups.cpp).
#pragma once

#include <array>
#include <atomic>
#include <mutex>
#include <optional>
#include <set>

#include "access/gateway/admission.hpp"
#include "net/link/link.hpp"
#include "net/rate_limit.hpp"

namespace hanse::gateway {

class Roster;

// What every session knows of this process. Outlives the sessions.
struct Local {
  Local(GatewayConfig settings, ProcessMessages between_processes)
      : config(std::move(settings)), processes(std::move(between_processes)) {}
  Local(const Local&) = delete;

  std::vector<LocalGroupPtr> groups() const {
    std::lock_guard lock(lists_mutex);
    return groups_now;
  }
  std::shared_ptr<const AccessLists> access_lists() const {   // second owner: whoever is judging by them
    std::lock_guard lock(lists_mutex);
    return lists;
  }
  std::shared_ptr<const net::TlsContext> tls() const {  // second owner: the sessions that it begins
    std::lock_guard lock(lists_mutex);
    return tls_now;
  }
  void set_tls(std::shared_ptr<const net::TlsContext> context) {
    std::lock_guard lock(lists_mutex);
    for (const Hash& one : context->certificate_hashes()) own_certificates.insert(one);
    tls_now = std::move(context);
  }
  bool is_own_certificate(const Hash& certificate) const {  // also one that was renewed while this process ran
    std::lock_guard lock(lists_mutex);
    return own_certificates.contains(certificate);
  }
  // A process whose release is too old is rejected in the handshake until it restarts.
  void set_outdated(const Hash& certificate, const Instance& instance) {
    const std::lock_guard lock(lists_mutex);
    outdated[certificate] = instance;
  }
  bool is_outdated(const Hash& certificate, const Instance& instance) const {
    const std::lock_guard lock(lists_mutex);
    return outdated.contains(certificate) && outdated.at(certificate) == instance;
  }

  void warn_if_refused(const net::TlsContext& context) const {
    if (const auto own = context.check_own_certificate(); !own)
      log.warn("peers will reject this node: {}", own.error().text);
  }

  GatewayConfig config;
  ProcessMessages processes;
  std::atomic<std::uint64_t> revision = 0;  // how often the groups changed
  NodeIdentity node;
  Log log;
  std::atomic<std::uint64_t> not_member_drops = 0, not_connected_drops = 0;
  mutable std::mutex lists_mutex;  // of the next five
  std::vector<LocalGroupPtr> groups_now;
  std::shared_ptr<const AccessLists> lists;
  std::shared_ptr<const net::TlsContext> tls_now;
  std::set<Hash> own_certificates;
  std::map<Hash, Instance> outdated;
};

class Session : public std::enable_shared_from_this<Session> {
 public:
  Session(Local& local, Roster& roster, std::shared_ptr<net::Link> link, std::optional<std::size_t> target);

  void start();                               // on the link's loop
  void judge_by(std::shared_ptr<const net::TlsContext> tls);  // any thread: ends what it does not admit

  // From the roster, on its own loop.
  void proceed();                             // dialled: there is no better session; say hello
  void welcome();                             // accepted: what is sent after this is taken by the peer
  void open();                                // from now on messages are handed over
  void refuse(Refused refused);               // any thread: says why, and closes
  void dismiss(const Refused& why);           // any thread: says why, and closes what was open
  void close(std::string why);                // any thread

  // Any thread; false: dropped. Without a group it is a message between the processes.
  bool send(const LocalGroup* group, std::shared_ptr<const net::FrameBody> body);
  std::vector<ProvedGroup> groups() const;

  // From the roster, on its own loop, when the groups of either side have changed.
  bool prove_groups();  // by the peer's latest hello; false: the session is refused
  void take_hello(std::uint64_t revision, Hello hello);
  void take_acknowledgement(std::uint64_t revision);
  void announce_groups();  // also from time to time: until the peer has acknowledged them
  bool knows_of(const LocalGroup& group) const { return group.revision <= acknowledged_; }

  // Constant once the roster sees the session.
  bool is_dialed() const { return link_->role() == net::TlsRole::dialed; }
  const std::optional<std::size_t>& target() const { return target_; }   // the address it came of, if it was dialled
  const net::TlsPeer& peer() const { return link_->peer(); }
  const Hash& certificate() const { return link_->peer().certificate_hash; }
  const std::string& suite() const { return link_->suite(); }
  const Hash& own_certificate() const { return link_->own_certificate(); }
  const Instance& instance() const { return instance_; }
  const std::string& address() const { return link_->remote(); }
  std::string describe() const;               // "CN=node0 at 127.0.0.1:30300"
  std::string name() const { return link_->peer().name(); }  // "node0"

  // How it went between the two sides; of the roster, once the session is gone.
  enum class Outcome { open_question, agreed, refused_by_us } outcome = Outcome::open_question;

 private:
  enum class State { expects_hello, waits_for_roster, expects_welcome, open, closed };

  void on_frame(net::Frame frame);
  void on_hello(BytesView body);
  void on_own_certificate(const Instance& instance);
  bool check_release(BytesView message);
  void on_message(std::string_view group_id, Bytes body);
  void on_revision(bool is_hello, BytesView body);
  void read_on();
  void say_hello(std::optional<Refused> then = {});
  SessionView view() const;

  Local& local_;
  Roster& roster_;
  std::shared_ptr<net::Link> link_;           // second owner: its own pending operations
  std::optional<std::size_t> target_;
  State state_ = State::expects_hello;
  Instance instance_;
  bool is_release_checked_ = false;
  mutable std::mutex groups_mutex_;
  std::vector<ProvedGroup> groups_;

  // The roster's loop owns these from the session's admission on.
  Hello peer_hello_;
  std::uint64_t peer_revision_ = 0, announced_ = 0, acknowledged_ = 0;
  net::TokenBucket revision_rate_{200, std::chrono::steady_clock::now()};
};

}  // namespace hanse::gateway
