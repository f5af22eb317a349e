// SPDX-License-Identifier: Apache-2.0
// Copyright the Hanse authors
#include "fabric/service/problems.hpp"

#include <algorithm>

#include "base/text_encoding.hpp"
#include "fabric/service/diagnose.hpp"

namespace hanse::fabric {
namespace {

using port::Problem;
using port::ProblemKind;
using port::Severity;

constexpr TimeMs kSettlesMs = 2'000;
constexpr std::uint64_t kInSyncBlocks = 8;

constexpr TimeMs kStalledAfterMs = 10'000;
constexpr ProblemKind kOfNode[] = {ProblemKind::certificate, ProblemKind::behind};
constexpr ProblemKind kOfChannel[] = {ProblemKind::halted,     ProblemKind::disk_failing, ProblemKind::not_member,
                                      ProblemKind::behind,     ProblemKind::no_quorum,    ProblemKind::stalled,
                                      ProblemKind::votes_lost, ProblemKind::misconduct,   ProblemKind::key_service};
constexpr const char* kSeeManual = "check the node's log; see docs/operate/runbooks/fabric.md#stopped-channel";

Problem problem_in(const OrderingStatus& status) {
  if (status.status == "active")
    return {ProblemKind::no_quorum, Severity::error, status.problem,
            "start the other orderers; check their listen_host and their addresses in the channel configuration"};
  if (status.status == "inactive")
    return {ProblemKind::not_member, Severity::error, status.problem,
            "run `hanse channel update --add-consenter` (with --remove-consenter ADDRESS if the orderer's key "
            "changed), or remove the channel with osnadmin"};
  if (status.is_of_disk)
    return {ProblemKind::disk_failing, Severity::error, status.problem,
            "free up disk space or check the disk; the orderer retries every 5 s"};
  return {status.status == "onboarding" ? ProblemKind::behind : ProblemKind::halted, Severity::error, status.problem,
          kSeeManual};
}

// Requires an orderer that is connected to a quorum.
void check_votes(const OrderedChannel& channel, std::vector<Problem>& out) {
  const group::GroupStatus core = channel.consenter()->status();
  const ChannelConfig& config = *channel.config();
  const bool is_silent = core.condition == group::Condition::votes_lost;
  std::size_t voting = is_silent ? 0 : 1, silent = 1 - voting;
  for (const ConsenterEntry& one : config.consenters)
    if (std::ranges::count(core.peers, one.vote_key, &PeerHead::node) > 0)
      ++(std::ranges::count(core.silent, one.vote_key) > 0 || !channel.has_heard(one.vote_key) ? silent : voting);
  if (silent > 0 && voting < quorum_weight(config.consensus, config.consenters.size()))
    out.push_back(
        {ProblemKind::no_quorum, Severity::error,
         fmt::format("no quorum: only {} of {} consenters are voting; {} connected consenter(s) are not voting", voting,
                     config.consenters.size(), silent),
         is_silent || !core.silent.empty()
             ? "wait if the orderers have just started; restart stopped or hung orderers; if all are running and one "
               "has lost its database, put back the original database of that non-voting orderer"
             : "restart stopped or hung orderers; if all are running, check their logs for connection errors"});
  if (core.waits_ms >= kStalledAfterMs)
    out.push_back(
        {ProblemKind::stalled, Severity::error,
         fmt::format("transactions are pending, but no block has been ordered for {} s", core.waits_ms / 1000),
         "fix any other reported problems first, then check the logs of the other consenters"});
  if (!core.misconduct.empty())
    out.push_back({ProblemKind::misconduct, Severity::error, core.misconduct,
                   "Raft cannot tolerate Byzantine faults; stop the faulty orderer and remove it from the channel"});
  if (core.restore_awaits)
    out.push_back({ProblemKind::votes_lost, Severity::warning,
                   "restored from a backup; non-voting until in sync with all consenters",
                   "restore and start every orderer of the channel; if one is permanently offline, restore with "
                   "--accept absent-members"});
  else if (is_silent && channel.consenter()->is_at_base() && config.consensus == ConsensusKind::raft)
    out.push_back({ProblemKind::votes_lost, Severity::warning,
                   "non-voting until enough consenters confirm that this orderer has not voted before",
                   "start the other orderers and join them in the order listed in the channel configuration"});
  else if (is_silent)
    out.push_back({ProblemKind::votes_lost, Severity::warning, "non-voting because its voting history was lost",
                   config.consensus == ConsensusKind::raft
                       ? "wait; voting resumes once it has caught up and the others have elected a new leader"
                       : "wait; voting resumes within seconds if the other consenters form a quorum"});
}

Problem token_problem(const Error& outage) {
  return {
      ProblemKind::key_service, Severity::error, outage.text,
      "check the token and its PIN file; the node resumes automatically (docs/operate/fabric-keys.md#token-outages)"};
}

std::vector<Problem> problems_of(const OrderedChannel& channel, const Orderer& orderer) {
  if (const auto outage = orderer.keys().identity.outage()) return {token_problem(*outage)};
  if (const OrderingStatus status = channel.status(); !status.problem.empty()) return {problem_in(status)};
  std::vector<Problem> out;
  if (channel.is_ordering()) check_votes(channel, out);
  if (channel.is_ordering() && channel.config()->is_in_maintenance)
    out.push_back({ProblemKind::stalled, Severity::warning,
                   "the channel is in maintenance mode and rejects transactions",
                   "when the maintenance is complete, run `hanse migrate maintenance off`"});
  return out;
}

std::vector<Problem> problems_of(const PeerChannel& channel, const Peer& peer) {
  std::vector<Problem> out = channel.problems();
  if (const auto outage = peer.context().signer.outage()) out.push_back(token_problem(*outage));
  const ConfigPtr config = channel.config();
  const auto own = config->msps->identify(peer.context().signer.identity().serialized);
  if (!config->organisation(peer.context().msp_id()))
    out.push_back({ProblemKind::not_member, Severity::error,
                   "the channel configuration has no peer organisation " + peer.context().msp_id(),
                   "correct [peer] msp_id, or add the organisation with `hanse channel update --add-org`"});
  else if (!own || !(*own)->is_valid())
    out.push_back({ProblemKind::not_member, Severity::error,
                   "the channel rejects this peer's certificate: " + (own ? (*own)->problem : own.error().text),
                   "get a new certificate from a CA that the channel trusts, then restart the node"});
  return out;
}

std::string why_not_in_sync(const OrderedChannel& channel) {
  if (!channel.is_ordering()) return "not ordering yet";
  if (channel.consenter()->may_be_copy()) return "checking whether another consenter has newer blocks";
  const group::GroupStatus core = channel.consenter()->status();
  const std::size_t count = channel.config()->consenters.size();
  if (core.peers.size() + 1 < quorum_weight(channel.config()->consensus, count))
    return fmt::format("connected to only {} of the {} other consenters", core.peers.size(), count - 1);
  return core.syncing ? fmt::format("catching up, block {} of {}", core.appended, core.highest_known) : "";
}

// Returns the median height of the other peers. One false report cannot raise it, unless it is the only report.
std::uint64_t median_height(const PeerChannel& channel) {
  std::vector<std::uint64_t> heights;
  for (const RemotePeer& one : channel.discovery().alive()) heights.push_back(one.status.height);
  std::ranges::sort(heights);
  return heights.empty() ? 0 : heights[(heights.size() - 1) / 2];
}

std::string why_not_ready(const Roles& roles, const std::string& channel_id, std::span<const Problem> problems) {
  std::string lines;
  for (const Problem& one : problems)
    if ((one.severity >= Severity::error && one.kind != ProblemKind::behind) || one.kind == ProblemKind::votes_lost)
      lines += printable(one.text) + '\n';
  if (!lines.empty()) return lines;
  const auto add = [&](std::string_view role, std::string_view text) {
    lines += fmt::format("channel {}, {}: {}\n", channel_id, role, text);
  };
  std::optional<std::uint64_t> ordered;
  if (roles.orderer && roles.orderer->channels().contains(channel_id)) {
    const OrderedChannel& channel = *roles.orderer->channels().at(channel_id);
    ordered = channel.height();
    if (const std::string why = why_not_in_sync(channel); !why.empty()) add("orderer", why);
  }
  if (roles.peer && roles.peer->channels().contains(channel_id)) {
    const PeerChannel& channel = *roles.peer->channels().at(channel_id);
    const std::uint64_t known = std::max(ordered ? *ordered : median_height(channel), channel.received_height());
    if (known > channel.height() + kInSyncBlocks)
      add("peer", fmt::format("catching up, {} of {} blocks", channel.height(), known));
    if (!ordered && !channel.is_served()) add("peer", "no orderer is delivering blocks");
    if (!channel.head_report().is_current()) add("peer", "not current: its latest block is not confirmed");
  }
  return lines;
}

}  // namespace

ChannelProblems problems_of(const Roles& roles) {
  ChannelProblems all{{"", {}}};
  const auto add = [&](const std::string& id, std::string_view role, std::vector<Problem> problems) {
    std::vector<Problem>& of_channel = all[id];
    for (Problem& one : problems) {
      one.text = fmt::format("{}: {}", role, one.text);
      of_channel.push_back(std::move(one));
    }
  };
  if (roles.orderer)
    for (const auto& [id, channel] : roles.orderer->channels())
      add(id, "orderer", problems_of(*channel, *roles.orderer));
  if (!roles.peer) return all;
  for (const auto& [id, why] : roles.peer->unopened())
    add(id, "peer", {{ProblemKind::halted, Severity::error, "cannot open the database: " + why, kSeeManual}});
  for (const auto& [id, channel] : roles.peer->channels()) add(id, "peer", problems_of(*channel, *roles.peer));
  return all;
}

void ProblemReport::publish(const ChannelProblems& problems, TimeMs steady_ms) {
  for (const auto& [id, found] : problems) {
    if (reported_.contains(id)) continue;
    Reported& reported =
        reported_.emplace(id, Reported{node::HealthLog(id.empty() ? log_ : log_.with("fabric", id))}).first->second;
    for (const ProblemKind kind : id.empty() ? std::span<const ProblemKind>(kOfNode) : kOfChannel)
      reported.gauges[kind] = &metrics_.gauge(
          "hanse_channel_problem",
          "1 while a Fabric channel has this problem (docs/operate/runbooks/fabric.md#channel-problems).",
          {{"channel", id}, {"problem", std::string(name_of(kind))}});
  }
  for (auto& [id, reported] : reported_) {
    const std::vector<Problem> found = problems.contains(id) ? problems.at(id) : std::vector<Problem>();
    reported.log.update(found, steady_ms);
    for (const auto& [kind, gauge] : reported.gauges) gauge->set(std::ranges::count(found, kind, &Problem::kind) > 0);
  }
}

void ProblemReport::update_quorum_margins(const Orderer& orderer) {
  for (const auto& [id, channel] : orderer.channels())
    if (!quorums_.contains(id))
      quorums_[id] = {&metrics_.gauge("hanse_channel_quorum_margin",
                                      "Voting consenters of a Fabric channel minus its quorum. Negative if this "
                                      "orderer is not active on the channel.",
                                      {{"channel", id}}),
                      &metrics_.gauge("hanse_channel_unavailable_consenters",
                                      "Consenters of a Fabric channel that are disconnected or not voting. Includes "
                                      "all of them if this orderer is not active on the channel.",
                                      {{"channel", id}})};
  for (const auto& [id, gauges] : quorums_) {
    const auto channel = orderer.find(id);
    const ConfigPtr config = channel ? channel->config() : nullptr;
    const std::size_t voters = config ? channel->voters().size() : 0;
    const std::uint64_t quorum = config ? quorum_weight(config->consensus, config->consenters.size()) : 1;
    gauges.margin->set(static_cast<double>(voters) - static_cast<double>(quorum));
    gauges.unavailable->set(config ? static_cast<double>(config->consenters.size() - voters) : 0);
  }
}

void ProblemReport::update_memory(const OpenStores& stores, const ChannelMemory& memory) {
  std::set<std::string> channels;
  std::size_t bytes = 0;
  for (const auto& [name, store] : stores) {
    const kv::StoreMemory used = store->memory();
    bytes += used.cache_bytes + used.write_buffer_bytes;
    channels.insert(name.id);
  }
  metrics_.gauge("hanse_channel_memory_bytes", "Memory used by the caches and write buffers of all channel databases.")
      .set(static_cast<double>(bytes));
  if (channels.size() > std::max(channel_count_, memory.channel_count_max))
    log_.warn(
        "{} channel(s) exceed the memory budget, which has room for {}; restart the node to redistribute it, "
        "and raise [limits] memory_budget_mb if this warning remains",
        channels.size(), memory.channel_count_max);
  channel_count_ = std::max(channel_count_, channels.size());
}

// Returns a reason if the node is only a peer of the channel, and the orderers have no quorum.
std::string Readiness::probe_orderers(const Roles& roles, const std::string& channel_id, TimeMs steady_ms) {
  const PeerChannel* channel = roles.peer ? roles.peer->find(channel_id) : nullptr;
  if (!channel || (roles.orderer && roles.orderer->find(channel_id))) return "";
  QuorumProbe& probe = probes_[channel_id];
  probe.tick(roles.peer->context(), *channel->config(), steady_ms);
  return probe.lacks_quorum() ? fmt::format("channel {}, peer: the orderers have no quorum\n", channel_id) : "";
}

// After a start or a join the node does not know the channel's height yet, so it waits before it reports ready.
std::map<std::string, std::string> Readiness::evaluate(const Roles& roles, const ChannelProblems& problems,
                                                       TimeMs steady_ms) {
  std::string of_node;
  for (const CertificateValidity& one : certificates_)
    if (const auto problem = expiry_problem(one, wall_ms());
        problem && one.is_own && problem->severity >= Severity::error)
      of_node += printable(problem->text) + '\n';
  std::erase_if(settled_at_ms_, [&](const auto& one) { return !problems.contains(one.first); });
  std::map<std::string, std::string> reasons;
  for (const auto& [id, found] : problems) {
    if (id.empty()) continue;
    std::string& lines = reasons[id] = of_node + why_not_ready(roles, id, found) + probe_orderers(roles, id, steady_ms);
    TimeMs& settled_at_ms = settled_at_ms_.try_emplace(id, steady_ms + kSettlesMs).first->second;
    if (steady_ms >= settled_at_ms) continue;
    if (lines.empty()) lines = fmt::format("channel {}: waiting for other nodes to report their heights\n", id);
    else settled_at_ms = steady_ms + kSettlesMs;
  }
  return reasons;
}

}  // namespace hanse::fabric
