// SPDX-License-Identifier: Apache-2.0
// Copyright the Hanse authors
#include "access/gateway/roster.hpp"

#include <random>

#include "base/cores.hpp"
#include "net/address.hpp"

namespace hanse::gateway {
namespace {

using Clock = std::chrono::steady_clock;
constexpr std::chrono::milliseconds kTick{50};
constexpr std::uint64_t kTicksPerRefresh = 10;        // how soon a change of membership is noticed
constexpr std::chrono::milliseconds kSupersededMax{2000};
constexpr std::chrono::milliseconds kProvenAfter{1000};  // a session that lasted so long ends the back-off
constexpr std::chrono::seconds kTwoProcessesFor{30};    // after they were noticed: who is refused tries again every 3 s
constexpr std::chrono::milliseconds kReleasedFor{200};  // else the peer dials back before the other gateway has it
constexpr std::size_t kReplacedMax = 1'000;

std::uint64_t random_number() {
  std::random_device device;
  return std::uint64_t{device()} << 32 | device();
}

bool share_a_node(const Session& a, const Session& b) {
  const std::vector<ProvedGroup> left = a.groups();
  return std::ranges::find_first_of(left, b.groups()) != left.end();
}

}  // namespace

Roster::Roster(GatewayConfig config, NodeIdentity node, ProcessMessages processes, InSite site, Registry& metrics,
               Log log)
    : io_(site.io ? std::move(site.io)
                  : std::make_shared<net::IoPool>(std::clamp<std::size_t>(core_count() / 4, 1, 8))),
      is_held_elsewhere_(std::move(site.is_held_elsewhere)),
      local_(std::move(config), std::move(processes)),
      metrics_(metrics),
      prng_(random_number()),
      refusal_lines_(Clock::now()) {
  local_.set_tls(site.tls);
  local_.node = std::move(node);
  local_.log = log.with("gateway");
  link_config_.tls = std::move(site.tls);
}

Result<std::unique_ptr<Roster>> Roster::start(GatewayConfig config, NodeIdentity node,
                                              std::vector<GroupMembership> groups, ProcessMessages processes,
                                              InSite site, Registry& metrics, Log log) {
  const auto tls = TRY(site.tls ? site.tls : read_tls(config));
  site.tls = tls;
  auto lists = TRY(AccessLists::parse(config.allow, config.deny));
  std::unique_ptr<Roster> roster(
      new Roster(std::move(config), std::move(node), std::move(processes), std::move(site), metrics, std::move(log)));
  Local& local = roster->local_;
  local.lists = std::make_shared<const AccessLists>(std::move(lists));
  for (GroupMembership& group : groups) TRY(roster->list_group(std::move(group), 0));
  if (local.config.chain_id.size() > 255) return fail(Code::bad_config, "the chain ID is longer than 255 bytes");
  local.warn_if_refused(*tls);

  roster->link_config_.body_bytes_max = local.config.frame_bytes_max;
  roster->link_config_.queue_bytes_max = local.config.queue_bytes_max;
  roster->link_config_.bytes_per_second_max = local.config.peer_bytes_per_second_max;
  roster->listener_ = TRY(net::LinkListener::start(*roster->io_, local.config.listen_host, local.config.listen_port,
                                                   roster->link_config_,
                                                   [roster = roster.get()](Result<std::shared_ptr<net::Link>> link) {
                                                     if (!link) return roster->note_failed_link(link.error());
                                                     roster->begin_session(std::move(*link), {});
                                                   }));
  TRY(roster->set_peers(local.config.peers));
  roster->home().post([roster = roster.get()] { roster->tick(); });
  return roster;
}

Roster::~Roster() {
  if (!listener_) return;  // it never ran
  listener_.reset();
  std::unique_lock lock(live_mutex_);
  stopping_ = true;
  for (const auto& session : live_) session->close("the gateway is stopping");
  live_changed_.wait(lock, [this] { return live_.empty(); });   // a link closes within half a second
  lock.unlock();
  io_->stop();
  session_count_ = 0;
  metrics_.publish(stats());
  for (const auto& [id, peers] : groups_)
    for (const auto& [node, session] : peers.table) {
      metrics_.set_connected(id, node, false);
      metrics_.set_certificate(id, node, session->peer(), false);
    }
}

Result<void> Roster::set_peers(const std::vector<std::string>& addresses) {
  std::vector<Target> listed;
  for (const std::string& address : addresses) {
    auto parsed = net::parse_host_port(address);
    if (!parsed) return fail(Code::bad_config, "peers: {}", parsed.error().text);
    listed.push_back({address, std::move(parsed->host), parsed->port});
  }
  home().post([this, listed = std::move(listed)] {
    for (Target& target : targets_) target.is_listed = std::ranges::count(listed, target.address, &Target::address) > 0;
    for (const Target& target : listed)
      if (std::ranges::count(targets_, target.address, &Target::address) == 0) targets_.push_back(target);
  });
  return {};
}

void Roster::send_to_process(const Hash& process, std::shared_ptr<const Bytes> message) {
  std::shared_ptr<Session> session;
  {
    std::lock_guard lock(tables_mutex_);
    if (const auto found = processes_.find(process); found != processes_.end()) session = found->second;
  }
  if (session) session->send(nullptr, std::make_shared<const net::FrameBody>(std::move(message)));
  else local_.not_connected_drops.fetch_add(1, std::memory_order_relaxed);
}

// Set before it is posted: a hello that was judged by the old lists is admitted on the home loop after what is posted here,
// or was before; admit() judges the former again.
void Roster::set_lists(AccessLists lists) {
  {
    std::lock_guard lock(local_.lists_mutex);
    local_.lists = std::make_shared<const AccessLists>(std::move(lists));
  }
  home().post([this] {
    for (const auto& [certificate, admitted] : std::map(admitted_)) is_let_in(*admitted.session);
  });
}

bool Roster::is_let_in(Session& session) {
  const auto lists = local_.access_lists();
  for (const ProvedGroup& proved : session.groups())
    if (auto listed = lists->check(proved.node_id); !listed) return session.refuse(std::move(listed.error())), false;
  return true;
}

void Roster::note_refusal(const Refused& refused, bool by_port) {
  std::lock_guard lock(refusals_mutex_);
  ++refused_[static_cast<std::size_t>(refused.reason)];
  if (refused.reason == Refusal::certificate || refused.reason == Refusal::not_allowed)
    rejected_peer_at_ = Clock::now();
  // Of two processes the node tells its operator; the one that is refused comes again every few seconds.
  if (refused.reason == Refusal::duplicate || refused.reason == Refusal::itself ||
      refused.reason == Refusal::two_processes)
    return local_.log.debug("rejected {}", refused.text);
  if (refusal_lines_.take(refused.text, by_port, Clock::now()))
    local_.log.warn("rejected {} reason={}", refused.text, name_of(refused.reason));
}

void Roster::note_failed_link(const Error& error) {
  if (error.code == Code::unreachable)
    return local_.log.debug("connection lost during the TLS handshake: {}", error.text);
  note_refusal({refusal_of(error), error.text});
}

void Roster::begin_session(std::shared_ptr<net::Link> link, std::optional<std::size_t> target) {
  const auto session = std::make_shared<Session>(local_, *this, std::move(link), target);
  {
    std::lock_guard lock(live_mutex_);
    if (stopping_) return session->close("the gateway is stopping");
    live_.insert(session);
  }
  session->start();
  session->judge_by(local_.tls());  // it may have changed since TLS began
}

void Roster::dial_those_due() {
  for (std::size_t i = 0; i < targets_.size(); ++i) {
    Target& target = targets_[i];
    if (target.certificate && (admitted_.contains(*target.certificate) || is_held_elsewhere_(*target.certificate)))
      target.plan.rest(Clock::now());
    else if (target.is_listed && !target.is_self && target.plan.is_due(Clock::now())) dial(i);
  }
}

void Roster::look_again() {
  home().post([this] { dial_those_due(), refresh(); });
}

void Roster::release(const Hash& process) {
  home().post([this, process] {
    released_ = {process, Clock::now() + kReleasedFor};
    if (const auto at = admitted_.find(process); at != admitted_.end())
      at->second.session->dismiss({Refusal::duplicate, "another gateway at this site is taking over"});
  });
}

void Roster::tick() {
  dial_those_due();
  if (++tick_count_ % kTicksPerRefresh == 0) {
    end_sessions_without_membership();
    for (const auto& entry : admitted_) entry.second.session->announce_groups();
    refresh();
    metrics_.publish(stats());
  }
  home().after(kTick, [this] { tick(); });
}

void Roster::dial(std::size_t index) {
  Target& target = targets_[index];
  target.plan.begin();
  net::Link::dial(io_->next(), target.host, target.port, link_config_,
                  [this, index](Result<std::shared_ptr<net::Link>> link) {
                    if (!link) return home().post([this, index, error = link.error()] { dial_failed(index, error); });
                    home().post([this, index, certificate = (*link)->peer().certificate_hash] {
                      targets_[index].certificate = certificate;
                    });
                    begin_session(std::move(*link), index);
                  });
}

void Roster::dial_failed(std::size_t index, const Error& error) {
  Target& target = targets_[index];
  target.plan.end(false, Clock::now(), chance());
  const std::string text = fmt::format("{}: {}", net::to_text({target.host, target.port}), error.text);
  if (error.code == Code::bad_certificate || error.code == Code::refused)
    return note_refusal({refusal_of(error), text}, true);
  if (std::exchange(target.last_problem, text) != text) local_.log.info("cannot reach {}; retrying", text);
}

// The session that both sides keep when each has dialled the other.
bool Roster::is_preferred(const Session& session) const {
  return session.is_dialed() == (session.own_certificate() < session.certificate());
}

// The session that stands for the same process, if there is one, whichever certificate that process showed there.
Roster::Standing::iterator Roster::standing_for(const Session& session) {
  const auto same_certificate = admitted_.find(session.certificate());
  if (same_certificate != admitted_.end()) return same_certificate;
  return std::ranges::find_if(admitted_,
                              [&](const auto& one) { return one.second.session->instance() == session.instance(); });
}

void Roster::offer(std::shared_ptr<Session> session) {
  home().post([this, session = std::move(session)] {
    const auto present = standing_for(*session);
    if (present != admitted_.end() && present->second.session->instance() == session->instance()) {
      const Session& other = *present->second.session;
      if (session->target()) targets_[*session->target()].certificate = present->first;  // it need not be dialled again
      if (other.is_dialed() || is_preferred(other)) return session->refuse({Refusal::duplicate, kAnotherIsKept});
    }
    if (is_held_elsewhere_(session->certificate())) return session->refuse({Refusal::duplicate, kAnotherIsKept});
    session->proceed();
  });
}

bool Roster::may_take_over(Session& arrived) {
  for (const auto& [certificate, other] : admitted_) {
    if (other.session->instance() == arrived.instance() || !share_a_node(*other.session, arrived)) continue;
    const auto before = replaced_.find(arrived.instance());
    const bool returns = before != replaced_.end(), came_later = returns && before->second.came_later;
    if (returns)
      note_two_processes(arrived.groups(), fmt::format("{} and {}", other.session->describe(), arrived.describe()),
                         kTwoProcessesFor);
    if (came_later) {
      arrived.refuse({Refusal::two_processes,
                      fmt::format("{}: the other process is {}", kOneKeyInTwoPlaces, other.session->describe())});
      return false;
    }
    if (replaced_.size() >= kReplacedMax) replaced_.clear();
    replaced_[other.session->instance()] = {returns};
  }
  replaced_.erase(arrived.instance());
  return true;
}

void Roster::make_way_for_nodes_of(const Session& arrived) {
  for (auto at = admitted_.begin(); at != admitted_.end();) {
    const auto [certificate, other] = *at++;
    if (certificate == arrived.certificate() || other.session->instance() == arrived.instance() ||
        !share_a_node(*other.session, arrived))
      continue;
    local_.log.warn("{} is taking over a node key from {}", arrived.describe(), other.session->describe());
    remove(certificate, arrived);
  }
}

// What becomes of a session that both sides agreed on, given the one that stands for the same process.
Roster::Place Roster::place_of(const Session& arrived, const std::shared_ptr<Session>& present) {
  if (present->instance() != arrived.instance()) {
    remove(arrived.certificate(), arrived);
    return Place::stands;
  }
  if (present->is_dialed() == arrived.is_dialed()) {   // who dialled twice knows best
    present->close("the peer reconnected");
    return Place::stands;
  }
  if (!is_preferred(*present)) {
    end_later(present);
    return Place::stands;
  }
  return arrived.is_dialed() ? Place::in_use_by_peer : Place::none;
}

void Roster::end_later(std::shared_ptr<Session> session) {
  home().after(kSupersededMax, [session = std::move(session)] { session->close("another session took over"); });
}

void Roster::admit(std::shared_ptr<Session> session) {
  home().post([this, session = std::move(session)] {
    if (session->certificate() == released_.first && Clock::now() < released_.second)
      return session->refuse({Refusal::duplicate, kAnotherIsKept});
    if (!session->prove_groups() || !may_take_over(*session)) return;
    make_way_for_nodes_of(*session);
    const auto present = standing_for(*session);
    const Place place = present == admitted_.end() ? Place::stands : place_of(*session, present->second.session);
    if (place == Place::none) return session->refuse({Refusal::duplicate, kAnotherIsKept});
    session->outcome = Session::Outcome::agreed;
    if (place == Place::in_use_by_peer) {
      session->open();
      return end_later(session);
    }
    if (!session->is_dialed()) session->welcome();
    if (const auto same = standing_for(*session); same != admitted_.end()) admitted_.erase(same);
    admitted_[session->certificate()] = {session, Clock::now()};
    if (session->target()) targets_[*session->target()].last_problem.clear();
    local_.log.info("connected to {} with {}", session->describe(), session->suite());
    refresh();
    session->open();
  });
}

void Roster::gone(std::shared_ptr<Session> session, const Error& why) {
  {
    std::lock_guard lock(live_mutex_);
    live_.erase(session);
    live_changed_.notify_all();
    if (stopping_) return;
  }
  home().post([this, session = std::move(session), why] {
    const auto now = Clock::now();
    const auto at = admitted_.find(session->certificate());
    const bool stood = at != admitted_.end() && at->second.session == session;
    const bool was_open = stood && now - at->second.since > kProvenAfter;
    if (session->target()) targets_[*session->target()].plan.end(was_open, now, chance());
    if (!stood) return note_ended_early(*session, why);
    local_.log.info("lost connection to {}: {}", session->describe(), why.text);
    heed(*session, why);
    admitted_.erase(at);
    refresh();
    dial_those_due();  // the process may have another address
  });
}

void Roster::note_ended_early(const Session& session, const Error& why) {
  if (session.outcome != Session::Outcome::open_question) return;  // told already, or another session stands
  if (why.cause == Cause::redundant_session) return;
  heed(session, why);
  if (session.target()) targets_[*session.target()].last_problem = why.text;
  std::lock_guard lock(refusals_mutex_);
  const std::string line = fmt::format("connection not accepted by {}: {}", session.describe(), why.text);
  if (!refusal_lines_.take(line, false, Clock::now())) return;
  if (why.cause == Cause::unexplained_bye) local_.log.info("{}", line);
  else local_.log.warn("{}", line);
}

// What a peer says of our node key.
void Roster::heed(const Session& session, const Error& why) {
  if (why.cause == Cause::duplicate_node_key) note_twin(session.describe() + " is connected to that process");
}

// The process restarted and is not there to hear it, or there are two.
void Roster::remove(const Hash& certificate, const Session& successor) {
  const auto at = admitted_.find(certificate);
  at->second.session->dismiss(
      {Refusal::two_processes, fmt::format("{}: the other process is {}", kOneKeyInTwoPlaces, successor.describe())});
  admitted_.erase(at);
  refresh();
}

void Roster::end_sessions_without_membership() {
  for (const auto& [certificate, admitted] : admitted_) {
    const bool is_member = std::ranges::any_of(
        admitted.session->groups(), [](const ProvedGroup& proved) { return proved.group->is_member(proved.node_id); });
    if (!is_member)
      admitted.session->refuse({Refusal::no_common_group, "the peer is no longer a member of any group on this node"});
  }
}

// Makes the tables from the sessions that stand and from membership as it is now, and tells the groups and whoever
// listens to processes what changed.
void Roster::refresh() {
  Processes processes;
  std::map<LocalGroupPtr, Table> fresh;
  for (const auto& [certificate, admitted] : admitted_) {
    processes.emplace(certificate, admitted.session);
    for (const ProvedGroup& proved : admitted.session->groups())
      if (admitted.session->knows_of(*proved.group) && proved.group->is_member(proved.node_id))
        fresh[proved.group][proved.node_id] = admitted.session;
  }
  if (session_count_.exchange(admitted_.size()) != admitted_.size()) metrics_.publish(stats());
  Processes processes_before = processes;
  {
    std::lock_guard lock(tables_mutex_);
    processes_before.swap(processes_);
  }
  const auto& on_process = local_.processes.on_process;
  for (const auto& entry : processes_before)
    if (!processes.contains(entry.first)) on_process(entry.first, false);
  for (const auto& entry : processes)
    if (!processes_before.contains(entry.first)) on_process(entry.first, true);
  for (auto& [id, peers] : groups_) set_table(peers, std::move(fresh[peers.group]));
}

double Roster::chance() { return static_cast<double>(prng_.below(1u << 30)) / (1u << 30); }

}  // namespace hanse::gateway
