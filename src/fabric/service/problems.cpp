// SPDX-License-Identifier: Apache-2.0
// Copyright the Hanse authors
#include "fabric/service/problems.hpp"

#include <algorithm>

#include "base/text_encoding.hpp"

namespace hanse::fabric {
namespace {

using port::Problem;
using port::ProblemKind;
using port::Severity;

constexpr TimeMs kStalledAfterMs = 10'000, kSettlesMs = 2'000;
constexpr std::uint64_t kInStepBlocks = 8;
constexpr ProblemKind kOfNode[] = {ProblemKind::certificate, ProblemKind::behind};
constexpr ProblemKind kOfChannel[] = {ProblemKind::halted,     ProblemKind::disk_failing, ProblemKind::not_member,
                                      ProblemKind::behind,     ProblemKind::no_quorum,    ProblemKind::stalled,
                                      ProblemKind::votes_lost, ProblemKind::misconduct};
constexpr const char* kSeeManual = "the node's log says more; see docs/FABRIC.md, \"When something is wrong\"";

Problem problem_in(const OrderingStatus& status) {
  if (status.status == "active")
    return {ProblemKind::no_quorum, Severity::error, status.problem,
            "start the others; check their listen_host, and their addresses in the channel's configuration"};
  if (status.status == "inactive")
    return {ProblemKind::not_member, Severity::error, status.problem,
            "`hanse channel update --add-consenter`, or remove the channel with osnadmin"};
  return {status.status == "onboarding" ? ProblemKind::behind : ProblemKind::halted, Severity::error, status.problem,
          kSeeManual};
}

// Of an orderer that is connected to a quorum.
void judge_votes(const OrderedChannel& channel, std::vector<Problem>& out) {
  const group::GroupStatus core = channel.consenter()->status();
  const ChannelConfig& config = *channel.config();
  const bool is_silent = core.condition == group::Condition::votes_lost;
  std::size_t voting = is_silent ? 0 : 1, silent = 1 - voting;
  for (const ConsenterEntry& one : config.consenters)
    if (std::ranges::count(core.peers, one.vote_key, &PeerHead::node) > 0)
      ++(std::ranges::count(core.silent, one.vote_key) > 0 || !channel.has_heard(one.vote_key) ? silent : voting);
  if (silent > 0 && voting < quorum_weight(config.consensus, config.consenters.size()))
    out.push_back({ProblemKind::no_quorum, Severity::error,
                   fmt::format("only {} of its {} consenters vote, which is no quorum; {} more connected, and silent",
                               voting, config.consenters.size(), silent),
                   "start those that are stopped or hang; if all run, put back the old store of a silent one"});
  if (core.waits_ms >= kStalledAfterMs)
    out.push_back({ProblemKind::stalled, Severity::error,
                   fmt::format("transactions wait, and nothing was ordered for {} s", core.waits_ms / 1000),
                   "mend what else is wrong here; if nothing is, look at the logs of the other consenters"});
  if (!core.misconduct.empty())
    out.push_back({ProblemKind::misconduct, Severity::error, core.misconduct,
                   "Raft does not tolerate that: stop the orderer at fault, and remove it from the channel"});
  if (is_silent)
    out.push_back({ProblemKind::votes_lost, Severity::warning,
                   "it is silent, because its store does not know what it has voted for",
                   config.consensus == ConsensusKind::raft
                       ? "wait: it votes again once it has the blocks and the others have elected a leader anew"
                       : "wait: it votes again once the others have ordered some 16 more blocks"});
}

std::vector<Problem> problems_of(const OrderedChannel& channel) {
  if (const OrderingStatus status = channel.status(); !status.problem.empty()) return {problem_in(status)};
  std::vector<Problem> out;
  if (channel.is_ordering()) judge_votes(channel, out);
  return out;
}

std::vector<Problem> problems_of(const PeerChannel& channel, const Peer& peer) {
  std::vector<Problem> out = channel.problems();
  const ConfigPtr config = channel.config();
  const auto own = config->msps->identify(peer.parts().signer.identity().serialized);
  if (!config->organisation(peer.parts().msp_id()))
    out.push_back({ProblemKind::not_member, Severity::error,
                   "the configuration has no organisation of peers named " + peer.parts().msp_id(),
                   "put [peer] msp_id right, or have it added: `hanse channel update --add-org`"});
  else if (!own || !(*own)->is_valid())
    out.push_back({ProblemKind::not_member, Severity::error,
                   "the configuration refuses its certificate: " + (own ? (*own)->problem : own.error().text),
                   "have a new one issued by an authority that the channel knows, and restart the node"});
  return out;
}

std::string why_not_in_step(const OrderedChannel& channel) {
  if (!channel.is_ordering()) return "it does not order yet";
  const group::GroupStatus core = channel.consenter()->status();
  const std::size_t count = channel.config()->consenters.size();
  if (core.peers.size() + 1 < quorum_weight(channel.config()->consensus, count))
    return fmt::format("it has met only {} of the {} other consenters", core.peers.size(), count - 1);
  return core.syncing ? fmt::format("catching up, block {} of {}", core.appended, core.highest_known) : "";
}

// Of the other peers; one that boasts does not raise it, unless it is the only one.
std::uint64_t middle_height(const PeerChannel& channel) {
  std::vector<std::uint64_t> heights;
  for (const Neighbour& one : channel.neighbours().alive()) heights.push_back(one.standing.height);
  std::ranges::sort(heights);
  return heights.empty() ? 0 : heights[(heights.size() - 1) / 2];
}

std::string why_not_ready(const Roles& roles, const std::string& channel_id, std::span<const Problem> problems) {
  std::string lines;
  for (const Problem& one : problems)
    if (one.severity >= Severity::error || one.kind == ProblemKind::votes_lost) lines += printable(one.text) + '\n';
  if (!lines.empty()) return lines;
  const auto add = [&](std::string_view role, std::string_view text) {
    lines += fmt::format("channel {}, at its {}: {}\n", channel_id, role, text);
  };
  std::optional<std::uint64_t> ordered;
  if (roles.orderer && roles.orderer->channels().contains(channel_id)) {
    const OrderedChannel& channel = *roles.orderer->channels().at(channel_id);
    ordered = channel.height();
    if (const std::string why = why_not_in_step(channel); !why.empty()) add("orderer", why);
  }
  if (roles.peer && roles.peer->channels().contains(channel_id)) {
    const PeerChannel& channel = *roles.peer->channels().at(channel_id);
    const std::uint64_t known = std::max(ordered ? *ordered : middle_height(channel), channel.received_height());
    if (known > channel.height() + kInStepBlocks)
      add("peer", fmt::format("catching up, {} of {} blocks", channel.height(), known));
  }
  return lines;
}

}  // namespace

ChannelProblems problems_of(const Roles& roles) {
  ChannelProblems all{{"", {}}};
  const auto add = [&](const std::string& id, std::string_view role, std::vector<Problem> problems) {
    std::vector<Problem>& of_channel = all[id];
    for (Problem& one : problems) {
      one.text = fmt::format("its {}: {}", role, one.text);
      of_channel.push_back(std::move(one));
    }
  };
  if (roles.orderer)
    for (const auto& [id, channel] : roles.orderer->channels()) add(id, "orderer", problems_of(*channel));
  if (!roles.peer) return all;
  for (const auto& [id, why] : roles.peer->unopened())
    add(id, "peer", {{ProblemKind::halted, Severity::error, "the store does not open: " + why, kSeeManual}});
  for (const auto& [id, channel] : roles.peer->channels()) add(id, "peer", problems_of(*channel, *roles.peer));
  return all;
}

// Just after a start or a join nobody has told the node how far the channel is, so the first answer waits.
std::map<std::string, std::string> Readiness::judge(const Roles& roles, const ChannelProblems& problems,
                                                    TimeMs steady_ms) {
  std::erase_if(settled_at_ms_, [&](const auto& one) { return !problems.contains(one.first); });
  std::map<std::string, std::string> reasons;
  for (const auto& [id, found] : problems) {
    if (id.empty()) continue;
    std::string& lines = reasons[id] = why_not_ready(roles, id, found);
    TimeMs& settled_at_ms = settled_at_ms_.try_emplace(id, steady_ms + kSettlesMs).first->second;
    if (steady_ms >= settled_at_ms) continue;
    if (lines.empty()) lines = fmt::format("channel {}: it is asking the others how far they are\n", id);
    else settled_at_ms = steady_ms + kSettlesMs;
  }
  return reasons;
}

void ProblemReport::tell(const ChannelProblems& problems, TimeMs steady_ms) {
  for (const auto& [id, found] : problems) {
    if (told_.contains(id)) continue;
    Told& told = told_.emplace(id, Told{node::HealthLog(id.empty() ? log_ : log_.with("fabric", id))}).first->second;
    for (const ProblemKind kind : id.empty() ? std::span<const ProblemKind>(kOfNode) : kOfChannel)
      told.gauges[kind] = &metrics_.gauge("hanse_channel_problem",
                                          "1 while the node finds this wrong with a Fabric channel (docs/FABRIC.md).",
                                          {{"channel", id}, {"problem", std::string(name_of(kind))}});
  }
  for (auto& [id, told] : told_) {
    const std::vector<Problem> found = problems.contains(id) ? problems.at(id) : std::vector<Problem>();
    told.log.tell(found, steady_ms);
    for (const auto& [kind, gauge] : told.gauges) gauge->set(std::ranges::count(found, kind, &Problem::kind) > 0);
  }
}

}  // namespace hanse::fabric
